# Part of the launcher: finds, installs or downloads a JDK.

# Sets JAVA_HOME and java_version if one of the given directories holds JDK 25 or newer.
select_jdk() {
  local home
  for home in "$@"; do
    if [ -x "$home/bin/javac" ] && [ -f "$home/release" ]; then
      java_version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$home/release")
      if [ "${java_version:-0}" -ge 25 ]; then
        export JAVA_HOME=$home
        return 0
      fi
    fi
  done
  return 1
}

select_system_jdk() {
  if [ -n "${BOOKPOST_JDK_DIR:-}" ]; then
    select_jdk "$BOOKPOST_JDK_DIR"/*
  else
    select_jdk /usr/lib/jvm/* /usr/java/* /opt/java/* "${HOME:-}"/.sdkman/candidates/java/* \
      /Library/Java/JavaVirtualMachines/*/Contents/Home \
      {/opt/homebrew,/usr/local,/home/linuxbrew/.linuxbrew}/opt/openjdk*/libexec{,/openjdk.jdk/Contents/Home}
  fi
}

# The javac on the PATH may be a link or a version manager's shim, so it is asked for its home. That is slow and comes last.
find_jdk() {
  select_jdk "${JAVA_HOME:-}" || select_system_jdk || select_jdk "$cache"/jdk/*{,/Contents/Home} ||
    select_jdk "$(javac -J-XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p')"
}

# Prints the system's package of a suitable JDK. Debian 12 has none.
jdk_package() {
  case $(package_manager) in
    apt-get) apt-cache search --names-only '^openjdk-25-jdk-headless$' | sed 's/ .*//' ;;
    dnf) dnf -q repoquery --qf '%{name}\n' java-25-openjdk-devel | tail -n 1 ;;
    brew) echo openjdk@25 ;;
  esac
}

temurin_url() {
  local system=linux processor
  [ "$(uname -s)" != Darwin ] || system=mac
  case $(uname -m) in
    x86_64) processor=x64 ;;
    arm64 | aarch64) processor=aarch64 ;;
    *) fail "Cannot download a JDK for $(uname -m). Install JDK 25 or newer and set JAVA_HOME." ;;
  esac
  echo "${BOOKPOST_JDK_URL:-https://api.adoptium.net}/v3/binary/latest/25/ga/$system/$processor/jdk/hotspot/normal/eclipse"
}

# Adoptium redirects to the latest archive, and publishes its checksum next to it.
download_jdk() (
  latest=$(temurin_url)
  advice='Try again, or install JDK 25 or newer and set JAVA_HOME.'
  confirm 'Bookpost needs JDK 25 or newer, and this system has no package for it.' \
    "This downloads Eclipse Temurin 25 from ${latest%/v3/*} into $cache/jdk."
  require curl
  mkdir -p "$cache/jdk"
  download=$(mktemp -d "$cache/download.XXXXXX")
  trap 'rm -rf "$download"' EXIT
  curl=(curl --fail --show-error --connect-timeout 30 --speed-time 60)
  if ! {
    url=$("${curl[@]}" --silent --output /dev/null --write-out '%{redirect_url}' "$latest") &&
      expected=$("${curl[@]}" --silent --location "$url.sha256.txt") &&
      "${curl[@]}" --progress-bar --location --output "$download/archive" "$url"
  }; then
    fail "Could not download the JDK. $advice"
  fi
  actual=$(sha256 <"$download/archive")
  [ "${actual%% *}" = "${expected%% *}" ] || fail "The JDK's SHA-256 checksum does not match, so it was deleted. $advice"
  mkdir "$download/jdk"
  tar -xzf "$download/archive" -C "$download/jdk" --strip-components=1 --no-same-owner
  mv "$download/jdk" "$cache/jdk/temurin-${download##*.}"
)

require_jdk() {
  ! find_jdk || return 0
  if has apt-get && [ "$(id -u)" = 0 ]; then # Container images come without package lists.
    update_package_index
  fi
  local package
  package=$(jdk_package) || package=''
  if [ -n "$package" ]; then install_packages "$package"; else download_jdk; fi
  find_jdk || fail 'Could not find JDK 25 or newer. Install one from adoptium.net and set JAVA_HOME.'
}

require_build_tools() {
  require_jdk
  # Distributions package an older Maven. The build checks the version.
  has mvn || fail 'Bookpost is built with Maven 3.10 or newer. Get it from maven.apache.org, and put mvn on the PATH.'
}
