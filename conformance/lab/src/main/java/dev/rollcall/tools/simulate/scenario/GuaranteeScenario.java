package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.cluster.Violation;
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
      RollingRestartScenarios::new, ThrowingStoreScenarios.OfMembership::new);
  private static final List<Supplier<Script>> OF_UPPER_LAYERS = List.of(PlacementScenarios::new,
      HandoverScenarios::new, CallbackScenarios::new, LeaseScenarios::new, RequestScenarios::new, LockScenarios::new,
      LifecycleScenarios::new, InterferenceScenarios::new, DispatchScenarios::new,
      ThrowingStoreScenarios.OfWork::new);

  private final Supplier<Script> script;
  private final Method method;

  /**
   * The outcome of one run.
   *
   * @param variants the number of combinations of the choices that the run has met
   */
  public record Outcome(GuaranteeScenario scenario, long seed, long variants, Optional<Violation> violation,
      List<String> timeline) {

    /** Describes a failed run. The first line names the property, and the last one repeats the run. */
    public String report(String command) {
      Violation found = violation.orElseThrow();
      return String.join("\n", found.promise() + " is violated by whole members.",
          "The scenario " + scenario.name() + "; * is a fault or a call:", String.join("\n", timeline),
          "at " + VirtualTime.seconds(found.at()) + " s: " + found,
          "Repeat with: " + command + " simulate --scenario " + scenario.name() + " --seed " + seed);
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

  public String name() {
    return method.getName();
  }

  List<Guarantee> guarantees() {
    return List.of(method.getAnnotation(Script.Checks.class).value());
  }

  /** Runs each combination of choices with the given number of seeds, and stops after the first failure. */
  public List<Outcome> runVariants(MemberBuild build, int seedsEach) {
    List<Outcome> outcomes = new ArrayList<>();
    long variants = 1;
    for (long seed = 0; seed < variants * seedsEach; seed++) {
      Outcome outcome = run(build, seed);
      outcomes.add(outcome);
      if (outcome.violation().isPresent()) {
        break;
      }
      variants = Math.max(variants, outcome.variants());
    }
    return outcomes;
  }

  public Outcome run(MemberBuild build, long seed) {
    return new ScenarioRun(this, build, seed).run();
  }

  void play(ScenarioRun run) throws ReflectiveOperationException {
    Script instance = script.get();
    instance.attach(run);
    method.invoke(instance);
  }
}
