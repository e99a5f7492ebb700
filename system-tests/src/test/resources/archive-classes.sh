#!/usr/bin/env bash
# Archives the classes of an unpacked package, which halves the work of each JVM start.
# Arguments: the folder of the package, a list of classes, the archive to write.
set -euo pipefail
class_path="$(LC_ALL=C; printf '%s:' "$1"/lib/*.jar)"
exec "$1/runtime/bin/java" "@$1/jvm.options" -XX:+UseSerialGC -Xshare:dump -Xlog:disable -XX:SharedClassListFile="$2" \
  -XX:SharedArchiveFile="$3" -cp "${class_path%:}"
