# Save this as .github/workflows/verify.yml, fill in the two variables, and adapt the verify command. Rollcall is built
# once for each of its commits. --no-export keeps the uploaded results small; the trace of a failure is still saved.
name: Verify

on:
  push:
    branches: [main] # Other branches run once, as their pull request.
  pull_request:
  merge_group:

permissions:
  contents: read

env:
  ROLLCALL_REPOSITORY: "" # The URL of a copy of Rollcall that you trust. The workflow runs its code.
  ROLLCALL_COMMIT: "" # The full hash of the commit to build.

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - id: cache
        uses: actions/cache/restore@v6
        with:
          path: ~/rollcall
          key: rollcall-${{ env.ROLLCALL_COMMIT }}
      - name: Set up Maven 3.10, because the runner's may be older
        if: steps.cache.outputs.cache-hit != 'true'
        working-directory: ${{ runner.temp }}
        run: |
          mvn -B -q dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory="$PWD"
          echo "$PWD/apache-maven-3.10.3/bin" >> "$GITHUB_PATH"
      - name: Build Rollcall
        if: steps.cache.outputs.cache-hit != 'true'
        run: |
          git clone "${ROLLCALL_REPOSITORY:?}" "$RUNNER_TEMP/rollcall"
          cd "$RUNNER_TEMP/rollcall"
          git checkout --detach "${ROLLCALL_COMMIT:?}"
          mvn -B -ntp package -DskipTests -pl conformance/lab -am
          mkdir ~/rollcall
          tar xzf conformance/rollcall/target/rollcall-*.tar.gz -C ~/rollcall --strip-components 1
      # Saved now, so that a failed verification does not discard the build.
      - if: steps.cache.outputs.cache-hit != 'true'
        uses: actions/cache/save@v6
        with:
          path: ~/rollcall
          key: rollcall-${{ env.ROLLCALL_COMMIT }}
      - id: verify
        run: ~/rollcall/bin/rollcall verify --spec spec/Lock.tla --exec "python3 lock.py" --no-export
      - if: always() && steps.verify.outcome != 'skipped'
        uses: actions/upload-artifact@v7
        with:
          name: verdict
          path: target/rollcall
