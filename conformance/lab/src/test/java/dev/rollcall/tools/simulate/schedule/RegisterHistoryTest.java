package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.simulate.schedule.RegisterHistory.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests the linearizability checker for fenced registers. */
class RegisterHistoryTest {
  private static final long UNKNOWN = Long.MAX_VALUE;

  private static Call write(long token, long value, long called, long returned) {
    return new Call(true, token, value, called, returned);
  }

  private static Call read(long value, long called, long returned) {
    return new Call(false, 0, value, called, returned);
  }

  private static boolean isLinearizable(Call... calls) {
    RegisterHistory history = new RegisterHistory();
    List.of(calls).forEach(history::add);
    return history.isLinearizable();
  }

  @Test
  void a_read_returns_the_last_write() {
    assertThat(isLinearizable()).isTrue();
    assertThat(isLinearizable(read(0, 1, 2), write(1, 7, 3, 4), read(7, 5, 6))).isTrue();
    assertThat(isLinearizable(write(1, 7, 3, 4), read(0, 5, 6))).as("a stale read").isFalse();
    assertThat(isLinearizable(write(1, 7, 1, 2), write(1, 8, 3, 4), read(7, 5, 6))).as("a lost write").isFalse();
    assertThat(isLinearizable(read(7, 1, 2), write(1, 7, 3, 4))).as("a read of what comes later").isFalse();
  }

  @Test
  void concurrent_writes_may_take_effect_in_either_order_but_all_reads_must_agree() {
    assertThat(isLinearizable(write(1, 7, 1, 9), write(1, 8, 1, 9), read(8, 10, 11))).isTrue();
    assertThat(isLinearizable(write(1, 7, 1, 9), write(1, 8, 1, 9), read(7, 10, 11))).isTrue();
    assertThat(isLinearizable(write(1, 7, 1, 9), write(1, 8, 1, 9), read(7, 10, 11), read(8, 12, 13))).isFalse();
    assertThat(isLinearizable(write(1, 7, 1, 9), read(7, 2, 3), read(0, 4, 5))).as("back again").isFalse();
  }

  @Test
  void a_history_is_not_linearizable_if_a_later_write_has_a_lower_fencing_token() {
    assertThat(isLinearizable(write(2, 7, 1, 2), write(1, 8, 3, 4))).isFalse();
    assertThat(isLinearizable(write(2, 7, 1, 3), write(1, 8, 2, 4))).as("they overlap").isTrue();
    assertThat(isLinearizable(write(2, 7, 1, 3), write(1, 8, 2, 4), read(8, 5, 6))).isFalse();
  }

  @Test
  void a_write_with_an_unknown_outcome_takes_effect_at_most_once() {
    Call unknown = write(1, 7, 1, UNKNOWN);
    assertThat(isLinearizable(unknown, read(0, 2, 3), read(7, 4, 5))).isTrue();
    assertThat(isLinearizable(unknown, read(0, 2, 3), write(2, 8, 4, 5))).isTrue();
    assertThat(isLinearizable(unknown, write(2, 8, 2, 3), read(7, 4, 5))).as("its token is stale by then").isFalse();
    assertThat(isLinearizable(unknown, read(7, 2, 3), write(1, 8, 4, 5), read(7, 6, 7))).as("twice").isFalse();
  }

  /** The history is linearizable by construction, until a stale read is appended. */
  @Test
  void a_history_of_two_thousand_calls_can_be_checked() {
    SplittableRandom random = new SplittableRandom(1);
    List<Call> calls = new ArrayList<>();
    long value = 0;
    for (long at = 10; at < 20_000; at += 10) {
      long called = at - random.nextInt(30);
      long returned = at + 1 + random.nextInt(30);
      if (random.nextBoolean()) {
        value = at;
        calls.add(write(at / 1_000, value, called, returned));
      } else {
        calls.add(read(value, called, returned));
      }
    }
    assertThat(isLinearizable(calls.toArray(Call[]::new))).isTrue();
    calls.add(read(calls.get(10).value(), 30_000, 30_001));
    assertThat(isLinearizable(calls.toArray(Call[]::new))).isFalse();
  }
}
