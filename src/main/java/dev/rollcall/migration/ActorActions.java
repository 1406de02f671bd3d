package dev.rollcall.migration;

import dev.rollcall.protocol.GuardedAction;
import java.util.List;

/** The actions on actors, in the order of the specification's {@code Next}. Immutable. */
public record ActorActions(List<ActorAction> all) {
  /**
   * The actions of actors. Also add a new one to the harness's {@code MigrationSystem} and, if it moves several actors
   * at once, to {@code JournalSteps} and {@code EventNumbers}.
   */
  public static final ActorActions STANDARD = new ActorActions(List.of(
      new ActivateActor(), new PlaceActor(), new DeactivateActor(), new ReleaseActor(), new HandOverActors(),
      new MigrateActors(), new ForgetActors()));

  /**
   * The actions that apply to elections, which are stored like actors. There is no migration action, because candidates
   * take over leadership themselves.
   */
  public static final ActorActions OF_ELECTIONS = new ActorActions(List.of(
      new ActivateActor(), new TakeDueActor(), new DeactivateActor(), new ForgetActors()));

  /** Returns a copy in which {@code replacement} replaces the action of the same name. */
  public ActorActions with(ActorAction replacement) {
    return new ActorActions(GuardedAction.replace(all, replacement));
  }

  public <T extends ActorAction> T action(Class<T> type) {
    return GuardedAction.find(all, type);
  }
}
