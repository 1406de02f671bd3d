package dev.rollcall.conformance.generated;

import static dev.rollcall.conformance.generated.Grammar.pick;
import static dev.rollcall.conformance.generated.RandomProperty.SELECTOR;
import static java.util.stream.Collectors.joining;

import dev.rollcall.conformance.generated.Logs.Place;
import dev.rollcall.conformance.generated.Logs.Walk;
import dev.rollcall.conformance.generated.RandomProperty.Form;
import dev.rollcall.conformance.generated.RandomProperty.Layer;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.validate.Rejection;
import dev.rollcall.conformance.validate.TraceValidator;
import dev.rollcall.conformance.validate.Validation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Pairs generated logs with generated properties, and gives the reference interpreter's verdict on each pair. */
final class LogProperties {
  private static final int WALKS = 20;
  private static final int ATTEMPTS = 10;
  private static final int PER_GOAL = 2;
  private static final int MAX_LAYERS = 3;
  private static final List<Layer> SUPPORTED = Stream.of(Layer.values()).filter(layer -> !layer.isRefused()).toList();

  /** A kind of case: the form of the property, where its condition is false, and whether that violates it. */
  private record Goal(Form form, Place place, boolean isViolated) {
    @Override
    public String toString() {
      return form + " at " + place + (isViolated ? " is violated" : " is kept");
    }
  }

  private static final List<Goal> GOALS = Stream.of(
      goals(Form.INVARIANT, true, Place.START, Place.NEW_STATE, Place.GIVEN, Place.UNLOGGED),
      goals(Form.ALWAYS, true, Place.START, Place.NEW_STATE, Place.GIVEN, Place.UNLOGGED),
      goals(Form.INITIALLY, true, Place.START), goals(Form.INITIALLY, false, Place.NEW_STATE, Place.GIVEN),
      goals(Form.ACTION, true, Place.NEW_STATE, Place.VISITED_STATE, Place.INITIAL_STATE, Place.UNLOGGED),
      goals(Form.ACTION, false, Place.START, Place.SELF_LOOP, Place.GIVEN),
      goals(Form.ACTION_ON_CHANGED, true, Place.NEW_STATE, Place.VISITED_STATE),
      goals(Form.ACTION_ON_UNCHANGED, false, Place.NEW_STATE)).flatMap(Function.identity()).toList();

  /**
   * @param definitions the TLA+ text of the property and of the operators that it uses
   * @param logs the first ends where the property's condition is first false; the others have any verdict
   * @param kinds what a correct verdict on the first log shows
   */
  record Case(int number, Form form, Property property, String definitions, List<List<TraceState>> logs,
      List<String> kinds) {
    String name() {
      return "Claim" + number;
    }
  }

  /** @param rejectedAt the index of the first impossible event */
  record Verdict(Optional<Integer> rejectedAt, Optional<String> violated) {
    static Verdict of(Validation found) {
      return new Verdict(found.rejection().map(rejection -> rejection.event().index()),
          found.rejection().flatMap(Rejection::violated));
    }

    @Override
    public String toString() {
      return rejectedAt.map(index -> "rejected at event " + index).orElse("accepted")
          + violated.map(name -> " for violating " + name).orElse("");
    }
  }

  private final Model model;
  private final Set<String> unlogged;
  private final SplittableRandom random;
  private final Logs logs;
  private final List<Walk> walks;

  LogProperties(Model model, Set<String> unlogged) {
    this.model = model;
    this.unlogged = unlogged;
    this.random = new SplittableRandom(model.seed()).split();
    this.logs = new Logs(model, unlogged);
    this.walks = Stream.generate(() -> logs.walkWith(Logs.Fault.NONE)).limit(WALKS).flatMap(Optional::stream).toList();
  }

  private static Stream<Goal> goals(Form form, boolean isViolated, Place... places) {
    return Stream.of(places).map(place -> new Goal(form, place, isViolated));
  }

  /** Returns the kinds that a test must see. Each layer and position must occur in a property that is violated. */
  static Stream<String> kinds() {
    return Stream.of(GOALS.stream().map(Goal::toString), Stream.of(Layer.values()).map(Layer::name),
        RandomProperty.POSITIONS.stream().flatMap(position -> Stream.of(position + " conjunct", position + " value")))
        .flatMap(Function.identity());
  }

  /** Returns properties in the forms that the validator checks. They can share a specification. */
  List<Case> supported() {
    List<Case> cases = new ArrayList<>();
    for (Goal goal : GOALS) {
      // The search for unlogged steps is slow, so few of the other goals are repeated with it.
      boolean applies = unlogged.isEmpty() || goal.place == Place.UNLOGGED || goal.place == Place.VISITED_STATE;
      for (int i = 0; applies && i < PER_GOAL; i++) {
        find(cases.size() + 1, goal, goal.form == Form.INVARIANT ? List.of() : randomLayers()).ifPresent(cases::add);
      }
    }
    return cases;
  }

  /** Returns violated properties in the forms that the validator refuses. Each needs its own specification. */
  List<Case> refused() {
    List<Case> cases = new ArrayList<>();
    for (Layer refused : Stream.of(Layer.values()).filter(Layer::isRefused).toList()) {
      List<Layer> layers = new ArrayList<>(randomLayers());
      layers.add(random.nextInt(layers.size() + 1), refused);
      findRefused(pick(random, List.of(Form.ALWAYS, Form.ACTION)), layers).ifPresent(cases::add);
    }
    findRefused(Form.ALWAYS, List.of(Layer.NEGATED_EVENTUALITY)).ifPresent(cases::add);
    // The validator must follow the negation through every layer to find the part that forbids a step.
    List<Layer> all = new ArrayList<>(SUPPORTED);
    Collections.shuffle(all, random);
    all.addFirst(Layer.NEGATED_EVENTUALITY);
    findRefused(Form.ACTION, all).ifPresent(cases::add);
    return cases;
  }

  private Optional<Case> findRefused(Form form, List<Layer> layers) {
    List<String> kinds = layers.stream().filter(Layer::isRefused).map(Layer::name).toList();
    return find(1, new Goal(form, Place.NEW_STATE, true), layers)
        .map(found -> new Case(found.number, form, found.property, found.definitions, found.logs, kinds));
  }

  private List<Layer> randomLayers() {
    return Stream.generate(() -> pick(random, SUPPORTED)).limit(random.nextInt(MAX_LAYERS + 1)).toList();
  }

  /** A log may match several behaviours, so the reference interpreter must confirm that a case meets its goal. */
  private Optional<Case> find(int number, Goal goal, List<Layer> layers) {
    record Target(Walk walk, int move) {}
    List<Target> targets = walks.stream().flatMap(walk -> IntStream.range(0, walk.moves().size())
        .filter(i -> walk.moves().get(i).place() == goal.place).mapToObj(i -> new Target(walk, i))).toList();
    for (int i = 0; i < ATTEMPTS && !targets.isEmpty(); i++) {
      Target target = pick(random, targets);
      List<Logs.Move> moves = target.walk.moves().subList(0, target.move + 1);
      int end = moves.getLast().event();
      List<TraceState> log = upTo(end, target.walk.log());
      RandomProperty generator = new RandomProperty(random, model, number, goal.form, layers, moves);
      Optional<Property> found = generator.generate().filter(
          property -> logs.firstRejected(log, property).equals(Optional.of(end).filter(_ -> goal.isViolated)));
      if (found.isPresent()) {
        List<String> kinds = new ArrayList<>(goal.isViolated ? generator.traits() : List.of());
        kinds.add(goal.toString());
        Stream<List<TraceState>> others = Stream.concat(Stream.of(target.walk.log(), pick(random, walks).log()),
            logs.with(Logs.Fault.WRONG_STATE).stream());
        return Optional.of(new Case(number, goal.form, found.get(),
            generator.definitions() + "Claim" + number + " == " + found.get() + "\n",
            Stream.concat(Stream.of(log), others).map(each -> selecting(number, each)).toList(), kinds));
      }
    }
    return Optional.empty();
  }

  private static List<TraceState> upTo(int index, List<TraceState> log) {
    return log.stream().filter(event -> event.index() <= index).toList();
  }

  /** Shows the selector in an Init event, or else in the first step, so that some logs have no Init event. */
  private List<TraceState> selecting(int number, List<TraceState> log) {
    Map<String, Value> selector = Map.of(SELECTOR, Value.of(number));
    List<TraceState> events = new ArrayList<>(log);
    if (log.isEmpty() || log.getFirst().action().equals(TraceValidator.GIVEN) || !unlogged.isEmpty()
        || random.nextInt(4) > 0) {
      events.addFirst(new TraceState(0, TraceState.INIT, Map.of(), selector));
    } else {
      TraceState first = log.getFirst();
      events.set(0, new TraceState(first.index(), first.action(), first.params(), Expr.with(first.vars(), selector)));
    }
    return events;
  }

  /**
   * Returns the verdicts that the reference interpreter allows for one of a case's logs. The validator names a property
   * that it meets in the search for the rejected event. It need not name one that ruled out the behaviour earlier.
   */
  List<Verdict> allowed(Case checked, List<TraceState> selecting) {
    List<TraceState> log = selecting.stream().filter(event -> !event.action().equals(TraceState.INIT)).map(event -> {
      Map<String, Value> shown = new HashMap<>(event.vars());
      shown.remove(SELECTOR);
      return new TraceState(event.index(), event.action(), event.params(), shown);
    }).toList();
    // No property can be violated before the log has selected it.
    Optional<Integer> rejected =
        logs.firstRejected(log, checked.property).map(index -> Math.max(index, selecting.getFirst().index()));
    Verdict unnamed = new Verdict(rejected, Optional.empty());
    if (rejected.isEmpty() || logs.firstRejected(upTo(rejected.get(), log), Property.NONE).isPresent()) {
      return List.of(unnamed);
    }
    Verdict named = new Verdict(rejected, Optional.of(checked.name()));
    boolean wasRuledOutEarlier = logs.rulesOutAnEnd(upTo(rejected.get() - 1, log), checked.property);
    return wasRuledOutEarlier ? List.of(named, unnamed) : List.of(named);
  }

  String describe(Case checked, List<TraceState> log) {
    return checked.definitions + "Log (unlogged actions: " + unlogged + "; " + SELECTOR
        + " is an added variable that never changes):\n" + Logs.text(log);
  }

  TlcRun write(Path directory, List<Case> cases) throws IOException {
    String checks = cases.stream()
        .map(each -> (each.form == Form.INVARIANT ? "INVARIANT " : "PROPERTY ") + each.name() + "\n")
        .collect(joining());
    return model.writeWithSelector(directory, SELECTOR, cases.size(),
        cases.stream().map(Case::definitions).collect(joining()), checks);
  }
}
