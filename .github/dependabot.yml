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
      # The client must have the major and minor version of the servers: docs/deploying.md.
      - dependency-name: "org.foundationdb:fdb-java"
        versions: [">=7.4"]
      # Version 5 needs glibc 2.38, and Debian 12 has 2.36.
      - dependency-name: "tools.aqua:z3-turnkey"
        versions: [">=5"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
