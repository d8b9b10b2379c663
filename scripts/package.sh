# Part of the launcher: builds the packages for this machine's operating system and processor.

runtime_modules=java.se,jdk.charsets,jdk.crypto.ec,jdk.localedata,jdk.management,jdk.naming.dns,jdk.net
runtime_modules+=,jdk.security.auth,jdk.security.jgss,jdk.unsupported,jdk.zipfs

# Stores a jar uncompressed, which lets gzip compress across its classes, and drops native code for other platforms.
repack_jar() {
  local contents=$work/package/jar jar=("$JAVA_HOME/bin/jar" -J-XX:TieredStopAtLevel=1)
  mkdir "$contents"
  (
    cd "$contents"
    "${jar[@]}" --extract --file "$1"
    find . -type f | { grep -E '\.(so|a|dll|dylib|jnilib)$' || true; } | { grep -viE "$native_code" || true; } | xargs rm -f
    "${jar[@]}" --create --no-compress --no-manifest --file "$1" .
  )
  rm -rf "$contents"
}

# Fills $tree with everything that the three packages share.
assemble() {
  local jar
  say 'Assembling the application and its Java runtime'
  mkdir -p "$tree/bin"
  mv "$built"/{lib,lib-kafka} "$tree"
  mv "$built"/bootstrap-*.jar "$tree/bookpost.jar"
  cp "$packaging/bookpost" "$tree/bin"
  cp -R "$packaging"/../{LICENSE,README.md,CHANGELOG.md,docs,ops} "$tree"
  for jar in "$tree"/lib*/*.jar; do
    [ "$(wc -c <"$jar")" -lt 100000 ] || repack_jar "$jar"
  done
  "$JAVA_HOME/bin/jlink" --add-modules "$runtime_modules" --include-locales en,ko --strip-java-debug-attributes \
    --no-header-files --no-man-pages --output "$tree/runtime" >&2
  chmod -R u+w,go=u,go-w "$tree"
  "$tree/bin/bookpost" version >/dev/null # It warns if the runtime's time zone data is out of date.
}

package_tar() {
  local owner=(--owner=0 --group=0)
  [ "$system" = linux ] || owner=(--uid 0 --gid 0)
  tar -czf "$dist/bookpost-$version-$system-$processor.tar.gz" "${owner[@]}" -C "${tree%/*}" "${tree##*/}"
}

package_deb() {
  local deb=$work/package/deb deb_version
  deb_version=$(echo "$version" | tr - '~') # A snapshot must sort before its release.
  mkdir -p "$deb"/{DEBIAN,usr/lib}
  cp -R "$tree" "$deb/usr/lib/bookpost"
  install -D -t "$deb/usr/bin" "$packaging/deb/bookpost"
  install -D -m 644 -t "$deb/usr/lib/systemd/system" "$packaging/deb/bookpost.service"
  install -D -m 640 -t "$deb/etc/bookpost" "$packaging/deb/bookpost.properties"
  install -D -m 644 "$tree/LICENSE" "$deb/usr/share/doc/bookpost/copyright"
  install -t "$deb/DEBIAN" "$packaging"/deb/{postinst,prerm,postrm}
  echo /etc/bookpost/bookpost.properties >"$deb/DEBIAN/conffiles"
  sed "s/@VERSION@/$deb_version/; s/@ARCHITECTURE@/$processor/; s/@SIZE@/$(du -sk "$deb" | cut -f 1)/" \
    "$packaging/deb/control" >"$deb/DEBIAN/control"
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$deb" "$dist/bookpost_${deb_version}_$processor.deb" >/dev/null
}

package_image() {
  mkdir -p "$dist/image"
  rm -rf "$dist/image/bookpost"
  cp -R "$packaging/image/." "$dist/image"
  cp -R "$tree" "$dist/image/bookpost"
  if docker info >/dev/null 2>&1; then
    docker build --tag "bookpost:$version" --tag bookpost:latest "$dist/image" >&2
  else
    say "Docker is not running, so the image was not built. On a Docker host, run \"docker compose up\" in $dist/image."
  fi
}

detect_platform() {
  case $(uname -s) in
    Darwin) system=macos native_code='/(darwin|mac)/' ;;
    *) system=linux native_code=/linux/ ;;
  esac
  case $(uname -m) in
    x86_64) processor=amd64 native_code+='(amd64|x86_64)/' ;;
    arm64 | aarch64) processor=arm64 native_code+=aarch64/ ;;
    *) fail "Packages cannot be built for $(uname -m)." ;;
  esac
}

# package_service FORMAT...
package_service() {
  compile "$work/package/build" package -pl bootstrap
  local built=$work/package/build/bootstrap/target packaging=$work/package/build/packaging version tree format
  version=$(sed -n 's/^version=//p' "$built/maven-archiver/pom.properties")
  tree=$work/package/bookpost-$version
  assemble
  rm -f "$dist"/bookpost[-_]*
  for format in "$@"; do
    say "Packaging: $format"
    "package_$format"
  done
}

package() {
  local system processor native_code format formats='library tar' service_formats=() dist=$work/dist
  detect_platform
  if [ "$system" = linux ]; then
    ! has dpkg-deb || formats+=' deb'
    formats+=' image'
  fi
  for format in "$@"; do
    [[ " $formats bundle " = *" $format "* ]] || fail "Cannot build \"$format\". This system can build: $formats bundle"
  done
  if [[ " $* " = *' bundle '* ]]; then
    rm -f "$dist"/central-bundle-*.zip # or a failed run would leave an older bundle to be uploaded
    check_release_variables
  fi
  require_build_tools
  umask 022
  rm -rf "$work/package"
  mkdir -p "$dist"
  formats=${*:-$formats}
  for format in $formats; do
    case $format in
      library | bundle) "package_$format" ;;
      *) service_formats+=("$format") ;;
    esac
  done
  [ ${#service_formats[@]} -eq 0 ] || package_service "${service_formats[@]}"
  rm -rf "$work/package"
  say 'Done. The packages are:'
  du -sh "$dist"/*
}
