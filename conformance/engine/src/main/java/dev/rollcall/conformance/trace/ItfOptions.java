package dev.rollcall.conformance.trace;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells the trace reader which state fields identify a step, and which to ignore. Immutable. By default, the reader
 * recognizes the steps that Quint records with {@code --mbt}.
 *
 * <p>An adapter for a Quint trace uses the trace's names, such as {@code deposit} and {@code bank::balances}. For
 * Apalache, record the last action in a variable, and name it in {@link #actionFrom(String)}.
 *
 * <p>In place of a variable, each option accepts a path into one, as a divergence prints it: {@code bank::s.last} or
 * {@code accounts[alice].log}. That part is removed from the trace's states and from the implementation's.
 *
 * @param action the field that names the action; empty to use the default of the tool that wrote the trace
 * @param params the field that holds the action's parameters; empty if the action's field holds them
 * @param ignored the fields to skip
 */
public record ItfOptions(String action, String params, Set<String> ignored) {

  /** The default options, which compare every variable of the trace and ignore none. */
  public static final ItfOptions DEFAULT = new ItfOptions("", "", Set.of());

  public ItfOptions {
    ignored = Set.copyOf(ignored);
  }

  /**
   * Reads each step's action from a variable. Its value is the action's name, or a record with the name in {@code tag},
   * {@code name}, {@code action} or {@code type}. The record's other fields are the parameters, as are the fields of a
   * nested record in {@code value} or {@code params}.
   */
  public ItfOptions actionFrom(String variable) {
    return actionFrom(variable, "");
  }

  /** Like {@link #actionFrom(String)}, but reads the parameters from a record in a separate variable. */
  public ItfOptions actionFrom(String variable, String paramsVariable) {
    return new ItfOptions(variable, paramsVariable, ignored);
  }

  /** Adds variables to ignore. They are never compared, and a whole variable may hold any JSON. */
  public ItfOptions ignoring(String... variables) {
    Set<String> more = new HashSet<>(ignored);
    more.addAll(List.of(variables));
    return new ItfOptions(action, params, more);
  }
}
