# Part of the launcher: chooses what verify --changed runs. The rules are in tests/changes.txt.

# choose_modules COMMIT
# Sets the caller's linted_modules and tested_modules, which stay empty if everything must run.
choose_modules() {
  local git=(git -C "$root" -c core.quotePath=false) files file rule module long_parts=''
  require git
  "${git[@]}" rev-parse --git-dir >/dev/null || fail '--changed needs a Git checkout.'
  "${git[@]}" rev-parse --verify --quiet "$1^{commit}" >/dev/null ||
    fail "$1 is not a commit. Name a branch or a commit, as in --changed main."
  files=$("${git[@]}" diff --name-only --no-renames --relative "$1" -- && "${git[@]}" ls-files --others --exclude-standard)
  if [ -z "$files" ]; then
    say "Nothing has changed since $1. To compare with an earlier commit, put it directly after the option: --changed HEAD~1"
    exit 2
  fi
  while IFS= read -r file; do
    rule=$(rule_for "$file") module=$(module_of "$file")
    [[ " ${rule%|*} " != *' all '* || " $tested_modules " = *' all '* ]] || echo "Everything is verified, because of $file"
    linted_modules+=" $module" tested_modules+=" $module tests/docs ${rule%|*}" long_parts+=" ${rule#*|} $(parts_in "$file")"
  done <<<"$files"
  files=$(grep '[./]' <<<"$files" || true) # Skips a bare name such as bookpost, which every source file contains.
  for file in $([ -z "$files" ] || find_sources -path '*/src/test/*.java' -exec grep -lF -e "$files" {} + || true); do
    tested_modules+=" $(module_of "$file")"
  done
  if [ "$goal" = test ]; then # --quick does not build the examples.
    tested_modules=${tested_modules//library\/examples/} linted_modules=${linted_modules//library\/examples/}
  fi
  linted_modules=$(unique "$linted_modules") tested_modules=$(unique "$tested_modules")
  if [[ " $tested_modules " = *' all '* ]]; then
    linted_modules='' tested_modules=''
  else
    $has_linters || linted_modules=''
    echo "Linting: ${linted_modules:-nothing}"
    [[ " ${options[*]}" = *' -DskipTests'* ]] || echo "Testing: $tested_modules"
  fi
  print_long_parts "$long_parts"
}

# Takes the names of parts, and any options that they need.
print_long_parts() {
  local word words command=''
  read -r -a words <<<"$(unique "$1")"
  for word in ${words[@]+"${words[@]}"}; do
    [[ $word = -* ]] && command+=" $word" || command+=" --part $word"
  done
  [ -z "$command" ] || echo "Also run these long parts before you push: ./bookpost verify$command"
}

# Prints "MODULES|PARTS" from the first row that matches a file.
rule_for() {
  local row modules long_parts patterns pattern
  while IFS='|' read -r row modules long_parts; do
    [[ -n $row && $row != '#'* ]] || continue
    read -r -a patterns <<<"$row"
    for pattern in "${patterns[@]}"; do
      # shellcheck disable=SC2053 # It is a pattern.
      [[ $1 != $pattern ]] || { echo "$modules|$long_parts" && return; }
    done
  done <"$root/tests/changes.txt"
  echo 'all|'
}

# Prints the long parts that have tests in a file.
parts_in() {
  [[ $1 = */src/test/*.java && -f $root/$1 ]] || return 0
  sed -n 's/^ *@Tag("\([a-z]*\)")$/\1/p' "$root/$1" | grep -vxE 'slow|full' | tr '\n' ' ' || true
}

# Prints the module that has a source file, if any does. One module lints all examples.
module_of() {
  case $1 in
    library/examples/*/src/*) echo library/examples ;;
    */src/*) [ ! -f "$root/${1%%/src/*}/pom.xml" ] || echo "${1%%/src/*}" ;;
  esac
}

unique() {
  awk '{ for (i = 1; i <= NF; i++) if (!seen[$i]++) printf "%s%s", (count++ ? " " : ""), $i }' <<<"$1"
}

# Runs the chosen modules' tests, and builds the modules that they depend on without theirs.
verify_chosen_modules() {
  local profiles=(-Pall -Dtests.jvms=2) # With only a few modules, one JVM each would leave cores idle.
  if [ "$goal" = test ]; then
    profiles=()
  elif ! [[ $tested_modules =~ tests/(stores|outbox|starter|upgrade|packaging) ]]; then # Only these need the library's jars.
    goal=test profiles=(-DexcludedGroups=full -Dtests.jvms=2)
  fi
  test_checkout standard -Dchanged -pl "${tested_modules// /,}" ${profiles[@]+"${profiles[@]}"}
}

# mark_chosen_modules DIRECTORY
# Maven's options apply to every module. These files turn on the profiles "lint" and "not-chosen" for single ones.
mark_chosen_modules() {
  local module
  find "$1" -path "$1/target" -prune -o -path '*/target/chosen-to-*' -exec rm {} +
  for module in $tested_modules; do
    mkdir -p "$1/$module/target" && touch "$1/$module/target/chosen-to-test"
  done
  for module in $linted_modules; do
    rm -rf "$1/$module"/target/{classes,test-classes} # Error Prone checks only what is compiled.
    touch "$1/$module/target/chosen-to-lint"
  done
}
