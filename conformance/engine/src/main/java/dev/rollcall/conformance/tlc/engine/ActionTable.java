package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.SpecInfo.ActionInfo;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Part;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Whole;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.value.IValue;
import tlc2.value.impl.LazyValue;
import util.UniqueString;

/**
 * The actions of the next-state relation, with a label for each. Also what else the states of a run share. Thread-safe.
 */
public final class ActionTable {
  /**
   * An action with all its parameters.
   *
   * @param row of its name in the counts
   */
  public record Named(Action action, ActionLabel label, int row) {}

  record Successor(Named action, TLCState state) {}

  private record Step(String action, Map<String, Value> params) {}

  private final FastTool tool;
  private final List<Action> actions;
  /** One for each of these actions. */
  private final List<Part> parts;
  /** All actions, if they are the same in each state. */
  private final Optional<List<Named>> fixed;
  private final Map<String, Integer> rows = new LinkedHashMap<>();
  private final List<ActionInfo> infos = new ArrayList<>();
  private final Set<String> unnamed = new HashSet<>();
  private final Map<Step, ActionLabel> labels = new ConcurrentHashMap<>();
  private final AtomicInteger nextId = new AtomicInteger();
  private final List<UniqueString> variables;
  private final VariableMap.Names names;
  private final ValueConverter values = new ValueConverter();
  /** Null until it is needed. */
  private OfferedSteps offered;

  public ActionTable(FastTool tool) {
    this.tool = tool;
    this.variables = Arrays.stream(TLCState.Empty.getVars())
        .map(OpDeclNode::getName)
        .sorted(Comparator.comparing(UniqueString::toString))
        .toList();
    this.names = new VariableMap.Names(variables.stream().map(UniqueString::toString).toList());
    ActionSplitter splitter = new ActionSplitter(tool, Optional.empty());
    this.actions = splitter.actions();
    new SharedValues().normalize(actions, tool);
    this.parts = actions.stream().map(splitter::of).toList();
    List<Whole> wholes = parts.stream().flatMap(part -> part.wholes().stream()).toList();
    ParameterSets sets = new ParameterSets(tool.getNextStateSpec(), new SourceText(tool.getResolver()));
    // A relation that is one action gives it a name. TLC repeats it for each element of a constant set.
    boolean isOneAction = wholes.stream().allMatch(whole -> whole.formula() == wholes.get(0).formula());
    for (Whole whole : wholes) {
      String name = nameOf(whole.name());
      boolean isNamed = splitter.isNamed(whole.name()) || (isOneAction && whole.name() != null);
      if (!isNamed) {
        unnamed.add(name);
      }
      rows.putIfAbsent(name, rows.size());
      infos.add(new ActionInfo(name, isNamed ? "" : whole.formula().getLocation().toString(),
          sets.of(whole.name())));
    }
    this.fixed = parts.stream().allMatch(Part::isWhole)
        ? Optional.of(actions.stream().map(this::named).toList()) : Optional.empty();
  }

  /** How many names the actions have. */
  public int rows() {
    return rows.size();
  }

  public SpecInfo describe(LoadedSpec spec, TlcRun run) {
    List<String> properties = Stream.concat(spec.invariants().stream(), spec.properties().stream()).toList();
    return new SpecInfo(RunSets.values(spec.tool(), run), names.list(), infos.stream().distinct().toList(), properties,
        spec.constraints(), spec.symmetry(), spec.lacksStates());
  }

  /** The actions as they stand in a state, in the order of the spec; each may be enabled or not. */
  public List<Named> in(TLCState state) {
    if (fixed.isPresent()) {
      return fixed.get();
    }
    List<Named> found = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      parts.get(i).split(actions.get(i).con, state, offer -> found.add(named(offer.action())));
    }
    return found;
  }

  private Named named(Action action) {
    ActionLabel label = label(action);
    return new Named(action, label, rows.get(label.action()));
  }

  private ActionLabel label(Action action) {
    String name = nameOf(action.getOpDef());
    return labels.computeIfAbsent(new Step(name, paramsOf(action)),
        step -> new ActionLabel(nextId.getAndIncrement(), name, step.params, unnamed.contains(name)));
  }

  /** Returns the steps that the spec offers, enabled or not. */
  synchronized OfferedSteps offered() {
    if (offered == null) {
      offered = new OfferedSteps(tool, this::label, name -> rows.containsKey(name) && !unnamed.contains(name));
    }
    return offered;
  }

  /** The object that stands for this value and all that are equal to it in this run. */
  Value shared(IValue value) {
    return values.shared(value);
  }

  void clearCaches() {
    values.clearCaches();
    labels.clear();
  }

  /** The variables of the spec, sorted by name. */
  VariableMap.Names names() {
    return names;
  }

  /** TLC's name of a variable, by its place in {@link #names}. */
  UniqueString variable(int place) {
    return variables.get(place);
  }

  /** Returns the steps that the spec allows in this state, in its order, also those that lead out of the model's bounds. */
  List<Successor> successors(TLCState state) {
    List<Successor> found = new ArrayList<>();
    for (Named action : in(state)) {
      addSuccessors(action, state, found);
    }
    return found;
  }

  /** The same without the actions that cannot be evaluated in this state: the search may have ended before them. */
  List<Successor> evaluableSuccessors(TLCState state) {
    return in(state).stream().flatMap(action -> evaluableSuccessors(action, state).stream()).toList();
  }

  private List<Successor> evaluableSuccessors(Named action, TLCState state) {
    try {
      List<Successor> found = new ArrayList<>();
      addSuccessors(action, state, found);
      return found;
    } catch (RuntimeException e) {
      return List.of();
    }
  }

  private void addSuccessors(Named action, TLCState state, List<Successor> found) {
    StateVec states = tool.getNextStates(action.action(), state);
    for (int i = 0; i < states.size(); i++) {
      found.add(new Successor(action, states.elementAt(i)));
    }
  }

  /** Returns the names of these steps, each as {@link ActionLabel#step} writes it. */
  List<String> enabled(TLCState state) {
    return successors(state).stream().map(next -> next.action.label().step()).distinct().toList();
  }

  /** One row per action name, in the order of the spec. */
  public List<ActionCount> coverage(long[] taken, long[] fresh) {
    return rows.entrySet().stream()
        .map(row -> new ActionCount(
            row.getKey(), taken[row.getValue()], fresh[row.getValue()], unnamed.contains(row.getKey())))
        .toList();
  }

  private static String nameOf(OpDefNode definition) {
    return definition == null ? "Next" : definition.getName().toString();
  }

  private static Map<String, Value> paramsOf(Action action) {
    Set<SymbolNode> bound = new LinkedHashSet<>();
    // Context can only be searched; a search that never succeeds visits every name, innermost first.
    action.con.lookupName(
        name -> {
          if (name instanceof FormalParamNode) {
            bound.add(name);
          }
          return false;
        });
    List<SymbolNode> formals = Stream.ofNullable(action.getOpDef()).map(OpDefNode::getParams).filter(Objects::nonNull)
        .<SymbolNode>flatMap(Arrays::stream).toList();
    Map<String, Value> params = new LinkedHashMap<>();
    formals.forEach(formal -> put(params, formal, action));
    // What is bound further out belongs to the quantifiers around the action.
    List<SymbolNode> inner = new ArrayList<>(bound.stream().takeWhile(name -> !formals.contains(name)).toList());
    // Of two with one name, the action sees the inner one.
    Set<String> seen = new HashSet<>(params.keySet());
    inner.removeIf(name -> !seen.add(name.getName().toString()));
    Collections.reverse(inner);
    inner.forEach(name -> put(params, name, action));
    return Collections.unmodifiableMap(params);
  }

  private static void put(Map<String, Value> params, SymbolNode name, Action action) {
    if (action.con.lookup(name) instanceof IValue value && !(value instanceof LazyValue)) {
      params.put(name.getName().toString(), ValueConverter.convert(value));
    }
  }
}
