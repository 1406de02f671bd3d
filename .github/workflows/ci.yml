name: CI

on:
  push:
    branches: [main] # Other branches run once, as their pull request.
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  verify:
    name: Build, model check, replay on JDK ${{ matrix.jdk }}
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        jdk: ["17", "21", "25"]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
          cache: maven
      # First, as in a fresh clone. The standard set includes the quick one.
      - id: verify
        run: scripts/verify ${{ matrix.jdk != '17' && '--quick' || '' }}
      - if: ${{ !cancelled() }}
        run: mvn -B verify -T1 -Pcomparison${{ matrix.jdk == '17' && ',lint' || '' }}
      - if: ${{ !cancelled() }}
        run: mvn -B verify -Pslow
      - if: ${{ !cancelled() }}
        run: mvn -B verify -T1 -Prealtime
      - name: One test class from the root, and none that does not exist
        run: |
          mvn -B test -Dtest=VocabularyTest
          if mvn -B test -Dtest=NoSuchTest; then exit 1; fi
      # A verdict that says no is the one most worth keeping.
      - if: always() && steps.verify.outcome != 'skipped'
        uses: actions/upload-artifact@v6
        with:
          name: verdict-jdk-${{ matrix.jdk }}
          path: |
            target/rollcall/verdict.json
            target/rollcall/report.html
            target/rollcall/junit.xml
            target/rollcall/counterexamples
            target/rollcall/failures
          if-no-files-found: error

  foundationdb:
    name: On FoundationDB
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    env:
      FDB_VERSION: "7.3.77"
      FDB_CLUSTER_FILE: ${{ github.workspace }}/fdb.cluster
      FDB_SERVER: /tmp/foundationdb/usr/sbin/fdbserver
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      # The client is installed. The server is only unpacked: tests start and stop it themselves.
      - name: Install libfdb_c and fdbcli
        run: |
          releases=https://github.com/apple/foundationdb/releases/download/$FDB_VERSION
          for package in clients server; do
            curl -fsSL --retry 3 -o "/tmp/$package.deb" "$releases/foundationdb-${package}_$FDB_VERSION-1_amd64.deb"
          done
          sudo dpkg -i /tmp/clients.deb
          dpkg-deb -x /tmp/server.deb /tmp/foundationdb
      - name: Start a cluster
        run: |
          docker compose -f docs/compose/compose.yaml run --rm configure
          echo 'rollcall:rollcall@172.30.73.11:4500,172.30.73.12:4500,172.30.73.13:4500' > "$FDB_CLUSTER_FILE"
          fdbcli --exec status
      - run: mvn -B verify -T1 -Pfdb
      - run: scripts/verify --quick --store fdb --every-transition
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: verdict-foundationdb
          path: |
            target/rollcall/verdict.json
            target/rollcall/report.html
            target/rollcall/counterexamples
            target/rollcall/failures
          if-no-files-found: ignore

  full:
    name: All faults at once
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - id: verify
        run: scripts/verify --full
      - if: always() && steps.verify.outcome != 'skipped'
        uses: actions/upload-artifact@v6
        with:
          name: verdict-full
          path: |
            target/rollcall/verdict.json
            target/rollcall/report.html
            target/rollcall/junit.xml
            target/rollcall/counterexamples
            target/rollcall/failures
          if-no-files-found: error

  nightly:
    name: New seeds, torture, soak, database faults and large benchmarks
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 180
    env:
      FDB_VERSION: "7.3.77"
      FDB_SERVER: /tmp/foundationdb/usr/sbin/fdbserver
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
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
      # Each run has seeds of its own, and a rerun has the same ones.
      - run: .ci/nightly ${{ github.run_number }}000

  newer-tlc:
    name: With the official TLC ${{ matrix.release }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # The latest stable one, and the one that is built from each change of TLC.
        release: [v1.7.4, v1.8.0]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - run: mvn -B -DskipTests package
      - name: Use the official jar from here on
        run: |
          jar=$RUNNER_TEMP/tla2tools.jar
          curl -fsSL --retry 3 -o "$jar" \
            "https://github.com/tlaplus/tlaplus/releases/download/${{ matrix.release }}/tla2tools.jar"
          echo "JAVA_TOOL_OPTIONS=-Dtla2tools.jar=$jar" >> "$GITHUB_ENV"
      - run: mvn -B test -pl conformance/engine -Dtest='dev/rollcall/conformance/tlc/*Test,!BundledVersionTest'
      - run: scripts/verify
