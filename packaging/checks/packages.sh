#!/usr/bin/env bash
# Runs each package outside the checkout: packages.sh DIST_DIRECTORY [tar] [clone] [deb] [image] [memory]
# The last three need Docker on Linux. By default, everything runs that can; a check that is named must pass.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
dist=$(cd "${1:?Usage: packages.sh DIST_DIRECTORY [CHECK...]}" && pwd)
shift
source "$root/packaging/checks/common.sh"
container=bookpost-check-$$
docker_run=(docker run --name "$container" --publish "127.0.0.1:$port:8080" --env BOOKPOST_HTTP_HOST=0.0.0.0
  --env-file "$scratch/settings" --volume "$dist:/dist:ro")
printf '%s\n' "${settings[@]}" >"$scratch/settings"

compose() {
  docker compose --project-name "$container" --project-directory "$scratch/image" "$@"
}

remove_containers() {
  [ ! -d "$scratch/image" ] || compose down --volumes
  docker rm --force --volumes "$container" || true
} >/dev/null 2>&1
trap 'remove_containers; stop; rm -rf "$scratch"' EXIT

inside() {
  docker exec "$container" "$@"
}

check_tar() {
  local archives=("$dist"/bookpost-*.tar.gz) size key
  size=$(wc -c <"${archives[0]}")
  [ "$size" -le 120000000 ] || fail "the archive has $size bytes, more than 120 MB"
  mkdir 'with space'
  tar -xzf "${archives[0]}" -C 'with space' --strip-components=1
  local serve=(env -i PATH=/usr/bin:/bin "${settings[@]}" 'with space/bin/bookpost' serve --embedded --http-port "$port")
  start "${serve[@]}"
  main_job
  stop

  # The second start uses Kafka, whose libraries the package has trimmed.
  key=$(cat data/secret-key)
  start "${serve[@]}" --roles http,publisher,consumer
  sign_in ann@mail.example >/dev/null
  sign_up kafka@mail.example
  within 180 inbox_has 1
  [ "$(cat data/secret-key)" = "$key" ] || fail 'the secret key changed'
  echo "The archive has $((size / 1000000)) MB."
}

check_clone() {
  git clone --quiet "file://$root" 'a clone'
  start env "${settings[@]}" 'a clone/bookpost' demo --http-port "$port" --data-dir 'a clone/data'
  main_job
}

# A container has no systemd, so this runs the unit's command as the unit's user.
check_deb() {
  local key install=(sh -c 'dpkg --install /dist/bookpost_*.deb >/dev/null')
  local serve=(docker exec --user bookpost --workdir /var/lib/bookpost "$container" /usr/bin/bookpost serve)
  "${docker_run[@]}" --detach debian:13-slim sleep 3600 >/dev/null
  inside "${install[@]}"
  key=$(inside cat /etc/bookpost/secret-key)
  [ "$(inside stat -c '%a %U:%G' /etc/bookpost/{secret-key,bookpost.properties} | uniq)" = '640 root:bookpost' ] ||
    fail 'the key or the settings file has the wrong permissions'
  start "${serve[@]}"
  main_job
  inside bookpost outbox stats >/dev/null
  inside bookpost backup /var/backups/bookpost/check.backup >/dev/null
  ! inside sh -c 'cd /root && bookpost backup check.backup' 2>/dev/null || fail 'a backup went to the wrong directory'

  docker restart -t 0 "$container" >/dev/null # The data must also survive a crash.
  stop
  inside dpkg --purge bookpost >/dev/null 2>&1
  inside "${install[@]}"
  [ "$(inside cat /etc/bookpost/secret-key)" = "$key" ] || fail 'the secret key changed'
  start "${serve[@]}"
  sign_in ann@mail.example >/dev/null
}

check_image() {
  local key
  cp -R "$dist/image" image
  printf '%s\n' "${settings[@]}" "HOST_PORT=$port" "BOOKPOST_DB_PASSWORD=$password" \
    BOOKPOST_MAIL_FROM=studio@studio.example BOOKPOST_SMTP_HOST=localhost >image/.env
  compose --progress quiet up --wait
  [ "$(compose exec -T bookpost id -u)" != 0 ] || fail 'the image runs as root'
  key=$(compose exec -T bookpost cat secret-key)

  # Replace the container with one that has the test inbox. The database is still the Compose file's.
  printf '%s\n' BOOKPOST_EMBEDDED=true BOOKPOST_SMTP_HOST= >>image/.env
  compose --progress quiet up --wait
  start compose logs --follow --no-log-prefix bookpost
  main_job
  [ "$(compose exec -T postgres psql -U bookpost -Atc 'select count(*) from booking')" = 1 ] ||
    fail 'the booking is not in the PostgreSQL container'
  [ "$(compose exec -T bookpost cat secret-key)" = "$key" ] || fail 'the secret key changed'
}

# The limit covers Java and PostgreSQL together. This also runs as root in a plain container.
check_memory() {
  local request requests=()
  start "${docker_run[@]}" --memory 512m --memory-swap 512m --cpuset-cpus 0 --workdir /root debian:13-slim \
    sh -c 'tar -xzf /dist/bookpost-*.tar.gz && exec bookpost-*/bin/bookpost serve --embedded'
  main_job
  for request in {1..20}; do
    sign_up "member$request@mail.example" &
    requests+=($!)
  done
  for request in "${requests[@]}"; do
    wait "$request"
  done
  within 60 inbox_has 23
  # The file and field names differ between versions 1 and 2 of control groups.
  inside grep -qsx 'oom_kill 0' /sys/fs/cgroup/{memory.events,memory/memory.oom_control} ||
    fail 'a process ran out of memory'
  inside sh -c 'cat /sys/fs/cgroup/memory.stat 2>/dev/null || cat /sys/fs/cgroup/memory/memory.stat' |
    awk '/^(anon|rss|shmem) / { bytes += $2 } END { printf "After 20 sign-ups, %d MiB are in use.\n", bytes / 1048576 }'
}

if [ $# = 0 ]; then
  set -- tar
  if [ -e "$root/.git" ]; then set -- "$@" clone; else echo 'NOT RUN: clone (this is not a git repository)'; fi
  if compgen -G "$dist/*.deb" >/dev/null && docker info >/dev/null 2>&1; then
    set -- "$@" deb image memory
  else
    echo 'NOT RUN: deb, image, memory (they need Docker on a Debian-based system)'
  fi
fi
cd "$scratch"
for check in "$@"; do
  "check_$check"
  remove_containers
  stop
  echo "Passed: $check"
done
