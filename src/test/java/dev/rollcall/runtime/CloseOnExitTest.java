package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ElectionListener;
import dev.rollcall.runtime.WorkingMember.Caller;
import dev.rollcall.store.fdb.ChildJvm;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests in child processes that {@code close()} in a shutdown hook does not wait for {@code System.exit}. */
@Tag("slow")
class CloseOnExitTest {
  private static final String ON_SIGNAL = "signal";

  static final class Main {
    private Main() {}

    /** @param args the caller of {@code System.exit} */
    public static void main(String[] args) throws Exception {
      WorkingMember n1 = new WorkingMember(WorkingMember.NO_TIMERS, builder -> builder);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        n1.member.close();
        n1.timeline.forEach(System.out::println);
        System.out.println("host " + n1.peer.actors().locate(WorkingMember.BUFFER).join().orElseThrow().host().node());
        System.out.println("has left: " + (TestMembers.nodeRecord(n1.store, n1.member) == null));
      }));
      if (args[0].equals(ON_SIGNAL)) {
        n1.member.election(WorkingMember.OWN).listen(new ElectionListener() {
          @Override
          public void gained(long term) {
            System.out.println("leads");
          }

          @Override
          public void lost(long term) {
            System.exit(1);
          }
        });
        n1.member.election(WorkingMember.OWN).campaign();
      } else {
        n1.callFrom(Caller.valueOf(args[0]), () -> System.exit(0));
      }
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  @ParameterizedTest
  @EnumSource
  void the_hook_hands_over_all_other_work_and_leaves_unless_the_exiting_thread_has_work(Caller caller)
      throws Exception {
    try (ChildJvm child = ChildJvm.start(Main.class, caller.name())) {
      List<String> output = child.finish();

      boolean hasWork = caller.isCallbackOrJob() || caller == Caller.HOLDER;
      assertThat(output).contains("flushed", "job stopped", "host n2", "has left: " + !hasWork);
      assertThat(output.contains("drained")).as("drained").isEqualTo(caller != Caller.LISTENER);
    }
  }

  @Test
  void the_hook_ends_if_its_own_leave_makes_a_callback_exit() throws Exception {
    try (ChildJvm child = ChildJvm.start(Main.class, ON_SIGNAL)) {
      child.await("leads");

      assertThat(child.terminate()).contains("flushed", "job stopped", "drained", "host n2", "has left: false");
    }
  }
}
