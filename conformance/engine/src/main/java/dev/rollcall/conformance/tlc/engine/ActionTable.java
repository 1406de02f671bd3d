package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.SpecInfo.ActionInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.StepResults;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Leaf;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Part;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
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
import java.util.function.Function;
import java.util.stream.Collectors;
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

/** Holds the labelled actions of the next-state relation, and the caches shared by a run's states. Thread-safe. */
public final class ActionTable {
  /** An action with bound parameters, its label, and its row in the coverage table. */
  public record LabelledAction(Action action, ActionLabel label, int row) {}

  record Successor(LabelledAction action, TLCState state) {}

  private record LabelKey(String action, Map<String, Value> params) {}

  private final FastTool tool;
  private final List<Action> actions;
  /** The compiled form of each element of {@link #actions}, used to find the named actions in a state. */
  private final List<Part> parts;
  /** The list of actions if it is the same in every state; otherwise empty. */
  private final Optional<List<LabelledAction>> fixed;
  private final Map<String, Integer> rows = new LinkedHashMap<>();
  private final List<ActionInfo> infos = new ArrayList<>();
  private final Set<String> unnamed = new HashSet<>();
  private final Map<LabelKey, ActionLabel> labels = new ConcurrentHashMap<>();
  private final AtomicInteger nextId = new AtomicInteger();
  private final List<UniqueString> variables;
  private final VariableMap.Names names;
  private final ValueConverter values = new ValueConverter();
  /** Enumerates the candidate steps of a state, enabled or not. Created lazily by {@link #offered()}. */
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
    List<Leaf> leaves = parts.stream().flatMap(part -> part.leaves().stream()).toList();
    ParameterSets sets = new ParameterSets(tool.getNextStateSpec(), new SourceText(tool.getResolver()));
    // If the next-state relation is a single action, that action takes the relation's name. Compare formulas to detect
    // this, because TLC may list the action once per element of a constant set.
    boolean isOneAction = leaves.stream().allMatch(leaf -> leaf.formula() == leaves.get(0).formula());
    for (Leaf leaf : leaves) {
      String name = nameOf(leaf.name());
      boolean isNamed = splitter.isNamed(leaf.name()) || (isOneAction && leaf.name() != null);
      if (!isNamed) {
        unnamed.add(name);
      }
      rows.putIfAbsent(name, rows.size());
      infos.add(new ActionInfo(name, isNamed ? "" : leaf.formula().getLocation().toString(),
          sets.of(leaf.name())));
    }
    this.fixed = parts.stream().allMatch(Part::isLeaf)
        ? Optional.of(actions.stream().map(this::named).toList()) : Optional.empty();
  }

  /** Returns the number of rows in the coverage table, one per action name. */
  public int rows() {
    return rows.size();
  }

  public SpecInfo describe(LoadedSpec spec, TlcRun run) {
    List<String> properties = Stream.concat(spec.invariants().stream(), spec.properties().stream()).toList();
    return new SpecInfo(RunSets.values(spec.tool(), run), names.list(), infos.stream().distinct().toList(), properties,
        spec.constraints(), spec.symmetry(), spec.mergesStates());
  }

  /** Returns the enabled and disabled actions of a state, in spec order. */
  public List<LabelledAction> in(TLCState state) {
    if (fixed.isPresent()) {
      return fixed.get();
    }
    List<LabelledAction> found = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      parts.get(i).split(actions.get(i).con, state, offer -> found.add(named(offer.action())));
    }
    return found;
  }

  private LabelledAction named(Action action) {
    ActionLabel label = label(action);
    return new LabelledAction(action, label, rows.get(label.action()));
  }

  private ActionLabel label(Action action) {
    String name = nameOf(action.getOpDef());
    return labels.computeIfAbsent(new LabelKey(name, paramsOf(action)),
        step -> new ActionLabel(nextId.getAndIncrement(), name, step.params, unnamed.contains(name)));
  }

  synchronized OfferedSteps offered() {
    if (offered == null) {
      offered = new OfferedSteps(tool, this::label, name -> rows.containsKey(name) && !unnamed.contains(name));
    }
    return offered;
  }

  ChoiceSearch choicesFrom(TLCState state) {
    return new ChoiceSearch(tool, this, state);
  }

  /** Implements {@link dev.rollcall.conformance.tlc.Evaluator#reboundNames}. */
  Map<String, Set<String>> reboundNames() {
    Map<String, Set<String>> found = new HashMap<>();
    parts.stream().flatMap(part -> part.leaves().stream()).map(Leaf::name).filter(Objects::nonNull).distinct()
        .forEach(action -> {
          Set<String> formals = Stream.ofNullable(action.getParams()).flatMap(Arrays::stream)
              .map(formal -> formal.getName().toString()).collect(Collectors.toSet());
          found.put(nameOf(action),
              offered().rebound(action.getBody(), formals, new HashSet<>()).collect(Collectors.toSet()));
        });
    return found;
  }

  /** Converts a TLC value, and returns this run's canonical instance of the result. */
  Value intern(IValue value) {
    return values.intern(value);
  }

  void clearCaches() {
    values.clearCaches();
    labels.clear();
  }

  /** Returns the spec's variable names, sorted. */
  VariableMap.Names names() {
    return names;
  }

  /** Returns TLC's interned name for the variable at an index of {@link #names}. */
  UniqueString variable(int place) {
    return variables.get(place);
  }

  /** Returns the successors of a state in spec order, including those that a CONSTRAINT excludes. */
  List<Successor> successors(TLCState state) {
    List<Successor> found = new ArrayList<>();
    for (LabelledAction action : in(state)) {
      addSuccessors(action, state, found);
    }
    return found;
  }

  /**
   * Like {@link #successors}, but skips actions with evaluation errors. The search may have ended before it reached
   * those errors.
   */
  List<Successor> evaluableSuccessors(TLCState state) {
    return in(state).stream().flatMap(action -> evaluableSuccessors(action, state).stream()).toList();
  }

  List<Successor> evaluableSuccessors(LabelledAction action, TLCState state) {
    try {
      List<Successor> found = new ArrayList<>();
      addSuccessors(action, state, found);
      return List.copyOf(found);
    } catch (RuntimeException | StackOverflowError e) {
      return List.of();
    }
  }

  private void addSuccessors(LabelledAction action, TLCState state, List<Successor> found) {
    StateVec states = tool.getNextStates(action.action(), state);
    for (int i = 0; i < states.size(); i++) {
      found.add(new Successor(action, states.elementAt(i)));
    }
  }

  /** Returns the choices and alternatives of a step, given the successors of {@code from}. */
  Nondeterminism nondeterminism(TLCState from, ActionLabel label, TLCState to, List<Successor> successors) {
    TlcStateHandle source = new TlcStateHandle(from, null, tool, this);
    List<StateHandle> results = successors.stream().filter(next -> next.action.label().equals(label))
        .<StateHandle>map(next -> source.successor(next.state)).toList();
    return new StepResults(results).ofStep(source, label, source.successor(to));
  }

  /** Returns a function from each initial state to its alternatives. */
  Function<TLCState, Nondeterminism> nondeterminism(Stream<TLCState> initial) {
    Function<TLCState, StateHandle> handle = state -> new TlcStateHandle(state, null, tool, this);
    return handle.andThen(new StepResults(initial.map(handle).toList())::ofInitial);
  }

  /** Returns the steps enabled in a state, formatted by {@link ActionLabel#step}. */
  List<String> enabled(TLCState state) {
    return successors(state).stream().map(next -> next.action.label().step()).distinct().toList();
  }

  /** Returns the coverage table: one row per action name, in spec order. */
  public List<ActionCount> coverage(long[] taken, long[] newStates) {
    return rows.entrySet().stream()
        .map(row -> new ActionCount(
            row.getKey(), taken[row.getValue()], newStates[row.getValue()], unnamed.contains(row.getKey())))
        .toList();
  }

  private static String nameOf(OpDefNode definition) {
    return definition == null ? "Next" : definition.getName().toString();
  }

  static Map<String, Value> paramsOf(Action action) {
    Set<SymbolNode> bound = new LinkedHashSet<>();
    // TLC's Context has no iterator, so visit its names (innermost first) with a lookup that never matches.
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
    // Keep only the variables bound inside the action, not those of the quantifiers around it.
    List<SymbolNode> inner = new ArrayList<>(bound.stream().takeWhile(name -> !formals.contains(name)).toList());
    // An inner variable shadows an outer one of the same name.
    Set<String> seen = new HashSet<>(params.keySet());
    inner.removeIf(name -> !seen.add(name.getName().toString()));
    inner.reversed().forEach(name -> put(params, name, action));
    return Collections.unmodifiableMap(params);
  }

  private static void put(Map<String, Value> params, SymbolNode name, Action action) {
    if (action.con.lookup(name) instanceof IValue value && !(value instanceof LazyValue)) {
      params.put(name.getName().toString(), ValueConverter.convert(value));
    }
  }
}
