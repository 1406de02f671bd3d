package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Names the parts of a configuration within which a pass holds. Stateless. */
public final class ModelBounds {
  private static final List<String> SECTIONS = List.of("CONSTRAINT", "ACTION_CONSTRAINT", "SYMMETRY", "VIEW");

  private ModelBounds() {}

  /** Lists the constants, constraints, SYMMETRY and VIEW of a run that TLC has loaded, as they are written. */
  public static List<String> of(TlcRun run) {
    Map<String, Map<String, String>> sections;
    try {
      sections = ConfigSections.of(ConfigFile.text(run.configFile()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + run.configFile(), e);
    }
    List<String> bounds = new ArrayList<>();
    // A model value such as None = None bounds nothing.
    sections.getOrDefault("CONSTANTS", Map.of()).values().stream().filter(entry -> !entry.matches("(\\w+) ?= ?\\1"))
        .forEach(bounds::add);
    SECTIONS.stream().filter(keyword -> run.usesSymmetry() || !keyword.equals("SYMMETRY")).forEach(
        keyword -> sections.getOrDefault(keyword, Map.of()).keySet().forEach(name -> bounds.add(keyword + " " + name)));
    return bounds;
  }
}
