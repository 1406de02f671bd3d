package dev.rollcall.doctor;

import dev.rollcall.protocol.schema.StoredKey;

/** Says in one line what to do about a defect; docs/operating/damaged-data.md says more. */
final class Advice {
  static final String REMOVE = "nothing needs it, and it can be removed";
  static final String NO_NODE =
      "steps that read all nodes fail: find out what wrote the key, and remove it by hand";
  static final String UNKNOWN = "no step reads it: remove it by hand unless a newer release of Rollcall wrote it";
  static final String NO_FORMAT = "the next process that joins writes it";
  static final String HEARTBEAT =
      "the next heartbeat of its process writes it; if the process is gone, write a heartbeat "
          + "of the record's incarnation with a counter that was never used";
  static final String PRIMARY = "stop all processes, and write a vacant primary with a term above all that were used";
  static final String INDEX = "the actor would not move if its host failed: write the key with an empty value";
  static final String INDEX_OF_ELECTIONS =
      "its leader would not give it up after a time without a lease: write the key with an empty value";
  static final String VACANCIES =
      "candidates read more often than they need: write the sum of the counters of all groups";
  static final String COUNT =
      "restart that process, which then counts again; if it is gone, write the number of its keys "
          + "in placed";

  private Advice() {}

  /** Returns the advice for a number that only rises. */
  static String above(String number) {
    return "stop all processes, and write " + number + " above all that were used";
  }

  static String ofDamaged(StoredKey key) {
    return key.keys().actors().areOfElections() ? ofDamagedElection(key.kind()) : ofDamaged(key.kind());
  }

  private static String ofDamagedElection(StoredKey.Kind kind) {
    return switch (kind) {
      case PLACEMENT ->
          "stop the process that lists the election in placed, and write a vacant placement with an epoch above all "
              + "that were used";
      case HOST -> "only the status reads it: write the number of elections that are placed there";
      case EPOCH_FLOOR ->
          "no election without a placement can have a leader: write a number above all epochs that were used";
      default -> ofDamaged(kind);
    };
  }

  private static String ofDamaged(StoredKey.Kind kind) {
    return switch (kind) {
      case FORMAT -> "no process can start: write the format that the members' release knows";
      case NODE -> "stop all processes, remove the key and those under changes by hand, and start them again";
      case HEARTBEAT ->
          "no step of its node succeeds: write a heartbeat of the record's incarnation with a counter that "
              + "was never used";
      case VIEW_NUMBER -> above("a view number");
      case PRIMARY -> PRIMARY;
      case INCARNATION -> above("an incarnation");
      case PLACEMENT ->
          "stop the process that lists the actor in placed, and write a vacant placement with an epoch above "
              + "all that were used";
      case PLACED, ARRIVAL, VACATED -> "nothing reads the value: write an empty one";
      case HOST -> "no actor is moved to that process until then: write the number of actors that are placed there";
      case ARRIVED -> "only changes of the value matter: write any number";
      case EPOCH_FLOOR ->
          "no actor without a placement can be activated: write a number above all epochs that were used";
      case VACANCIES -> VACANCIES;
      case GROUP_VACANCIES -> "only changes of the value matter: write any number, and the sum of all to vacancies";
      case JOURNAL -> "readers stop here: continue after it with --after, until the event expires";
      case SUSPICION, RECEIPT, FAILURES, EVICTION, AVAILABILITY, CHANGE -> REMOVE;
    };
  }
}
