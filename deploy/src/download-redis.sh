#!/usr/bin/env bash
# Downloads a maintained Valkey or Redis, so that FOLDER/bin has valkey-server or redis-server. It needs no root rights and
# installs nothing. ./bourse up calls it, because Maven Central has no maintained server.
#
# Usage: download-redis.sh micromamba|apt-get FOLDER
set -euo pipefail

if [ "$1" = micromamba ]; then
  exec micromamba create -qy -p "$2" --override-channels -c conda-forge valkey-server=9.1
fi

# Debian before 13 and Ubuntu before 24.04 have no Valkey. They add security fixes to their Redis.
name=valkey
apt-cache show valkey-server > /dev/null 2>&1 || name=redis
mkdir -p "$2/bin"
cd "$2"
# A simulated installation lists the libraries that are missing here.
apt-get download $(apt-get install -s --reinstall --no-install-recommends "$name"-{server,tools} | awk '$1 == "Inst" { print $2 }')
for package in *.deb; do
  dpkg-deb --extract "$package" .
  rm "$package"
done
cat > "bin/$name-server" <<TEXT
#!/bin/sh
root="\${0%/bin/*}"
LD_LIBRARY_PATH="\$(echo "\$root"/usr/lib/*-linux-*)" exec "\$root/usr/bin/$name-server" "\$@"
TEXT
chmod +x "bin/$name-server"
