package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One scenario of a {@link Script}. A seed determines its choices, the latency of the store and all jitter. */
public final class GuaranteeScenario {
  private static final List<Supplier<Script>> OF_MEMBERSHIP = List.of(
      MembershipScenarios::new, ProbeScenarios::new, SettingScenarios::new, SizeScenarios::new, EventScenarios::new,
      RollingRestartScenarios::new, ThrowingStoreScenarios.OfMembership::new, CommitOutcomeScenarios::new,
      HookScenarios::new, SlowStepScenarios::new, CleanupScenarios.OfMembership::new, RemovalScenarios::new);
  private static final List<Supplier<Script>> OF_UPPER_LAYERS = List.of(PlacementScenarios::new,
      HandoverScenarios::new, CallbackScenarios::new, LeaseScenarios::new, RequestScenarios::new, LockScenarios::new,
      CloseScenarios::new, FreeLockScenarios::new, InterferenceScenarios::new, DispatchScenarios::new,
      ThrowingStoreScenarios.OfWork::new, CleanupScenarios.OfWork::new, UnreadableKeyScenarios::new,
      RetryScenarios::new);

  private final Supplier<Script> script;
  private final Method method;

  /**
   * The outcome of one run.
   *
   * @param variants the number of combinations of the choices that the run has met
   */
  public record Outcome(GuaranteeScenario scenario, long seed, long variants, Optional<ScenarioFailure> failure,
      List<String> timeline) {
    /** Orders failed runs for a report: violated rules before failed scripts, and then by length. */
    public static final Comparator<Outcome> REPORT_ORDER =
        Comparator.<Outcome, Boolean>comparing(outcome -> outcome.violated().isEmpty())
            .thenComparingInt(outcome -> outcome.timeline().size());

    /** Returns the rule whose check failed; empty if the run passed or only its script failed. */
    public Optional<Guarantee> violated() {
      return failure.flatMap(ScenarioFailure::violated);
    }

    /** Describes a failed run in one line. */
    public String headline() {
      ScenarioFailure found = failure.orElseThrow();
      return found.what() + " in the scenario " + scenario.name() + ", seed " + seed
          + (found.subject().isEmpty() ? "." : ": " + found.subject() + ".");
    }

    /** Describes a failed run in full. The last line repeats the run. */
    public String report(String command) {
      return String.join("\n", headline(), "The timeline; * is a fault or a call:", String.join("\n", timeline),
          observation(), repetition(command));
    }

    /** Describes a failed run without its timeline. */
    public String summary(String command) {
      return String.join("\n", headline(), observation(), repetition(command));
    }

    private String observation() {
      ScenarioFailure found = failure.orElseThrow();
      return "at " + VirtualTime.seconds(found.at()) + " s: " + found.details();
    }

    /** Returns a line with the command that repeats the run. */
    public String repetition(String command) {
      return "Repeat with: " + command + " simulate --scenario " + scenario.name() + " --seed " + seed;
    }
  }

  private GuaranteeScenario(Supplier<Script> script, Method method) {
    this.script = script;
    this.method = method;
  }

  public static List<GuaranteeScenario> all() {
    return Stream.concat(OF_MEMBERSHIP.stream(), OF_UPPER_LAYERS.stream()).flatMap(script -> of(script).stream())
        .toList();
  }

  static List<GuaranteeScenario> of(Supplier<Script> script) {
    return Stream.of(script.get().getClass().getDeclaredMethods())
        .filter(method -> method.isAnnotationPresent(Script.Checks.class))
        .sorted(Comparator.comparing(Method::getName)).map(method -> new GuaranteeScenario(script, method)).toList();
  }

  /** Returns the scenario of that name, those of that guarantee, or all for "all". */
  public static List<GuaranteeScenario> named(String name) {
    return all().stream().filter(scenario -> name.equals("all") || scenario.name().equals(name)
        || scenario.guarantees().stream().anyMatch(guarantee -> guarantee.toString().equals(name))).toList();
  }

  /** Returns whether the scenario is about membership, the lowest layer. */
  public boolean isOfMembership() {
    return OF_MEMBERSHIP.contains(script);
  }

  /** Returns whether the scenario belongs to the quick set. */
  public boolean isQuick() {
    return method.getAnnotation(Script.Checks.class).isQuick();
  }

  public String name() {
    return method.getName();
  }

  List<Guarantee> guarantees() {
    return List.of(method.getAnnotation(Script.Checks.class).value());
  }

  /** Runs each combination of choices with the given number of seeds, and stops after the first failure. */
  public List<Outcome> runVariants(MemberBuild build, int seedsEach) {
    return runVariants(build, 0, seedsEach);
  }

  /** Begins at the given seed. Consecutive seeds cover all combinations, wherever they begin. */
  public List<Outcome> runVariants(MemberBuild build, long firstSeed, int seedsEach) {
    List<Outcome> outcomes = new ArrayList<>();
    long variants = 1;
    for (long seed = firstSeed; seed - firstSeed < variants * seedsEach; seed++) {
      Outcome outcome = run(build, seed);
      outcomes.add(outcome);
      if (outcome.failure().isPresent()) {
        break;
      }
      variants = Math.max(variants, outcome.variants());
    }
    return outcomes;
  }

  public Outcome run(MemberBuild build, long seed) {
    return new ScenarioRun(this, build, seed).run();
  }

  GuaranteeScenario playedBy(Script other) {
    return new GuaranteeScenario(() -> other, method);
  }

  void play(ScenarioRun run) throws ReflectiveOperationException {
    Script instance = script.get();
    instance.attach(run);
    method.invoke(instance);
  }
}
