package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberSettings;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeState;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster in virtual time for placement tests, whose members can be made to fail actor starts. */
final class Hosts {
  static final MemberSettings SETTINGS = ManualMember.SETTINGS.withForgetAfter(Duration.ofMinutes(10));
  static final Duration POLL = SETTINGS.pollInterval();
  static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  /** Assigns all actors to the node with the highest id, ignoring earlier start failures. */
  static final PlacementStrategy HIGHEST = (candidates, loads) -> loads.isEmpty() ? Map.of()
      : candidates.stream().collect(Collectors.toMap(MigrationCandidate::actor, candidate -> loads.lastKey()));

  final MemoryStore store = new MemoryStore();
  final HookedLink link = new HookedLink(store);
  final List<ManualMember> members = new ArrayList<>();
  PlacementStrategy strategy = new LeastLoaded();

  ManualMember join(String id) {
    return join(id, Hosting.ANY);
  }

  ManualMember join(String id, Hosting hosting) {
    return join(new ManualMember(id, link, hosting, SETTINGS, strategy, Runnable::run));
  }

  /** Adds a host on which every actor start throws. */
  ManualMember joinBroken(String id) {
    ManualMember member = new ManualMember(id, link, Hosting.ANY, SETTINGS, strategy, Runnable::run);
    fails(member, "");
    return join(member);
  }

  ManualMember join(ManualMember member) {
    members.add(member);
    member.driver().join();
    until(() -> member.driver().state() == NodeState.ACTIVE);
    return member;
  }

  void leave(ManualMember member) {
    member.driver().leave();
    until(() -> member.driver().state() == NodeState.LEFT);
    members.remove(member);
  }

  void crash(ManualMember member) {
    member.driver().close();
    members.remove(member);
  }

  /** Makes the starts of all actors with this prefix throw. */
  static void fails(ManualMember member, String prefix) {
    member.listener().onEvent(event -> {
      if (event.startsWith("activated " + prefix)) {
        throw new IllegalStateException("injected failure");
      }
    });
  }

  static void repair(ManualMember member) {
    member.listener().onEvent(event -> {});
  }

  /** Places actors one after another, and returns their nodes. */
  static List<String> place(ManualMember requester, String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> requester.driver().actors().place(ActorId.of(prefix + i)).join().host().node().value()).toList();
  }

  static long starts(ManualMember member) {
    return member.listener().events().stream().filter(event -> event.startsWith("activated ")).count();
  }

  static int count(ManualMember member) {
    return member.driver().actors().count();
  }

  long stops() {
    return members.stream().flatMap(member -> member.listener().events().stream())
        .filter(event -> event.startsWith("deactivated ")).count();
  }

  int running() {
    return members.stream().mapToInt(Hosts::count).sum();
  }

  void pass(Duration time) {
    ManualMember.advance(time, members.toArray(ManualMember[]::new));
  }

  Duration until(BooleanSupplier condition) {
    return ManualMember.timeUntil(condition, POLL.dividedBy(8), members.toArray(ManualMember[]::new));
  }

  ClusterStatus status() {
    return new StatusReader(store, "test").read().orElseThrow();
  }
}
