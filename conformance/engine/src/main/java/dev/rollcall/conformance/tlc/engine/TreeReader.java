package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Bound;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Literal;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.tlc.engine.Overrides.ByName;
import dev.rollcall.conformance.tlc.engine.Overrides.ByValue;
import dev.rollcall.conformance.tlc.engine.Overrides.Replacement;
import dev.rollcall.conformance.tlc.engine.Overrides.Unsupported;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.APSubstInNode;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AssumeProveNode;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.DecimalNode;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tla2sany.st.Location;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.ModelConfig;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.StringValue;

/**
 * Converts TLC's syntax tree to {@link Expression}s, applying the configuration's overrides. An unsupported construct
 * becomes a call of an unknown operator whose name describes the construct. Not thread-safe.
 */
final class TreeReader {
  /** Maps TLC's operators for bulleted lists to their infix equivalents. */
  private static final Map<String, String> INFIX_NAMES = Map.of("$ConjList", "\\land", "$DisjList", "\\lor");

  private final FastTool tool;
  private final ModuleNode root;
  private final Overrides overrides;
  private final Set<String> standardModules;
  private final Set<String> modelValues;
  /** The symbols in scope at the end of the root module, by name. */
  private final Map<String, SymbolNode> names = new HashMap<>();
  private final Map<Symbol, Value> constants = new LinkedHashMap<>();
  private final Set<String> appliedOverrides = new TreeSet<>();
  private final IdentityHashMap<SymbolNode, Symbol> symbols = new IdentityHashMap<>();
  /** The symbol for {@code @} in each EXCEPT clause. */
  private final IdentityHashMap<OpApplNode, Symbol> formerValues = new IdentityHashMap<>();

  TreeReader(FastTool tool) {
    this.tool = tool;
    this.root = tool.getSpecProcessor().getRootModule();
    this.overrides = new Overrides(tool);
    Stream.of(root.getConstantDecls(), root.getVariableDecls(), root.getOpDefs(), root.getThmOrAssDefs())
        .<SymbolNode>flatMap(Stream::of).forEach(node -> names.put(node.getName().toString(), node));
    this.modelValues = Arrays.stream(ModelValue.mvs).map(ModelValue::toString).collect(Collectors.toSet());
    this.standardModules = Arrays.stream(tool.getSpecProcessor().getModuleTbl().getModuleNodes())
        .filter(ModuleNode::isStandard).map(module -> module.getName().toString()).collect(Collectors.toSet());
  }

  /** Converts the whole spec; {@code values} holds the configured values of its constants. */
  Spec read(List<String> invariants, List<String> properties, Map<String, Value> values) {
    ModelConfig config = tool.getModelConfig();
    for (SymbolNode constant : root.getConstantDecls()) {
      if (overrides.of(constant).isEmpty()) {
        constants.put(symbol(constant), values.containsKey(constant.getName().toString()) ? valueOf(constant) : null);
      }
    }
    Set<Symbol> variables = new LinkedHashSet<>();
    for (SymbolNode variable : root.getVariableDecls()) {
      variables.add(symbol(variable));
    }
    refuseFalseAxioms();
    List<Expression> assumptions = Arrays.stream(tool.getAssumptions()).map(this::read).toList();
    return new Spec(Collections.unmodifiableMap(constants), modelValues, variables, assumptions,
        named(config.getSpec()), named(config.getInit()),
        named(config.getNext()), invariants.stream().map(this::named).toList(),
        properties.stream().map(this::named).toList(), Set.copyOf(names.keySet()), List.copyOf(appliedOverrides));
  }

  /** Rejects a false AXIOM, which TLC does not check, and which would make every proof vacuous. */
  private void refuseFalseAxioms() {
    ExprNode[] assumptions = tool.getAssumptions();
    for (int i = 0; i < assumptions.length; i++) {
      if (tool.getAssumptionIsAxiom()[i] && isFalse(assumptions[i])) {
        throw new IllegalArgumentException("an AXIOM is false for the constants of the configuration ("
            + place(assumptions[i]) + "): correct the formula or the constants");
      }
    }
  }

  private boolean isFalse(ExprNode formula) {
    try {
      return !tool.isValid(formula);
    } catch (RuntimeException e) {
      // Accept an AXIOM that TLC cannot evaluate, since that is the usual reason for writing one.
      return false;
    }
  }

  private Value valueOf(SymbolNode constant) {
    Object meaning = tool.lookup(constant);
    return value(meaning instanceof OpDefNode definition
        ? tool.eval(definition.getBody(), Context.Empty, TLCState.Empty) : (IValue) meaning);
  }

  private Value value(IValue value) {
    if (value instanceof StringValue string) {
      return string(string.val.toString());
    }
    return value instanceof Enumerable set ? Value.setOf(set.elements().all().stream().map(this::value).toList())
        : ValueConverter.convert(value);
  }

  /** Converts a string. Quotes it if it could be mistaken for a model value, such as "None" for None. */
  private Value string(String text) {
    return Value.of(modelValues.contains(text) || text.startsWith("\"") ? '"' + text + '"' : text);
  }

  private Symbol named(String name) {
    return name == null || name.isEmpty() ? null
        : Overrides.named(root, name).map(this::symbol).filter(symbol -> symbol.body() != null)
            .orElseThrow(
                () -> new IllegalArgumentException(name + ", which the configuration names, is not a definition"));
  }

  private Symbol symbol(SymbolNode node) {
    Symbol known = symbols.get(node);
    if (known != null) {
      return known;
    }
    Optional<Replacement> replacement = overrides.of(node);
    Symbol symbol = new Symbol(node.getName().toString(), switch (node.getKind()) {
      case ASTConstants.ConstantDeclKind -> replacement.isEmpty() ? Symbol.Kind.CONSTANT : Symbol.Kind.DEFINITION;
      case ASTConstants.VariableDeclKind -> Symbol.Kind.VARIABLE;
      case ASTConstants.FormalParamKind -> Symbol.Kind.BOUND;
      default -> Symbol.Kind.DEFINITION;
    });
    symbols.put(node, symbol);
    if (names.get(symbol.name()) == node && !node.isLocal()) {
      symbol.export();
    }
    if (replacement.isPresent()) {
      define(symbol, node, replacement.get());
    } else if (overrides.isInJava(node)) {
      define(symbol, node, new Unsupported(symbol + ", which a Java class overrides"));
    } else if (node instanceof OpDefNode definition) {
      symbol.define(symbols(definition.getParams()), read(definition.getBody()));
    } else if (node instanceof ThmOrAssumpDefNode fact) {
      symbol.define(fact.getParams() == null ? List.of() : symbols(fact.getParams()), read(fact.getBody()));
    } else if (symbol.kind() == Symbol.Kind.DEFINITION) {
      define(symbol, node, new Unsupported(symbol.name()));
    } else if (symbol.kind() == Symbol.Kind.CONSTANT) {
      symbol.define(newParams(node), null);
    }
    return symbol;
  }

  private void define(Symbol symbol, SymbolNode node, Replacement replacement) {
    List<Symbol> params = newParams(node);
    Place at = place(node);
    if (replacement instanceof ByName name) {
      appliedOverrides.add(symbol + " <- " + name.other().getName());
      Expression body = applied(name.other(), uses(params, at), at);
      if (body instanceof Use use && use.symbol().kind() == Symbol.Kind.DEFINITION) {
        symbol.define(use.symbol().params(), use.symbol().body());
      } else {
        symbol.define(params, body);
      }
    } else if (replacement instanceof ByValue given) {
      if (!hasModelValues(value(given.value()))) {
        appliedOverrides.add(given.name() + " = " + given.value());
      }
      symbol.define(params, expression(given.name(), value(given.value()), at));
    } else {
      symbol.define(params, opaque(((Unsupported) replacement).what(), at));
    }
  }

  /**
   * Converts an override's value to an expression. If it contains model values, it becomes a CONSTANT, because the sets
   * of model values are derived from the constants.
   */
  private Expression expression(String name, Value value, Place at) {
    if (!hasModelValues(value)) {
      return value instanceof Value.Set set ? new Apply("$SetEnumerate",
          set.elements().stream().map(element -> expression(name, element, at)).toList(), List.of(), at)
          : new Literal(value, at);
    }
    Symbol constant = constants.keySet().stream().filter(known -> known.name().equals(name)).findFirst()
        .orElseGet(() -> new Symbol(name, Symbol.Kind.CONSTANT));
    constants.put(constant, value);
    return new Use(constant, List.of(), at);
  }

  private boolean hasModelValues(Value value) {
    return value instanceof Value.Set set ? set.elements().stream().anyMatch(this::hasModelValues)
        : value instanceof Value.Str name && modelValues.contains(name.value());
  }

  private List<Symbol> symbols(FormalParamNode[] params) {
    return Arrays.stream(params).map(this::symbol).toList();
  }

  private static List<Symbol> newParams(SymbolNode operator) {
    return IntStream.rangeClosed(1, operator.getArity()).mapToObj(i -> new Symbol("arg" + i, Symbol.Kind.BOUND))
        .toList();
  }

  private static List<Expression> uses(List<Symbol> names, Place at) {
    return names.stream().<Expression>map(name -> new Use(name, List.of(), at)).toList();
  }

  private static Place place(SemanticNode node) {
    Location location = node.getLocation();
    return new Place(location.source(), location.beginLine());
  }

  private static Expression opaque(String what, Place at) {
    return new Apply(what, List.of(), List.of(), at);
  }

  private Expression read(SemanticNode node) {
    Place at = place(node);
    return switch (node) {
      // SANY wraps a subexpression that is selected by name, such as Theorem!2, in $Nop.
      case OpApplNode use ->
          use.getOperator().getName().toString().equals("$Nop") ? read(use.getArgs()[0]) : read(use, at);
      case LetInNode let -> read(let.getBody());
      case LabelNode label -> read(label.getBody());
      case NumeralNode number ->
          new Literal(number.bigVal() == null ? Value.of(number.val()) : Value.of(number.bigVal()), at);
      case StringNode string -> new Literal(string(string.getRep().toString()), at);
      case AtNode former ->
          new Use(formerValues.computeIfAbsent(former.getExceptComponentRef(),
              clause -> new Symbol("@", Symbol.Kind.BOUND)), List.of(), at);
      case OpArgNode operator -> argument(operator.getOp(), at);
      case SubstInNode instance -> {
        Map<Symbol, Expression> substitutes = new LinkedHashMap<>();
        for (Subst substitute : instance.getSubsts()) {
          substitutes.put(symbol(substitute.getOp()), read(substitute.getExpr()));
        }
        yield new Instance(substitutes, read(instance.getBody()), at);
      }
      case DecimalNode _ -> opaque("the decimal number " + node, at);
      case AssumeProveNode _ -> opaque("ASSUME ... PROVE", at);
      case APSubstInNode _ -> opaque("a theorem of an instance", at);
      default -> opaque(node.getClass().getSimpleName(), at);
    };
  }

  /**
   * Converts an operator that is passed as an argument. An operator of a standard module is wrapped in a lambda,
   * because its TLA+ body is only a placeholder.
   */
  private Expression argument(SymbolNode operator, Place at) {
    List<Symbol> params = newParams(operator);
    Expression body = applied(operator, uses(params, at), at);
    if (body instanceof Use use) {
      return new Use(use.symbol(), List.of(), at);
    }
    Symbol lambda = new Symbol(operator.getName().toString(), Symbol.Kind.DEFINITION);
    lambda.define(params, body);
    return new Use(lambda, List.of(), at);
  }

  private Expression read(OpApplNode use, Place at) {
    List<Expression> args = Stream.of(use.getArgs()).filter(Objects::nonNull).map(this::read).toList();
    List<Bound> bounds = new ArrayList<>();
    ExprNode[] sets = use.getBdedQuantBounds();
    for (int i = 0; sets != null && i < sets.length; i++) {
      bounds.add(new Bound(symbols(use.getBdedQuantSymbolLists()[i]), use.isBdedQuantATuple()[i], read(sets[i])));
    }
    if (use.getUnbdedQuantSymbols() != null) {
      bounds.add(new Bound(symbols(use.getUnbdedQuantSymbols()), false, null));
    }
    if (formerValues.containsKey(use)) {
      bounds.add(new Bound(List.of(formerValues.get(use)), false, null));
    }
    return bounds.isEmpty() ? applied(use.getOperator(), args, at)
        : new Apply(use.getOperator().getName().toString(), args, bounds, at);
  }

  /** Converts an operator call. A recursive call becomes an opaque operator, so expressions have no cycles. */
  private Expression applied(SymbolNode operator, List<Expression> args, Place at) {
    OpDefNode original =
        operator instanceof OpDefNode definition && overrides.of(operator).isEmpty() ? definition : null;
    if (original != null && isBuiltIn(original)) {
      String name = original.getSource().getName().toString();
      return new Apply(INFIX_NAMES.getOrDefault(name, name), args, List.of(), at);
    }
    Symbol symbol = symbol(operator);
    if (symbol.kind() == Symbol.Kind.DEFINITION && symbol.body() == null) {
      return new Apply("RECURSIVE " + symbol, args, List.of(), at);
    }
    Use use = new Use(symbol, args, at);
    return original != null && original.getInRecursive()
        ? new Apply("RECURSIVE " + symbol, List.of(use), List.of(), at) : use;
  }

  private boolean isBuiltIn(OpDefNode definition) {
    return definition.getKind() == ASTConstants.BuiltInKind
        || standardModules.contains(definition.getSource().getLocation().source());
  }
}
