package dev.rollcall.conformance.tlc;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Internal: a jar that some specifications need, but that is not bundled. The engine never downloads it; it only prints
 * instructions to get and use it.
 */
public record Download(String file, String url) {
  public static final Download TLC =
      new Download("tla2tools-1.8.0.jar", "https://github.com/tlaplus/tlaplus/releases/download/v1.8.0/tla2tools.jar");
  public static final Download COMMUNITY_MODULES = new Download("CommunityModules-deps.jar",
      "https://github.com/tlaplus/CommunityModules/releases/latest/download/CommunityModules-deps.jar");

  /** Formats the instructions for using the jars. It is static, because it describes how to restart this process. */
  private static volatile Function<List<Download>, String> usage = Download::usageInJava;

  /**
   * Sets how to build the command that restarts this process with the given jars. Messages then show that command
   * instead of the instructions for Java programs.
   */
  public static void setCommand(Function<List<Download>, String> command) {
    usage = jars -> "  " + command.apply(jars);
  }

  /** Returns the lines that fetch the jars and use them. Each begins with a line break. */
  public static String instructions(List<Download> jars) {
    return jars.stream().map(jar -> "\n  curl -fL -o " + jar.file + " " + jar.url).collect(Collectors.joining()) + "\n"
        + usage.apply(jars);
  }

  private static String usageInJava(List<Download> jars) {
    return jars.stream()
        .map(jar -> jar.equals(TLC) ? "give java or mvn the option -D" + TlcJar.PROPERTY + "=\"$PWD/" + jar.file + "\""
            : "pass " + jar.file + " to TlcRun.withLibrary")
        .collect(Collectors.joining(", and ", "Then ", "."));
  }
}
