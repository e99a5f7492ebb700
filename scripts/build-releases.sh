#!/usr/bin/env bash
# Builds earlier releases from the history: those that are named, or all. The builds are kept in the user's cache folder, where
# every clone finds them, and target/releases has a link to each.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
unset BOURSE_SKIP_BUILD
cache="${XDG_CACHE_HOME:-$HOME/.cache}/bourse/releases"
mkdir -p target/releases "$cache"

for release in 0.4.0=449f5015 0.8.0=ba5921f4 0.9.0=0c8e2484 0.10.0=d038e9a8 0.11.0=128a2eb8 0.12.0=7430c1c5; do
  version="${release%=*}"
  commit="${release#*=}"
  folder="$cache/$version-$commit"
  [[ $# -eq 0 || " $* " == *" $version "* ]] || continue
  git cat-file -e "$commit" 2> /dev/null || continue
  # A test waits here for a build that began in the background, or in another clone.
  exec 8> "$folder.lock"
  flock 8
  if [ ! -e "$folder/.complete" ]; then
    rm -rf "$folder"
    mkdir "$folder"
    git archive "$commit" | tar -xC "$folder"
    # Any command of the script builds it.
    "$folder/bourse" help up
    touch "$folder/.complete"
  fi
  if [ ! "target/releases/$version" -ef "$folder" ]; then
    rm -rf "target/releases/$version"
    ln -s "$folder" "target/releases/$version"
  fi
done
