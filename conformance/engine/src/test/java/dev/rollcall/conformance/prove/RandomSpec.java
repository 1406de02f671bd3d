package dev.rollcall.conformance.prove;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Generates a specification with nested binders, higher-order operators, LET, INSTANCE and overrides. The prover can
 * translate it exactly, and TLC can evaluate it in every state.
 *
 * <p>{@code Root} extends {@code Body}, which has the actions and instantiates {@code Lib}. Body and Lib use the same
 * definition names, to detect an override that is applied to the wrong module.
 */
final class RandomSpec {
  private static final int ACTIONS = 16;
  private static final int DEPTH = 3;
  private static final String HIGHER_ORDER = """
      Test(R(_, _), a, b) == R(a, b)
      Fold(F(_, _), a, b, c) == F(F(a, b), c)
      Pass(F(_, _), a, b) == Fold(F, b, a, 1)
      Mix(F(_, _), S, T) == F(S, T)
      Set(target, value) == target = value
      Where(S, P(_)) == {e \\in S : P(e)}
      """;

  private enum Kind {
    BOOL, NUMBER, NODE, NODES, LINKS, COUNTS
  }

  /** A name in scope: a constant, a variable, a bound name or a definition. */
  private record Name(String text, List<Kind> params, Kind kind) {
    Name(String text, Kind kind) {
      this(text, List.of(), kind);
    }
  }

  private static final List<Name> CONSTANTS =
      List.of(new Name("Limit", Kind.NUMBER), new Name("Home", Kind.NODE), new Name("Nodes", Kind.NODES));
  private static final List<Name> VARIABLES =
      List.of(new Name("n", Kind.NUMBER), new Name("s", Kind.NODES), new Name("f", Kind.COUNTS));
  private static final List<Name> DEFINITIONS = List.of(new Name("Size", Kind.NUMBER), new Name("Flag", Kind.BOOL),
      new Name("First", Kind.NODE), new Name("Some", Kind.NODES), new Name("Next1", List.of(Kind.NUMBER), Kind.NUMBER),
      new Name("Likes", List.of(Kind.NODE, Kind.NODE), Kind.BOOL));

  private final SplittableRandom random;
  private final List<Name> names = new ArrayList<>();
  private final StringBuilder overrides = new StringBuilder();
  private final Map<String, String> files = new LinkedHashMap<>();
  private int bound;

  private RandomSpec(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** Returns the text of the modules and of {@code Root.cfg}, by file name. */
  static Map<String, String> files(long seed) {
    RandomSpec spec = new RandomSpec(seed);
    spec.module("Lib", spec.lib());
    spec.module("Body", spec.body());
    spec.module("Root", "EXTENDS Body\n" + spec.one("Spec == Behavior\n",
        "Wide == INSTANCE Body WITH Limit <- Limit + 1\nSpec == Wide!Behavior\n"));
    spec.files.put("Root.cfg", "SPECIFICATION Spec\nINVARIANT Types\nCONSTANTS\n"
        + "Nodes = {n1, n2, n3}\nHome = n2\nLimit = 2\n" + spec.overrides);
    return spec.files;
  }

  private void module(String name, String text) {
    files.put(name + ".tla", "---- MODULE " + name + " ----\n" + text + "====\n");
  }

  private String lib() {
    names.addAll(CONSTANTS);
    names.addAll(List.of(new Name("v", Kind.NUMBER), new Name("Rel", List.of(Kind.NUMBER, Kind.NUMBER), Kind.BOOL),
        new Name("Op", List.of(Kind.NUMBER, Kind.NUMBER), Kind.NUMBER)));
    String text = "EXTENDS Integers, FiniteSets, TLC\nCONSTANTS Nodes, Home, Limit, Rel(_, _), Op(_, _)\nVARIABLE v\n"
        + HIGHER_ORDER
        + definitions() + "Move == Rel(v, Size) /\\ v' = Op(Next1(v), " + of(Kind.NUMBER, 1) + ") % 4\n";
    names.clear();
    return text;
  }

  private String definitions() {
    StringBuilder text = new StringBuilder();
    for (Name name : DEFINITIONS) {
      text.append(definition(name.text, name, 2)).append('\n');
      names.add(name);
    }
    return text.toString();
  }

  private String body() {
    StringBuilder text =
        new StringBuilder("EXTENDS Integers, FiniteSets, TLC\nCONSTANTS Nodes, Home, Limit\nVARIABLES n, s, f\n");
    text.append(HIGHER_ORDER);
    names.addAll(CONSTANTS);
    for (Name name : DEFINITIONS) {
      text.append(definition("Other" + name.text, name, 1)).append('\n');
      override(name, "");
      override(name, "[Lib] ");
    }
    text.append(definitions());
    text.append("I == INSTANCE Lib WITH v <- n, ").append(substitutes()).append('\n');
    text.append("J(j) == INSTANCE Lib WITH v <- j, ").append(substitutes()).append('\n');
    for (Name name : DEFINITIONS) {
      names.add(new Name("I!" + name.text, name.params, name.kind));
      // Do not call an overridden definition through a parameterized INSTANCE: TLC would pass the instance's argument
      // to the overriding definition too, and fail.
      if (overrides.indexOf(name.text + " <- [Lib]") < 0) {
        names.add(new Name("J(n + 1)!" + name.text, name.params, name.kind));
      }
    }
    names.addAll(VARIABLES);
    text.append("Fault == FALSE\nCrash == n' = 3 - n\n");
    overrides.append(one("", "Fault <- Crash\n"));
    IntStream.range(0, ACTIONS).forEach(i -> text.append("A" + i + " == " + action(i) + "\n"));
    return text + "Next == " + IntStream.range(0, ACTIONS).mapToObj(i -> "A" + i).collect(joining(" \\/ ")) + """

        Init == n \\in 0 .. 3 /\\ s \\in SUBSET Nodes /\\ f = [p \\in Nodes |-> IF p \\in s THEN n ELSE 1]
        Behavior == Init /\\ [][Next]_<<n, s, f>>
        Types == n \\in Int /\\ s \\subseteq Nodes /\\ f \\in [Nodes -> Int]
        """;
  }

  private String substitutes() {
    return "Limit <- " + of(Kind.NUMBER, 1) + ", Rel <- " + relation(1) + ", Op <- " + operator(1);
  }

  private void override(Name name, String module) {
    String value = !name.params.isEmpty() ? null : switch (name.kind) {
      case NUMBER -> one("0", "3");
      case BOOL -> one("TRUE", "FALSE");
      case NODE -> one("n1", "n3");
      default -> one("{}", "{n1, n3}");
    };
    if (random.nextInt(3) == 0) {
      overrides.append(name.text).append(value != null && random.nextBoolean() ? " = " + module + value
          : " <- " + module + "Other" + name.text).append('\n');
    }
  }

  /** Generates an action. The index selects its form, so that every specification contains every form. */
  private String action(int index) {
    String guard = random.nextInt(3) == 0 ? of(Kind.BOOL, DEPTH) : "TRUE";
    return guard + " /\\ " + switch (index % 8) {
      case 0 -> "n' = " + of(Kind.NUMBER, DEPTH) + " % 4 /\\ UNCHANGED <<s, f>>";
      case 1 -> (index < 8 ? "s' = (" : "Set(s', ") + of(Kind.NODES, DEPTH) + ") /\\ UNCHANGED <<n, f>>";
      case 2 -> "f' = " + binding("[%s \\in Nodes |-> %s %% 4]", Kind.NODE, p -> of(Kind.COUNTS, DEPTH) + "[" + p + "]")
          + " /\\ UNCHANGED <<n, s>>";
      case 3 -> "UNCHANGED <<n, f>> /\\ \\E link \\in " + nested(DEPTH - 1) + " : s' = {link[1], link[2]}";
      case 4 -> "UNCHANGED <<s, f>> /\\ " + binding("\\E %s \\in " + escaped(Kind.NODES, DEPTH) + " : n' = %s %% 4",
          Kind.NODE, p -> of(Kind.NUMBER, DEPTH - 1));
      case 5 -> "UNCHANGED <<s, f>> /\\ n' = IF " + of(Kind.BOOL, DEPTH) + " THEN 1 ELSE 2";
      case 6 -> "UNCHANGED <<s, f>> /\\ (I!Move \\/ Fault)";
      default -> "UNCHANGED <<s, f>> /\\ n' = " + use(one(names.stream()
          .filter(name -> name.kind == Kind.NUMBER && name.text.contains("!")).toList()), 1) + " % 4";
    };
  }

  private <T> T one(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String one(String... choices) {
    return one(List.of(choices));
  }

  @SafeVarargs
  private String either(Supplier<String>... ways) {
    return ways[random.nextInt(ways.length)].get();
  }

  /** Generates TLA+ text that may refer to the given name, which is in scope only during this call. */
  private String with(Name name, Supplier<String> text) {
    names.add(name);
    String written = text.get();
    names.removeLast();
    return written;
  }

  private String binding(String format, Kind kind, Function<String, String> text) {
    String name = "e" + ++bound;
    return format.formatted(name, with(new Name(name, kind), () -> text.apply(name)));
  }

  private String escaped(Kind kind, int depth) {
    return of(kind, depth).replace("%", "%%");
  }

  private String definition(String head, Name like, int depth) {
    List<Name> params = like.params.stream().map(kind -> new Name("e" + ++bound, kind)).toList();
    names.addAll(params);
    String body = of(like.kind, depth);
    names.removeAll(params);
    return head + (params.isEmpty() ? "" : params.stream().map(Name::text).collect(joining(", ", "(", ")"))) + " == "
        + body;
  }

  private String use(Name name, int depth) {
    return name.text + (name.params.isEmpty() ? ""
        : name.params.stream().map(kind -> of(kind, depth - 1)).collect(joining(", ", "(", ")")));
  }

  private String of(Kind kind, int depth) {
    List<Name> fitting =
        names.stream().filter(name -> name.kind == kind && (depth > 0 || name.params.isEmpty())).toList();
    if (!fitting.isEmpty() && random.nextInt(4) < (depth > 0 ? 1 : 3)) {
      // Prefers the innermost name, which is the most likely to expose a scoping bug.
      return use(random.nextInt(3) == 0 ? fitting.getLast() : one(fitting), depth);
    }
    return "(" + (depth <= 0 ? plain(kind) : random.nextInt(5) == 0 ? anyKind(kind, depth - 1) : switch (kind) {
      case BOOL -> bool(depth - 1);
      case NUMBER -> number(depth - 1);
      case NODE -> anyKind(kind, depth - 1);
      case NODES -> nodes(depth - 1);
      case LINKS -> links(depth - 1);
      case COUNTS -> counts(depth - 1);
    }) + ")";
  }

  private String plain(Kind kind) {
    return switch (kind) {
      case BOOL -> of(Kind.NUMBER, 0) + one(" < ", " >= ") + of(Kind.NUMBER, 0);
      case NUMBER -> String.valueOf(random.nextInt(4));
      case NODE -> "Home";
      case NODES -> either(() -> "Nodes \\ {" + of(Kind.NODE, 0) + "}", () -> "{" + of(Kind.NODE, 0) + "}");
      case LINKS -> "{<<" + of(Kind.NODE, 0) + ", " + of(Kind.NODE, 0) + ">>}";
      case COUNTS -> binding("[%s \\in Nodes |-> %s]", Kind.NODE, p -> of(Kind.NUMBER, 0));
    };
  }

  private String anyKind(Kind kind, int depth) {
    return either(
        () -> "IF " + of(Kind.BOOL, depth) + " THEN " + of(kind, depth) + " ELSE " + of(kind, depth),
        () -> "CASE " + of(Kind.BOOL, depth) + " -> " + of(kind, depth) + " [] OTHER -> " + of(kind, depth),
        () -> {
          Name local = new Name("L" + ++bound, random.nextBoolean() ? List.of() : List.of(one(List.of(Kind.values()))),
              one(List.of(kind, Kind.NUMBER, Kind.NODE)));
          return "LET " + definition(local.text, local, depth) + " IN " + with(local, () -> of(kind, depth + 1));
        });
  }

  private String relation(int depth) {
    return random.nextInt(4) > 0 ? one("<", ">", "\\leq", "\\geq") : lambda(Kind.BOOL, depth);
  }

  private String operator(int depth) {
    return random.nextInt(4) > 0 ? one("+", "-") : lambda(Kind.NUMBER, depth);
  }

  private String lambda(Kind result, int depth) {
    return binding("LAMBDA %s, %s", Kind.NUMBER, a -> binding("%s : %s", Kind.NUMBER, b -> of(result, depth)));
  }

  private String bool(int depth) {
    return either(
        () -> of(Kind.BOOL, depth) + one(" /\\ ", " \\/ ", " => ", " <=> ") + of(Kind.BOOL, depth),
        () -> of(Kind.NODE, depth) + one(" \\in ", " \\notin ") + of(Kind.NODES, depth),
        () -> {
          Kind kind = one(List.of(Kind.values()));
          return of(kind, depth) + one(" = ", " # ") + of(kind, depth);
        },
        () -> "Test(" + relation(depth) + ", " + of(Kind.NUMBER, depth) + ", " + of(Kind.NUMBER, depth) + ")",
        () -> "Test(" + one("\\subseteq", "=", "#") + ", " + of(Kind.NODES, depth) + ", " + of(Kind.NODES, depth) + ")",
        () -> quantified(one("\\A", "\\E"), escaped(Kind.NODES, depth), Kind.NODE, depth),
        () -> quantified(one("\\A", "\\E"), "SUBSET " + escaped(Kind.NODES, depth), Kind.NODES, depth),
        () -> quantified(one("\\A", "\\E"), "{1, " + escaped(Kind.NUMBER, depth) + "}", Kind.NUMBER, depth));
  }

  /**
   * In a guard, TLC lists a successor for each way to satisfy the formula. A universal quantifier multiplies those ways
   * for all elements, which can exceed TLC's limit of a million. The comparison makes TLC evaluate its body only once.
   */
  private String quantified(String quantifier, String set, Kind element, int depth) {
    String body = quantifier.equals("\\A") ? "(%s) = TRUE" : "%s";
    return binding(quantifier + " %s \\in " + set + " : " + body, element, bound -> of(Kind.BOOL, depth));
  }

  private String number(int depth) {
    return either(
        () -> of(Kind.NUMBER, depth) + one(" + ", " - ") + of(Kind.NUMBER, depth),
        () -> of(Kind.COUNTS, depth) + "[" + of(Kind.NODE, depth) + "]",
        () -> "Cardinality(" + of(Kind.NODES, depth) + ")",
        () -> "Pass(" + operator(depth) + ", " + of(Kind.NUMBER, depth) + ", " + of(Kind.NUMBER, depth) + ")");
  }

  private String nodes(int depth) {
    return either(
        () -> "Mix(" + one("\\cup", "\\cap", "\\") + ", " + of(Kind.NODES, depth) + ", " + of(Kind.NODES, depth) + ")",
        () -> binding("Where(" + escaped(Kind.NODES, depth) + ", LAMBDA %s : %s)", Kind.NODE,
            p -> of(Kind.BOOL, depth)),
        () -> binding("{%2$s : %1$s \\in " + escaped(Kind.NODES, depth) + "}", Kind.NODE, p -> of(Kind.NODE, depth)),
        () -> binding("UNION {%2$s : %1$s \\in " + escaped(Kind.NODES, depth) + "}", Kind.NODE,
            p -> of(Kind.NODES, depth)),
        () -> {
          String link = "e" + ++bound;
          return "{" + link + one("[1]", "[2]") + " : " + link + " \\in " + of(Kind.LINKS, depth) + "}";
        });
  }

  private String links(int depth) {
    return either(() -> nested(depth), () -> of(Kind.LINKS, depth) + one(" \\cup ", " \\ ") + of(Kind.LINKS, depth));
  }

  /** Generates two nested set comprehensions whose body depends on whether their bound variables are equal. */
  private String nested(int depth) {
    return binding("UNION {%2$s : %1$s \\in " + escaped(Kind.NODES, depth - 1) + "}", Kind.NODE,
        p -> binding("UNION {%2$s : %1$s \\in " + one("Nodes", escaped(Kind.NODES, depth - 1)) + "}", Kind.NODE, q -> {
          List<String> branches = List.of(either(() -> "{}", () -> "{}", () -> of(Kind.LINKS, depth - 1)),
              either(() -> "{<<" + p + ", " + q + ">>}", () -> of(Kind.LINKS, depth - 1)));
          int first = random.nextInt(2);
          return "(IF " + p + one(" = ", " # ") + q + " THEN " + branches.get(first) + " ELSE "
              + branches.get(1 - first) + ")";
        }));
  }

  /**
   * Generates a function from nodes to integers. One variant saves the old value of an EXCEPT in a LET, and uses it
   * inside a nested EXCEPT.
   */
  private String counts(int depth) {
    return either(
        () -> binding("[%s \\in Nodes |-> %s]", Kind.NODE, p -> of(Kind.NUMBER, depth)),
        () -> "(" + of(Kind.NODE, depth) + " :> " + of(Kind.NUMBER, depth) + ") @@ " + of(Kind.COUNTS, depth),
        () -> "[" + of(Kind.COUNTS, depth) + " EXCEPT ![" + of(Kind.NODE, depth) + "] = @ + " + of(Kind.NUMBER, depth)
            + "]",
        () -> "[" + of(Kind.COUNTS, depth) + " EXCEPT ![" + of(Kind.NODE, depth) + "] = "
            + binding("LET %s == @ + 1 IN %s]", Kind.NUMBER, old -> "[" + of(Kind.COUNTS, depth)
                + " EXCEPT ![Home] = " + old + " + " + of(Kind.NUMBER, depth) + "][Home]"));
  }
}
