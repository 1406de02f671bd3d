package dev.rollcall.runtime;

import dev.rollcall.MemberSettings;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import java.time.Duration;
import java.util.Optional;

/** A member that is ready to start. {@code leaveOnClose} is empty unless the application has set it. */
public record Assembly(NodeContext context, MemberSettings settings, MemberEnvironment environment,
    Platform platform, Optional<Duration> leaveOnClose) {
  public RunningMember start(Protocol protocol, ActorActions actorActions) {
    MemberDriver driver = new MemberDriver(context, protocol, actorActions, settings, environment);
    RunningMember member = new RunningMember(this, driver);
    environment.code().metrics().started(member);
    platform.timer().start(driver::runTimers, () -> {});
    platform.loop().start(driver::run, () -> {
      try {
        // Close the driver, so that the member holds no role and no caller waits forever.
        driver.close();
      } finally {
        platform.timer().end();
        platform.shutdown().run();
      }
    });
    return member;
  }
}
