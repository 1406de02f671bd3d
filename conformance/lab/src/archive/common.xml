<?xml version="1.0" encoding="UTF-8"?>
<!-- What all archives contain. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0"
           xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0 https://maven.apache.org/xsd/assembly-component-2.2.0.xsd">
  <files>
    <!-- As in the sources, so that what the manual shows works here, too. -->
    <file>
      <source>${project.basedir}/src/archive/bin/rollcall</source>
      <outputDirectory>scripts</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>${project.basedir}/src/archive</directory>
      <outputDirectory>/</outputDirectory>
      <includes><include>bin/rollcall</include><include>scripts/*</include></includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/src/archive</directory>
      <outputDirectory>/</outputDirectory>
      <includes><include>bin/rollcall.bat</include></includes>
      <lineEnding>crlf</lineEnding> <!-- Otherwise cmd.exe may miss a label. -->
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/src/archive</directory>
      <outputDirectory>/</outputDirectory>
      <includes><include>THIRD-PARTY.txt</include></includes>
    </fileSet>
    <fileSet>
      <directory>${maven.multiModuleProjectDirectory}</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>README.md</include>
        <include>docs/**</include>
        <include>tla/**</include>
        <include>conformance/traces/**</include>
        <include>conformance/examples/*.tla</include>
        <include>conformance/examples/*.cfg</include>
        <include>conformance/examples/*.rs</include>
        <include>conformance/examples/*.yml</include>
        <include>conformance/README.md</include>
        <include>conformance/*/README.md</include>
      </includes>
    </fileSet>
    <!-- What the pages for applications and operators link to: the library's sources, and the samples. -->
    <fileSet>
      <directory>${maven.multiModuleProjectDirectory}</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>src/main/java/**</include>
        <include>src/test/java/dev/rollcall/example/**</include>
        <include>src/it/service/**</include>
        <include>src/it/three-members/**</include>
        <include>conformance/lab/src/main/java/dev/rollcall/tools/history/Guarantee.java</include>
        <include>conformance/lab/src/test/resources/api/rollcall-conformance-types.txt</include>
      </includes>
      <excludes><exclude>src/it/*/target/**</exclude></excludes>
    </fileSet>
    <fileSet>
      <directory>${maven.multiModuleProjectDirectory}</directory>
      <outputDirectory>/</outputDirectory>
      <includes><include>conformance/examples/*.py</include></includes>
      <fileMode>0755</fileMode>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <excludes><exclude>tools.aqua:z3-turnkey</exclude></excludes>
    </dependencySet>
  </dependencySets>
</component>
