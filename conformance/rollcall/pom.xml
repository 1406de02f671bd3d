<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.rollcall</groupId>
    <artifactId>rollcall-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>rollcall-tools</artifactId>
  <name>Rollcall: its own verification and command line</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Tests that only compute, and with the same code: simulations, and the validation of journals. -->
    <optimized.tests>
      **/simulate/*Test, **/demo/*Test, **/journal/*Test,
      DemoCommandTest, RecoverCommandTest, SimulateCommandTest, ValidateCommandTest
    </optimized.tests>
    <optimized.tests.phase>test</optimized.tests.phase>
  </properties>

  <dependencies>
    <dependency><groupId>dev.rollcall</groupId><artifactId>rollcall</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.rollcall</groupId><artifactId>rollcall-conformance</artifactId><version>${project.version}</version></dependency>
    <!-- Optional for users of the production jar. Commands use the first, and scripts/rollcall compiles with both. -->
    <dependency><groupId>org.foundationdb</groupId><artifactId>fdb-java</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>tools.aqua</groupId><artifactId>z3-turnkey</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-terminal</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.rollcall</groupId><artifactId>rollcall</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.rollcall</groupId><artifactId>rollcall-conformance</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>4</forkCount> <!-- No other module is built at the same time, and many tests wait. -->
          <argLine>${tlc.test.jvm}</argLine>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludes><exclude>**/*$*</exclude><exclude>${optimized.tests}</exclude></excludes>
            </configuration>
          </execution>
          <execution>
            <!-- The optimizing compiler more than doubles their speed, but each process pays a minute for its work. -->
            <id>optimized</id>
            <phase>${optimized.tests.phase}</phase>
            <goals><goal>test</goal></goals>
            <configuration>
              <includes><include>${optimized.tests}</include></includes>
              <forkCount>0.5C</forkCount>
              <argLine>
                ${test.jvm} -XX:TieredStopAtLevel=4 -Xmn256m
                -XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:LoopOptsCount=5
                -XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=2000
                -XX:Tier4CompileThreshold=40000 -XX:Tier4BackEdgeThreshold=100000
              </argLine>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The file that scripts/rollcall otherwise gets from scripts/pom.xml. Before the tests, as TutorialTest runs
             that script. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>process-test-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>${project.groupId}</excludeGroupIds>
              <outputFile>${project.build.directory}/classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- For machines that have only a Java runtime. -->
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archives</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <finalName>rollcall-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <descriptors>
                <descriptor>src/archive/unix.xml</descriptor>
                <descriptor>src/archive/windows.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The archive, unpacked where there is only a Java runtime. -->
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Projects as users have them. They see the jars of this very build, in a repository of their own. -->
        <artifactId>maven-invoker-plugin</artifactId>
        <configuration>
          <projectsDirectory>${maven.multiModuleProjectDirectory}/src/it</projectsDirectory>
          <cloneProjectsTo>${project.build.directory}/it</cloneProjectsTo>
          <localRepositoryPath>${project.build.directory}/it-repository</localRepositoryPath>
          <settingsFile>${maven.multiModuleProjectDirectory}/src/it/settings.xml</settingsFile>
          <mergeUserSettings>true</mergeUserSettings>
          <mavenOpts>${test.jvm}</mavenOpts> <!-- They do not see .mvn/jvm.config. -->
          <!-- What no other plugin of this build has brought here already. -->
          <extraArtifacts>
            <extraArtifact>org.codehaus.mojo:exec-maven-plugin:3.6.4:maven-plugin</extraArtifact>
            <extraArtifact>ch.qos.logback:logback-classic:1.5.38:jar</extraArtifact>
            <extraArtifact>io.micrometer:micrometer-registry-prometheus:${micrometer.version}:jar</extraArtifact>
            <extraArtifact>org.slf4j:slf4j-simple:${slf4j.version}:jar</extraArtifact>
          </extraArtifacts>
          <goals>
            <goal>compile</goal>
            <goal>exec:exec</goal>
          </goals>
          <properties>
            <rollcall.version>${project.version}</rollcall.version>
            <aether.offline.protocols>file</aether.offline.protocols>
          </properties>
          <postBuildHookScript>verify</postBuildHookScript>
          <failIfNoProjects>true</failIfNoProjects>
          <streamLogsOnFailures>true</streamLogsOnFailures>
        </configuration>
        <executions>
          <execution>
            <id>as-a-user</id>
            <goals>
              <goal>install</goal>
              <goal>run</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Completes the parent's profile of this name: a -Dtest that matches nothing in any module fails the build. -->
    <profile>
      <id>some-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <optimized.tests.phase>none</optimized.tests.phase> <!-- Each execution would run them. -->
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>a-test-ran</id>
                <phase>test</phase>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireFilesExist>
                      <files><file>${some-tests.reports}</file></files>
                      <message>No test in any module matches -Dtest=${test}</message>
                    </requireFilesExist>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
