package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.verify.GuardOption;
import dev.rollcall.tools.verify.ScheduleTracer;
import java.io.IOException;
import java.nio.file.Path;

/** Runs a schedule file in the simulator for {@code rollcall report}. */
public final class SimulationTracer implements ScheduleTracer {
  @Override
  public Trace trace(Path file, GuardOption guard) throws IOException {
    Simulation simulation =
        new Simulation(ScheduleFile.read(file.toString(), TextFile.read(file)), MemberActions.of(guard), true);
    simulation.keepTrace();
    Trace trace = simulation.trace(simulation.run());
    return new Trace(trace.header().withNote("command",
        Rollcall.COMMAND + " simulate --schedule " + file + guard.asArguments()), trace.states());
  }
}
