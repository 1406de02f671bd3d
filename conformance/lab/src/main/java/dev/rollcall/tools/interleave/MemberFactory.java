package dev.rollcall.tools.interleave;

import dev.rollcall.MemberSettings;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.runtime.MemberEnvironment;

/** Creates the members of a run. Tests supply a defective member to check that the exploration finds its race. */
@FunctionalInterface
public interface MemberFactory {
  MemberFactory STANDARD = (context, settings, environment) -> new MemberDriver(
      context, Protocol.standard(), ActorActions.STANDARD, settings, environment);

  MemberDriver start(NodeContext context, MemberSettings settings, MemberEnvironment environment);
}
