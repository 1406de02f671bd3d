<?xml version="1.0" encoding="UTF-8"?>
<!-- Not a module of the build. scripts/bugs sets the properties, to list the jars of one version of one library. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent, whose managed versions would replace those that the library asks for. -->
  <groupId>dev.rollcall</groupId>
  <artifactId>rollcall-bugs</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <dependencies>
    <dependency><groupId>${library.group}</groupId><artifactId>${library.artifact}</artifactId><version>${library.version}</version></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
    </plugins>
  </build>
</project>
