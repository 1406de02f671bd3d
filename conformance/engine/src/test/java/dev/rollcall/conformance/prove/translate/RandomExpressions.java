package dev.rollcall.conformance.prove.translate;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Generates random well-typed expressions over the variables of {@code Expressions.tla}. */
final class RandomExpressions {
  private static final int DEPTH = 4;

  private final Random random;
  private final List<Name> names = new ArrayList<>();
  private int bound;

  /** The type of a generated expression. */
  private sealed interface Kind {
    enum Basic implements Kind {
      BOOL, NUMBER, NODE, WORD,
      /** The type of an expression whose value is an integer or the model value None. */
      MAYBE
    }

    record SetOf(Kind element) implements Kind {}

    record Function(Kind from, Kind to) implements Kind {}

    record Pair(Kind first, Kind second) implements Kind {}

    /** The type of generated TLA+ records, whose two fields are named {@code at} and {@code ok}. */
    record Entry() implements Kind {}
  }

  private record Name(String name, Kind kind) {}

  private static final Kind BOOL = Kind.Basic.BOOL;
  private static final Kind NUMBER = Kind.Basic.NUMBER;
  private static final Kind NODE = Kind.Basic.NODE;
  private static final Kind WORD = Kind.Basic.WORD;
  private static final Kind MAYBE = Kind.Basic.MAYBE;
  private static final Kind NUMBERS = new Kind.SetOf(NUMBER);
  private static final Kind NODES = new Kind.SetOf(NODE);
  private static final Kind COUNTS = new Kind.Function(NODE, NUMBER);
  private static final Kind ENTRY = new Kind.Entry();
  private static final List<Kind> SIMPLE = List.of(BOOL, NUMBER, NODE, WORD, MAYBE);
  private static final List<Kind> KINDS = List.of(BOOL, BOOL, BOOL, NUMBER, NUMBER, NODE, WORD, NUMBERS, NODES,
      COUNTS, MAYBE, new Kind.SetOf(MAYBE), new Kind.Function(NODE, MAYBE),
      ENTRY, new Kind.Pair(NUMBER, NODE), new Kind.SetOf(new Kind.Pair(NODE, NODE)), new Kind.SetOf(WORD),
      new Kind.SetOf(ENTRY), new Kind.Function(NODE, COUNTS), new Kind.Function(NODE, NODES), new Kind.SetOf(NODES),
      new Kind.Function(NODE, ENTRY), new Kind.Function(NUMBER, NUMBER), new Kind.SetOf(new Kind.Pair(NUMBER, BOOL)));

  RandomExpressions(Random random) {
    this.random = random;
    names.addAll(List.of(new Name("n", NUMBER), new Name("b", BOOL), new Name("word", WORD),
        new Name("Home", NODE), new Name("Away", NODE), new Name("pair", new Kind.Pair(NUMBER, NODE)),
        new Name("members", NODES), new Name("Nodes", NODES), new Name("numbers", NUMBERS), new Name("count", COUNTS),
        new Name("seen", new Kind.Function(NODE, NODES)), new Name("grid", new Kind.Function(NODE, COUNTS)),
        new Name("entries", new Kind.Function(NODE, ENTRY)), new Name("x0", NUMBER), new Name("size", NUMBER),
        new Name("maybe", MAYBE), new Name("options", new Kind.SetOf(MAYBE)),
        new Name("links", new Kind.SetOf(new Kind.Pair(NODE, NODE)))));
  }

  String next() {
    return of(one(KINDS), DEPTH);
  }

  private <T> T one(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @SafeVarargs
  private String one(Supplier<String>... ways) {
    return ways[random.nextInt(ways.length)].get();
  }

  private String of(Kind kind, int depth) {
    List<Name> fitting = names.stream().filter(name -> name.kind.equals(kind)).toList();
    if (!fitting.isEmpty() && random.nextInt(depth <= 0 ? 1 : 5) == 0) {
      Name name = one(fitting);
      return name.name.startsWith("e_") || random.nextInt(4) > 0 ? name.name : name.name + "'";
    } else if (depth > 0 && random.nextInt(5) == 0) {
      return anyKind(kind, depth - 1);
    } else if (kind instanceof Kind.Basic basic) {
      return switch (basic) {
        case BOOL -> bool(depth - 1);
        case NUMBER -> number(depth - 1);
        case MAYBE -> random.nextBoolean() ? "None" : of(NUMBER, depth - 1);
        case NODE -> one(List.of("Home", "Away"));
        case WORD -> one(List.of("\"a\"", "\"b\"", "\"c\""));
      };
    } else if (kind instanceof Kind.SetOf set) {
      return set(set.element, depth - 1);
    } else if (kind instanceof Kind.Function function) {
      return function(function, depth - 1);
    } else if (kind instanceof Kind.Pair pair) {
      return depth > 0 && random.nextInt(3) == 0
          ? "[" + of(pair, depth - 1) + " EXCEPT ![2] = " + of(pair.second, depth - 1) + "]"
          : "<<" + of(pair.first, depth - 1) + ", " + of(pair.second, depth - 1) + ">>";
    }
    return depth <= 0 || random.nextInt(3) > 0
        ? "[at |-> " + of(NUMBER, depth - 1) + ", ok |-> " + of(BOOL, depth - 1) + "]"
        : "[" + of(ENTRY, depth - 1) + " EXCEPT !.at = @ - " + of(NUMBER, depth - 1) + "]";
  }

  /** Generates TLA+ text that may refer to a new bound variable of the given type. */
  private String with(Kind kind, Scoped scoped) {
    Name name = new Name("e_" + ++bound, kind);
    names.add(name);
    try {
      return scoped.write(name.name);
    } finally {
      names.remove(name);
    }
  }

  private interface Scoped {
    String write(String name);
  }

  private String anyKind(Kind kind, int depth) {
    Kind other = one(SIMPLE);
    return one(
        () -> "(IF " + of(BOOL, depth) + " THEN " + of(kind, depth) + " ELSE " + of(kind, depth) + ")",
        () -> "(CASE " + of(BOOL, depth) + " -> " + of(kind, depth) + " [] OTHER -> " + of(kind, depth) + ")",
        () -> {
          String value = of(other, depth);
          return "(LET " + with(other, name -> name + " == " + value + " IN " + of(kind, depth)) + ")";
        },
        () -> "<<" + of(other, depth) + ", " + of(kind, depth) + ">>[2]",
        () -> "(" + of(new Kind.Function(NODE, kind), depth) + ")[" + of(NODE, depth) + "]",
        () -> {
          String arg = of(other, depth);
          return "(LET "
              + with(other, name -> "F" + name + "(" + name + ") == " + of(kind, depth) + " IN F" + name + "("
                  + arg + ")")
              + ")";
        });
  }

  private String bool(int depth) {
    Kind kind = one(SIMPLE);
    if (depth <= 0) {
      return one(List.of("TRUE", "FALSE", "b"));
    }
    return one(
        () -> "(" + of(BOOL, depth) + one(List.of(" /\\ ", " \\/ ", " => ", " <=> ")) + of(BOOL, depth) + ")",
        () -> "~(" + of(BOOL, depth) + ")",
        () -> "(" + of(NUMBER, depth) + one(List.of(" < ", " <= ", " > ", " >= ")) + of(NUMBER, depth) + ")",
        () -> compared(one(KINDS), one(List.of(" = ", " # ")), depth),
        () -> "(" + of(kind, depth) + one(List.of(" \\in ", " \\notin ")) + of(new Kind.SetOf(kind), depth) + ")",
        () -> compared(new Kind.SetOf(kind), " \\subseteq ", depth),
        () -> quantified(kind, depth),
        () -> quantified(kind, depth));
  }

  private String compared(Kind kind, String operator, int depth) {
    return "((" + of(kind, depth) + ")" + operator + "(" + of(kind, depth) + "))";
  }

  private String quantified(Kind kind, int depth) {
    String set = of(new Kind.SetOf(kind), depth);
    return "(" + one(List.of("\\A ", "\\E "))
        + with(kind, name -> name + " \\in " + set + " : " + of(BOOL, depth)) + ")";
  }

  private String number(int depth) {
    if (depth <= 0) {
      return String.valueOf(random.nextInt(5));
    }
    return one(
        () -> "(" + of(NUMBER, depth) + one(List.of(" + ", " - ", " * ")) + of(NUMBER, depth) + ")",
        () -> "((" + of(NUMBER, depth) + ")" + one(List.of(" \\div ", " % ")) + (1 + random.nextInt(4)) + ")",
        () -> "(-(" + of(NUMBER, depth) + "))",
        () -> "(" + of(ENTRY, depth) + ").at",
        () -> "Cardinality(" + of(new Kind.SetOf(one(SIMPLE)), depth) + ")",
        () -> {
          String value = of(MAYBE, depth);
          return "(IF " + value + " = None THEN " + of(NUMBER, depth) + " ELSE " + value + " + 1)";
        },
        () -> {
          String last = of(NUMBER, depth);
          return "Len(Append([" + with(NUMBER, name -> name + " \\in 1 .. " + last + " |-> " + name) + "], 0))";
        },
        () -> "Max(" + of(NUMBER, depth) + ", " + of(NUMBER, depth) + ")",
        () -> "Twice(LAMBDA " + with(NUMBER, name -> name + " : " + of(NUMBER, depth)) + ", " + of(NUMBER, depth) + ")",
        () -> {
          String arg = of(NUMBER, depth);
          // The INSTANCE substitutes its argument for a variable, so use it only if the argument is unprimed.
          return arg.contains("'") ? "Double(" + arg + ")" : "Of(" + arg + ")!" + one(List.of("Sum", "Local", "Next1"));
        });
  }

  private String set(Kind element, int depth) {
    Kind set = new Kind.SetOf(element);
    if (depth <= 0) {
      return random.nextInt(3) == 0 ? "{}" : "{" + of(element, depth) + "}";
    }
    Kind other = one(SIMPLE);
    return one(
        () -> "{" + of(element, depth) + ", " + of(element, depth) + "}",
        () -> "(" + of(set, depth) + one(List.of(" \\cup ", " \\cap ", " \\ ")) + of(set, depth) + ")",
        () -> {
          String from = of(set, depth);
          return "{" + with(element, name -> name + " \\in " + from + " : " + of(BOOL, depth)) + "}";
        },
        () -> {
          String from = of(new Kind.SetOf(other), depth);
          return "{" + with(other, name -> of(element, depth) + " : " + name + " \\in " + from) + "}";
        },
        () -> "(UNION " + of(new Kind.SetOf(set), depth) + ")");
  }

  private String function(Kind.Function kind, int depth) {
    if (depth > 0 && random.nextInt(4) == 0) {
      List<String> parts = List.of("(" + of(kind.from, depth) + " :> " + of(kind.to, depth) + ")",
          random.nextInt(4) == 0 ? "<<>> @@ " + of(kind, depth) : of(kind, depth));
      int first = random.nextInt(2);
      return "(" + parts.get(first) + " @@ " + parts.get(1 - first) + ")";
    } else if (depth > 0 && random.nextInt(2) == 0) {
      return "[" + of(kind, depth) + " EXCEPT ![" + of(kind.from, depth) + "] = " + of(kind.to, depth) + "]";
    }
    String from = kind.from == NODE ? "Nodes" : kind.from == NUMBER ? "0 .. 2" : of(new Kind.SetOf(kind.from), depth);
    return "[" + with(kind.from, name -> name + " \\in " + from + " |-> " + of(kind.to, depth)) + "]";
  }
}
