package dev.rollcall.runtime;

import dev.rollcall.Complaint;
import dev.rollcall.MemberHealth;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.store.memory.MemoryStore;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Makes a health report that no real member can reach, for tests in other packages. */
public final class HealthReports {
  private HealthReports() {}

  public static MemberHealth withAllIssues() {
    MemberContext member = new ManualMember("n1", new MemoryStore()).core();
    return new HealthReport(member, List.of(), () -> false,
        () -> Stream.of(Complaint.Code.values()).sorted(Comparator.reverseOrder()).map(code -> new Complaint(code, "")))
        .read(member.process());
  }
}
