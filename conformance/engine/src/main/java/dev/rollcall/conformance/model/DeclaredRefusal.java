package dev.rollcall.conformance.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.conformance.trace.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A refusal that a witness exists to show: one guard, and no other, refuses a step. If a second guard refused the step
 * too, an implementation with a bug in the first would still pass. Immutable.
 *
 * <p>The refusals are in the field {@code "refuses"} of a witness's manifest entry. They are not components of
 * {@link Manifest.Witness}, because programs may match that record with a pattern.
 *
 * @param step the step as a trace names it, such as {@code Acquire(c = c1)}
 * @param guard the guard's source text
 */
public record DeclaredRefusal(String step, String guard) {
  static final String FIELD = "refuses";

  /** Returns the refusals of each witness that declares any. The manifest must be valid. */
  public static Map<String, List<DeclaredRefusal>> byWitness(Path specDir) throws IOException {
    Map<String, List<DeclaredRefusal>> refusals = new HashMap<>();
    String manifest = TextFile.read(specDir.resolve(Manifest.FILE));
    for (ManifestReader.Entry entry : ManifestReader.entries(manifest, new ArrayList<>())) {
      entry.fields().path(FIELD).properties().forEach(declared -> refusals
          .computeIfAbsent(entry.name(), any -> new ArrayList<>())
          .add(new DeclaredRefusal(declared.getKey(), declared.getValue().asText())));
    }
    return refusals;
  }

  static boolean isWellFormed(JsonNode field) {
    return field.isObject() && field.properties().stream().allMatch(declared -> declared.getValue().isTextual());
  }

  /**
   * Returns why the trace does not show this refusal; empty if it does. The state that counts is the last one in which
   * the guard is false. If the witness is a step, the state after that step is ignored.
   */
  public Optional<String> whyNotShown(Evaluator spec, Manifest.Witness witness, Trace trace) {
    int last = witness.kind() == Manifest.Kind.step ? trace.steps() - 1 : trace.steps();
    for (int index = last; index >= 0; index--) {
      List<FalseConjunct> guards =
          DivergenceCause.falseGuards(spec, trace.states().get(index), this::isStep).orElse(List.of());
      List<FalseConjunct> others = guards.stream().filter(each -> !isSameText(each.formula(), guard)).toList();
      if (others.size() < guards.size()) {
        return others.isEmpty() ? Optional.empty() : Optional.of(step + " is also refused by " + describe(others));
      }
    }
    return Optional.of("it refuses " + step + " in no state of the trace. In state " + last + ", "
        + DivergenceCause.falseGuards(spec, trace.states().get(last), this::isStep)
            .map(guards -> "that step is " + (guards.isEmpty() ? "not refused" : "refused by " + describe(guards)))
            .orElse("the spec has no such step"));
  }

  private boolean isStep(String text) {
    return isSameText(text, step);
  }

  private static boolean isSameText(String one, String other) {
    return one.replaceAll("\\s", "").equals(other.replaceAll("\\s", ""));
  }

  private static String describe(List<FalseConjunct> guards) {
    return guards.stream().map(DivergenceCause::describe).collect(Collectors.joining(" and "));
  }
}
