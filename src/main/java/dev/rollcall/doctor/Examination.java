package dev.rollcall.doctor;

import java.util.List;

/**
 * The result of an examination. Immutable.
 *
 * @param entries how many entries of the store were read
 * @param defects the defects, in the order of the keys whose check found them
 */
public record Examination(long entries, List<Defect> defects) {
  public Examination {
    defects = List.copyOf(defects);
  }
}
