package dev.rollcall.conformance.prove;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.prove.CrossCheck.Effort;
import dev.rollcall.conformance.prove.CrossCheck.Instance;
import dev.rollcall.conformance.prove.CrossCheck.Result;
import dev.rollcall.conformance.prove.CrossCheck.Translation;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.NoStates;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs a {@link CrossCheck} of a proof. It runs TLC with the configured constants, checks that the Z3 translation
 * allows a sample of TLC's steps, and then runs TLC with other constant values.
 */
public final class CrossChecker {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(60);

  private CrossChecker() {}

  /** Cross-checks the proof, even if it has proved no property. */
  public static Proof check(Proof proof, TlcRun run, Effort effort) {
    return check(proof, run, () -> Tlc.read(run), effort);
  }

  /** @param translated supplies the specification whose translation is checked; tests supply a wrong one */
  static Proof check(Proof proof, TlcRun run, Supplier<Spec> translated, Effort effort) {
    CrossCheck check = run(proof, run, translated, effort);
    List<Property> properties = check.failed()
        ? proof.properties().stream().map(property -> withdrawn(property, check.outcome())).toList()
        : proof.properties();
    return new Proof(proof.constants(), properties, proof.gaps(), proof.obligations(), proof.seconds(), check,
        proof.optional(), proof.leftGaps(), proof.hypotheses());
  }

  private static CrossCheck run(Proof proof, TlcRun run, Supplier<Spec> translated, Effort effort) {
    long start = System.nanoTime();
    Set<String> proved = proof.properties().stream().filter(property -> property.status() == Status.PROVED)
        .map(Property::name).collect(Collectors.toSet());
    BoundedSampler sampler = new BoundedSampler(effort.bound(), effort.samples());
    CrossCheck configured = run(run, sampler);
    if (configured.failed() || proved.isEmpty()) {
      return configured;
    }
    Spec spec = translated.get();
    Translation translation = TranslationCheck.of(spec, sampler.samples);
    List<Instance> instances = new ArrayList<>();
    Optional<CrossCheck> violated = effort.varied() == 0 || !proof.holds() || !translation.dropped().isEmpty()
        ? Optional.empty()
        : new Variations(run, spec, proved, instances).check(effort.varied(), run.timeLimit().orElse(TIME_LIMIT));
    CrossCheck shown = violated.orElse(configured);
    // Omit the helper constants for model values. Only the runs with changed constant values declare them.
    Map<String, Value> constants = new TreeMap<>(shown.spec().constants());
    constants.keySet().retainAll(configured.spec().constants().keySet());
    SpecInfo loaded = new SpecInfo(constants, shown.spec().variables(), shown.spec().actions(),
        shown.spec().properties(),
        shown.spec().constraints(), shown.spec().symmetry(), shown.spec().lacksStates());
    return new CrossCheck(translation.dropped().isEmpty() ? shown.result() : Result.FAILED, configured.states(),
        configured.transitions(), (System.nanoTime() - start) / 1e9, loaded, shown.outcome(), translation,
        instances);
  }

  static CrossCheck run(TlcRun run, long bound) {
    return run(run, new BoundedSampler(bound, 0));
  }

  private static CrossCheck run(TlcRun run, BoundedSampler sampler) {
    CheckResult found = Tlc.check(run.withWorkers(1).withTransitions(sampler)
        .withTimeLimit(run.timeLimit().orElse(TIME_LIMIT)), sampler::readSamples);
    // The sampler stops TLC at the transition limit by throwing an exception. TLC reports that as a spec error,
    // sometimes without the exception's message, so check the sampler's flag.
    boolean isAtBound = (found.outcome() instanceof Outcome.SpecError && sampler.isSpent)
        || found.outcome().equals(Outcome.SpecError.STOPPED_EARLY);
    if (found.outcome() instanceof Outcome.Cancelled) {
      throw new CancellationException(run.model());
    }
    long states = sampler.states.get();
    // A configuration that is refused only after the search is bad input, like one that cannot be loaded.
    if (states > 0 && found.outcome() instanceof Outcome.SpecError error
        && error.file().filter(file -> !file.endsWith(".tla")).isPresent()) {
      throw new SpecErrorException(error);
    }
    Result result = states == 0 ? Result.FAILED
        : isAtBound ? Result.BOUNDED
            : found.passed() ? Result.COMPLETE
                : found.outcome() instanceof Outcome.TimedOut ? Result.TIMED_OUT : Result.FAILED;
    // Without a state the result has failed, and the outcome says that TLC met no error.
    Outcome outcome = NoStates.isCauseOf(found.outcome()) ? new Outcome.Passed() : found.outcome();
    return new CrossCheck(result, states, sampler.transitions.get(), found.stats().seconds(), found.spec(),
        isAtBound ? new Outcome.Cancelled() : outcome);
  }

  private static Property withdrawn(Property property, Outcome outcome) {
    if (outcome instanceof Outcome.Violated violated && violated.property().equals(property.name())) {
      return new Property(property.name(), Status.OPEN, "");
    }
    return property.status() == Status.PROVED
        ? new Property(property.name(), Status.LEFT, "is part of a proof that fails its cross-check") : property;
  }

  /** Describes how far TLC got in a run that ended with the given result. */
  static String progress(CrossCheck run, Result end) {
    String counts = count(run.states(), "state") + " and " + count(run.transitions(), "transition");
    return switch (end) {
      case COMPLETE -> "no violation in all " + counts;
      case BOUNDED -> "no violation in the first " + counts;
      case TIMED_OUT -> "no violation in " + counts + " before the time limit";
      case FAILED -> "failed after " + counts;
      case NOT_RUN -> "not run";
    };
  }

  /** Counts and samples the states and steps that TLC checks, and stops TLC at the bound. */
  private static final class BoundedSampler implements TransitionListener {
    /**
     * The Fibonacci hashing multiplier, 2^64 divided by the golden ratio. The sampler hashes each step's sequence
     * number, and keeps the steps with the smallest hashes. This spreads the samples evenly over TLC's search, without
     * a random seed.
     */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final long bound;
    private final int perAction;
    private final Map<String, TreeMap<Long, Supplier<List<TraceState>>>> kept = new TreeMap<>();
    private final List<List<TraceState>> samples = new ArrayList<>();
    private long offered;
    private final AtomicLong initial = new AtomicLong();
    private final AtomicLong states = new AtomicLong();
    private final AtomicLong transitions = new AtomicLong();
    private volatile boolean isSpent;

    BoundedSampler(long bound, int perAction) {
      this.bound = bound;
      this.perAction = perAction;
    }

    private synchronized void offer(String action, Supplier<List<TraceState>> sample) {
      TreeMap<Long, Supplier<List<TraceState>>> least = kept.computeIfAbsent(action, key -> new TreeMap<>());
      // The first sample is always kept, because later states may be too large for Z3.
      least.put(least.isEmpty() && perAction > 1 ? Long.MIN_VALUE : ++offered * SPREAD, sample);
      if (least.size() > perAction) {
        least.pollLastEntry();
      }
    }

    /** Reads the sampled states, which is possible only until the run releases its TLC instance. */
    synchronized CheckResult readSamples(CheckResult ended) {
      kept.values().forEach(least -> least.values().forEach(sample -> samples.add(sample.get())));
      return ended;
    }

    private static TraceState first(StateHandle state) {
      return new TraceState(0, TraceState.INIT, Map.of(), state.values());
    }

    @Override
    public void onInitial(StateHandle state) {
      stopIfSpent();
      initial.incrementAndGet();
      states.incrementAndGet();
      offer("", () -> List.of(first(state)));
    }

    /** When TLC invokes this callback, it has already checked these steps and their successor states. */
    @Override
    public void onExpanded(StateHandle state, List<Transition> steps) {
      states.addAndGet(steps.stream().filter(Transition::isNew).count());
      transitions.addAndGet(steps.size());
      steps.forEach(step -> offer(step.label().action(), () -> List.of(first(state),
          new TraceState(1, step.label().action(), step.label().params(), step.to().values()))));
      stopIfSpent();
    }

    private void stopIfSpent() {
      if (initial.get() + transitions.get() >= bound) {
        isSpent = true;
        throw new IllegalStateException("the bound of the cross-check is reached");
      }
    }
  }
}
