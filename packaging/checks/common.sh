# shellcheck shell=bash disable=SC2034
# Shared by the checks: drives a running Bookpost through its API, as a user would.

unset "${!BOOKPOST_@}" # The caller's settings may name a production database.
port=$((20000 + RANDOM % 10000))
url=http://127.0.0.1:$port
password=check-$RANDOM-$RANDOM-$RANDOM
scratch=$(mktemp -d)
log=$scratch/service.log
service=''
settings=(
  "BOOKPOST_PUBLIC_URL=$url" BOOKPOST_REQUIRE_CONFIRMED_EMAIL=false
  BOOKPOST_ADMIN_EMAIL=owner@studio.example "BOOKPOST_ADMIN_PASSWORD=$password"
)

fail() {
  echo "FAILED: $*" >&2
  [ ! -f "$log" ] || tail -n 30 "$log" >&2
  exit 1
}

# within SECONDS COMMAND...
within() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    [ "$SECONDS" -lt "$deadline" ] || fail "timed out: ${*:2}"
    sleep 0.5
  done
}

has_started() {
  kill -0 "$service" 2>/dev/null || fail 'the service exited'
  grep -q '^Bookpost  *at' "$log"
}

# Runs a command that prints the service's output, and waits until the service is ready. That may include a build.
start() {
  : >"$log"
  "$@" >"$log" 2>&1 &
  service=$!
  within 1800 has_started
}

stop() {
  [ -n "$service" ] || return 0
  kill "$service" 2>/dev/null || true
  wait "$service" || true
  service=''
}

# api TOKEN PATH [JSON]
api() {
  curl -fsS --max-time 60 "$url/api$2" ${1:+-H "Authorization: Bearer $1"} \
    ${3:+-H 'Content-Type: application/json' -d "$3"} || fail "request to $2"
}

sign_up() {
  api '' /members "{\"email\": \"$1\", \"name\": \"Ann\", \"password\": \"$password\"}" >/dev/null
}

sign_in() {
  api '' /sessions "{\"email\": \"$1\", \"password\": \"$password\"}" | jq -er .token
}

inbox_has() {
  local secret
  secret=$(sed -n 's/.*inbox?secret=//p' "$log")
  [ "$(curl -fsS --cookie "inbox=$secret" "$url/inbox" | grep -o 'href="?mail=' | wc -l)" -eq "$1" ]
}

# Sign up, book and cancel: three emails must arrive.
main_job() {
  local operator member room request booking
  operator=$(sign_in owner@studio.example)
  room=$(api "$operator" /resources '{"names": {"en": "Room"}, "hours": {"mon": "09:00-17:00", "thu": "09:00-17:00"},
    "lengths": [60]}' | jq -r .id)
  sign_up ann@mail.example
  member=$(sign_in ann@mail.example)
  request=$(api '' "/resources/$room/slots" | jq --arg id "$room" '.items[-1] + {resourceId: $id} | del(.free)')
  booking=$(api "$member" /bookings "$request" | jq -r .id)
  within 30 inbox_has 2
  api "$member" "/bookings/$booking/cancel" '{}' >/dev/null
  within 30 inbox_has 3
}
