package dev.rollcall.protocol.schema;

/**
 * What an operator should do about a damaged value; docs/recovery.md has the procedure. Immutable.
 *
 * @param advice one line
 * @param electionAdvice replaces the advice if the key belongs to an election
 * @param isRemoval whether {@code doctor} may remove the key
 */
public record Repair(String advice, String electionAdvice, boolean isRemoval) {
  /** For a value whose loss is harmless. */
  public static final Repair REMOVE = of("it is not needed and can be removed", true);

  static final Repair WRITE_EMPTY = byHand("nothing reads the value: write an empty one");
  static final Repair WRITE_ANY_NUMBER = byHand("only changes of the value matter: write any number");

  private static Repair of(String advice, boolean isRemoval) {
    return new Repair(advice, advice, isRemoval);
  }

  static Repair byHand(String advice) {
    return of(advice, false);
  }

  /** Returns the repair of a value that must never decrease, such as the view number. */
  static Repair raise(String value) {
    return byHand("stop all processes, and write " + value + " higher than any used so far");
  }

  Repair forElections(String other) {
    return new Repair(advice, other, isRemoval);
  }
}
