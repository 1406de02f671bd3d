package dev.rollcall.tools.lab;

import dev.rollcall.tools.bench.ActorsCommand;
import dev.rollcall.tools.bench.BenchmarkCommand;
import dev.rollcall.tools.bench.Failover.NotInTimeException;
import dev.rollcall.tools.bench.FailoverCommand;
import dev.rollcall.tools.bench.GrowthCommand;
import dev.rollcall.tools.bench.LoadCommand;
import dev.rollcall.tools.bench.RecoverCommand;
import dev.rollcall.tools.bench.ScaleCommand;
import dev.rollcall.tools.cli.CommandSet;
import dev.rollcall.tools.demo.DemoCommand;
import dev.rollcall.tools.interleave.InterleaveCommand;
import dev.rollcall.tools.simulate.SimulateCommand;
import dev.rollcall.tools.simulate.schedule.ScheduleFile.BadScheduleException;
import java.util.List;
import java.util.Optional;

/** The subcommands for the demo, the benchmarks, the simulator and the exploration of thread interleavings. */
public final class LabCommands implements CommandSet {
  @Override
  public List<Class<?>> commands() {
    return List.of(DemoCommand.class, BenchmarkCommand.class, LoadCommand.class, ScaleCommand.class,
        ActorsCommand.class, FailoverCommand.class, RecoverCommand.class, GrowthCommand.class, SimulateCommand.class,
        InterleaveCommand.class);
  }

  @Override
  public Optional<String> inputError(Throwable failure) {
    boolean isBadInput = failure instanceof BadScheduleException || failure instanceof NotInTimeException;
    return isBadInput ? Optional.of(String.valueOf(failure.getMessage())) : Optional.empty();
  }
}
