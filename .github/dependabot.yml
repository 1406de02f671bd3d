version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      plugins:
        patterns: ["*-maven-plugin", "org.apache.maven.plugins:*"]
    ignore:
      # From 1.10 on it prints text that is meant to disturb automated tools.
      - dependency-name: "net.jqwik:*"
        versions: [">=1.10"]
      # jqwik 1.9 runs on JUnit 5.
      - dependency-name: "org.junit:*"
        versions: [">=6"]
      # The client must have the major and minor version of the servers: docs/deploying.md.
      - dependency-name: "org.foundationdb:fdb-java"
        versions: [">=7.4"]
      # From 2.43 on it needs a JDK 21 to run.
      - dependency-name: "com.google.errorprone:*"
        versions: [">=2.43"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
