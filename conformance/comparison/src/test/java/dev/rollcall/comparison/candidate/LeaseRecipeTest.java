package dev.rollcall.comparison.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import com.apple.foundationdb.Database;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaseRecipeTest {
  private static final Duration LEASE = Duration.ofMillis(30);

  @Test
  void when_a_renewal_hangs_for_a_lease_then_the_holder_no_longer_claims_leadership() throws InterruptedException {
    CountDownLatch attempts = new CountDownLatch(2);
    CountDownLatch finished = new CountDownLatch(1);
    // Every transaction acquires the lease, but only the first one returns at once.
    Database database = (Database) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Database.class},
        (proxy, method, arguments) -> {
          attempts.countDown();
          if (attempts.getCount() == 0) {
            finished.await();
          }
          return true;
        });
    LeaseRecipe recipe = new LeaseRecipe("n1", database, LEASE);
    try {
      assertThat(attempts.await(30, TimeUnit.SECONDS)).isTrue();
      Thread.sleep(LEASE.toMillis());
      assertThat(recipe.isLeader()).isFalse();
    } finally {
      finished.countDown();
      recipe.leave();
    }
  }
}
