package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.NO_SPLIT_BRAIN;
import static dev.rollcall.tools.history.Guarantee.SETTINGS_TAKE_EFFECT;
import static dev.rollcall.tools.history.Guarantee.UNREACHABLE_NODE_STAYS_OUT;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.tools.simulate.cluster.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Changes each setting that may differ between members, in restarts so quick that no poll finds the node absent. */
final class RollingRestartScenarios extends ClusterScript {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);

  /** The steps in which a running cluster adopts probes. */
  private enum Probes { NONE, ANSWERING, SENDING }

  private record Setup(MembershipConfig config, MemberSettings settings, Probes probes) {}

  @Checks({SETTINGS_TAKE_EFFECT, NO_SPLIT_BRAIN})
  void failures_are_handled_in_time_while_a_rolling_restart_changes_a_setting() {
    rollEitherWay(with(CONFIG), oneOf(
        with(MembershipConfig.builder().leaseDuration(Duration.ofSeconds(4)).build()),
        with(CONFIG.withFailureTimeout(Duration.ofSeconds(25))),
        with(CONFIG.withPollGap(Duration.ofSeconds(5))),
        with(CONFIG.withSuccessors(1)),
        with(SETTINGS.withHeartbeatInterval(Duration.ofSeconds(5))),
        with(SETTINGS.withPollInterval(Duration.ofSeconds(5))),
        with(SETTINGS.withRefreshInterval(Duration.ofMinutes(1))),
        with(SETTINGS.withElectionSlot(Duration.ofSeconds(1))),
        with(SETTINGS.withDrainTimeout(Duration.ofSeconds(1))),
        with(SETTINGS.withRejoin(false)),
        with(SETTINGS.withRejoinDelay(Duration.ZERO)),
        with(SETTINGS.withForgetAfter(Duration.ofSeconds(40)))));
  }

  @Checks({SETTINGS_TAKE_EFFECT, NO_SPLIT_BRAIN})
  void failures_are_handled_in_time_while_a_rolling_restart_adds_or_removes_probes() {
    int step = oneOf(1, 2);
    rollEitherWay(with(Probes.values()[step - 1]), with(Probes.values()[step]));
  }

  /** With more nodes than successors, a member that sends probes does not monitor every joining node. */
  @Checks({SETTINGS_TAKE_EFFECT, UNREACHABLE_NODE_STAYS_OUT})
  void eight_nodes_begin_to_send_probes_in_either_order_and_then_keep_an_unreachable_node_out() {
    List<ScriptedMember> all = new ArrayList<>();
    for (int i = 1; i <= 8; i++) {
      all.add(start(NodeId.of("n" + i), with(Probes.ANSWERING)));
    }
    if (oneOf(false, true)) {
      Collections.reverse(all);
    }

    all.replaceAll(member -> restart(member, with(Probes.SENDING)));

    ScriptedMember wrong = outsider();
    partitionOneWay(all, List.of(wrong));
    wrong.join();
    keep(not(wrong.isInView()), PROBING);
    heal(all, List.of(wrong));
  }

  @Checks(UNREACHABLE_NODE_STAYS_OUT)
  void a_join_stops_awaiting_a_probe_when_its_predecessor_stops_sending_them() {
    ScriptedMember n1 = start(NodeId.of("n1"), with(Probes.ANSWERING));
    ScriptedMember n2 = start(NodeId.of("n2"), with(Probes.SENDING));
    ScriptedMember n3 = outsider();
    partitionOneWay(List.of(n2), List.of(n3));
    n3.join();
    keep(not(n3.isInView()), LEASE.plus(PROBING));

    either(n2::leave, () -> restart(n2, with(Probes.ANSWERING)));

    await(n3.isInView().and(n1.isPrimary()), PROBING);
  }

  private void rollEitherWay(Setup one, Setup other) {
    either(() -> roll(one, other), () -> roll(other, one));
  }

  /** The first failure is watched with the old setup, and the second with the new one. */
  private void roll(Setup from, Setup to) {
    ScriptedMember n1 = start(NodeId.of("n1"), from);
    ScriptedMember n2 = start(NodeId.of("n2"), from);
    failAsPrimary(restart(n2, to, n1), n1);
    ScriptedMember changed = start(n2.node(), to);
    failAsPrimary(restart(n1, to, changed), changed);
  }

  private ScriptedMember restart(ScriptedMember member, Setup setup, ScriptedMember watcher) {
    // A poll follows each heartbeat.
    nextHeartbeat(watcher);
    passRoundTrips(4);
    return restart(member, setup);
  }

  private ScriptedMember restart(ScriptedMember member, Setup setup) {
    await(member.leave().succeeds());
    member.crash();
    return start(member.node(), setup);
  }

  private void failAsPrimary(ScriptedMember member, ScriptedMember watcher) {
    MembershipConfig own = member.machine().config();
    MembershipConfig watching = watcher.machine().config();
    await(primaryAmong(List.of(member, watcher)), PROBING);
    watcher.resign();
    await(member.isPrimary(), PROBING);
    // The watcher must be a candidate again when the member's lease expires.
    pass(Collections.max(List.of(Duration.ZERO, watching.leaseDuration().minus(own.leaseDuration()))));

    Duration lastHeartbeat = nextHeartbeat(member);
    member.cut();

    Duration slack = watcher.machine().settings().failoverBound(own).minus(own.leaseDuration()).plus(MOMENT);
    Duration failureTime = Collections.max(List.of(watching.failureTimeout(), own.leaseDuration()));
    awaitAt(watcher.isPrimary(), lastHeartbeat.plus(own.leaseDuration()), slack);
    if (now().compareTo(lastHeartbeat.plus(failureTime)) < 0) {
      keep(member.isInView(), lastHeartbeat.plus(failureTime).minus(now()));
    }
    await(viewIs(List.of(watcher)), slack);
    member.crash();
  }

  private ScriptedMember start(NodeId node, Setup setup) {
    Fleet fleet = run().fleet();
    run().log("* " + node + " starts with " + setup);
    switch (setup.probes) {
      case NONE, ANSWERING -> fleet.network().disableProbes();
      case SENDING -> fleet.network().enableProbes();
    }
    ScriptedMember member = run().start(fleet.add(node, setup.config, setup.settings), WorkKind.WORKER, builder -> {
      if (setup.probes == Probes.ANSWERING) {
        builder.probes(new AnsweringProbes());
      }
    });
    await(member.join().succeeds(), PROBING);
    return member;
  }

  private static Setup with(MembershipConfig config) {
    return new Setup(config, MemberSettings.of(config), Probes.NONE);
  }

  private static Setup with(MemberSettings settings) {
    return new Setup(CONFIG, settings, Probes.NONE);
  }

  private static Setup with(Probes probes) {
    return new Setup(CONFIG, SETTINGS, probes);
  }

  /**
   * Sends no probes. The simulated network answers for every running process. Unlike with {@link PeerProbes#NONE}, the
   * member still runs its probe task.
   */
  private static final class AnsweringProbes implements PeerProbes {
    @Override
    public boolean asks() {
      return false;
    }

    @Override
    public void become(long incarnation) {}

    @Override
    public void probe(Map<NodeId, String> peers) {}

    @Override
    public Optional<Boolean> answered(NodeId peer) {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }
}
