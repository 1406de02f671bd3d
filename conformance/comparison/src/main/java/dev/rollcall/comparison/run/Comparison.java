package dev.rollcall.comparison.run;

import dev.rollcall.comparison.candidate.Instruction;
import dev.rollcall.comparison.result.IdleCost;
import dev.rollcall.comparison.result.MarkdownReport;
import dev.rollcall.comparison.result.PauseOutcome;
import dev.rollcall.comparison.result.PeerResult;
import dev.rollcall.comparison.result.Results;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/**
 * Runs the benchmark in rounds. A round covers every combination of fault, product and round-trip time. Candidate
 * processes are replaced only between faults, so that no JVM starts during a measurement.
 */
public final class Comparison {
  /**
   * The wait before idle load is measured. FoundationDB's counters lag by up to 5 s, and would otherwise include
   * startup requests.
   */
  private static final Duration BEFORE_IDLE_WINDOW = Duration.ofSeconds(6);
  private static final Duration QUIET_SAMPLE = Duration.ofMillis(500);
  private static final int MAX_QUIET_SAMPLES = 60;

  private final Plan plan;
  private final Workspace workspace;
  private final Consumer<String> progress;
  private final long startNanos = System.nanoTime();

  private interface Task<T, R> {
    R run(T subject) throws IOException, InterruptedException, TimeoutException;
  }

  /** Creates a benchmark run that reports each of its stages to {@code progress} as a line of text. */
  public Comparison(Plan plan, Workspace workspace, Consumer<String> progress) {
    this.plan = plan;
    this.workspace = workspace;
    this.progress = progress;
  }

  /** Returns the results for each round-trip time, including failed trials. Throws if a process cannot start. */
  public List<Results> run() throws IOException, InterruptedException {
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    if (load > Runtime.getRuntime().availableProcessors()) {
      report("Warning: the load average is " + Math.round(load) + ". On a busy machine, the times mean little");
    }
    report("Starting the stores");
    workspace.proxy.setRoundTrip(plan.roundTrips().get(0));
    List<Team> teams = inParallel(plan.peers(), peer -> new Team(peer, plan, workspace));
    if (plan.scenarios().contains(Scenario.IDLE)) {
      List<Usage> baseline = measureUsage(teams, "the stores without clients");
      startCandidates(teams);
      for (Duration roundTrip : plan.roundTrips()) {
        workspace.proxy.setRoundTrip(roundTrip);
        List<Usage> usage = measureUsage(teams, "idle candidates" + at(roundTrip));
        for (int i = 0; i < teams.size(); i++) {
          teams.get(i).result(roundTrip).setIdle(new IdleCost(usage.get(i).requestsPerSecond(),
              baseline.get(i).requestsPerSecond(), usage.get(i).commitsPerSecond(),
              baseline.get(i).commitsPerSecond(), usage.get(i).cpuPercent()));
        }
      }
    } else if (!plan.faults().isEmpty()) {
      startCandidates(teams);
    }
    int rounds = runRounds(teams);
    if (plan.scenarios().contains(Scenario.LOCKS)) {
      measureLocks(teams);
    }
    return plan.roundTrips().stream().map(trip -> new Results(
        new Results.Conditions(plan.seed(), rounds, plan.lease().toSeconds(), trip.toMillis(),
            plan.idleWindow().toSeconds(), Runtime.getRuntime().availableProcessors(), Runtime.version().feature(),
            load),
        teams.stream().map(team -> team.result(trip)).toList())).toList();
  }

  private static String at(Duration roundTrip) {
    return roundTrip.isZero() ? "" : " at " + roundTrip.toMillis() + " ms";
  }

  private List<Usage> measureUsage(List<Team> teams, String what) throws IOException, InterruptedException {
    report("Measuring " + what + " for " + plan.idleWindow().toSeconds() + " s");
    Thread.sleep(BEFORE_IDLE_WINDOW.toMillis());
    return inParallel(teams, team -> Usage.measure(team, plan.idleWindow()));
  }

  private void startCandidates(List<Team> teams) throws IOException, InterruptedException {
    report("Starting " + Team.SIZE + " candidates for each peer");
    inParallel(teams, team -> {
      team.archiveClasses();
      return team;
    });
    // Start one product's JVMs at a time: starting all at once could starve running ones until their leases expire.
    for (Team team : teams) {
      team.replenish();
    }
    awaitQuiet(teams);
  }

  private int runRounds(List<Team> teams) throws IOException, InterruptedException {
    int completed = 0;
    Duration longest = Duration.ZERO;
    while (plan.allowsRound(completed, elapsed(), longest)) {
      Duration before = elapsed();
      completed++;
      for (Duration roundTrip : plan.roundTrips()) {
        workspace.proxy.setRoundTrip(roundTrip);
        for (Scenario fault : plan.faults()) {
          report("Round " + completed + " of " + plan.rounds() + ", " + fault + at(roundTrip) + ": "
              + String.join(", ", inject(fault, roundTrip, teams)));
        }
      }
      longest = Collections.max(List.of(longest, elapsed().minus(before)));
    }
    if (completed < plan.rounds() && completed > 0) {
      report("Stopping, because another round would exceed the time limit");
    }
    return completed;
  }

  /**
   * Benchmarks the locks of one product at a time, with all election candidates stopped, because the lock workloads can
   * use every core.
   */
  private void measureLocks(List<Team> teams) throws IOException, InterruptedException {
    for (Team team : teams) {
      team.removeAll();
    }
    for (Duration roundTrip : plan.roundTrips()) {
      workspace.proxy.setRoundTrip(roundTrip);
      for (Team team : teams.stream().filter(each -> each.peer.hasLocks()).toList()) {
        report("Measuring locks" + at(roundTrip) + ": " + team.peer);
        try {
          team.result(roundTrip).setLocks(team.measureLocks(roundTrip));
        } catch (IOException e) {
          if (workspace.isClosed()) {
            throw e;
          }
          team.result(roundTrip).addFailure("locks: " + e.getMessage());
          report("FAILED (" + e.getMessage() + ")");
        }
      }
    }
  }

  private List<String> inject(Scenario fault, Duration roundTrip, List<Team> teams)
      throws IOException, InterruptedException {
    inParallel(teams, team -> {
      team.replenish();
      return team;
    });
    awaitQuiet(teams);
    if (fault != Scenario.HANDOVER) {
      return inParallel(teams, team -> trial(fault, team, team.result(roundTrip)));
    }
    // Measure one product at a time: a leadership handover is so short that load from the others would distort it.
    List<String> outcomes = new ArrayList<>();
    for (Team team : teams) {
      outcomes.add(trial(fault, team, team.result(roundTrip)));
    }
    return outcomes;
  }

  /** Records one trial, and returns its outcome for the progress line. */
  private static String trial(Scenario fault, Team team, PeerResult result) throws IOException, InterruptedException {
    String outcome;
    try {
      outcome = measure(fault, team, result);
    } catch (TimeoutException | IllegalArgumentException e) {
      result.addFailure(fault + ": " + e.getMessage());
      outcome = "FAILED (" + e.getMessage() + ")";
    }
    team.instruct(Instruction.IDLE);
    return team.peer + " " + outcome;
  }

  private static String measure(Scenario fault, Team team, PeerResult result)
      throws IOException, InterruptedException, TimeoutException {
    return switch (fault) {
      case FAILOVER -> recorded(Faults.failover(team), result::addFailover);
      case HANDOVER -> recorded(Faults.handover(team), result::addHandover);
      case PAUSE -> {
        PauseOutcome outcome = Faults.pause(team);
        result.addPause(outcome);
        yield outcome.overlapped() ? "two leaders" : "one leader";
      }
      case IDLE, LOCKS -> throw new IllegalStateException(fault + " is not a fault");
    };
  }

  private static String recorded(double millis, DoubleConsumer result) {
    result.accept(millis);
    return MarkdownReport.duration(millis);
  }

  /** Waits for new JVMs to warm up: until each product's processes use at most a tenth of a CPU core. */
  private void awaitQuiet(List<Team> teams) throws IOException, InterruptedException {
    for (int sample = 0; sample < MAX_QUIET_SAMPLES; sample++) {
      if (!inParallel(teams, Comparison::isBusy).contains(true)) {
        return;
      }
    }
    report("The candidates are still busy; measuring anyway");
  }

  private static boolean isBusy(Team team) throws IOException, InterruptedException {
    Duration before = team.cpuTime();
    Thread.sleep(QUIET_SAMPLE.toMillis());
    return team.cpuTime().minus(before).compareTo(QUIET_SAMPLE.dividedBy(10)) > 0;
  }

  private static <T, R> List<R> inParallel(List<T> subjects, Task<T, R> task) throws IOException, InterruptedException {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<R>> futures = subjects.stream().map(subject -> threads.submit(() -> task.run(subject))).toList();
      List<R> results = new ArrayList<>();
      for (Future<R> future : futures) {
        results.add(future.get());
      }
      return results;
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IOException(cause instanceof RuntimeException ? cause.toString() : cause.getMessage(), cause);
    } finally {
      threads.shutdownNow();
    }
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  private void report(String message) {
    Duration elapsed = elapsed();
    progress.accept(String.format(Locale.ROOT, "%2d:%02d  %s", elapsed.toMinutes(), elapsed.toSecondsPart(), message));
  }
}
