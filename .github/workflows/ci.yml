name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs
          path: |
            target/logs
            **/target/surefire-reports

  # Weekly and on request, random delays look for races. A failure prints the seed that repeats it.
  delays:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      BOOKPOST_YES: 'true'
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: ./bookpost verify -DskipLint -Dtest.delays=random
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-delays
          path: |
            target/logs
            **/target/surefire-reports

  # The parts of ./bookpost verify --full run weekly and on request. The first job covers the part "standard".
  parts:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        shell: bash
        run: |
          names=$(./bookpost verify --list-parts | jq --null-input --raw-input --compact-output '[inputs] - ["standard"]')
          echo "names=$names" >>"$GITHUB_OUTPUT"

  full:
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    env:
      BOOKPOST_YES: 'true'
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: gradle/actions/setup-gradle@v6
        if: matrix.part == 'packages'
        with:
          gradle-version: '9.1.0'
          cache-provider: basic # The default provider is proprietary.
      - if: matrix.part != 'servers'
        run: ./bookpost verify --part "$PART"
      - if: matrix.part == 'servers' # Its Dovecot test needs root.
        run: sudo env BOOKPOST_YES=true "JAVA_HOME=$JAVA_HOME" "PATH=$PATH" ./bookpost verify --part "$PART"
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ matrix.part }}
          path: |
            target/logs
            **/target/surefire-reports
