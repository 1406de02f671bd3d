# Checks the class against its specification at each change, and keeps the report, which says where they differ.
name: Conformance

on:
  push:
    branches: [main] # Other branches run once, as their pull request.
  pull_request:
  merge_group:

permissions:
  contents: read

jobs:
  conformance:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - name: Set up Maven 3.10, because the runner's may be older
        working-directory: ${{ runner.temp }}
        run: |
          mvn -B -q dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory="$PWD"
          echo "$PWD/apache-maven-3.10.3/bin" >> "$GITHUB_PATH"
      # Until rollcall-conformance is on a public repository. This step runs the code that it clones.
      - name: Install rollcall-conformance
        env:
          ROLLCALL_REPOSITORY: "" # Fill in: the URL of a copy of Rollcall that you trust.
          ROLLCALL_COMMIT: "" # Fill in: the full hash of the commit to build.
        run: |
          : "${ROLLCALL_REPOSITORY:?fill it in, in this workflow}" "${ROLLCALL_COMMIT:?fill it in, in this workflow}"
          git clone "$ROLLCALL_REPOSITORY" "$RUNNER_TEMP/rollcall"
          git -C "$RUNNER_TEMP/rollcall" checkout --detach "$ROLLCALL_COMMIT"
          cd "$RUNNER_TEMP/rollcall"
          mvn -B -ntp install -DskipTests -pl conformance/engine -am
      # If your check is a JUnit test, run "mvn -B -ntp verify" here.
      - name: Check the class against its specification
        id: check
        shell: bash # With pipefail, so that a failed check fails the job.
        run: |
          mkdir -p target
          mvn -B -ntp compile exec:exec | tee target/conformance.txt
      # The report of a failed check is the one most worth keeping.
      - if: always() && steps.check.outcome != 'skipped'
        uses: actions/upload-artifact@v7
        with:
          name: conformance
          path: |
            target/conformance.txt
            target/surefire-reports
          if-no-files-found: error
