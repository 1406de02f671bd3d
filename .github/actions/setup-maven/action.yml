name: Set up Maven
description: Puts Maven 3.10 on the PATH. The runner's own Maven, which may be older, downloads it.

runs:
  using: composite
  steps:
    - shell: bash
      working-directory: ${{ runner.temp }}
      run: |
        mvn -B -q dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory="$PWD"
        echo "$PWD/apache-maven-3.10.3/bin" >> "$GITHUB_PATH"
