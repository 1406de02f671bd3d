package dev.rollcall.tools.simulate.schedule;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.trace.OutputFiles;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Reports a failing schedule: shrinks it, and prints its timeline and the command that reproduces it.
 *
 * @param actions the protocol actions that members run
 * @param options further options for the printed command
 * @param directory where schedules are saved
 */
public record FailedSchedules(MemberActions actions, String options, Path directory) {

  /**
   * Saves the minimized schedule, and returns the command that runs it.
   *
   * @param same tests whether a shrunk schedule still fails in the same way
   */
  public String explain(SimulationResult failure, Predicate<SimulationResult> same) throws IOException {
    Schedule schedule = failure.schedule();
    AtomicInteger tried = new AtomicInteger();
    Schedule smallest = Shrinker.shrink(schedule, smaller -> {
      tried.incrementAndGet();
      return same.test(new Simulation(smaller, actions, false).run());
    });
    System.out.printf(Locale.ROOT, "     minimized in %s: %d of %s, %d of %s%n", count(tried.get(), "run"),
        smallest.entries().size(), count(schedule.entries().size(), "entry"), smallest.nodes(),
        count(schedule.nodes(), "node"));
    print(new Simulation(smallest, actions, true).run());
    String saved = save(smallest);
    System.out.println("     repeat with: " + saved);
    System.out.println("     play it with: " + saved.replace("simulate --schedule", "report") + "\n");
    return saved;
  }

  /** Saves the schedule to a file, and returns the command that runs it. */
  public String save(Schedule schedule) throws IOException {
    Path saved = OutputFiles.save(Files.createDirectories(directory).resolve("schedule-" + schedule.seed() + ".json"),
        ScheduleFile.write(schedule));
    return Rollcall.COMMAND + " simulate --schedule " + saved + options;
  }

  public static void print(SimulationResult result) {
    System.out.println("Timeline in s; * marks a fault or request, and - marks one that was skipped:");
    result.timeline().forEach(System.out::println);
    result.violations().forEach(violation -> System.out
        .println("     VIOLATED at " + VirtualTime.seconds(violation.at()) + ": " + violation));
    if (result.recovery().isWithin(result.recovery().bound())) {
      System.out.println("     " + result.recovery());
    }
  }
}
