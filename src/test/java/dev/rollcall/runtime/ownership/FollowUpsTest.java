package dev.rollcall.runtime.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.ClockReading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FollowUpsTest {
  private static final ActorId NAME = ActorId.of("reports");

  private final List<String> events = new ArrayList<>();
  private final Owner owner = new Owner(() -> new ClockReading(0, 0), () -> {}, null, failure -> {});
  private final OwnershipTable table = new OwnershipTable(owner, MemberStatus.Kind.ELECTION, new Resigning(),
      new OwnershipTable.Timing(Duration.ZERO, attempts -> false),
      new RetryBudget(owner, Duration.ZERO, Duration.ZERO, () -> 0, () -> {}).newShare("nothing"));

  /** Answers a campaign with a resignation. */
  private final class Resigning implements Policy {
    @Override
    public void changed(ActorId name, Entry before, Entry after, OwnershipTable.Result cause) {
      events.add("begin " + after.intent());
      if (after.intent() == Entry.Intent.ACQUIRE) {
        table.fire(name, OwnershipAction.RESIGN);
      }
      events.add("end " + after.intent());
    }

    @Override
    public void transact(OwnershipTable.TxnAttempt attempt) {}

    @Override
    public void call(OwnershipTable.Call call) {}

    @Override
    public void answer(ActorId name, Machine.Effect answer, OwnershipTable.Result cause) {}

    @Override
    public void stageChanged(LeaveStage before) {}
  }

  @Test
  void a_policy_that_fires_a_transition_is_notified_of_it_after_it_has_returned() {
    owner.change(() -> table.fire(NAME, OwnershipAction.CAMPAIGN));

    assertThat(events).containsExactly("begin ACQUIRE", "end ACQUIRE", "begin NONE", "end NONE");
  }

  @Test
  void a_follow_up_that_throws_does_not_block_later_ones() {
    assertThatThrownBy(() -> owner.change(() -> table.followUp(() -> {
      throw new IllegalStateException();
    }))).isInstanceOf(IllegalStateException.class);

    owner.change(() -> table.followUp(() -> events.add("later")));

    assertThat(events).containsExactly("later");
  }
}
