package dev.rollcall.doctor;

import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.protocol.schema.Repair;
import dev.rollcall.protocol.schema.StoredKey;

/** One line of advice for each defect; docs/recovery.md has the procedure. */
final class Advice {
  static final String REMOVE = Repair.REMOVE.advice();
  static final String NO_NODE =
      "steps that read all nodes fail: find out what wrote the key, and remove it by hand";
  static final String UNKNOWN = "no step reads it: remove it by hand unless a newer release of Rollcall wrote it";
  static final String NO_FORMAT = "the next process that joins writes it";
  static final String HEARTBEAT =
      "the next heartbeat of its process writes it; if the process is gone, write a heartbeat "
          + "of the record's incarnation with a counter that was never used";
  static final String NEWER_RELEASE = "read the journal with the release that wrote the event; it needs no repair";
  static final String PRIMARY = Kinds.PRIMARY.repair().advice();
  static final String VIEW_NUMBER = Kinds.VIEW_NUMBER.repair().advice();
  static final String INCARNATION = Kinds.INCARNATION.repair().advice();
  static final String INDEX = "the actor would not move if its host failed: write the key with an empty value";
  static final String INDEX_OF_ELECTIONS =
      "status and the primary's clean-up miss this election: write the key with an empty value";
  static final String VACANCIES = Kinds.VACANCIES.repair().advice();
  static final String COUNT =
      "restart that process, which starts a new count; if it is gone, write the number of its keys "
          + "under placed";

  private Advice() {}

  static String ofDamaged(StoredKey key) {
    Repair repair = key.kind().repair();
    return key.layer() == Layer.ELECTIONS ? repair.electionAdvice() : repair.advice();
  }
}
