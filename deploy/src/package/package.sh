#!/usr/bin/env bash
# Packages the build output as an archive that runs from any folder, as a Debian package, and as Maven artifacts of the libraries.
# ./bourse package calls it with ROOT, the source tree, and JDK, a JDK 25.
set -euo pipefail

# All of Java SE, so that no library lacks a module, and the JDK modules for Agrona, Aeron, metrics and diagnostics.
MODULES=java.se,jdk.unsupported,jdk.management,jdk.net,jdk.zipfs,jdk.naming.dns,jdk.httpserver,jdk.jfr,jdk.jcmd
HERE="$ROOT/deploy/src/package"
OUT="$ROOT/target/package"

jar="$(echo "$ROOT"/deploy/target/bourse-deploy-*.jar)"
version="${jar##*/bourse-deploy-}"
version="${version%.jar}"
name="bourse-$version"
case "$(uname -sm)" in
  'Linux x86_64') machine=x86-64 architecture=amd64 ;;
  'Linux aarch64') machine=arm64 architecture=arm64 ;;
  *) echo "bourse: packages can only be built on Linux, on x86-64 or ARM" >&2; exit 1 ;;
esac
archive="$name-linux-$machine.tar.gz"
tree="$OUT/$name"

rm -rf "$OUT"
mkdir -p "$tree/lib" "$tree/docs"
# Debian's JDK has 600 MB of native symbols in files of their own.
"$JDK/bin/jlink" --add-modules "$MODULES" --strip-debug --exclude-files='**.debuginfo' --no-header-files --no-man-pages \
  --generate-cds-archive --output "$tree/runtime" > "$OUT/jlink.log" 2>&1 || { cat "$OUT/jlink.log" >&2; exit 1; }
cp "$jar" "$ROOT"/deploy/target/lib/*.jar "$tree/lib"
cp "$ROOT"/{bourse,jvm.options,LICENSE,CHANGELOG.md,SECURITY.md,ARCHITECTURE.md,CONTRIBUTING.md,CONVENTIONS.md} "$tree"
cp -r "$HERE"/{README.md,licences,monitoring,containers,chart,haproxy.cfg,nginx.conf} "$tree"
"$tree/runtime/bin/java" -cp "$tree/lib/*" io.bourse.deploy.release.Notices \
  "$ROOT/deploy/target/bom.json" "$HERE/components.json" "$ROOT/deploy/target/spdx/licenses" "$tree"
cp -r "$ROOT"/docs/* "$tree/docs"
mkdir "$tree/systemd"
cp "$HERE"/*.{service,timer} "$tree/systemd"
for role in persistence market-data; do
  mkdir "$tree/systemd/bourse@$role.service.d"
  cp "$HERE/consumer-priority.conf" "$tree/systemd/bourse@$role.service.d"
done
mkdir "$tree/systemd/bourse@gateway.service.d"
cp "$HERE/gateway-drain.conf" "$tree/systemd/bourse@gateway.service.d"
for role in gateway market-data; do
  cp "$HERE/hidden-secrets.conf" "$tree/systemd/bourse@$role.service.d"
done
# The startup cache needs the jars in a fixed order, which lib/* does not have.
(cd "$tree" && printf 'Class-Path: \n' && printf '  %s\n' lib/*.jar) > "$OUT/manifest.log"
"$JDK/bin/jar" --create --file "$tree/bourse.jar" --manifest "$OUT/manifest.log"
echo "running an exchange for about a minute to record the startup cache"
# It is recorded in another folder, so that the next command proves that it works wherever the package is installed.
mv "$tree" "$OUT/recording"
"$OUT/recording/runtime/bin/java" "@$ROOT/jvm.options" -Dlogback.configurationFile=bourse-quiet-logback.xml \
  -cp "$OUT/recording/bourse.jar" io.bourse.deploy.release.PackageCache "$OUT/recording/bourse.aot"
mv "$OUT/recording" "$tree"
BOURSE_JAVA_OPTS=-XX:AOTMode=on "$tree/bourse" help up > "$OUT/cache.log" 2>&1 \
  || { echo "bourse: the startup cache does not work; check that ./bourse up starts, and see $OUT/cache.log" >&2; exit 1; }
chmod -R u+w,go-w,a+rX "$tree"
tar -C "$OUT" --owner=0 --group=0 --numeric-owner -I 'gzip -3' -cf "$OUT/$archive" "$name"
cp "$tree/bom.cdx.json" "$OUT/$name.cdx.json"
cp "$ROOT/pom.xml" "$OUT/$name.pom"
made=("$archive" "$name.cdx.json" "$name.pom")
for library in sbe-schema runtime trading-client client engine; do
  artifact="bourse-$library-$version"
  cp "$ROOT/$library/target/$artifact"{,-sources,-javadoc}.jar "$OUT"
  cp "$ROOT/$library/pom.xml" "$OUT/$artifact.pom"
  made+=("$artifact"{.jar,-sources.jar,-javadoc.jar,.pom})
done

if command -v dpkg-deb > /dev/null; then
  root="$OUT/debian"
  package="bourse_${version}_$architecture.deb"
  mkdir -p "$root"/{DEBIAN,usr/bin,usr/lib/systemd/system,usr/share/doc/bourse}
  cp -al "$tree" "$root/usr/lib/bourse"
  ln -s ../lib/bourse/bourse "$root/usr/bin/bourse"
  ln -s ../../../lib/bourse/docs "$root/usr/share/doc/bourse/docs"
  cat "$tree"/{NOTICE,LICENSE} > "$root/usr/share/doc/bourse/copyright"
  mv "$root"/usr/lib/bourse/systemd/* "$root/usr/lib/systemd/system"
  rmdir "$root/usr/lib/bourse/systemd"
  sed -e "s/@ARCHITECTURE@/$architecture/" \
    -e "s/@VERSION@/$version/" -e "s/@SIZE@/$(du -sk "$root/usr" | cut -f 1)/" "$HERE/debian/control" > "$root/DEBIAN/control"
  install -m 755 "$HERE"/debian/{postinst,prerm} "$root/DEBIAN"
  dpkg-deb --root-owner-group -Zgzip -z3 --build "$root" "$OUT/$package" > "$OUT/dpkg-deb.log"
  rm -r "$root"
  made+=("$package")
else
  echo "no Debian package: there is no dpkg-deb here"
fi
cd "$OUT"
rm -rf "$tree" ./*.log
sha256sum "${made[@]}" > SHA256SUMS
for each in "${made[@]}" SHA256SUMS; do
  printf '%8d kB  %s\n' $(($(stat -c %s "$each") / 1000)) "$OUT/$each"
done
