package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.trace.TraceState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What is proved of a spec, whatever the values of its constants are. Immutable.
 *
 * @param constants whose values matter, each with the set that it is assumed to be in, if there is one
 * @param properties in the order of the configuration
 * @param gaps where the proof fails; empty if it is complete
 * @param obligations how many formulas were proved
 * @param crossCheck what TLC found with the same module and configuration
 */
public record Proof(
    List<String> constants, List<Property> properties, List<Gap> gaps, int obligations, double seconds,
    CrossCheck crossCheck) {
  private static final int MOST_NAMED = 3;

  public Proof {
    constants = List.copyOf(constants);
    properties = List.copyOf(properties);
    gaps = List.copyOf(gaps);
  }

  /** A proof that is not cross-checked yet. */
  public Proof(List<String> constants, List<Property> properties, List<Gap> gaps, int obligations, double seconds) {
    this(constants, properties, gaps, obligations, seconds, CrossCheck.NOT_RUN);
  }

  /** Returns whether all holds that a proof by induction can show, and the cross-check has not failed. */
  public boolean holds() {
    return gaps.isEmpty() && !crossCheck.failed();
  }

  /** Returns how much is proved and for which constants, what is left to TLC and why, and how far TLC got. */
  public String text() {
    long proved = properties.stream().filter(property -> property.status() == Status.PROVED).count();
    StringBuilder text =
        new StringBuilder(String.format(Locale.ROOT, "%,d of %,d properties proved %s; %,d formulas, %.1f s",
            proved, properties.size(),
            constants.isEmpty() ? "without bounds" : "for any " + String.join(", ", constants), obligations, seconds));
    properties.stream().filter(property -> property.status() == Status.LEFT)
        .collect(Collectors.groupingBy(Property::reason, LinkedHashMap::new, Collectors.toList()))
        .forEach((reason, all) -> text.append("\nleft to TLC: ").append(all.size() <= MOST_NAMED
            ? all.stream().map(Property::name).collect(Collectors.joining(", ")) : all.size() + " others")
            .append(", as ").append(all.size() == 1 ? "it " + reason : "each " + reason));
    return text + "\n" + crossCheck.text();
  }

  /** The result for a property. */
  public enum Status {
    PROVED,
    /** It does not follow from the invariants. */
    OPEN,
    /** A model checker has to show it. */
    LEFT
  }

  /**
   * An invariant, or another property of the configuration.
   *
   * @param reason why it is left; empty otherwise
   */
  public record Property(String name, Status status, String reason) {}

  /**
   * A step after which a property may not hold.
   *
   * @param action with its arguments where there is a counterexample; {@code Init} for an initial state
   * @param at where the part of the property stands
   * @param counterexample the state before the step, which satisfies all invariants, and the one after it; the parameters of
   *     the first are the constants. Empty if none was found
   */
  public record Gap(String action, String property, Place at, List<TraceState> counterexample) {
    public Gap {
      counterexample = List.copyOf(counterexample);
    }
  }
}
