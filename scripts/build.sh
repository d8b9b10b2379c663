# Part of the launcher: builds the application when its sources have changed.

work=$root/target
[ -w "$root" ] || work=$cache/checkouts/$(echo "$root" | cksum | cut -d ' ' -f 1)
runs=$work/runs
java_options=(
  --enable-native-access=ALL-UNNAMED -Dorg.jooq.no-logo=true -Dorg.jooq.no-tips=true
  -Djdk.console=java.base -Dstdout.encoding=UTF-8
  # With less inlining, the JIT compiler finishes sooner. See docs/performance.md.
  -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6
)

# Succeeds if these options or Java's variables may select a garbage collector. Java refuses to start with two.
selects_collector() {
  case "$1 ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
    *-XX:+Use*GC* | *@* | *-XX:Flags=* | *-XX:VMOptionsFile=*) ;;
    *) return 1 ;;
  esac
}

# The serial collector costs least on a small heap.
selects_collector "${JAVA_OPTS:-}" || java_options+=(-XX:+UseSerialGC)
short_run=(-XX:TieredStopAtLevel=1)

# maven DIRECTORY ARGUMENT...
# A caller can set modules_at_once. The examples are built only with -Pall.
maven() {
  # The linters load a lot of code, and the quick compiler's default code cache is small.
  local options='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=400m -XX:MetaspaceSize=512m'
  options+=' -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote'
  selects_collector "${MAVEN_OPTS:-}" || options+=' -XX:+UseParallelGC'
  [ ! -d /sys/kernel/mm/transparent_hugepage ] || options+=' -XX:+UseTransparentHugePages -Xlog:pagesize=off'
  (cd "$1" && env -u BOOKPOST_YES -u BOOKPOST_JDK_URL -u BOOKPOST_JDK_DIR MAVEN_OPTS="$options ${MAVEN_OPTS:-}" \
    mvn --batch-mode --threads "${modules_at_once:-2}" --no-transfer-progress -Dstyle.color=never -DskipReservations "${@:2}")
}

# Runs find with the given expression over the project's own files, leaving out build output and data directories.
find_sources() (
  cd "$root"
  shopt -s nullglob
  paths=(pom.xml bookpost LICENSE ./*.md .mvn config docs ops packaging scripts)
  for pom in */pom.xml; do
    paths+=("${pom%/*}")
  done
  find "${paths[@]}" -name target -prune -o "$@"
)

copy_sources() {
  rm -rf "$1" || return # A caller that tests the result has turned off set -e.
  mkdir -p "$1" || return
  find_sources -type f -print0 | (cd "$root" && tar -cf - --null -T -) | tar -xf - -C "$1" --no-same-owner || return
  chmod -R u+w,a+rX "$1" # Jars record the permissions, which must not depend on the umask of the checkout.
}

show_progress() {
  local line module='Building Bookpost (.*) [0-9][^ ]* {1,}(\[[0-9]+/[0-9]+\])'
  while IFS= read -r line; do
    if [[ $line =~ $module ]]; then
      say "  ${BASH_REMATCH[2]} ${BASH_REMATCH[1]} (${SECONDS}s)"
    fi
  done
}

# compile DIRECTORY PHASE ARGUMENT...
# Builds a copy of the sources, because the checkout may be read-only or in use by tests.
compile() {
  say 'Building. The first build downloads libraries and takes a few minutes.'
  copy_sources "$1"
  if ! maven "$1" "$2" --also-make -Dmaven.test.skip=true "${@:3}" 2>&1 | tee "$1.log" | show_progress; then
    grep -m 10 '^\[ERROR\]' "$1.log" >&2 || tail -n 10 "$1.log" >&2
    fail "The build failed. The full log is in $1.log"
  fi
}

# The file "built" names the directory of the latest build, and is as old as the start of that build.
is_outdated() {
  [ -d "$(cat "$runs/built" 2>/dev/null)" ] || return 0
  [ -n "$(find_sources \( -path '*/src/main*' -o -name pom.xml \) -newer "$runs/built" -print)" ]
}

# build COMMAND
# Each build gets its own directory, because a running process needs its jars until it exits.
build() {
  local run old
  run=$runs/$(date +%s)-$$
  mkdir -p "$run"
  echo "$run" >"$run/built"
  compile "$run/build" package -pl bootstrap
  mv "$run"/build/bootstrap/target/{lib,lib-kafka,bootstrap-*.jar} "$run"
  rm -rf "$run/build"
  if [ "$1" != demo ] && [ "${CI:-}" != true ]; then # A minute is too long to make a demo start a second sooner.
    say '  Preparing for faster startup (about a minute)'
    train "$run"
  fi
  for old in "$runs"/*/; do
    if [ "$old" != "$run/" ] && [ "$old/built" -ot "$runs/built" ] && has pgrep &&
      ! pgrep -f "/runs/$(basename "$old")/" >/dev/null; then
      rm -rf "$old"
    fi
  done
  mv "$run/built" "$runs/built"
}

# Archives the classes that the service and a command load. If this fails, they only start more slowly.
train() (
  port=$((20000 + RANDOM % 10000)) deadline=$((SECONDS + 60))
  data=$(mktemp -d)
  # The caller's settings are left out: they may name a production database.
  java=(env -i PATH="$PATH" LC_ALL="$utf8_locale" "$JAVA_HOME/bin/java" "${java_options[@]}" -cp "$1/*:$1/lib/*")
  "${java[@]}" "-XX:AOTCacheOutput=$1/service-$java_version" \
    dev.bookpost.bootstrap.Main serve --embedded --http-port "$port" --data-dir "$data" >"$1/training.log" 2>&1 &
  service=$!
  trap 'kill "$service" 2>/dev/null || true; wait; rm -rf "$data"' EXIT
  until grep -qs '^Bookpost  *at' "$1/training.log"; do
    kill -0 "$service" 2>/dev/null || exit 0
    [ "$SECONDS" -lt "$deadline" ] || exit 0
    sleep 0.2
  done
  for path in /health/ready /; do
    (exec 3<>"/dev/tcp/127.0.0.1/$port" && printf 'GET %s HTTP/1.0\r\n\r\n' "$path" >&3 && cat <&3) >/dev/null 2>&1 || true
  done
  "${java[@]}" "-XX:AOTCacheOutput=$1/command-$java_version" "${short_run[@]}" \
    dev.bookpost.bootstrap.Main outbox stats --data-dir "$data" >/dev/null 2>&1 || true
)

# build_if_outdated COMMAND
# Sets app to the directory of an up-to-date build.
build_if_outdated() {
  require_jdk
  if is_outdated; then
    require_build_tools
    mkdir -p "$runs"
    exec 9>"$runs/lock"
    ! has flock || flock 9 # Concurrent starts share one build. macOS has no flock, so there each makes its own.
    if is_outdated; then
      build "$1" 9>&-
    fi
    exec 9>&-
  fi
  # shellcheck disable=SC2034 # The caller uses it.
  app=$(cat "$runs/built")
}
