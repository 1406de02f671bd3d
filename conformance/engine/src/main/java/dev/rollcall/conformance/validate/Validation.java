package dev.rollcall.conformance.validate;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of validating a log against a spec. Immutable.
 *
 * @param events the number of events that were accepted
 * @param unlogged the number of steps that were missing from the log and had to be inferred, by action
 * @param rejection the first event that no behaviour of the spec matches
 * @param given how often each variable was assigned directly by a {@linkplain TraceValidator#GIVEN Given} pseudo-event;
 *     such assignments are not checked against the spec
 */
public record Validation(long events, Map<String, Long> unlogged, Optional<Rejection> rejection,
    Map<String, Long> given) {
  public Validation {
    unlogged = Collections.unmodifiableMap(new TreeMap<>(unlogged));
    given = Collections.unmodifiableMap(new TreeMap<>(given));
  }

  /** Creates the result for a log without direct variable assignments. */
  public Validation(long events, Map<String, Long> unlogged, Optional<Rejection> rejection) {
    this(events, unlogged, rejection, Map.of());
  }
}
