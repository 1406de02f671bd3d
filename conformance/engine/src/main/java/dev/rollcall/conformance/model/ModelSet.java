package dev.rollcall.conformance.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** The sets of models that a run can check. Each set includes the preceding ones. */
public enum ModelSet {
  /** Small models, to check after every edit. */
  @JsonProperty("quick")
  QUICK,
  /** The default set, to check on every push. */
  @JsonProperty("standard")
  STANDARD,
  /** The standard set, plus the largest models. */
  @JsonProperty("full")
  FULL,
  /** Models too large for TLC: only the implementation is explored, up to a time limit. */
  @JsonProperty("deep")
  DEEP;

  /** Returns whether this set includes the models of the other set. */
  public boolean includes(ModelSet other) {
    return other.compareTo(this) <= 0;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
