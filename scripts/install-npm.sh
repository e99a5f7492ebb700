#!/usr/bin/env bash
# Copies the named folders of the resources of tests/system-tests to its target/npm, and installs their packages there. What is
# installed already is kept.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../tests/system-tests"

for name in "$@"; do
  folder="target/npm/$name"
  mkdir -p "$folder"
  (
    # Two runs of the tests may need the same folder.
    flock 8
    cp -u "src/test/resources/$name"/* "$folder"
    cd "$folder"
    if ! cmp -s package-lock.json node_modules/.installed; then
      npm ci --ignore-scripts --no-audit --no-fund
      cp package-lock.json node_modules/.installed
    fi
  ) 8> "$folder.lock"
done
