package dev.rollcall.runtime.dispatch;

import dev.rollcall.MembershipListener;
import dev.rollcall.concurrent.Mutex;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.memory.MemoryStore;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses Lincheck to interleave threads that submit tasks with threads that run them. */
@Tag("slow")
public class ReliableExecutorSchedulesTest {
  private static final MemberContext MEMBER = new ManualMember("n1", new MemoryStore()).core();
  /** Includes every class on the way to a mutex, because in an ignored class that wait would be a real one. */
  private static final List<Class<?>> TESTED = List.of(ReliableExecutorSchedulesTest.class, ReliableExecutor.class,
      Supervisor.class, TaskQueue.class, Events.class, Mutex.class);

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger submitted = new AtomicInteger();
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger completed = new AtomicInteger();
  private volatile boolean overlapped;
  private final Events events = new Events(MEMBER, MembershipListener.SILENT,
      new ReliableExecutor(MEMBER, "test's executor", tasks::add, Runnable::run), () -> 0);

  @Test
  void each_task_runs_exactly_once_and_tasks_never_overlap_in_any_interleaving() {
    new ModelCheckingOptions()
        .addGuarantee(
            ManagedStrategyGuaranteeKt.forClasses(ReliableExecutorSchedulesTest::isNotTested).allMethods().ignore())
        .iterations(10).invocationsPerIteration(200).threads(3).actorsPerThread(2).actorsBefore(0).actorsAfter(0)
        .sequentialSpecification(Nothing.class).check(ReliableExecutorSchedulesTest.class);
  }

  private static boolean isNotTested(String name) {
    return name.startsWith("dev.rollcall.") && TESTED.stream().map(Class::getName).noneMatch(name::startsWith);
  }

  @Operation
  public void submit() {
    submitted.getAndIncrement();
    events.then("test", this::runTask);
  }

  private void runTask() {
    overlapped |= running.getAndIncrement() > 0;
    completed.getAndIncrement();
    running.getAndDecrement();
  }

  /** Runs one queued task, as a thread of the executor would. */
  @Operation
  public void work() {
    Runnable task = tasks.poll();
    if (task != null) {
      task.run();
    }
  }

  /** Drains the executor, and checks that every task ran once and that no two overlapped. */
  @Validate
  public void checkAllTasksRan() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    if (overlapped || completed.get() != submitted.get()) {
      throw new IllegalStateException("ran " + completed + " of " + submitted + (overlapped ? ", two at once" : ""));
    }
  }

  /** The sequential specification for Lincheck. It is empty because the operations return nothing. */
  public static final class Nothing {
    public void submit() {}

    public void work() {}
  }
}
