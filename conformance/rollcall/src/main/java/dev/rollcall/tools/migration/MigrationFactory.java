package dev.rollcall.tools.migration;

import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.tools.harness.SharedStore;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.MembershipSystem;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts one simulated cluster with actors per ActorMigration or Elections trace. Thread-safe. */
public final class MigrationFactory extends MembershipFactory {
  private final ActorActions actions;

  public MigrationFactory() {
    this(ActorActions.STANDARD);
  }

  /** Creates a factory for the given actions, which may include a mutant. */
  public MigrationFactory(ActorActions actions) {
    this(actions, Journal.OFF);
  }

  /** Creates a factory with journaling enabled. Do not use it for state exploration. */
  public MigrationFactory(ActorActions actions, Journal journal) {
    this(Protocol.standard(), actions, journal);
  }

  public MigrationFactory(Protocol protocol, ActorActions actions, Journal journal) {
    super(protocol, journal);
    this.actions = actions;
  }

  @Override
  public String adviceOnVariables() {
    return "Give each variable one row in ActorProjection, or in Projection if it belongs to membership: "
        + "docs/changing-the-specification.md#how-to-add-a-variable";
  }

  @Override
  public Set<String> variables() {
    return ActorProjection.VARIABLES;
  }

  @Override
  protected Stream<? extends GuardedAction<?>> actions() {
    return Stream.concat(super.actions(), actions.all().stream());
  }

  @Override
  public Function<SharedStore, ? extends MembershipSystem> starting(TraceHeader header, TraceState first) {
    ActorConstants constants = ActorConstants.of(header, first);
    return driver(header, first).andThen(driver -> new MigrationSystem(driver, protocol(), actions, constants));
  }

  @Override
  public Map<String, Set<String>> refusalReasons() {
    // The membership models cover the refusals of membership actions.
    Map<String, Set<String>> reasons = super.refusalReasons();
    reasons.keySet().removeAll(lowerLayerActions());
    return reasons;
  }

  @Override
  public Set<String> lowerLayerActions() {
    return super.actions().map(GuardedAction::name).collect(Collectors.toUnmodifiableSet());
  }
}
