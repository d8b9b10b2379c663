# Part of the launcher: the test and verify commands.

# The parts of verify --full. "standard" is plain verify, and each other part runs the tests that have its name as a tag.
all_parts=(standard simulation chaos crashes resend providers duplicates servers databases mysql load backlogs limits members studio spring setups packages)
logs=$work/logs

# The test command. It is plain "mvn test", with a summary.
quick_tests() {
  local goal=test options=(--fail-at-end "$@") option selection='' run_logs=()
  for option in "$@"; do
    [[ $option != -Dtest=* ]] || selection=${option#*=}
  done
  check_test_names "$selection"
  require_build_tools
  mkdir -p "$logs"
  test_checkout test
  check_named_classes_ran
}

verify() {
  local goal=verify parts=() options=(--fail-at-end) seed='' chaos_only=false is_full=false has_linters=true
  local selection='' run_logs=() since='' linted_modules='' tested_modules=''
  while [ $# -gt 0 ]; do
    case $1 in
      --changed)
        since=HEAD
        [[ ${2:--} = -* ]] || { shift && since=$1; }
        ;;
      --changed=?*) since=${1#*=} ;;
      --quick) goal="test" ;;
      --slow) options+=(-Pno-quick-tests) ;;
      -DskipLint | -DskipLint=*) has_linters=false options+=("$1") ;;
      --full) parts=("${all_parts[@]}") ;;
      --part)
        [[ ${2:-} =~ ^[a-z]+$ && " ${all_parts[*]} " = *" $2 "* ]] || fail "--part needs one of: ${all_parts[*]}."
        shift
        [[ " ${parts[*]:-} " = *" $1 "* ]] || parts+=("$1")
        ;;
      --list-parts)
        printf '%s\n' "${all_parts[@]}"
        return
        ;;
      --chaos)
        [ $# -gt 1 ] || fail '--chaos needs a duration, such as 90s or 30m.'
        shift
        chaos_only=true options+=('-Dtest=*ChaosTest' "-Dchaos=PT${1#PT}")
        ;;
      --seed)
        [[ ${2:-} =~ ^-?(0|[1-9][0-9]{0,17})$ ]] || fail '--seed needs the number that a chaos run printed.'
        shift
        seed=$1 options+=("-Dchaos.seed=$1")
        ;;
      --way) fail '--way is no longer needed: the chaos test covers both direct and Kafka delivery.' ;;
      --rates | --mails) fail "verify $1 was replaced by ./bookpost bench." ;;
      -Dtest=*)
        selection=${1#*=} options+=("$1")
        check_test_names "$selection"
        ;;
      *) options+=("$1") ;;
    esac
    shift
  done
  [ "${parts[*]:-}" != "${all_parts[*]}" ] || is_full=true
  if [ "$goal" = test ] && [ ${#parts[@]} -gt 0 ] && ! $is_full; then
    fail '--quick leaves out the tests that --part asks for. Choose one.'
  fi
  if [[ " ${options[*]} " = *' -Pno-quick-tests '* && ($goal = test || ${#parts[@]} -gt 0) ]]; then
    fail '--slow cannot be combined with --quick, --part or --full.'
  fi
  if [ -n "$since" ]; then
    if [[ ${#parts[@]} -gt 0 || " ${options[*]}" =~ \ (-pl|--projects|-Dtest=) ]]; then
      fail '--changed chooses the tests itself. It cannot be combined with --part, --full, --chaos, -pl or -Dtest.'
    fi
    choose_modules "$since"
  fi
  require_test_tools
  mkdir -p "$logs"

  # The long tests keep the cores busy. With a third JVM, those that watch delays starve.
  local long_options=(-Dtests.jvms=2 -Dtest.database.disk=true -Dchaos=PT10M -Dstrangers=1000 -Dmails=1000000)
  if $chaos_only || [[ " ${parts[*]:-} " = *' chaos '* ]]; then
    seed=${seed:-$((RANDOM * 32768 + RANDOM))}
    long_options+=("-Dchaos.seed=$seed")
    say "To repeat this run's chaos, add --seed $seed"
  fi
  if $is_full && [ "$goal" = test ]; then
    verify_checkout full "${long_options[@]}"
    check_packages
  elif $is_full && [[ " ${options[*]}" = *' -Dtest='* ]]; then
    modules_at_once=1 verify_checkout full -DexcludedGroups= "${long_options[@]}" # One build finds the selected tests in any part.
    check_packages
  elif $chaos_only; then
    modules_at_once=1 verify_checkout chaos "${long_options[@]}"
  elif [ -n "$tested_modules" ]; then
    verify_chosen_modules
  elif [ ${#parts[@]} -eq 0 ]; then
    verify_checkout standard
  else
    verify_parts
  fi
  check_named_classes_ran
}

# Prints the classes that a value of -Dtest names. Patterns are left to Maven.
class_names() {
  local name names
  IFS=', ' read -r -a names <<<"$1"
  for name in "${names[@]:-}"; do
    name=${name%%[#$]*}
    [[ ! $name =~ ^[A-Za-z0-9_]+$ ]] || echo "$name"
  done
}

# Maven ignores a misspelled class in a list.
check_test_names() {
  local name
  for name in $(class_names "$1"); do
    [ -n "$(find_sources -name "$name.java" -print)" ] || fail "There is no test class $name."
  done
}

# The functions below read the local variables of verify or quick_tests.

# Maven silently leaves out a class whose tag is excluded, even if it is named.
check_named_classes_ran() {
  local name
  for name in $(class_names "$selection"); do
    grep -Eq "Tests run: [1-9].* in .*[.]$name([\$].*)?\$" "${run_logs[@]}" ||
      fail "$name did not run. Use ./bookpost verify -Dtest=$name if it is tagged slow, and add --part NAME if it is tagged full."
  done
}

# Checks all requested parts at the start, so that a missing tool does not end a run after an hour.
require_test_tools() {
  local part
  require_build_tools
  [ "$goal" = test ] || require curl git jq ps openssl chromedriver psql mariadb
  [ "$goal" = test ] || has_test_server mariadb "${options[@]}" || require mariadbd
  for part in "${parts[@]:-}"; do
    case $part in
      crashes | resend | limits | mysql | spring)
        has_test_server mysql "${options[@]}" ||
          fail "The part $part needs MySQL. Start Docker, or add -Dtest.mysql= with a JDBC URL or the path of mysqld."
        [ "$part" != crashes ] || require mariadb-dump
        ;;
      servers) require pgbouncer pg_basebackup postfix dovecot dkimverify ;;
      studio) require korean-font ;;
      packages)
        has gradle || fail 'The part packages needs Gradle 9.1 or newer on the PATH.'
        require shellcheck promtool git gpg
        ;;
    esac
  done
}

# verify_checkout LOG_NAME MAVEN_OPTION...
verify_checkout() {
  local status=0
  [ "$goal" = test ] || set -- "$@" -Pall
  if ! $has_linters; then
    test_checkout "$@"
    return
  fi
  delete_unlinted_classes || return
  touch "$work/linting"
  test_checkout "$@" -Plint || status=1
  # An IDE may have compiled a file that was edited meanwhile.
  [ -n "$(find_sources -name '*.java' -newer "$work/linting" -print)" ] || touch "$work/linted"
  return "$status"
}

# Error Prone runs inside the compiler, so it never sees a class that another build, such as ./bookpost test, left up to date.
delete_unlinted_classes() {
  local newer=()
  [ -w "$root" ] || return 0 # The build gets a fresh copy.
  [ ! -f "$work/linted" ] || newer=(-newer "$work/linted")
  find "$root" -path "$root/target" -prune -o \( -path '*/target/classes/*' -o -path '*/target/test-classes/*' \) \
    -name '*.class' ${newer[@]+"${newer[@]}"} -exec rm {} +
}

# test_checkout LOG_NAME MAVEN_OPTION...
test_checkout() {
  local sources=$root
  : >"$logs/$1.summary"
  if [ ! -w "$root" ]; then
    sources=$work/verify
    copy_sources "$sources" || return
  fi
  [ -z "${tested_modules:-}" ] || mark_chosen_modules "$sources"
  run_tests "$sources" "$logs/$1.log" "${@:2}"
}

# A failed part does not stop the others.
verify_parts() {
  local part started result results=() failed='' given=''
  for part in "${parts[@]}"; do
    printf '\nPart %s\n' "$part"
    started=$SECONDS result=passed
    : >"$logs/$part.summary"
    verify_part "$part" || result=FAILED failed+=" $part"
    results+=("$(printf '%-12s%-8s%5s  %s' "$part" "$result" "$(as_minutes $((SECONDS - started)))" \
      "$(tail -n 1 "$logs/$part.summary")")")
  done
  if [ ${#parts[@]} -gt 1 ]; then # Their own summaries have scrolled away.
    for part in $failed; do
      printf '\nWhy the part %s failed:\n' "$part"
      cat "$logs/$part.summary"
    done
  fi
  printf '%s\n' '' "${results[@]}"
  [ ${#options[@]} -eq 1 ] || given=$(printf ' %q' "${options[@]:1}")
  [ -z "$failed" ] || fail "To repeat only what failed: ./bookpost verify${failed// / --part }$given"
}

# Each part builds its own copy of the sources, so that it keeps its logs and can run beside another.
verify_part() {
  local sources=$work/parts/$1 groups=$1 excluded=mysql status=0
  case $1 in
    standard)
      verify_checkout standard
      return
      ;;
    mysql) groups=mysql,on-databases excluded='' ;; # MySQL runs contracts that, on the other databases, are in other parts.
    packages) check_packages || status=1 ;;
  esac
  copy_sources "$sources" || return
  modules_at_once=1 run_tests "$sources" "$logs/$1.log" -Pall "-Dgroups=$groups" "-DexcludedGroups=$excluded" "${long_options[@]}" ||
    status=1
  return "$status"
}

check_packages() {
  local log=$logs/package-checks.log
  echo "Checking the scripts, the alert rules and the packages. The log is in $log"
  if (
    cd "$root" &&
      shellcheck --external-sources --check-sourced bookpost .ci/run packaging/bookpost \
        packaging/checks/*.sh packaging/deb/{bookpost,postinst,prerm,postrm} &&
      promtool test rules ops/alerts.test.yml &&
      ./bookpost package && packaging/checks/packages.sh "$work/dist"
  ) >"$log" 2>&1; then
    grep -E '^(Passed|NOT RUN):' "$log"
  else
    { tail -n 20 "$log" && echo "FAILED: the package checks. Their log is in $log"; } | tee -a "$logs/packages.summary"
    return 1
  fi
}

# run_tests DIRECTORY LOG MAVEN_OPTION...
run_tests() {
  local status=0 needs_tests=0 modules_at_once=${modules_at_once:-6} # Many tests wait for a database or a timer.
  # Maven would skip the modules that depend on one with a failed test. The summary fails the run instead.
  set -- "$@" --also-make -Dmaven.test.failure.ignore -Dsurefire.failIfNoSpecifiedTests=false "${options[@]}"
  [[ " $* " != *' -Dtest.delays'* || " $* " =~ \ -Dtest\.delays=(random|[0-9]{1,18})\  ]] ||
    fail '-Dtest.delays needs the word random, or a seed such as 7.'
  [[ " $*" != *' -Dtest='* && " $*" != *' -Dgroups='* ]] || needs_tests=1
  run_logs+=("$2")
  echo "Building and testing. Maven's log is in $2"
  find "$1" -path "$1/target" -prune -o -path '*/target/surefire-reports/*' -type f -exec rm {} +
  maven "$1" "$goal" -Dmaven.test.redirectTestOutputToFile "${@:3}" 2>&1 | tee "$2" | show_test_progress || status=1
  find "$1" -path "$1/target" -prune -o -path '*/target/surefire-reports/*.txt' -print |
    awk -v status="$status" -v needs_tests="$needs_tests" -v sources="$1/" -f "$root/scripts/summary.awk" - "$2" |
    tee -a "${2%.log}.summary"
}

show_test_progress() {
  local line text waiting_since tests=0 started=$SECONDS shown=$SECONDS
  local module='Building (Bookpost )?(.*) [0-9][^ ]* {1,}(\[[0-9]+/[0-9]+\])'
  local class='Tests run: ([0-9]+),.* in [a-z.]*([^ ]*)$' failure='^\[ERROR\] [a-z.]*(.*) -- Time elapsed.*<<<'
  while true; do
    waiting_since=$SECONDS
    if ! IFS= read -r -t 120 line; then
      [ $((SECONDS - waiting_since)) -ge 119 ] || break # In bash 3.2, the end of the input has the status of a timeout.
      text='Still running'
    elif [[ $line =~ $module ]]; then
      text="${BASH_REMATCH[3]} ${BASH_REMATCH[2]}"
    elif [[ $line =~ $failure ]]; then
      text="FAILED ${BASH_REMATCH[1]}"
    elif [[ $line =~ $class ]]; then
      tests=$((tests + BASH_REMATCH[1]))
      [ $((SECONDS - shown)) -ge 20 ] || continue
      text="Tests so far: $tests (${BASH_REMATCH[2]})"
    else
      continue
    fi
    shown=$SECONDS
    printf '%6s  %s\n' "$(as_minutes $((SECONDS - started)))" "$text"
  done
}

as_minutes() {
  printf '%d:%02d' $(($1 / 60)) $(($1 % 60))
}
