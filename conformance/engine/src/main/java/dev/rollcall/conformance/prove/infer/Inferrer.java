package dev.rollcall.conformance.prove.infer;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.CrossCheck;
import dev.rollcall.conformance.prove.CrossChecker;
import dev.rollcall.conformance.prove.Inference;
import dev.rollcall.conformance.prove.Inference.Result;
import dev.rollcall.conformance.prove.Proof;
import dev.rollcall.conformance.prove.Prover;
import dev.rollcall.conformance.prove.TemporaryModule;
import dev.rollcall.conformance.prove.infer.Lemma.Shape;
import dev.rollcall.conformance.prove.infer.LemmaVocabulary.Range;
import dev.rollcall.conformance.prove.report.GapReport;
import dev.rollcall.conformance.prove.search.BoundedSearch;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.prove.translate.ProofGoal;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Infers the invariants that a proof lacks. A bug here cannot make a proof unsound: before a lemma is reported, its
 * text is parsed, proved by {@link Prover} and cross-checked like any other invariant.
 */
public final class Inferrer {
  /**
   * The maximum size of constant sets in the lemma search. If the lemmas hold only for small sets, the search repeats
   * with larger sets, up to this size.
   */
  private static final int LAST_SIZE = 5;
  private static final String ADVICE = """
      Run the proof by itself to see the states that an invariant has to exclude. Write one for some of them, or
      define an operator for a condition that no clause can express, such as one with \\E, and use it in a guard or an
      invariant. Then search again. The properties may also be false for other constants: check a larger model.""";

  private final TlcRun run;
  private final int workers;
  private final Consumer<String> progress;
  private final Manifest.Proof entry;
  /** A description of the candidate lemmas for the failure report; empty until the states have been sampled. */
  private String candidates = "";

  private Inferrer(TlcRun run, int workers, Consumer<String> progress) {
    this.run = run;
    this.workers = workers;
    this.progress = progress;
    this.entry = new Manifest.Proof(run.rootModule(), run.rootModule(), run.model() + ".cfg", ModelSet.QUICK);
  }

  /**
   * @param limit the time limit of the search, excluding the proofs before and after it
   * @throws Prover.UnprovableException if the specification cannot be translated
   */
  public static Inference infer(TlcRun run, int workers, Duration limit, Consumer<String> progress) {
    if (run.overlayDir().isPresent()) {
      throw new IllegalArgumentException("lemmas cannot be inferred for a run with an overlay");
    }
    return new Inferrer(run, workers, progress).infer(limit);
  }

  private Inference infer(Duration limit) {
    Proof proof = prove(run, "proving without lemmas");
    if (proof.holds() && proof.leftGaps().isEmpty()) {
      return without(Result.NOT_NEEDED, proof, "the proof holds as it is, so no lemmas are needed\n" + proof.text());
    } else if (proof.crossCheck().failed()) {
      return without(Result.CROSS_CHECK_FAILED, proof, (proof.crossCheck().outcome() instanceof Outcome.Violated
          ? "the specification has a bug, so no lemma can complete the proof\n"
          : !proof.crossCheck().translation().dropped().isEmpty() ? "no search for lemmas\n"
              : "no search for lemmas, because TLC cannot check the configuration\n")
          + proof.crossCheck().problem(entry).orElseThrow());
    } else if (!Inference.mayHelp(proof)) {
      return without(Result.NOT_FOUND, proof, "no lemma can complete the proof, because it fails in an initial state\n"
          + GapReport.text(entry, proof.allGaps().get(0)) + "\nCorrect the initial condition, or add an ASSUME.");
    }
    Map<String, String> sorts = new HashMap<>();
    SearchBudget budget = new SearchBudget(limit, progress);
    try {
      return Prover.mergingSorts(sorts, () -> search(proof, sorts, budget));
    } catch (SearchBudget.Spent e) {
      return notFound(proof, "the time limit was reached while " + budget.activity() + "; a longer one may help");
    }
  }

  /**
   * Runs the proof and its TLC cross-check. Unlike in an ordinary proof, TLC runs even if no property was proved,
   * because it may show that the properties are false.
   */
  private Proof prove(TlcRun model, String activity) {
    progress.accept(activity);
    Proof proof =
        Prover.prove(model, workers,
            (done, all) -> progress.accept(activity + ", " + done + " of " + count(all, "step")));
    progress.accept("cross-checking with TLC");
    return CrossChecker.check(proof, model, CrossCheck.Effort.FULL);
  }

  private Inference search(Proof failed, Map<String, String> sorts, SearchBudget budget) {
    budget.report("collecting atoms");
    Spec spec = Tlc.read(run);
    // Only unproved goals are checked, because additional invariants cannot invalidate the proved ones.
    Predicate<ProofGoal> isOpen = goal -> failed.allGaps().stream()
        .anyMatch(gap -> gap.property().equals(goal.property()) && gap.at().equals(goal.formula().at()));
    LemmaVocabulary vocabulary;
    BoundedSearch small;
    try (Encoding general = new Encoding(spec, sorts, Map.of())) {
      vocabulary = new LemmaVocabulary(run, spec, general);
      small = new BoundedSearch(spec, sorts, new InductionCheck(general, vocabulary, isOpen, 1).literals());
    }
    budget.report("sampling reachable states");
    List<StateSample> reachable = StateSample.reachable(run, vocabulary, budget);
    candidates =
        String.format(Locale.ROOT, "Candidates: clauses over %s, %s, that hold in %s (seed %d).",
            count(vocabulary.atoms.size(), "atom"),
            vocabulary.ranges.isEmpty() ? "without quantifiers" : vocabulary.ranges.stream()
                .map(Range::text).collect(Collectors.joining(", ", "quantified over ", "")),
            count(reachable.size(), "sampled state"), StateSample.SEED) + "\n";
    try (LemmaSearch search = new LemmaSearch(
        size -> new InductionCheck(new Encoding(spec, sorts, small.universe(size)), vocabulary, isOpen, size),
        Shape.all(vocabulary, reachable), reachable, budget)) {
      Set<Lemma> rejected = Set.of();
      for (int size = LemmaSearch.FIRST_SIZE; size <= LAST_SIZE; size++) {
        Optional<SortedSet<Lemma>> lemmas = search.run(size);
        if (lemmas.isEmpty()) {
          return notFound(failed, "no set of candidates makes the proof hold");
        }
        Optional<Inference> proved =
            lemmas.get().equals(rejected) ? Optional.empty() : confirm(lemmas.get(), vocabulary, budget);
        if (proved.isPresent()) {
          return proved.get();
        }
        rejected = lemmas.get();
      }
    }
    return notFound(failed, "the lemmas for sets of up to " + LAST_SIZE + " elements cannot be proved in general");
  }

  /** Proves the lemmas from the exact text that the user will paste. */
  private Optional<Inference> confirm(Set<Lemma> lemmas, LemmaVocabulary vocabulary, SearchBudget budget) {
    List<String> names = vocabulary.numbered("Lemma").limit(lemmas.size()).toList();
    Iterator<String> name = names.iterator();
    List<String> definitions = lemmas.stream().map(lemma -> lemma.definition(name.next(), vocabulary)).toList();
    String module = String.join("\n", definitions);
    String line = "INVARIANTS " + String.join(" ", names);
    Proof proof = TemporaryModule.apply(run, module, line, model -> prove(model, "proving with lemmas"));
    if (proof.crossCheck().failed()) {
      return Optional.of(without(Result.CROSS_CHECK_FAILED, proof, proof.crossCheck().problem(entry).orElseThrow()))
          .filter(failure -> proof.gaps().isEmpty());
    }
    String text = "the proof holds with " + count(lemmas.size(), "lemma")
        + (budget.isSpent() ? ", which were not minimized within the time limit\n" : "\n") + proof.text()
        + "\n\nAdd to " + run.rootModule() + ".tla, above its closing line (====):\n\n" + module
        + "\n\nAdd to the configuration " + run.model() + ":\n\n" + line;
    return Optional.of(new Inference(Result.FOUND, definitions, line, proof, text)).filter(Inference::holds);
  }

  private Inference notFound(Proof proof, String reason) {
    return without(Result.NOT_FOUND, proof,
        "no lemmas found: " + reason + "\n" + GapReport.headline(entry, proof.allGaps().get(0)) + "\n" + candidates
            + ADVICE);
  }

  private static Inference without(Result result, Proof proof, String text) {
    return new Inference(result, List.of(), "", proof, text);
  }
}
