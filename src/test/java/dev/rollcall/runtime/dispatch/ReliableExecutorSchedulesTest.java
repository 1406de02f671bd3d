package dev.rollcall.runtime.dispatch;

import dev.rollcall.MembershipListener;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.store.memory.MemoryStore;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Test;

/**
 * Two threads add tasks while an executor runs them, interleaved at each access to shared data. Each task runs once, and
 * no two at the same time.
 */
public class ReliableExecutorSchedulesTest {
  private static final MemberContext MEMBER = new ManualMember("n1", new MemoryStore()).core();

  private final Queue<Runnable> orders = new ConcurrentLinkedQueue<>();
  private final AtomicInteger asked = new AtomicInteger();
  private final AtomicInteger inside = new AtomicInteger();
  private final AtomicInteger told = new AtomicInteger();
  private volatile boolean together;
  private final Events events = new Events(MEMBER, MembershipListener.SILENT,
      new ReliableExecutor(MEMBER, "test's executor", orders::add, Runnable::run), () -> 0);

  @Test
  void when_threads_meet_then_each_task_runs_once_and_one_at_a_time() {
    new ModelCheckingOptions()
        .addGuarantee(
            ManagedStrategyGuaranteeKt.forClasses(ReliableExecutorSchedulesTest::isNotTested).allMethods().ignore())
        .iterations(10).invocationsPerIteration(200).threads(3).actorsPerThread(2).actorsBefore(0).actorsAfter(0)
        .sequentialSpecification(Nothing.class).check(ReliableExecutorSchedulesTest.class);
  }

  private static boolean isNotTested(String name) {
    return name.startsWith("dev.rollcall.") && !name.startsWith(ReliableExecutor.class.getName())
        && !name.startsWith(Events.class.getName()) && !name.startsWith(ReliableExecutorSchedulesTest.class.getName());
  }

  @Operation
  public void tell() {
    asked.getAndIncrement();
    events.then("test", this::hear);
  }

  private void hear() {
    together |= inside.getAndIncrement() > 0;
    told.getAndIncrement();
    inside.getAndDecrement();
  }

  /** A thread of the executor. */
  @Operation
  public void work() {
    Runnable order = orders.poll();
    if (order != null) {
      order.run();
    }
  }

  /** At the end, when the executor has done all that it was given. */
  @Validate
  public void allIsTold() {
    for (Runnable order = orders.poll(); order != null; order = orders.poll()) {
      order.run();
    }
    if (together || told.get() != asked.get()) {
      throw new IllegalStateException("told " + told + " of " + asked + (together ? ", two at once" : ""));
    }
  }

  /** What the operations return, which is nothing. */
  public static final class Nothing {
    public void tell() {}

    public void work() {}
  }
}
