package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.runtime.Assembly;
import dev.rollcall.runtime.RunningMember;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.mutants.MigrationMutants;
import dev.rollcall.tools.mutants.ProductionMutants;
import dev.rollcall.tools.verify.GuardOption;
import dev.rollcall.tools.workspace.ListOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The protocol and actor actions that simulated members run: {@link #STANDARD}, or a mutant without one guard. */
public record MemberActions(Protocol protocol, ActorActions actors) implements MemberBuild {
  public static final MemberActions STANDARD = new MemberActions(Protocol.standard(), ActorActions.STANDARD);

  /** Returns all mutants by name. Each one lacks one guard. */
  public static Map<String, MemberActions> mutants() {
    Map<String, MemberActions> mutants = new LinkedHashMap<>();
    ProductionMutants.protocols()
        .forEach((name, protocol) -> mutants.put(name, new MemberActions(protocol, ActorActions.STANDARD)));
    MigrationMutants.actions()
        .forEach((name, actors) -> mutants.put(name, new MemberActions(Protocol.standard(), actors)));
    return mutants;
  }

  /** Returns the names that {@code --without} accepts. */
  public static List<String> guards() {
    return List.copyOf(mutants().keySet());
  }

  /**
   * Returns the standard actions. If the option names a guard, that guard is removed.
   *
   * @throws BadInputException if there is no such guard
   */
  public static MemberActions of(GuardOption guard) {
    MemberActions actions = guard.without == null ? STANDARD : mutants().get(guard.without);
    if (actions == null) {
      throw ListOption.unknown("guard for --without", guard.without, guards(), "demo");
    }
    return actions;
  }

  @Override
  public Started start(Assembly assembly) {
    RunningMember member = assembly.start(protocol, actors);
    return new Started(member, member::process,
        request -> member.request(request.actionIn(protocol).orElseThrow().getClass(), request.target().orElse(null)));
  }
}
