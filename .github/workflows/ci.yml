name: CI

on:
  push:
    branches: [main] # Other branches run once, as their pull request.
  pull_request:
  merge_group:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  FDB_VERSION: "7.3.79"

# The checks are in .ci/run. A job only prepares its machine and keeps the results.
jobs:
  check:
    name: ${{ matrix.step }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.minutes }}
    strategy:
      fail-fast: false
      matrix:
        # Keep each time limit at least twice what the step takes alone, in a fresh clone, on two cores.
        include:
          - {step: membership, minutes: 15}
          - {step: port, minutes: 20}
          - {step: quick, minutes: 30}
          - {step: lint, minutes: 30}
          - {step: examples, minutes: 15}
          - {step: tests, minutes: 30}
          - {step: released, minutes: 20}
          - {step: standard, minutes: 80}
          - {step: slow, minutes: 80}
          - {step: realtime, minutes: 40}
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

  spec-diff:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      # GitHub checks out a merge of the pull request, whose first parent is the base.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/cache@v6
        with:
          path: ~/.m2/repository
          key: maven-spec-diff-${{ hashFiles('**/pom.xml') }}
      - uses: ./.github/actions/setup-maven
      # Only a pull request has a reviewer.
      - if: github.event_name == 'pull_request'
        env:
          BASE: HEAD^
        run: .ci/run spec-diff
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: spec-diff
          path: *reports
          if-no-files-found: ignore

  foundationdb:
    name: ${{ matrix.step }} on FoundationDB
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - {step: fdb-tests}
          - {step: fdb-traces}
    env:
      FDB_CLUSTER_FILE: /tmp/fdb.cluster
      FDB_SERVER: /tmp/foundationdb/usr/sbin/fdbserver
    steps:
      - uses: actions/checkout@v7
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
      - name: Start a cluster
        run: |
          docker compose -f docs/compose/compose.yaml run --rm configure
          echo 'rollcall:rollcall@172.30.73.11:4500,172.30.73.12:4500,172.30.73.13:4500' > "$FDB_CLUSTER_FILE"
          fdbcli --exec status
      - run: .ci/run ${{ matrix.step }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.step }}
          path: *reports
          if-no-files-found: ignore
