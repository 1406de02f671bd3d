package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the simulated clients detect a stale write. */
class FencedClientsTest {
  @Test
  void an_old_value_that_returns_to_a_register_is_a_violation() {
    Schedule calm = new Schedule(1, 3, MembershipConfig.DEFAULT, true, Duration.ofMinutes(1), List.of());
    Simulation simulation = new Simulation(calm, MemberActions.STANDARD, false);
    // Repeatedly, because the primary may overwrite the value before anyone reads it.
    for (int second = 30; second < 40; second++) {
      simulation.fleet().time().at(Duration.ofSeconds(second).toNanos(), () -> writeFirstValue(simulation.fleet()));
    }

    assertThat(simulation.run().broken()).containsExactly("FencedWrites");
  }

  private static void writeFirstValue(Fleet fleet) {
    try (Transaction transaction = fleet.store().begin()) {
      transaction.set(Bytes.utf8("registers/primary"), Bytes.bigEndian(1));
      transaction.tryCommit();
    }
  }
}
