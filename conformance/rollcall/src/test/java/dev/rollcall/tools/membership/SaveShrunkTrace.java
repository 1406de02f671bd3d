package dev.rollcall.tools.membership;

import dev.rollcall.conformance.replay.DivergenceReport;
import dev.rollcall.conformance.trace.ItfWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Saves the trace of the chain that remains after shrinking, and fails the property with the replayer's report. */
final class SaveShrunkTrace implements AroundPropertyHook {
  private static final Path DIRECTORY = Path.of("target", "rollcall", "failures");

  static Path fileOf(PropertyLifecycleContext context) {
    return DIRECTORY.resolve(context.containerClass().getSimpleName() + ItfWriter.SUFFIX).toAbsolutePath();
  }

  @Override
  public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
      throws IOException {
    Path file = fileOf(context);
    Files.deleteIfExists(file);
    PropertyExecutionResult result = property.execute();
    for (Throwable cause = result.throwable().orElse(null); cause != null; cause = cause.getCause()) {
      if (cause instanceof CheckedCluster.Divergence divergence) {
        String name = "a chain of -Drollcall.seed=" + result.seed().orElseThrow();
        DivergenceReport report = divergence.report(name, "scripts/rollcall replay " + file);
        Files.createDirectories(DIRECTORY);
        report.writePrefix(file);
        return result.mapToFailed(
            name + " diverges; saved as " + file + "\n\n" + divergence.explanation() + "\n" + report.text());
      }
    }
    return result;
  }
}
