# Ends a run of verify with each failure's cause and log, and the totals. It exits with 1 if the run failed.
# Input: the paths of Surefire's text reports, and then Maven's log.
# Variables: status is Maven's exit status, and needs_tests is 1 if the run selected particular tests.

function shortened(line) {
  return length(line) > 240 ? substr(line, 1, 240) "..." : line
}

# A report has a heading for each failed test, followed by its exception.
function print_failures(report,    line, output, lines_left, has_place, has_failure) {
  while ((getline line < report) > 0) {
    if (line ~ /<<< (FAILURE|ERROR)!$/) {
      sub(/ -- Time elapsed.*/, "", line)
      print "\nFAILED " line
      lines_left = 12
      has_place = 0
      has_failure = 1
    } else if (line ~ /^\t(at|\.\.\.) /) {
      if (!has_place && line ~ /(Test|Contracts?|Fixture)\.java/) {
        sub(/.*\(/, "", line)
        sub(/\)/, "", line)
        print "  at " line
        has_place = 1
      }
    } else if (line ~ /^Caused by: / || (line != "" && lines_left-- > 0)) {
      print "  " shortened(line)
    }
  }
  close(report)
  if (has_failure) {
    print "  Stack traces: " report
    output = report
    sub(/\.txt$/, "-output.txt", output)
    print "  Log: " (output in outputs ? output : "none, because the test printed nothing")
  }
}

FILENAME != ARGV[2] {
  if (/-output\.txt$/) outputs[$0] = 1
  else reports[++report_count] = $0
  next
}

{ last_lines[FNR % 10] = $0 }

# The totals of one module
/^\[[A-Z]+\] Tests run: [0-9]+, Failures: [0-9]+, Errors: [0-9]+, Skipped: [0-9]+(, Flakes: [0-9]+)?$/ {
  run += $4
  failed += $6 + $8
  skipped += $10
}

/ SKIPPED$/ { modules_skipped++ }
/^\[INFO\] Total time:/ { time = " in " $4 " " $5 }

# Findings of the compiler and the linters. The failed goal often gives only their number.
/^\[(WARN|WARNING|ERROR)\] [^ ].*\.java:\[/ && !seen[$0]++ { findings[++finding_count] = $0 }

/^\[ERROR\] Failed to execute goal/ { goal_lines_left = /There are test failures/ ? 0 : 12 }
/^\[ERROR\] (-> \[Help|To see the full)/ { goal_lines_left = 0 }
/^\[ERROR\] Crashed tests:/ { goal_lines_left = 2 }
(goal_lines_left-- > 0 || /^\[ERROR\] .*forked VM terminated/) && NF > 1 && !seen[$0]++ { findings[++finding_count] = $0 }

END {
  for (i = 1; i <= report_count; i++) print_failures(reports[i])
  print ""
  if (status) {
    for (i = 1; i <= finding_count && i <= 40; i++) print substr(findings[i], 1, 500)
    if (!failed && !finding_count) {
      for (i = FNR > 10 ? FNR - 9 : 1; i <= FNR; i++) print last_lines[i % 10]
    }
    if (modules_skipped) print "Modules that were not built or tested, because they depend on a failed one: " modules_skipped
  } else if (needs_tests && run == skipped) {
    print "No test matched. A test with the tag full also needs --part or --full."
    status = 1
  }
  if (failed) status = 1
  print (status ? "FAILED" : "Passed") time ". Maven's log is in " ARGV[2]
  printf "%d passed, %d failed, %d skipped\n", run - failed - skipped, failed, skipped
  exit status
}
