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
  void a_leader_whose_renewal_hangs_stops_claiming_leadership_when_its_lease_expires() throws InterruptedException {
    CountDownLatch attempts = new CountDownLatch(2);
    CountDownLatch finished = new CountDownLatch(1);
    // A fake database: the first transaction acquires the lease at once, and later ones (the renewals) hang.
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
