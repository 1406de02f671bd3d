package dev.rollcall.tools.timing;

import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Starts one simulated cluster per HeartbeatLease trace. Thread-safe. */
public final class TimingFactory implements ExplorableSystem.Factory {
  private final TimingRules rules;

  public TimingFactory() {
    this(TimingRules.STANDARD);
  }

  TimingFactory(TimingRules rules) {
    this.rules = rules;
  }

  @Override
  public String adviceOnVariables() {
    return "Give each variable a value in TimingProjection";
  }

  @Override
  public Set<String> variables() {
    return TimingProjection.VARIABLES;
  }

  @Override
  public Optional<String> javaClassOf(String action) {
    return Stream.of(TimedAction.values()).filter(each -> each.name().equals(action)).findFirst()
        .map(TimedAction::javaClass);
  }

  @Override
  public ExplorableSystem start(TraceHeader header, TraceState first) {
    return new TimingSystem(new TimedCluster(TimingConstants.of(header), rules));
  }

  @Override
  public Map<String, Set<String>> refusalReasons() {
    return Map.of(TimedAction.CheckLease.name(), Set.of(Refusal.NO_LIVE_LEASE.name()));
  }
}
