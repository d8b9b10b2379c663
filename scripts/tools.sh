# Part of the launcher: messages, and installing tools with the system's package manager.

cache=${XDG_CACHE_HOME:-${HOME:-$root/target}/.cache}/bookpost
package_index_updated=false

say() {
  printf 'bookpost: %s\n' "$@" >&2
}

fail() {
  say "$@"
  exit 1
}

has() {
  command -v "$1" >/dev/null
}

# Asks on a terminal. Without one, only root (as in a container) or BOOKPOST_YES=true goes ahead.
confirm() {
  local answer
  say "$@"
  if [ "${BOOKPOST_YES:-}" = true ]; then
    return
  elif [ -t 0 ]; then
    read -r -p 'Continue? [Y/n] ' answer
    [[ "${answer:-y}" = [yY]* ]] || exit 1
  elif [ "$(id -u)" != 0 ]; then
    fail 'Run this in a terminal to confirm, or set BOOKPOST_YES=true.'
  fi
}

package_manager() {
  local manager
  for manager in apt-get dnf brew; do
    if has "$manager"; then
      echo "$manager"
      return
    fi
  done
}

as_root() {
  if [ "$(id -u)" = 0 ]; then
    "$@"
  elif has sudo; then
    sudo "$@"
  else
    fail 'sudo is not installed. Run the command above as root, then try again.'
  fi
}

update_package_index() {
  $package_index_updated || as_root apt-get update -q >&2 || say 'Some package lists could not be updated.'
  package_index_updated=true
}

install_packages() {
  local manager
  manager=$(package_manager)
  [ -n "$manager" ] || fail "Install these and try again: $*"
  confirm 'Some tools are missing. This installs them:' "  $manager install $*"
  case $manager in
    apt-get)
      update_package_index
      if [[ "$*" = *postfix* ]]; then # The tests start their own instance; the system must not get a mail server.
        echo 'postfix postfix/main_mailer_type select No configuration' | as_root debconf-set-selections
      fi
      as_root env DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 install -qy \
        --no-install-recommends --no-remove "$@"
      ;;
    dnf) as_root dnf install -y "$@" ;;
    brew) brew install "$@" ;;
  esac >&2 || fail "Could not install: $*. Install them yourself and try again."
}

packages_for() {
  case $(package_manager):$1 in
    apt-get:chromedriver) echo chromium chromium-driver ;;
    brew:chromedriver) echo google-chrome chromedriver ;;
    *:chromedriver) echo chromium chromedriver ;;
    apt-get:curl) echo curl ca-certificates ;;
    apt-get:dovecot) echo dovecot-imapd ;;
    apt-get:dkimverify) echo python3-dkim python3-nacl ;;
    dnf:dkimverify) echo python3-dkimpy python3-pynacl ;;
    apt-get:korean-font) echo fontconfig fonts-noto-cjk ;;
    dnf:korean-font) echo fontconfig google-noto-sans-cjk-fonts ;;
    apt-get:mariadb) echo mariadb-client-core ;;
    apt-get:mariadbd) echo mariadb-server-core mariadb-client-core ;;
    apt-get:mariadb-dump) echo mariadb-client ;;
    *:mariadb-dump) echo mariadb ;;
    dnf:mariadbd) echo mariadb-server ;;
    *:mariadbd) echo mariadb ;;
    dnf:gpg) echo gnupg2 ;;
    *:gpg) echo gnupg ;;
    *:promtool) echo prometheus ;;
    *:ps) echo procps ;;
    apt-get:psql) echo postgresql-client ;;
    *:psql) echo postgresql ;;
    dnf:pg_basebackup) echo postgresql-server ;;
    *:pg_basebackup) echo postgresql ;;
    *) echo "$1" ;;
  esac
}

is_installed() {
  if [ "$1" = pg_basebackup ] && has apt-get; then # Debian has that program without the server, too.
    compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null
  elif [ "$1" = korean-font ]; then # Browser tests measure Korean pages.
    [ "$(uname -s)" = Darwin ] || [ -n "$(fc-list :lang=ko 2>/dev/null)" ]
  else
    has "$1" || [ -x "/usr/sbin/$1" ] || [ -x "/usr/libexec/$1" ]
  fi
}

# Installs those of the given programs that are missing.
require() {
  local program packages=''
  for program in "$@"; do
    is_installed "$program" || packages+=" $(packages_for "$program")"
  done
  # shellcheck disable=SC2086 # A list of words.
  [ -z "$packages" ] || install_packages $packages
}

# Takes mariadb or mysql, and Maven's options. Succeeds if the tests get that server from an option or from Docker.
has_test_server() {
  [[ " $* " = *" -Dtest.$1="* ]] || docker info >/dev/null 2>&1
}

sha256() {
  if has sha256sum; then sha256sum; else shasum -a 256; fi
}
