# Ends a run of test or verify with the slowest classes, each failure's cause and log, and the totals. It exits with 1 if the run failed.
# Input: the paths of Surefire's text reports, and then Maven's log.
# Variables: status is Maven's exit status, sources is its directory, and needs_tests is 1 if the run selected particular tests.

function shortened(line) {
  return length(line) > 240 ? substr(line, 1, 240) "..." : line
}

# Makes a path relative, because the sources may be a copy, which nobody should edit.
function add_finding(line,    start) {
  start = line ~ /\.java:/ ? index(line, sources) : 0
  if (start) line = substr(line, 1, start - 1) substr(line, start + length(sources))
  if (!seen[line]++) findings[++finding_count] = line
}

# Prints the collected lines of an exception's message. Of a long one, such as one that quotes a page, it prints the first and last six.
function print_message(    i) {
  for (i = 1; i <= message_lines; i++) {
    if (i <= 6 || i > message_lines - 6) print "  " shortened(message[i])
    else if (i == 7) print "  [...]"
  }
  message_lines = 0
}

function end_failure() {
  print_message()
  if (place_in_test != "") print "  at " place_in_test
  place_in_test = ""
}

# A report has a heading for each failed test, followed by its exception and that exception's causes.
function print_failures(report,    line, output, has_failure) {
  while ((getline line < report) > 0) {
    if (line ~ /<<< (FAILURE|ERROR)!$/) {
      end_failure()
      sub(/ -- Time elapsed.*/, "", line)
      print "\nFAILED " line
      has_failure = 1
    } else if (line ~ /^\t+(at|\.\.\.) /) {
      if (place_in_test == "" && line ~ /(Test|Contracts?|Fixture)\.java/) {
        place_in_test = line
        gsub(/.*\(|\)/, "", place_in_test)
      }
    } else if (has_failure && line != "") {
      if (line ~ /^\t*(Caused by|Suppressed): /) print_message()
      message[++message_lines] = line
    }
  }
  end_failure()
  close(report)
  if (has_failure) {
    status = 1
    print "  Stack traces: " report
    output = report
    sub(/\.txt$/, "-output.txt", output)
    print "  Log: " (output in outputs ? output : "none, because the test printed nothing")
  }
}

function print_slowest_classes(    rank, name, slowest) {
  for (rank = 1; rank <= 5; rank++) {
    slowest = ""
    for (name in seconds) if (slowest == "" || seconds[name] > seconds[slowest]) slowest = name
    if (slowest == "") return
    printf "%s%5d s  %s\n", rank == 1 ? "\nThe slowest classes:\n" : "", seconds[slowest], slowest
    delete seconds[slowest]
  }
}

FILENAME != ARGV[2] {
  if (/-output\.txt$/) outputs[$0] = 1
  else reports[++report_count] = $0
  next
}

{
  gsub(/\033\[0m/, "")
  last_lines[FNR % 10] = $0
}

/Tests run: .*Time elapsed: .* -- in / {
  elapsed = $0
  sub(/.*Time elapsed: /, "", elapsed)
  seconds[$NF] += elapsed
}

# The totals of one module
/^\[[A-Z]+\] Tests run: [0-9]+, Failures: [0-9]+, Errors: [0-9]+, Skipped: [0-9]+(, Flakes: [0-9]+)?$/ {
  run += $4
  failed += $6 + $8
  skipped += $10
}

# Maven goes on after these, and then exits with 0.
/There are test failures|There was a timeout in the fork/ { status = 1 }

/ SKIPPED$/ { modules_skipped++ }
/^\[INFO\] Total time:/ { time = " in " $4 " " $5 }

# Findings of the compiler and the linters. The failed goal often gives only their number.
/^\[(WARN|WARNING|ERROR)\] [^ ].*\.java:\[/ { add_finding($0) }
/^Unable to parse command line options/ { add_finding($0 ". See ./bookpost --help") }

/^\[ERROR\] Failed to execute goal/ { goal_lines_left = /There are test failures/ ? 0 : 12 }
/^\[ERROR\] Failed to execute goal.*format violations/ { add_finding("To fix the formatting, run ./bookpost format") }
/^\[ERROR\] (-> \[Help|To see the full|Command was)/ { goal_lines_left = 0 }
goal_lines_left-- > 0 && NF > 1 && $2 != "See" { add_finding($0) }

/^\[ERROR\] Process Exit Code:/ { crash_status = $NF }
previous ~ /^\[ERROR\] Crashed tests:/ { crashed_test = " in " $2 }
{ previous = $0 }

END {
  print_slowest_classes()
  for (i = 1; i <= report_count; i++) print_failures(reports[i])
  print ""
  if (failed || crash_status != "") status = 1
  if (status) {
    for (i = 1; i <= finding_count && i <= 40; i++) print substr(findings[i], 1, 500)
    if (!failed && !finding_count) {
      for (i = FNR > 10 ? FNR - 9 : 1; i <= FNR; i++) print last_lines[i % 10]
    }
    if (crash_status != "") {
      print "A test JVM exited with status " crash_status crashed_test ". That counts as one failure, and the totals are incomplete."
      run++
      failed++
    }
    if (modules_skipped) print "Modules that were not built or tested, because they depend on a failed one: " modules_skipped
  } else if (needs_tests && run == skipped) {
    print "No test matched. A test with the tag slow needs ./bookpost verify, and one with the tag full also --part NAME. Otherwise, check the spelling."
    status = 1
  }
  print (status ? "FAILED" : "Passed") time ". Maven's log is in " ARGV[2]
  printf "%d passed, %d failed, %d skipped\n", run - failed - skipped, failed, skipped
  exit status
}
