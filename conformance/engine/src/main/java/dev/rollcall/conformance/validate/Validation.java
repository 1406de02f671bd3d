package dev.rollcall.conformance.validate;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of validating a log. Immutable.
 *
 * @param events the number of events that were accepted
 * @param unlogged the number of unlogged steps that were inserted, by action
 * @param rejection the first event that no behaviour explains
 * @param given how many {@linkplain TraceValidator#GIVEN Given} events set each variable. The spec does not check them
 */
public record Validation(long events, Map<String, Long> unlogged, Optional<Rejection> rejection,
    Map<String, Long> given) {
  public Validation {
    unlogged = Collections.unmodifiableMap(new TreeMap<>(unlogged));
    given = Collections.unmodifiableMap(new TreeMap<>(given));
  }

  /** Creates the result for a log without Given events. */
  public Validation(long events, Map<String, Long> unlogged, Optional<Rejection> rejection) {
    this(events, unlogged, rejection, Map.of());
  }
}
