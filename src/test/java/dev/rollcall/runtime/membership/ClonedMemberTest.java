package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.core.Goal;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.view.ViewSync;
import dev.rollcall.store.Seeds;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a member detects when its machine has been cloned, without false positives. */
class ClonedMemberTest {
  private final MemoryStore store = new MemoryStore();

  @Test
  void a_member_on_a_cloned_machine_stops_permanently_when_the_original_process_sends_a_heartbeat() {
    ManualMember original = new ManualMember("n1", store);
    ManualMember.join(original);
    ManualMember machine = new ManualMember("n1", store);
    MemberContext clone = machine.core();
    clone.steps.observe(fresh -> original.driver().process());
    clone.changeLifecycle(lifecycle -> lifecycle.joined(true));
    clone.changeGoal(Goal::askedToJoin);
    RecoverTask recoverTask = new RecoverTask(clone, new ViewSync(clone), new RejoinDelay(clone));
    recoverTask.run();
    original.advance(ManualMember.SETTINGS.heartbeatInterval().multipliedBy(2));
    MemorySnapshot contents = store.snapshot();

    clone.take(SendHeartbeat.class, outcome -> {});
    recoverTask.run();

    assertThat(clone.process().isRunning()).isFalse();
    assertThat(clone.goal()).isInstanceOf(Goal.Terminal.class);
    assertThat(machine.listener().events()).containsExactly("superseded");
    assertThat(store.snapshot()).isEqualTo(contents);
    original.advance(ManualMember.CONFIG.leaseDuration().multipliedBy(2));
    assertThat(original.driver().state()).isEqualTo(NodeState.ACTIVE);
    assertThat(original.listener().events()).doesNotContain("superseded");
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  @Tag("slow")
  void store_faults_never_make_a_member_conclude_that_its_process_was_cloned(long seed) {
    String repeat = Seeds.announce("ClonedMemberTest", seed);
    SplittableRandom random = new SplittableRandom(seed);
    ManualMember member = new ManualMember("n1", new ScriptedStore(store, transaction -> switch (random.nextInt(6)) {
      case 0 -> Fault.UNKNOWN_COMMITTED;
      case 1 -> Fault.UNKNOWN_NOT_COMMITTED;
      case 2 -> Fault.unavailableAt(random.nextInt(5));
      case 3 -> Fault.CONFLICT;
      default -> Fault.NONE;
    }));
    member.driver().join();
    member.advance(ManualMember.CONFIG.leaseDuration().multipliedBy(200));
    assertThat(member.driver().state()).as(repeat).isEqualTo(NodeState.ACTIVE);
    assertThat(member.listener().events()).as(repeat).doesNotContain("superseded", "failed n1");
    assertThat(new Registry(store.snapshot(), new Keys("test")).record(member.context().self()).incarnation())
        .as(repeat).isEqualTo(member.driver().process().incarnation());
  }
}
