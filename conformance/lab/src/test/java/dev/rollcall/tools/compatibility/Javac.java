package dev.rollcall.tools.compatibility;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Compiles Java sources in this process. */
final class Javac {
  private Javac() {}

  static List<Path> sourcesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }

  /** Fails with the compiler's messages. If the sources declare a module, the dependencies are modules too. */
  static void compile(List<Path> sources, ClassPath dependencies, Path classes) {
    boolean isModule = sources.stream().anyMatch(source -> source.endsWith("module-info.java"));
    Stream<String> options = Stream.of("-nowarn", "-proc:none", "-parameters", "-encoding", "UTF-8", "--release", "25",
        "-d", classes.toString(), isModule ? "--module-path" : "--class-path", dependencies.asOption());
    StringWriter messages = new StringWriter();
    PrintWriter writer = new PrintWriter(messages);
    if (ToolProvider.findFirst("javac").orElseThrow().run(writer, writer,
        Stream.concat(options, sources.stream().map(Path::toString)).toArray(String[]::new)) != 0) {
      throw new AssertionError("The sources do not compile:\n" + messages);
    }
  }
}
