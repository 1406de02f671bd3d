import dev.failsafe.Bulkhead;
import dev.failsafe.Failsafe;
import dev.failsafe.spi.DefaultScheduledFuture;
import dev.failsafe.spi.Scheduler;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

/** Maps a Failsafe bulkhead to the actions and variables of Bulkhead.tla. */
public class BulkheadAdapter {
  /** Runs immediate tasks on the caller's thread. Delayed tasks never run, because no time passes. */
  private static final Scheduler INLINE = (task, delay, unit) -> {
    if (delay == 0) {
      new FutureTask<>(task).run();
    }
    return new DefaultScheduledFuture<>();
  };

  private final Bulkhead<Object> bulkhead = Bulkhead.builder(2).withMaxWaitTime(Duration.ofDays(1)).build();
  @SpecVariable int requested;
  @SpecVariable int granted;
  @SpecVariable int released;
  @SpecVariable int timeouts;

  @SpecAction(refusal = "it is full") boolean tryAcquire() {
    boolean acquired = bulkhead.tryAcquirePermit();
    requested += acquired ? 1 : 0;
    granted += acquired ? 1 : 0;
    return acquired;
  }

  @SpecAction(environment = true) void enqueue() {
    requested++;
    Failsafe.with(bulkhead).with(INLINE).getStageAsync(() -> {
      granted++;
      return new CompletableFuture<>();
    });
  }

  @SpecAction(environment = true) void timeOut() throws InterruptedException {
    timeouts += bulkhead.tryAcquirePermit(Duration.ofNanos(1)) ? 0 : 1;
  }

  @SpecAction(environment = true) void release() {
    released++;
    bulkhead.releasePermit();
  }
}
