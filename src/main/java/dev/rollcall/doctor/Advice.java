package dev.rollcall.doctor;

import dev.rollcall.protocol.schema.StoredKey;

/** One line of advice for each defect; docs/operating/damaged-data.md has the details. */
final class Advice {
  static final String REMOVE = "it is not needed and can be removed";
  static final String NO_NODE =
      "steps that read all nodes fail: find out what wrote the key, and remove it by hand";
  static final String UNKNOWN = "no step reads it: remove it by hand unless a newer release of Rollcall wrote it";
  static final String NO_FORMAT = "the next process that joins writes it";
  static final String HEARTBEAT =
      "the next heartbeat of its process writes it; if the process is gone, write a heartbeat "
          + "of the record's incarnation with a counter that was never used";
  static final String PRIMARY =
      "stop all processes, and write a vacant primary with a term higher than any used so far";
  static final String INDEX = "the actor would not move if its host failed: write the key with an empty value";
  static final String INDEX_OF_ELECTIONS =
      "status and the primary's clean-up miss this election: write the key with an empty value";
  static final String VACANCIES =
      "candidates read more often than necessary: write the sum of the counters of all groups";
  static final String COUNT =
      "restart that process, which starts a new count; if it is gone, write the number of its keys "
          + "under placed";

  private Advice() {}

  /** Returns the repair advice for a monotonic counter, such as the view number. */
  static String above(String number) {
    return "stop all processes, and write " + number + " higher than any used so far";
  }

  static String ofDamaged(StoredKey key) {
    return key.keys().actors().areOfElections() ? ofDamagedElection(key.kind()) : ofDamaged(key.kind());
  }

  private static String ofDamagedElection(StoredKey.Kind kind) {
    return switch (kind) {
      case PLACEMENT ->
          "stop the process that lists the election under placed, and write a vacant placement with an epoch higher "
              + "than any used so far";
      case HOST -> "only status reads it: write the number of elections that are placed there";
      case EPOCH_FLOOR ->
          "no election without a placement can have a leader: write a number higher than any epoch used so far";
      default -> ofDamaged(kind);
    };
  }

  private static String ofDamaged(StoredKey.Kind kind) {
    return switch (kind) {
      case FORMAT -> "no process can start: write the format version that the members use";
      case NODE -> "stop all processes, remove the key and those under changes by hand, and start them again";
      case HEARTBEAT ->
          "every step of its node fails: write a heartbeat of the record's incarnation with a counter that "
              + "was never used";
      case VIEW_NUMBER -> above("a view number");
      case PRIMARY -> PRIMARY;
      case INCARNATION -> above("an incarnation");
      case PLACEMENT ->
          "stop the process that lists the actor under placed, and write a vacant placement with an epoch higher "
              + "than any used so far";
      case PLACED, ARRIVAL, VACATED, WAITER, WAKEUP -> "nothing reads the value: write an empty one";
      case HOST -> "no actor can be moved to that process: write the number of actors that are placed there";
      case ARRIVED, WOKEN -> "only changes of the value matter: write any number";
      case EPOCH_FLOOR ->
          "no actor without a placement can be activated: write a number higher than any epoch used so far";
      case VACANCIES -> VACANCIES;
      case GROUP_VACANCIES ->
          "only changes of the value matter: write any number, and write the sum of all groups to vacancies";
      case JOURNAL -> "journal readers stop at this event: skip it with --after until it expires";
      case SUSPICION, RECEIPT, FAILURES, EVICTION, AVAILABILITY, CHANGE -> REMOVE;
    };
  }
}
