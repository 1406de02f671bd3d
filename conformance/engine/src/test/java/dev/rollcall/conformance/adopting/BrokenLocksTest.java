package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.BadAdapterException;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the reports for faulty locks. */
class BrokenLocksTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting");

  private static ExplorableSystem.Factory factory(Supplier<FencedLock> lock) {
    return AnnotatedSystem.of(FencedLockSpec.class, lock);
  }

  private static Exploration explore(Supplier<FencedLock> lock) {
    TlcRun run = TlcRun.of(SPEC, "FencedLock", SPEC.resolve("FencedLock.cfg")).withWorkers(1);
    return Explorer.run(run, factory(lock), ExploreOptions.ALL);
  }

  private static ReplayResult replay(Supplier<FencedLock> lock, Trace trace) {
    return new Replayer(factory(lock)).replay(trace.stream("stolen"), new ActionCoverage());
  }

  private static String words(Divergence found) {
    return found.text("").replaceAll("\\s+", " ");
  }

  @Test
  void the_correct_lock_takes_every_enabled_step_and_refuses_all_others() {
    Exploration found = explore(FencedLock::new);
    assertThat(found.divergence()).isEmpty();
    assertThat(found.passed()).isTrue();
    assertThat(found.performed()).isEqualTo(found.tlc().stats().transitions() + found.excluded());
    assertThat(found.excluded()).as("acquiring beyond the last token of the model").isPositive();
    assertThat(found.coverage().counts()).containsOnlyKeys("Acquire", "Expire", "Release", "Write");
    assertThat(found.coverage().refusals().counts()).containsOnlyKeys("Acquire", "Release", "Write");
    assertThat(found.coverage().refusals().counts().get("Acquire")).containsOnlyKeys("it is taken");
  }

  @Test
  void a_lock_that_can_be_stolen_is_reported_for_performing_a_disabled_step() {
    Divergence found = explore(Stealable::new).divergence().orElseThrow();
    assertThat(found.check()).isEqualTo(Check.REFUSAL);
    assertThat(found.diverged().kind()).isEqualTo(Kind.PERFORMED_THOUGH_DISABLED);
    assertThat(found.text("")).isEqualTo("""
        DIVERGED  in state 1, trying Acquire(c = a): the implementation did what the spec forbids

          trace   found by exploration
          spec    FencedLock, model FencedLock
          prefix  1 step

           step  action          what changes in the spec
              0  Init            held = [a |-> 0, b |-> 0]
                                 holder = None
                                 token = 0
                                 written = 0
              1  Acquire(c = a)  held.a: 0 -> 1
                                 holder: None -> a
                                 token: 0 -> 1
        >>  try  Acquire(c = a)  (disabled in the spec)

        After this try     spec   implementation
          held.a           1      2
          token            1      2

        """);
  }

  private static final class Stealable extends FencedLock {
    @Override
    boolean acquire(String client) {
      expire();
      return super.acquire(client);
    }

    @Override
    FencedLock copy() {
      return copyTo(new Stealable());
    }
  }

  @Test
  void a_write_with_a_stale_fencing_token_is_detected() {
    Divergence found = explore(Unfenced::new).divergence().orElseThrow();
    assertThat(found.check()).isEqualTo(Check.REFUSAL);
    assertThat(found.diverged().kind()).isEqualTo(Kind.PERFORMED_THOUGH_DISABLED);
    assertThat(words(found)).contains(
        "trying Write(c = a): the implementation did what the spec forbids", "written 2 1");
  }

  private static final class Unfenced extends FencedLock {
    private long last;

    @Override
    boolean write(String client) {
      if (held(client) == 0) {
        return false;
      }
      last = held(client);
      return true;
    }

    @Override
    long written() {
      return last;
    }

    @Override
    FencedLock copy() {
      Unfenced copy = new Unfenced();
      copy.last = last;
      return copyTo(copy);
    }
  }

  @Test
  void a_lock_that_remembers_its_last_holder_fails_because_its_internal_state_depends_on_the_path_taken() {
    Divergence found = explore(Nostalgic::new).divergence().orElseThrow();
    assertThat(found.check()).isEqualTo(Check.HIDDEN_STATE);
    assertThat(found.diverged().kind()).isEqualTo(Kind.HIDDEN_STATE_DIFFERS);
    assertThat(words(found)).contains(
        "the implementation reaches the spec's state, but its hidden state depends on the path taken",
        "the first time: Nostalgic(released = a, holder = null, token = 1, written = 0, held = {})");
  }

  private static final class Nostalgic extends FencedLock {
    private String released;

    @Override
    boolean release(String client) {
      boolean done = super.release(client);
      released = done ? client : released;
      return done;
    }

    @Override
    FencedLock copy() {
      Nostalgic copy = new Nostalgic();
      copy.released = released;
      return copyTo(copy);
    }
  }

  @Test
  void a_lock_that_changes_its_state_on_a_refusal_is_detected() {
    Divergence found = explore(Counting::new).divergence().orElseThrow();
    assertThat(found.diverged().kind()).isEqualTo(Kind.CHANGED_THOUGH_REFUSED);
    assertThat(words(found)).contains("the implementation refuses what the spec forbids in this state, but changes "
        + "its state")
        .containsPattern("What changed outside the spec's variables: \\S+refused was 0 and is 1");
  }

  private static final class Counting extends FencedLock {
    private int refused;

    @Override
    boolean acquire(String client) {
      boolean done = super.acquire(client);
      refused += done ? 0 : 1;
      return done;
    }

    @Override
    FencedLock copy() {
      Counting copy = new Counting();
      copy.refused = refused;
      return copyTo(copy);
    }
  }

  @Test
  void duplicate_tokens_are_reported_as_a_state_difference_and_an_invariant_violation() {
    Divergence found = explore(Stuttering::new).divergence().orElseThrow();
    assertThat(found.check()).isEqualTo(Check.TRANSITION);
    assertThat(found.diverged().kind()).isEqualTo(Kind.STATE_DIFFERS);
    assertThat(words(found)).contains("held.b 2 1", "TokensAreUnique: it does not hold, for c = a, d = b");
  }

  private static final class Stuttering extends FencedLock {
    @Override
    long held(String client) {
      return client.equals("b") ? Math.min(1, super.held(client)) : super.held(client);
    }

    @Override
    FencedLock copy() {
      return copyTo(new Stuttering());
    }
  }

  @Test
  void a_faulty_copy_method_is_reported_as_an_adapter_error_and_not_as_a_divergence_from_the_spec() {
    assertThatThrownBy(() -> explore(HalfCopied::new)).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("HalfCopied was HalfCopied(").hasMessageContaining("It must have the same class");
  }

  private static final class HalfCopied extends FencedLock {}

  @Test
  void a_counterexample_reproduces_on_the_faulty_lock_and_passes_on_the_correct_one(@TempDir Path directory)
      throws IOException {
    Divergence found = explore(Stealable::new).divergence().orElseThrow();
    assertThat(replay(Stealable::new, found.trace()))
        .isInstanceOfSatisfying(ReplayResult.Diverged.class, diverged -> {
          assertThat(diverged.kind()).isEqualTo(Kind.PERFORMED_THOUGH_DISABLED);
          assertThat(diverged.tried()).isEqualTo(found.diverged().tried());
        });
    Path trace = directory.resolve("stolen" + ItfWriter.SUFFIX);
    ItfWriter.write(found.trace(), trace, ItfWriter.Layout.READABLE);
    ReplayResult result = new Replayer(AnnotatedSystem.of(FencedLockSpec.class, FencedLock::new))
        .replay(TraceSource.file(trace), new ActionCoverage());
    assertThat(result).isEqualTo(new ReplayResult.Conforms(1, 8));
  }
}
