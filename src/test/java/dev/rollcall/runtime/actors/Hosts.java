package dev.rollcall.runtime.actors;

import dev.rollcall.ActorId;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberSettings;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeState;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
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
public final class Hosts {
  public static final MemberSettings SETTINGS = ManualMember.SETTINGS.withForgetAfter(Duration.ofMinutes(10));
  public static final Duration POLL = SETTINGS.pollInterval();
  public static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  /** Assigns all actors to the node with the highest id, ignoring earlier start failures. */
  public static final PlacementStrategy HIGHEST = (candidates, loads) -> loads.isEmpty() ? Map.of()
      : candidates.stream().collect(Collectors.toMap(MigrationCandidate::actor, candidate -> loads.lastKey()));

  public final MemoryStore store = new MemoryStore();
  public final HookedLink link = new HookedLink(store);
  public final List<ManualMember> members = new ArrayList<>();
  public PlacementStrategy strategy = new LeastLoaded();

  public ManualMember join(String id) {
    return join(id, Hosting.ANY);
  }

  public ManualMember join(String id, Hosting hosting) {
    return join(new ManualMember(id, link, hosting, SETTINGS, strategy, Runnable::run));
  }

  /** Adds a host on which every actor start throws. */
  ManualMember joinBroken(String id) {
    ManualMember member = new ManualMember(id, link, Hosting.ANY, SETTINGS, strategy, Runnable::run);
    fails(member, "");
    return join(member);
  }

  public ManualMember join(ManualMember member) {
    members.add(member);
    member.driver().join();
    until(() -> member.driver().state() == NodeState.ACTIVE);
    return member;
  }

  public void leave(ManualMember member) {
    member.driver().leave();
    until(() -> member.driver().state() == NodeState.LEFT);
    members.remove(member);
  }

  public void crash(ManualMember member) {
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
  public static List<String> place(ManualMember requester, String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> requester.driver().actors().place(ActorId.of(prefix + i)).join().host().node().value()).toList();
  }

  public static long starts(ManualMember member) {
    return member.listener().events().stream().filter(event -> event.startsWith("activated ")).count();
  }

  public static int count(ManualMember member) {
    return member.driver().actors().count();
  }

  public long stops() {
    return members.stream().flatMap(member -> member.listener().events().stream())
        .filter(event -> event.startsWith("deactivated ")).count();
  }

  public int running() {
    return members.stream().mapToInt(Hosts::count).sum();
  }

  public void pass(Duration time) {
    ManualMember.advance(time, members.toArray(ManualMember[]::new));
  }

  public Duration until(BooleanSupplier condition) {
    return ManualMember.timeUntil(condition, POLL.dividedBy(8), members.toArray(ManualMember[]::new));
  }

  public ClusterStatus status() {
    return new StatusReader(store, "test").read().orElseThrow();
  }
}
