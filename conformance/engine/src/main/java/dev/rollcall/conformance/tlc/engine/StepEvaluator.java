package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.GeneratedModule;
import dev.rollcall.conformance.tlc.GivenStep;
import dev.rollcall.conformance.tlc.GivenStep.Formula;
import dev.rollcall.conformance.tlc.GivenStep.Role;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import util.UniqueString;

/**
 * Evaluates the formulas of a spec on a {@link GivenStep}. The step's values are written into a module that extends the
 * spec, because TLC evaluates constant definitions at load time. Single-use.
 */
final class StepEvaluator {
  private static final String MODULE = "RollcallStep";

  private final GivenStep step;
  private final List<String> modelValues;
  private final List<String> invariants = new ArrayList<>();
  private final List<Formula> formulas = new ArrayList<>();

  StepEvaluator(GivenStep step) {
    this.step = step;
    this.modelValues = step.modelValues().stream().sorted().toList();
  }

  /** Writes the module and its configuration, and returns the run that loads them. */
  TlcRun write(TlcRun run, Path scratch) {
    // Import the standard modules as named instances, so that their definitions cannot clash with the spec's.
    List<String> module = new ArrayList<>(
        List.of("RollcallIntegers == INSTANCE Integers", "RollcallTLC == INSTANCE TLC"));
    try {
      ConfigFile original = ConfigFile.read(run.configFile());
      List<String> config = new ArrayList<>(original.checkingNothing().lines()
          .filter(line -> line.matches("(CONSTANTS?|SPECIFICATION|INIT|NEXT) .*")).toList());
      // TLC refuses to load an INVARIANT that is constantly false, so leave the invariants out of the configuration and
      // evaluate their definitions directly.
      original.properties().stream().filter(original::isInvariant).forEach(invariants::add);
      original.properties().stream().filter(name -> !original.isInvariant(name))
          .forEach(name -> config.add("PROPERTY " + name));
      for (String name : modelValues) {
        module.add("CONSTANT " + text(Value.of(name)));
        config.add("CONSTANT " + text(Value.of(name)) + " = " + name);
      }
      step.constants().forEach((constant, value) -> {
        String name = "RollcallConstant" + module.size();
        module.add(definition(name, constant, value));
        // The name M!C denotes definition C of module M, and needs TLC's syntax for a module-scoped override.
        config.add("CONSTANT " + (constant.name() + " <- ").replaceFirst("(.*)!(.*)", "$2[$1] ") + name);
      });
      step.states().forEach(state -> state.vars()
          .forEach((variable, value) -> module.add(valueName(state.index(), variable) + " == " + text(value))));
      Files.writeString(scratch.resolve(MODULE + ".tla"),
          GeneratedModule.text(MODULE, run.rootModule(), String.join("\n", module)));
      return TlcRun.of(run.overlayDir().orElse(run.specDir()), MODULE,
          Files.write(scratch.resolve(MODULE + ".cfg"), config)).withOverlay(scratch)
          .withLibrary(Stream.concat(Stream.of(run.specDir()), run.libraries().stream()).toArray(Path[]::new));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a module to " + scratch, e);
    }
  }

  private static String valueName(int state, String variable) {
    return "RollcallState" + state + variable;
  }

  private String definition(String name, Symbol constant, Value value) {
    String params = constant.params().stream().map(param -> "Rollcall" + param).collect(Collectors.joining(", "));
    return params.isEmpty() ? name + " == " + text(value)
        : name + "(" + params + ") == " + text(value) + "[" + params + "]";
  }

  private String text(Value value) {
    return switch (value) {
      case Value.Str name -> {
        String string = name.value().replaceFirst("(?s)^\"(.*)\"$", "$1");
        yield modelValues.contains(name.value()) ? "RollcallName" + modelValues.indexOf(name.value())
            : '"' + string.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
      }
      case Value.Int number when number.value().signum() < 0 ->
          "RollcallIntegers!-(0, " + number.value().negate() + ")";
      case Value.Set set -> "{" + text(set.elements()) + "}";
      case Value.Seq sequence -> "<<" + text(sequence.elements()) + ">>";
      case Value.Rec record ->
          record.fields().entrySet().stream().map(field -> field.getKey() + " |-> " + text(field.getValue()))
              .collect(Collectors.joining(", ", "[", "]"));
      case Value.Fun function ->
          function.entries().entrySet().stream()
              .map(entry -> "RollcallTLC!:>(" + text(List.of(entry.getKey(), entry.getValue())) + ")")
              .reduce((left, right) -> "RollcallTLC!@@(" + left + ", " + right + ")").orElse("<<>>");
      default -> value.toString();
    };
  }

  private String text(Collection<Value> values) {
    return values.stream().map(this::text).collect(Collectors.joining(", "));
  }

  /** Evaluates all formulas. TLC must have loaded the run that {@link #write} returned. */
  List<Formula> evaluate(FastTool tool) {
    ExprNode[] assumptions = tool.getAssumptions();
    for (ExprNode assumption : assumptions) {
      Place at = new Place(assumption.getLocation().source(), assumption.getLocation().beginLine());
      add(Role.ASSUMPTION, at.toString(), () -> tool.isValid(assumption));
    }
    TLCState first = state(tool, 0);
    if (step.states().size() == 1) {
      for (int i = 0; i < tool.getInitStateSpec().size(); i++) {
        Action conjunct = tool.getInitStateSpec().elementAt(i);
        add(Role.INIT, "the initial predicate", () -> tool.isValid(conjunct, first));
      }
      addInvariants(Role.PROPERTY, tool, first);
      addProperties(Role.PROPERTY, tool.getImpliedInits(), tool.getImpliedInitNames(),
          part -> tool.isValid(part, first));
      return formulas;
    }
    TLCState second = state(tool, 1);
    addInvariants(Role.INVARIANT_BEFORE, tool, first);
    for (Action action : tool.getActions()) {
      add(Role.ACTION, action.getName().toString(), () -> tool.isValid(action, first, second));
    }
    addInvariants(Role.PROPERTY, tool, second);
    addProperties(Role.PROPERTY, tool.getImpliedActions(), tool.getImpliedActNames(),
        part -> tool.isValid(part, first, second));
    return formulas;
  }

  private TLCState state(FastTool tool, int index) {
    TLCState state = TLCState.Empty.createEmpty();
    step.states().get(index).vars().keySet().forEach(variable -> state.bind(UniqueString.uniqueStringOf(variable),
        value(tool, tool.getSpecProcessor().getRootModule().getOpDef(valueName(index, variable)), TLCState.Empty)));
    return state;
  }

  private static IValue value(FastTool tool, SymbolNode name, TLCState state) {
    Object meaning = tool.lookup(name);
    return meaning instanceof OpDefNode definition ? tool.eval(definition.getBody(), Context.Empty, state)
        : (IValue) meaning;
  }

  /** Evaluates the configured INVARIANTS and the properties of the form {@code []P}. */
  private void addInvariants(Role role, FastTool tool, TLCState state) {
    ModuleNode root = tool.getSpecProcessor().getRootModule();
    invariants.forEach(
        name -> add(role, name, () -> ((BoolValue) value(tool, Overrides.named(root, name).orElseThrow(), state)).val));
    addProperties(role, tool.getInvariants(), tool.getInvNames(), part -> tool.isValid(part, state));
  }

  private void addProperties(Role role, Action[] parts, String[] names, Predicate<Action> isTrue) {
    for (int i = 0; i < parts.length; i++) {
      Action part = parts[i];
      add(role, names[i], () -> isTrue.test(part));
    }
  }

  private void add(Role role, String name, BooleanSupplier isTrue) {
    try {
      formulas.add(new Formula(role, name, isTrue.getAsBoolean(), ""));
    } catch (RuntimeException e) {
      formulas.add(new Formula(role, name, false, SpecErrors.message(e)));
    } catch (StackOverflowError e) {
      formulas.add(new Formula(role, name, false, "a recursion does not terminate"));
    }
  }
}
