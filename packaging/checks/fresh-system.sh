#!/usr/bin/env bash
# Runs the README's two commands on a minimal Debian, from a clone of the committed code. Run it as root:
#   fresh-system.sh bookworm|trixie root|user|read-only DIRECTORY [OPTIONS OF VERIFY]
# debootstrap creates the system in DIRECTORY, unless it is already there. Like a plain container, a chroot cannot
# create user namespaces. Debian 12 downloads a JDK; BOOKPOST_JDK_URL can point to a mirror.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
system=${3:?Usage: fresh-system.sh bookworm|trixie root|user|read-only DIRECTORY [OPTIONS OF VERIFY]}
suite=$1 mode=$2 jdk_url=${BOOKPOST_JDK_URL:-}
source "$root/packaging/checks/common.sh"
trap 'stop; rm -rf "$scratch"' EXIT

[ -d "$system" ] || debootstrap --variant=minbase --include=ca-certificates "$suite" "$system"
[ ! "$system" -ef / ] || fail 'DIRECTORY must not be the running system'
user=root home=/root
if [ "$mode" != root ]; then
  user=tester home=/home/tester
  if [ ! -f "$system/etc/sudoers.d/tester" ]; then
    chroot "$system" sh -c 'apt-get update && apt-get install -y sudo && useradd --create-home tester' >"$log" 2>&1 ||
      fail 'could not add a user'
    echo 'tester ALL=(ALL) NOPASSWD: ALL' >"$system/etc/sudoers.d/tester"
  fi
fi

# Debian's own Maven is too old, so the system gets a copy of this machine's.
mkdir -p "$system/opt/maven"
cp -RL "$(mvn --batch-mode --version | sed -n 's/^Maven home: //p')/." "$system/opt/maven"

rm -rf "$system$home"/{bookpost,.local/share/bookpost}
git clone --quiet "file://$root" "$system$home/bookpost"
chroot "$system" chown -R "$user" "$home"
[ "$mode" != read-only ] || chown -R root "$system$home/bookpost"

# The mounts are private and disappear with the command.
# shellcheck disable=SC2016
enter=(unshare --mount --mount-proc="$system/proc" sh -c 'mount -t tmpfs shm "$1/dev/shm" && exec chroot "$@"' sh "$system"
  setpriv --reuid "$user" --regid "$user" --init-groups env -i --chdir "$home/bookpost"
  "HOME=$home" PATH=/usr/sbin:/usr/bin:/opt/maven/bin BOOKPOST_YES=true "BOOKPOST_JDK_URL=$jdk_url" "CI=${CI:-}")

start "${enter[@]}" "${settings[@]}" ./bookpost demo --http-port "$port"
main_job
stop
grep '^bookpost:' "$log"
echo "Passed: demo on $suite ($mode)"
"${enter[@]}" ./bookpost verify "${@:4}"
echo "Passed: verify ${*:4} on $suite ($mode)"
