package dev.rollcall.conformance.prove.translate;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.ValueEncoder;
import dev.rollcall.conformance.prove.smt.Connectives;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.SetSort;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.smt.Untranslatable.SortsOverlap;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The translation of an expression either has the value that TLC computes, or is rejected. */
@Tag("slow")
class ExpressionsTest {
  private static final Path SPECS = Path.of("src/test/resources/prove");
  /** The random seed. Pass -Dseed=N to reproduce a failure. */
  private static final long SEED = Long.getLong("seed", 1);
  private static final int RANDOM = Integer.getInteger("expressions", 200);
  private static final String EXACT = "\\* None of the following may be rejected.";
  /** Z3's resource limit, copied from the translation check. The hardest test expression needs about a tenth of it. */
  private static final int MAX_WORK = 3_000_000;
  private static final List<String> ELEMENTS =
      List.of("p1", "p2", "p3", "None", "a", "b", "c", "at", "by", "ok", "to", "none");
  private static final Map<String, List<String>> UNIVERSE = Map.of("Nodes", ELEMENTS, Logic.STRINGS, ELEMENTS);

  @TempDir
  Path directory;

  /** A step that TLC evaluated. In the second state, the variable {@code value} holds the expression's result. */
  private record Evaluated(int expression, Map<String, Value> before, Map<String, Value> after) {}

  private record Verdict(String expression, Kind kind, String reason) {
    enum Kind {
      EQUAL, REJECTED, DIFFERENT
    }

    @Override
    public String toString() {
      return expression + "    (" + reason + ")";
    }
  }

  @Test
  void translated_expressions_have_the_same_values_as_in_tlc() throws IOException {
    List<String> lines = Files.readAllLines(SPECS.resolve("expressions.txt"));
    List<String> exact = expressions(lines.subList(lines.indexOf(EXACT), lines.size()));

    List<Verdict> verdicts = compare(expressions(lines));

    assertThat(of(verdicts, Verdict.Kind.DIFFERENT)).isEmpty();
    assertThat(of(verdicts, Verdict.Kind.EQUAL)).hasSizeGreaterThan(verdicts.size() * 4 / 5);
    assertThat(of(verdicts, Verdict.Kind.REJECTED)).filteredOn(verdict -> exact.contains(verdict.expression)).isEmpty();
    assertThat(exact).as("what TLC evaluates").isSubsetOf(verdicts.stream().map(Verdict::expression).toList());
  }

  private static List<String> expressions(List<String> lines) {
    return lines.stream().filter(line -> !line.isBlank() && !line.startsWith("\\*")).toList();
  }

  @Test
  void translated_random_expressions_have_the_same_values_as_in_tlc() throws IOException {
    RandomExpressions random = new RandomExpressions(new Random(SEED));

    List<Verdict> verdicts = compare(Stream.generate(random::next).limit(RANDOM).toList());

    assertThat(of(verdicts, Verdict.Kind.DIFFERENT)).as("with -Dseed=" + SEED).isEmpty();
    assertThat(of(verdicts, Verdict.Kind.EQUAL)).hasSizeGreaterThan(verdicts.size() / 2);
  }

  private static List<Verdict> of(List<Verdict> verdicts, Verdict.Kind kind) {
    return verdicts.stream().filter(verdict -> verdict.kind == kind).toList();
  }

  private List<Verdict> compare(List<String> expressions) throws IOException {
    TlcRun run = run(expressions);
    List<Evaluated> steps = Tlc.evaluate(run, ExpressionsTest::steps);
    Spec spec = Tlc.read(run);
    List<Expression> actions = ((Apply) spec.next().body()).args();
    List<Verdict> verdicts = new ArrayList<>();
    Map<String, String> sorts = new HashMap<>();
    Translation translation = null;
    for (Evaluated step : steps) {
      Apply action = (Apply) ((Use) actions.get(step.expression)).symbol().body();
      Expression expression = ((Apply) action.args().get(1)).args().get(1);
      String text = expressions.get(step.expression);
      for (Verdict verdict = null; verdict == null;) {
        if (translation == null || !translation.step.before.equals(step.before)) {
          translation = new Translation(spec, sorts, step);
        }
        try {
          verdict = translation.trial(expression, text, step.after.get("value"));
          verdicts.add(verdict);
        } catch (SortsOverlap e) {
          e.mergeIn(sorts);
          translation = null;
        }
      }
    }
    if (Boolean.getBoolean("show")) {
      Stream.of(Verdict.Kind.values()).forEach(kind -> System.out.println(
          kind + " " + of(verdicts, kind).size() + of(verdicts, kind).stream().filter(v -> kind != Verdict.Kind.EQUAL)
              .map(Object::toString).distinct().collect(joining("\n  ", "\n  ", ""))));
    }
    return verdicts;
  }

  private TlcRun run(List<String> expressions) throws IOException {
    for (String module : List.of("Expressions.tla", "Instantiated.tla")) {
      Files.copy(SPECS.resolve(module), directory.resolve(module));
    }
    Path module = directory.resolve("Steps.tla");
    Files.writeString(module, "---- MODULE Steps ----\nEXTENDS Expressions\n"
        + IntStream.range(0, expressions.size())
            .mapToObj(i -> "E" + i + " == Move /\\ value' = (" + expressions.get(i) + ")\n").collect(joining())
        + "Next ==\n" + IntStream.range(0, expressions.size()).mapToObj(i -> "  \\/ E" + i + "\n").collect(joining())
        + "====\n");
    Path config = directory.resolve("Steps.cfg");
    Files.writeString(config, """
        INIT Init
        NEXT Next
        CONSTANTS
          Nodes = {p1, p2, p3}
          None = None
          Home = p1
          Away = p2
          Limit = 3
        INVARIANT TypeOK
        """);
    return TlcRun.of(module, config);
  }

  private static List<Evaluated> steps(Evaluator spec) {
    List<Evaluated> steps = new ArrayList<>();
    for (StateHandle state : spec.initialStates()) {
      for (ActionLabel action : spec.actions(state)) {
        try {
          spec.successors(state, action).forEach(next -> steps
              .add(new Evaluated(Integer.parseInt(action.action().substring(1)), state.values(), next.values())));
        } catch (SpecErrorException e) {
          if (Boolean.getBoolean("show")) {
            System.out.println("TLC: " + action.action() + " " + e.getMessage().lines().findFirst().orElse(""));
          }
        }
      }
    }
    return steps;
  }

  /**
   * A Z3 solver loaded with the constants and states of a TLC step. TLC's result for the tested expression is left out.
   */
  private static final class Translation {
    private final Evaluated step;
    private final Translator translator;
    private final ValueEncoder encoder;
    private final Valuation state;
    private final Solver solver;
    private final Logic logic;

    /** @param sorts maps overlapping constant sets to the sort that they share */
    Translation(Spec spec, Map<String, String> sorts, Evaluated step) {
      this.step = step;
      Context z3 = Solvers.context();
      logic = new Logic(z3, sorts, UNIVERSE);
      Theory theory = new Theory(logic, spec);
      translator = theory.translator;
      encoder = new ValueEncoder(logic, spec.constants());
      solver = z3.mkSolver();
      spec.constants()
          .forEach((constant, value) -> Solvers.add(solver, encoder.hasValue(translator.constant(constant), value)));
      Map<Symbol, Term> before = new HashMap<>();
      theory.declaredTypes(ProofGoal.conjuncts(spec.invariants().get(0).body(), null))
          .forEach((variable, type) -> before
              .put(variable, logic.named(variable.name(), type.withFiniteSets(true), List.of())));
      Map<Symbol, Term> after = new HashMap<>();
      before.forEach((variable, term) -> {
        Solvers.add(solver, encoder.hasValue(term, step.before.get(variable.name())));
        if (!variable.name().equals("value")) {
          after.put(variable, encoder.term(step.after.get(variable.name()), logic.typeOf(term)));
        }
      });
      state = new Valuation(before, new Valuation(after, null));
      theory.facts().forEach(formula -> Solvers.add(solver, formula));
      assertThat(solver.check()).isEqualTo(Status.SATISFIABLE);
    }

    Verdict trial(Expression expression, String text, Value value) {
      return logic.scoped(() -> compare(expression, text, value));
    }

    /**
     * Compares the translated expression with TLC's value, using the finite-set axioms. The axioms are incomplete, so
     * failing to prove equality is not an error; only proving a difference is.
     */
    private Verdict withLaws(BoolExpr isSame, String text, Value value) {
      List<BoolExpr> facts = logic.subsets
          .facts(Stream.concat(Stream.of(solver.getAssertions()), Stream.of(isSame)).toList(), SetSort.Laws.SUMS);
      return isRefuted(facts, logic.not(isSame)) ? new Verdict(text, Verdict.Kind.EQUAL, "")
          : isRefuted(facts, isSame) ? new Verdict(text, Verdict.Kind.DIFFERENT, "cannot be " + value)
              : new Verdict(text, Verdict.Kind.REJECTED, "the laws of finite sets do not decide it");
    }

    private boolean isRefuted(List<BoolExpr> facts, BoolExpr formula) {
      Solver limited = Solvers.general(logic.z3, MAX_WORK);
      Stream.of(List.of(solver.getAssertions()), facts, List.of(formula)).flatMap(List::stream)
          .forEach(known -> Solvers.add(limited, known));
      return limited.check() == Status.UNSATISFIABLE;
    }

    private Verdict compare(Expression expression, String text, Value value) {
      translator.takeUnknown();
      int uses = logic.subsets.uses();
      solver.push();
      try {
        BoolExpr isSame = encoder.hasValue(translator.value(expression, null, state), value);
        Optional<String> open = translator.takeUnknown().values().stream().findFirst();
        logic.facts().forEach(fact -> Solvers.add(solver, fact));
        if (open.isEmpty() && logic.subsets.uses() > uses && Connectives.applications(List.of(isSame)).stream()
            .anyMatch(part -> part.getFuncDecl().getName().toString().matches("set\\d+!.*"))) {
          return withLaws(isSame, text, value);
        }
        // An over-approximated translation must allow TLC's value. An exact translation must allow only that value.
        Solvers.add(solver, open.isPresent() ? isSame : logic.not(isSame));
        Status status = solver.check();
        if (open.isPresent()) {
          return status == Status.UNSATISFIABLE ? new Verdict(text, Verdict.Kind.DIFFERENT, "cannot be " + value)
              : new Verdict(text, Verdict.Kind.REJECTED, open.get());
        }
        return status == Status.UNSATISFIABLE ? new Verdict(text, Verdict.Kind.EQUAL, "")
            : status == Status.UNKNOWN ? new Verdict(text, Verdict.Kind.REJECTED, "Z3 does not know")
                : new Verdict(text, Verdict.Kind.DIFFERENT,
                    "is not always " + value + " where b is " + step.before.get("b"));
      } catch (SortsOverlap e) {
        throw e;
      } catch (Untranslatable e) {
        return new Verdict(text, Verdict.Kind.REJECTED, e.getMessage());
      } finally {
        solver.pop();
      }
    }
  }
}
