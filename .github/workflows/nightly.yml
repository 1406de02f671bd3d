# GitHub disables a whole workflow that has a schedule after 60 days without activity, so these jobs are not in ci.yml.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency: nightly-${{ github.event_name }}-${{ github.ref }}

env:
  FDB_VERSION: "7.3.79"

# The checks are in .ci/run. A job only prepares its machine and keeps the results.
jobs:
  full:
    name: ${{ matrix.step }}, for the full set
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.minutes }}
    strategy:
      fail-fast: false
      matrix:
        # Keep each time limit at twice what the step takes on two cores. GitHub allows at most 360 minutes.
        include:
          - {step: full-membership, minutes: 240}
          - {step: full-migration, minutes: 100}
          - {step: full-others, minutes: 100}
          # Only a run of all systems, in any set, finds a theorem in a module that none of them loads.
          - {step: quick, minutes: 30}
    steps:
      - uses: actions/checkout@v7
      - name: Fetch the previous release
        run: git fetch --depth=1 origin "$(cat .ci/previous-release)"
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      # Steps download different plugins, so a shared cache would have only those of the first job to finish.
      - uses: actions/cache@v6
        with:
          path: ~/.m2/repository
          key: maven-${{ matrix.step }}-${{ hashFiles('**/pom.xml') }}
      - uses: ./.github/actions/setup-maven
      - run: .ci/run ${{ matrix.step }}
      # A verdict that says no is the one most worth keeping. Unlike failure(), always() includes a timeout.
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.step }}
          path: &reports |
            target/rollcall/verdict.json
            target/rollcall/report.html
            target/rollcall/junit.xml
            target/rollcall/counterexamples
            target/ci/*.log
            target/coverage/html
            conformance/lab/target/database-faults.txt
            conformance/rollcall/target/it/*/build.log
            **/target/rollcall/failures
            **/target/surefire-reports
            **/target/failsafe-reports
          if-no-files-found: ignore

  seeded:
    name: ${{ matrix.step }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - {step: seeded-tests}
          - {step: seeded-slow}
          - {step: seeded-specs}
          - {step: seeded-class}
          - {step: seeded-exec}
          - {step: search}
          - {step: endurance}
          - {step: coverage}
    env:
      SEED: ${{ github.run_number }}000 # Each run has its own seed, and a rerun has the same one.
      FDB_SERVER: /tmp/foundationdb/usr/sbin/fdbserver
    steps:
      - uses: actions/checkout@v7
      - name: Fetch the previous release
        run: git fetch --depth=1 origin "$(cat .ci/previous-release)"
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: ./.github/actions/setup-maven
      # The client is installed. The server is only unpacked: tests start and stop it themselves.
      - name: Install libfdb_c and fdbcli
        run: |
          releases=https://github.com/apple/foundationdb/releases/download/$FDB_VERSION
          for package in clients server; do
            curl -fsSL --retry 3 -o "/tmp/$package.deb" "$releases/foundationdb-${package}_$FDB_VERSION-1_amd64.deb"
          done
          sudo dpkg -i /tmp/clients.deb
          dpkg-deb -x /tmp/server.deb /tmp/foundationdb
          "$FDB_SERVER" --version # Without it, DatabaseFaultsTest would only be reported as not run.
      - run: .ci/run ${{ matrix.step }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.step }}
          path: *reports
          if-no-files-found: ignore

  newer-tlc:
    name: With the official TLC ${{ matrix.release }}
    runs-on: ubuntu-24.04
    timeout-minutes: 165
    strategy:
      fail-fast: false
      matrix:
        # The latest stable one, and the one that is built from each change of TLC.
        release: [v1.7.4, v1.8.0]
    env:
      TLA2TOOLS: /tmp/tla2tools.jar
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: ./.github/actions/setup-maven
      - name: Download the official jar
        run: |
          curl -fsSL --retry 3 -o "$TLA2TOOLS" \
            "https://github.com/tlaplus/tlaplus/releases/download/${{ matrix.release }}/tla2tools.jar"
      - run: .ci/run other-tlc
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: other-tlc-${{ matrix.release }}
          path: *reports
          if-no-files-found: ignore
