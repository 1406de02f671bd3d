import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Duration;

/** Maps a resilience4j circuit breaker to the actions and variables of Breaker.tla. */
public class BreakerAdapter {
  private final CircuitBreaker breaker = CircuitBreaker.of("breaker", CircuitBreakerConfig.custom()
      .ringBufferSizeInClosedState(1).ringBufferSizeInHalfOpenState(1).waitDurationInOpenState(Duration.ofDays(1))
      .ignoreExceptions(ArithmeticException.class).build());
  @SpecVariable int ignored;

  @SpecAction(refusal = "not permitted") boolean succeed() { return call(() -> breaker.onSuccess(0), 0); }
  @SpecAction(refusal = "not permitted") boolean fail() { return call(() -> breaker.onError(0, new Exception()), 0); }
  @SpecAction(refusal = "not permitted") boolean throwIgnored() {
    return call(() -> breaker.onError(0, new ArithmeticException()), ignored + 1);
  }
  @SpecAction(environment = true) void halfOpen() { breaker.transitionToHalfOpenState(); }

  @SpecVariable String state() { return breaker.getState().name(); }

  private boolean call(Runnable outcome, int ignoredAfterwards) {
    boolean permitted = breaker.tryAcquirePermission();
    if (permitted) {
      outcome.run();
      ignored = ignoredAfterwards;
    }
    return permitted;
  }
}
