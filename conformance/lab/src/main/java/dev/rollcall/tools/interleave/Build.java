package dev.rollcall.tools.interleave;

import dev.rollcall.MemberSettings;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.runtime.MemberEnvironment;

/** Creates the members of a run. One with a defect shows that the exploration can fail. */
@FunctionalInterface
public interface Build {
  Build STANDARD = (context, settings, environment) -> new MemberDriver(
      context, Protocol.standard(), settings, environment);

  MemberDriver start(NodeContext context, MemberSettings settings, MemberEnvironment environment);
}
