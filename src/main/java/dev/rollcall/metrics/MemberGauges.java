package dev.rollcall.metrics;

import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.NodeState;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The gauges of one node in one meter registry, evaluated on demand. Booleans are reported as 1 and 0.
 *
 * <p>A registry identifies a gauge by its name and tags. Two open members with the same node id therefore share their
 * gauges, which report the newer member.
 */
final class MemberGauges {
  /**
   * The maximum number of per-election gauges. Old gauges are not evicted to make room, because every new gauge creates
   * a permanent time series.
   */
  static final int MAX_ELECTIONS = 100;
  /** The gauges of all members that are not closed. */
  private static final Map<Place, MemberGauges> SHOWN = new HashMap<>();

  private final MeterRegistry registry;
  private final Tags tags;
  private final List<Meter> registered = new ArrayList<>();
  private final Set<String> elections = new HashSet<>();
  private final List<ClusterMember> members = new CopyOnWriteArrayList<>();

  private record Place(MeterRegistry registry, Tags tags) {}

  private MemberGauges(Place place) {
    this.registry = place.registry;
    this.tags = place.tags;
  }

  /** Makes the gauges report this member's values until {@link #hide} is called. */
  static void show(MeterRegistry registry, Tags tags, ClusterMember member) {
    synchronized (SHOWN) {
      MemberGauges gauges = SHOWN.computeIfAbsent(new Place(registry, tags), MemberGauges::new);
      gauges.members.add(member);
      if (gauges.registered.isEmpty()) {
        gauges.register();
      }
      member.ledElections().forEach(gauges::register);
    }
  }

  /** Registers a leadership gauge for the election, unless the limit is reached or the member is closed. */
  static void showElection(MeterRegistry registry, Tags tags, String election) {
    synchronized (SHOWN) {
      MemberGauges gauges = SHOWN.get(new Place(registry, tags));
      if (gauges != null) {
        gauges.register(election);
      }
    }
  }

  /**
   * Stops reporting this member. The gauges fall back to another open member with the same node id, or else are
   * removed.
   */
  static void hide(MeterRegistry registry, Tags tags, ClusterMember member) {
    synchronized (SHOWN) {
      Place place = new Place(registry, tags);
      MemberGauges gauges = SHOWN.get(place);
      if (gauges != null && gauges.members.remove(member) && gauges.members.isEmpty()) {
        SHOWN.remove(place);
        gauges.registered.forEach(registry::remove);
      }
    }
  }

  private void register() {
    for (NodeState state : NodeState.values()) {
      show("rollcall.member.state", "Whether the node is in this state",
          Tags.of("state", state.name().toLowerCase(Locale.ROOT)), member -> oneIf(member.state() == state));
    }
    yesOrNo("rollcall.member.primary", "Whether this member is primary under a valid lease", ClusterMember::isPrimary);
    yesOrNo("rollcall.member.healthy", "Whether the member is Active and has no health issues",
        member -> member.health().isHealthy());
    for (Complaint.Code code : Complaint.Code.values()) {
      show("rollcall.member.complaint", "Whether the member reports this health issue",
          Tags.of("code", code.name().toLowerCase(Locale.ROOT)), member -> oneIf(member.health().complainsOf(code)));
    }
    yesOrNo("rollcall.member.settled", "Whether the outcome of all steps is known",
        member -> member.health().settled());
    yesOrNo("rollcall.store.reachable", "Whether the store answered the last request",
        member -> member.health().storeReachable());
    show("rollcall.view.number", "Number of the view this member adopted", Tags.empty(),
        member -> member.view().number());
    show("rollcall.view.members", "Members in the view this member adopted", Tags.empty(),
        member -> member.view().size());
    show("rollcall.actors.running", "Actors that this member runs under a valid lease", Tags.empty(),
        member -> member.actors().count());
    show("rollcall.elections.leading", "Elections that this member leads under a valid lease", Tags.empty(),
        member -> member.ledElections().size());
    registered.add(TimeGauge
        .builder("rollcall.lease.left", () -> read(member -> member.leaseLeft().toNanos()), TimeUnit.NANOSECONDS)
        .description("Time remaining on the lease").tags(tags).register(registry));
  }

  private void register(String election) {
    if (elections.size() < MAX_ELECTIONS && elections.add(election)) {
      show("rollcall.elections.leader", "Whether this member leads the election under a valid lease",
          Tags.of("election", election), member -> oneIf(member.election(election).isLeader()));
    }
  }

  private void yesOrNo(String name, String description, Predicate<ClusterMember> value) {
    show(name, description, Tags.empty(), member -> oneIf(value.test(member)));
  }

  private void show(String name, String description, Tags own, Function<ClusterMember, Number> value) {
    registered.add(Gauge.builder(name, () -> read(value)).description(description).tags(tags).tags(own)
        .register(registry));
  }

  /** Reads a value from the most recently started member; NaN if all have been closed. */
  private Number read(Function<ClusterMember, Number> value) {
    List<ClusterMember> now = List.copyOf(members);
    return now.isEmpty() ? Double.NaN : value.apply(now.getLast());
  }

  private static int oneIf(boolean yes) {
    return yes ? 1 : 0;
  }
}
