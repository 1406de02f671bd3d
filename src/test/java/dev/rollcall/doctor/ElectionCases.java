package dev.rollcall.doctor;

import static dev.rollcall.doctor.DoctorTest.A;
import static dev.rollcall.doctor.DoctorTest.ACTORS;
import static dev.rollcall.doctor.DoctorTest.AT_A;
import static dev.rollcall.doctor.DoctorTest.AT_GONE;
import static dev.rollcall.doctor.DoctorTest.CART;
import static dev.rollcall.doctor.DoctorTest.GONE;
import static dev.rollcall.doctor.DoctorTest.JUNK;
import static dev.rollcall.doctor.DoctorTest.KEYS;
import static dev.rollcall.doctor.DoctorTest.REST;
import static dev.rollcall.doctor.DoctorTest.damaged;
import static dev.rollcall.doctor.DoctorTest.missing;
import static dev.rollcall.doctor.DoctorTest.set;
import static dev.rollcall.doctor.DoctorTest.unknown;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.doctor.Defect.Kind;
import dev.rollcall.doctor.DoctorTest.Case;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Transaction;
import java.util.List;

/** Test cases for {@link DoctorTest} with corrupted election entries. */
final class ElectionCases {
  private static final ActorKeys ELECTIONS = KEYS.elections().actors();
  private static final ActorId REPORTS = ActorId.of("reports");

  private ElectionCases() {}

  /**
   * Writes four valid elections: one led by node a, one whose leader has departed, one without a leader, and one whose
   * record was deleted.
   */
  static void write(Transaction transaction) {
    WritablePlacements elections = Placements.writable(transaction, KEYS.elections());
    elections.place(REPORTS, AT_A);
    elections.place(REST, AT_GONE);
    for (String vacated : List.of("idle", "old")) {
      elections.place(ActorId.of(vacated), AT_A);
      elections.vacate(ActorId.of(vacated), 1000);
    }
    elections.forget(List.of(ActorId.of("old")));
    elections.count();
    transaction.add(ELECTIONS.host(new ActorHost(GONE, 3)), 0);
  }

  static List<Case> all() {
    Bytes negative = Bytes.littleEndian(-1);
    return List.of(
        damaged(ELECTIONS.placement(REPORTS), JUNK, "has encoding version 9", false),
        damaged(ELECTIONS.placed(AT_A, REPORTS), JUNK, "has 1 bytes, but must have none", false),
        damaged(ELECTIONS.vacated(7, REPORTS), JUNK, "has 1 bytes, but must have none", false),
        damaged(ELECTIONS.host(AT_A), negative, "the counter is -1", false),
        damaged(ELECTIONS.host(new ActorHost(GONE, 2)), negative, "the counter is -1", true),
        damaged(ELECTIONS.epochFloor(), JUNK, "has encoding version 9", false),
        damaged(ELECTIONS.vacancies(), negative, "the counter is -1", false),
        damaged(ELECTIONS.woken(A), JUNK, "has 1 bytes, but a counter has 8", false),
        unknown(ELECTIONS.waiters(REPORTS).begin(), true),
        unknown(ELECTIONS.wakeups(AT_A).begin(), true),
        damaged(ELECTIONS.vacancies(0), JUNK, "has 1 bytes, but a counter has 8", false),
        set(ELECTIONS.placed(AT_GONE, CART), Bytes.EMPTY, Kind.ORPHANED, "cart is not placed there", true)
            .and(tx -> tx.add(ELECTIONS.host(AT_GONE), 1)),
        set(ELECTIONS.host(new ActorHost(GONE, 2)), Bytes.littleEndian(5), Kind.ORPHANED,
            "it counts 5 elections at a process that is gone", true),
        set(ELECTIONS.host(AT_A), Bytes.littleEndian(3), Kind.INCONSISTENT,
            "it counts 3 elections, but 1 are placed there", false),
        set(ELECTIONS.vacancies(), Bytes.littleEndian(9), Kind.INCONSISTENT,
            "it counts 9 vacancies, but the counters of all groups add up to 2", false),
        missing(ELECTIONS.placed(AT_A, REPORTS), "reports is placed there")
            .and(tx -> tx.set(ELECTIONS.host(AT_A), Bytes.littleEndian(0))),
        missing(ELECTIONS.host(AT_GONE), "elections are placed there"),
        missing(ELECTIONS.vacancies(), "elections became vacant"),
        unknown(KEYS.elections().actors().arrival(AT_A, REPORTS), false),
        unknown(ELECTIONS.arrived(A), false),
        unknown(ELECTIONS.vacancies(ActorKeys.GROUPS), false),
        unknown(ACTORS.vacancies(), false),
        unknown(ELECTIONS.host(new ActorHost(A, 0)), true));
  }
}
