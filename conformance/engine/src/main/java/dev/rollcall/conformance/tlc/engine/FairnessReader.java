package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.tlc.Evaluator.IdleStep;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Condition;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Guard;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Membership;
import dev.rollcall.conformance.tlc.engine.ActionSplitter.Offer;
import dev.rollcall.conformance.tlc.engine.GuardReader.Scoped;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.OpApplNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;

/** Splits a spec's fairness conditions into steps, and finds what disables each in one state. Not thread-safe. */
final class FairnessReader {
  private final ITool tool;
  private final SourceText source;
  private final GuardReader guards;
  private final ActionSplitter splitter;
  private final TLCState state;

  /** @param actions the names of the actions of the next-state relation */
  FairnessReader(FastTool tool, SourceText source, Set<String> actions, TLCState state) {
    this.tool = tool;
    this.source = source;
    this.guards = new GuardReader(tool, source, true);
    this.splitter = new ActionSplitter(tool, Optional.of(guards), Optional.of(actions));
    this.state = state;
  }

  List<IdleStep> read() {
    return Arrays.stream(tool.getTemporals()).flatMap(each -> stepsOf(new Scoped(each.pred, each.con))).toList();
  }

  private Stream<IdleStep> stepsOf(Scoped condition) {
    Scoped inner = guards.unwrapped(condition, state);
    if (inner.formula() instanceof OpApplNode use) {
      List<Scoped> args = Arrays.stream(use.getArgs()).map(arg -> new Scoped(arg, inner.names())).toList();
      int code = BuiltInOPs.getOpCode(use.getOperator().getName());
      if (GuardReader.isConjunction(use)) {
        return args.stream().flatMap(this::stepsOf);
      } else if (code == ToolGlobals.OPCODE_bf) {
        return guards.choices(use, inner.names(), state).stream().flatMap(this::stepsOf);
      } else if (code == ToolGlobals.OPCODE_wf || code == ToolGlobals.OPCODE_sf) {
        return stepsOf(args.get(1), source.of(args.get(0).formula()));
      }
    }
    return Stream.of(new IdleStep(source.of(condition.formula()), Map.of(), Optional.empty(), ""));
  }

  private Stream<IdleStep> stepsOf(Scoped action, String subscript) {
    List<Offer> offers = new ArrayList<>();
    splitter.of(new Action(action.formula(), action.names())).split(action.names(), state, offers::add);
    return offers.stream().map(offer -> new IdleStep(
        offer.action().getOpDef() == null ? source.of(action.formula())
            : offer.action().getOpDef().getName().toString(),
        ActionTable.paramsOf(offer.action()), firstFalseGuard(offer), subscript));
  }

  private Optional<FalseConjunct> firstFalseGuard(Offer offer) {
    return offer.guards().stream().flatMap(guard -> ifFalse(guard).stream()).findFirst()
        .or(() -> guards.falseConjuncts(offer.action(), state).stream().findFirst());
  }

  private Optional<FalseConjunct> ifFalse(Guard guard) {
    if (guard instanceof Membership member) {
      return guards.contains(member.range(), member.element(), state) ? Optional.empty()
          : Optional.of(guards.implied(ValueConverter.convert(member.element()) + " \\in ", member.range(), ""));
    }
    Condition condition = (Condition) guard;
    Scoped formula = condition.formula();
    if (condition.expected()) {
      return guards.falseConjuncts(new Action(formula.formula(), formula.names()), state).stream().findFirst();
    }
    return guards.isTrue(formula.formula(), formula.names(), state) ? Optional.of(guards.implied("~(", formula, ")"))
        : Optional.empty();
  }
}
