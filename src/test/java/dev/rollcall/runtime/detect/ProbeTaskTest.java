package dev.rollcall.runtime.detect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.runtime.SwitchedProbes;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which peers a member probes. */
class ProbeTaskTest {
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final int COUNT = 8;

  private final MemoryStore store = new MemoryStore();
  private final StoreLink link = new StoreLink(store);
  private final SwitchedProbes[] probes = new SwitchedProbes[COUNT];
  private final ManualMember[] members = new ManualMember[COUNT];

  @BeforeEach
  void joinMembers() {
    for (int i = 0; i < COUNT; i++) {
      probes[i] = new SwitchedProbes();
      members[i] = new ManualMember("n" + (i + 1), i == 2 ? link : store, ManualMember.SETTINGS, probes[i]);
    }
    ManualMember.join(members);
    ManualMember.advance(POLL.multipliedBy(2), members);
  }

  private static Map<NodeId, String> peers(int... numbers) {
    Map<NodeId, String> peers = new HashMap<>();
    for (int number : numbers) {
      peers.put(NodeId.of("n" + number), "n" + number + ":1");
    }
    return peers;
  }

  @Test
  void the_primary_probes_all_peers_and_other_members_probe_only_the_peers_they_watch() {
    assertThat(probes[0].probed()).isEqualTo(peers(2, 3, 4, 5, 6, 7, 8));
    assertThat(probes[2].probed()).isEqualTo(peers(1, 4, 5, 6, 7));
    assertThat(probes[2].incarnation()).isEqualTo(members[2].driver().process().incarnation());
  }

  @Test
  void a_member_that_has_left_neither_probes_nor_is_probed() {
    members[2].driver().leave();
    ManualMember.advance(POLL.multipliedBy(2), members);
    assertThat(probes[2].probed()).isEmpty();
    assertThat(probes[2].incarnation()).isZero();
    assertThat(probes[0].probed()).isEqualTo(peers(2, 4, 5, 6, 7, 8));
    assertThat(probes[1].probed()).isEqualTo(peers(1, 4, 5, 6, 7));
  }

  @Test
  void a_member_answers_probes_although_its_first_attempt_to_set_the_incarnation_has_thrown() {
    SwitchedProbes failing = new SwitchedProbes();
    failing.failNextBecome();
    ManualMember alone = new ManualMember("n1", new MemoryStore(), ManualMember.SETTINGS, failing);
    ManualMember.join(alone);
    alone.advance(POLL.multipliedBy(2));
    assertThat(failing.incarnation()).isPositive().isEqualTo(alone.driver().process().incarnation());
  }

  @Test
  void a_member_probes_its_peers_while_setting_the_incarnation_keeps_throwing_and_logs_that_once() {
    SwitchedProbes failing = new SwitchedProbes();
    AtomicInteger attempts = new AtomicInteger();
    failing.afterBecome(() -> {
      attempts.incrementAndGet();
      throw new IllegalThreadStateException("thrown by the test");
    });
    RecordingLogger log = new RecordingLogger();
    ManualMember n9 =
        new ManualMember("n9", store, log, all -> Environments.withCode(all, code -> code.withProbes(failing)));
    ManualMember[] all = Stream.concat(Stream.of(members), Stream.of(n9)).toArray(ManualMember[]::new);
    n9.driver().join();
    ManualMember.advance(POLL.multipliedBy(4), all);
    assertThat(failing.probed()).containsKey(NodeId.of("n1"));

    attempts.set(0);
    ManualMember.advance(POLL.multipliedBy(10), all);
    assertThat(attempts).as("about one attempt in each poll interval").hasValueBetween(9, 21);
    assertThat(log.lines()).filteredOn(line -> !line.startsWith("INFO")).singleElement().asString()
        .startsWith("ERROR step failed");

    attempts.set(0);
    failing.afterBecome(attempts::incrementAndGet);
    ManualMember.advance(POLL.multipliedBy(4), all);
    assertThat(attempts).hasValue(1);
  }

  @Test
  void the_peers_are_set_again_as_soon_as_the_probes_have_accepted_the_incarnation() {
    SwitchedProbes failing = new SwitchedProbes();
    failing.failNextBecome();
    failing.afterBecome(() -> failing.probe(Map.of()));
    ManualMember n9 = new ManualMember("n9", store, ManualMember.SETTINGS, failing);
    n9.driver().join();
    n9.advance(POLL.dividedBy(8));
    assertThat(failing.incarnation()).isPositive();
    assertThat(failing.probed()).containsKey(NodeId.of("n1"));
  }

  @Test
  void a_member_that_has_left_stops_answering_although_its_probes_have_always_thrown() {
    SwitchedProbes failing = new SwitchedProbes();
    failing.afterBecome(() -> {
      throw new IllegalThreadStateException("thrown by the test");
    });
    ManualMember alone = new ManualMember("n1", new MemoryStore(), ManualMember.SETTINGS, failing);
    ManualMember.join(alone);
    assertThat(failing.incarnation()).isPositive();
    alone.advanceUntilDone(alone.driver().leave());
    alone.advance(POLL);
    assertThat(failing.incarnation()).isZero();
  }

  @Test
  void a_member_keeps_probing_the_same_peers_during_a_store_outage() {
    link.cutOff();
    members[2].advance(POLL.multipliedBy(10));
    assertThat(probes[2].probed()).isEqualTo(peers(1, 4, 5, 6, 7));
  }

  @Test
  void a_node_with_a_damaged_record_is_probed_again_after_the_repair() {
    Bytes key = new Keys("test").node(NodeId.of("n5"));
    Bytes record = StoreFixture.read(store, key);
    StoreFixture.commit(store, transaction -> transaction.set(key, Bytes.of((byte) 99)));
    members[7].driver().leave();
    ManualMember.advance(POLL.multipliedBy(2), members[0], members[7]);
    assertThat(probes[0].probed()).isEqualTo(peers(2, 3, 4, 6, 7));
    StoreFixture.commit(store, transaction -> transaction.set(key, record));
    ManualMember.advance(POLL.multipliedBy(4), members[0]);
    assertThat(probes[0].probed()).isEqualTo(peers(2, 3, 4, 5, 6, 7));
  }

  @Test
  void a_new_primary_probes_all_peers_from_its_election_until_it_resigns() {
    ManualMember.advance(POLL.dividedBy(3), members);
    members[0].driver().leave();
    members[0].advance(Duration.ofMillis(1));
    ManualMember.timeUntil(() -> primary().isPresent(), ManualMember.SETTINGS.electionSlot(), members);
    int elected = primary().getAsInt();
    assertThat(probes[elected].probed()).hasSize(COUNT - 2);
    probes[elected].cutFrom("n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8");
    ManualMember.advance(POLL.multipliedBy(2), members);
    probes[elected].heal();
    ManualMember.advance(POLL.multipliedBy(2), members);
    assertThat(members[elected].driver().process().believesPrimary()).isFalse();
    assertThat(members[elected].driver().primary()).isPresent();
    assertThat(probes[elected].probed()).hasSizeLessThan(COUNT - 2);
  }

  @Test
  void a_member_without_probes_cannot_await_them() {
    assertThatIllegalStateException()
        .isThrownBy(ClusterMember.builder("test", NodeId.of("n9"), store).joinAwaitsProbes(true)::start)
        .withMessage("n9 has joinAwaitsProbes(true), but no probes: set probes(...) too");
  }

  private OptionalInt primary() {
    return IntStream.range(0, COUNT).filter(i -> members[i].driver().process().believesPrimary()).findFirst();
  }
}
