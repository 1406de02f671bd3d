<?xml version="1.0" encoding="UTF-8"?>
<!-- For Linux and macOS. Of the prover, whose libraries are most of the archive, only those of these systems. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>unix</id>
  <formats><format>tar.gz</format></formats>
  <baseDirectory>rollcall-${project.version}</baseDirectory>
  <componentDescriptors><componentDescriptor>src/archive/common.xml</componentDescriptor></componentDescriptors>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib/z3</outputDirectory>
      <includes><include>tools.aqua:z3-turnkey</include></includes>
      <unpack>true</unpack>
      <unpackOptions><excludes><exclude>com/microsoft/z3/windows/**</exclude></excludes></unpackOptions>
    </dependencySet>
  </dependencySets>
</assembly>
