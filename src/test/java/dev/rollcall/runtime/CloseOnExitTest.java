package dev.rollcall.runtime;

import static dev.rollcall.runtime.WorkingMember.SLOW_WORK_STOPPED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.AwaitilityDefaults;
import dev.rollcall.ElectionListener;
import dev.rollcall.runtime.WorkingMember.Caller;
import dev.rollcall.runtime.WorkingMember.SlowWork;
import dev.rollcall.store.fdb.ChildJvm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests in child processes that {@code close()} during a shutdown waits for work that blocks, but not for
 * {@code System.exit}.
 */
class CloseOnExitTest {
  /** Enough for a {@code close()} that has given up on the work to return before the work blocks in another way. */
  private static final int POLLS = 10;
  private static final String PASSED = "passed";

  /**
   * The shutdown of one member.
   *
   * @param exiting calls {@code System.exit}
   * @param closing calls {@code close()}; the ordinary thread is the hook itself
   * @param leaves false if {@code leaveOnClose} is zero
   */
  private record Case(Caller exiting, Caller closing, SlowWork slow, boolean leaves) {
    static List<Case> all() {
      Caller hook = Caller.ORDINARY_THREAD;
      List<Case> all = new ArrayList<>();
      all.add(new Case(Caller.JOB, Caller.HOLDER, SlowWork.WORKER, true));
      all.add(new Case(Caller.WORKER_OPEN, Caller.JOB, SlowWork.WORKER, true));
      for (Caller exiting : Caller.values()) {
        all.add(new Case(exiting, hook, SlowWork.besides(exiting), true));
      }
      for (SlowWork slow : SlowWork.values()) {
        all.add(new Case(hook, hook, slow, false));
      }
      return all;
    }

    /** Starts the member and its hook. Returns once the exiting thread only waits for its turn. */
    void prepare(CompletableFuture<Void> mayExit, CompletableFuture<Void> isShuttingDown) {
      WorkingMember n1 = new WorkingMember(WorkingMember.NO_TIMERS,
          builder -> leaves ? builder : builder.leaveOnClose(Duration.ZERO));
      Waiter waiter = new Waiter(POLLS);
      n1.addSlowWork(slow, waiter, leaves);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        isShuttingDown.complete(null);
        Executor closer = closing == Caller.ORDINARY_THREAD ? Runnable::run : code -> n1.callFrom(closing, code);
        System.out.println(CompletableFuture.runAsync(() -> {
          waiter.run(n1.member::close);
          check(n1);
        }, closer).handle((_, failure) -> failure == null ? this + " " + PASSED : this + ": " + failure.getCause())
            .join());
      }));
      CompletableFuture<Void> isReady = new CompletableFuture<>();
      n1.callFrom(exiting, () -> {
        isReady.complete(null);
        mayExit.join();
        System.exit(0);
      });
      isReady.join();
    }

    void check(WorkingMember n1) {
      List<String> timeline = List.copyOf(n1.timeline);
      assertThat(timeline).as("the work that had stopped when close() returned")
          .contains("job stopped", SLOW_WORK_STOPPED);
      if (!leaves) {
        return;
      }
      assertThat(timeline).contains("flushed")
          .endsWith(exiting == Caller.LISTENER ? SLOW_WORK_STOPPED : "drained");
      assertThat(n1.peer.actors().locate(WorkingMember.BUFFER).join().orElseThrow().host().node())
          .isEqualTo(n1.peer.node());
      assertThat(TestMembers.nodeRecord(n1.store, n1.member) == null).as("has left")
          .isEqualTo(!exiting.isCallbackOrJob() && exiting != Caller.HOLDER);
    }
  }

  /** Runs all cases in one shutdown, which is cheap enough for the quick tier. */
  static final class Exiting {
    private Exiting() {}

    public static void main(String[] args) throws InterruptedException {
      AwaitilityDefaults.apply();
      CompletableFuture<Void> areReady = new CompletableFuture<>();
      CompletableFuture<Void> isShuttingDown = new CompletableFuture<>();
      // The first thread in System.exit waits for the hooks, and the later ones wait for its monitor.
      List<Case> cases = Case.all();
      cases.getFirst().prepare(areReady, isShuttingDown);
      cases.stream().skip(1).forEach(each -> each.prepare(isShuttingDown, isShuttingDown));
      areReady.complete(null);
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  static final class Signalled {
    private Signalled() {}

    public static void main(String[] args) throws InterruptedException {
      AwaitilityDefaults.apply();
      WorkingMember n1 = new WorkingMember(WorkingMember.NO_TIMERS, builder -> builder);
      Waiter waiter = new Waiter(POLLS);
      n1.addSlowWork(SlowWork.WORKER, waiter, true);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        waiter.run(n1.member::close);
        new Case(Caller.LOST, Caller.ORDINARY_THREAD, SlowWork.WORKER, true).check(n1);
        System.out.println(PASSED);
      }));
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
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  @Test
  void the_hook_waits_for_all_other_work_and_leaves_unless_the_exiting_thread_has_work() throws Exception {
    try (ChildJvm child = ChildJvm.start(Exiting.class)) {
      List<String> output = child.finish();

      assertThat(Case.all()).withFailMessage(() -> String.join("\n", output))
          .allMatch(each -> output.contains(each + " " + PASSED));
    }
  }

  @Test
  @Tag("slow")
  void the_hook_ends_if_its_own_leave_makes_a_callback_exit() throws Exception {
    try (ChildJvm child = ChildJvm.start(Signalled.class)) {
      child.await("leads");

      assertThat(child.terminate()).contains(PASSED);
    }
  }
}
