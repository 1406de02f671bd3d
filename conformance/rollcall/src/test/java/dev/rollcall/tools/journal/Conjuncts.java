package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tla2sany.drivers.FrontEndException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.st.Location;
import util.SimpleFilenameToStream;

/** Uses SANY to extract the conjuncts of each action in a next-state relation. Expands action-level definitions. */
final class Conjuncts {
  /**
   * One conjunct of an action.
   *
   * @param number its 1-based index
   * @param name the enclosing definition, followed by the formula
   * @param actions the actions that contain it
   * @param isGuard whether it has no primed variables
   * @param droppable the formula, rewritten so that a test can disable it
   */
  record Conjunct(
      int number, String name, Set<String> actions, Location place, boolean isGuard, String droppable) {}

  private final Path directory;
  private final Map<Location, Conjunct> found = new LinkedHashMap<>();
  private final Set<List<String>> visited = new HashSet<>();

  Conjuncts(Path directory, String module, String nextStateRelation) throws FrontEndException {
    this.directory = directory;
    SpecObj spec = new SpecObj(module, new SimpleFilenameToStream(directory.toString()));
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    SANY.frontEndMain(spec, module, new PrintStream(output, true, StandardCharsets.UTF_8));
    assertThat(spec.getRootModule()).as(output.toString(StandardCharsets.UTF_8)).isNotNull();
    visit(spec.getRootModule().getOpDef(nextStateRelation).getBody(), "", "");
  }

  List<Conjunct> all() {
    return List.copyOf(found.values());
  }

  Set<String> modules() {
    return found.keySet().stream().map(Location::source).collect(Collectors.toSet());
  }

  /**
   * Collects the conjuncts of a formula.
   *
   * @param definition the innermost enclosing definition
   * @param action the outermost enclosing definition that is not just a disjunction of actions; empty if none yet
   */
  private void visit(SemanticNode formula, String definition, String action) {
    if (formula instanceof LetInNode let) {
      visit(let.getBody(), definition, action);
    } else if (formula instanceof SubstInNode instance) {
      visit(instance.getBody(), definition, action);
    } else if (!(formula instanceof OpApplNode use) || !isOfNextState(formula)) {
      add(formula, definition, action);
    } else if (use.getOperator() instanceof OpDefNode called && called.getBody() != null) {
      String name = called.getName().toString();
      String within = action.isEmpty() && !isChoice(called) ? name : action;
      if (visited.add(List.of(within, name))) {
        visit(called.getBody(), name.substring(name.indexOf('!') + 1), within);
      }
    } else {
      ExprOrOpArgNode[] parts = use.getArgs();
      switch (use.getOperator().getName().toString()) {
        case "$ConjList", "\\land", "$DisjList", "\\lor", "$BoundedExists" -> {
          for (ExprOrOpArgNode part : parts) {
            visit(part, definition, action);
          }
        }
        case "$IfThenElse" -> {
          visit(parts[1], definition, action);
          visit(parts[2], definition, action);
        }
        default -> add(use, definition, action);
      }
    }
  }

  /** Returns whether a definition is just a disjunction of actions or an existential quantification over them. */
  private static boolean isChoice(OpDefNode definition) {
    return definition.getBody() instanceof OpApplNode body
        && Set.of("$DisjList", "\\lor", "$BoundedExists").contains(body.getOperator().getName().toString());
  }

  private static boolean isOfNextState(SemanticNode formula) {
    return ((LevelNode) formula).getLevel() == LevelConstants.ActionLevel;
  }

  private void add(SemanticNode formula, String definition, String action) {
    Location place = formula.getLocation();
    int number = found.size() + 1;
    found.computeIfAbsent(place, _ -> new Conjunct(number, definition + ": " + text(place), new TreeSet<>(), place,
        !isOfNextState(formula), droppable(formula, "<<\"dropped\", " + number + ">> \\in cut")))
        .actions().add(action);
  }

  /**
   * Rewrites a conjunct so that a test can switch it off. If the conjunct assigns a primed variable, switching it off
   * lets that variable stay unchanged.
   */
  private String droppable(SemanticNode formula, String isDropped) {
    String text = "(" + text(formula.getLocation()) + ")";
    if (!isOfNextState(formula)) {
      return "(" + isDropped + " \\/ " + text + ")";
    } else if (formula instanceof OpApplNode equation
        && Set.of("=", "\\in").contains(equation.getOperator().getName().toString())) {
      Location next = equation.getArgs()[0].getLocation();
      return "(" + text + " \\/ (" + isDropped + " /\\ " + text(next) + " = " + text(next).replace("'", "") + "))";
    }
    return "(" + text + " \\/ " + isDropped + ")";
  }

  private List<String> lines(String module) {
    try {
      return Files.readAllLines(directory.resolve(module + ".tla"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the source text at the location, joined into one line. */
  private String text(Location at) {
    List<String> lines = new ArrayList<>(lines(at.source()).subList(at.beginLine() - 1, at.endLine()));
    lines.set(lines.size() - 1, lines.getLast().substring(0, at.endColumn()));
    lines.set(0, lines.get(0).substring(at.beginColumn() - 1));
    return String.join(" ", lines).replaceAll("\\s+", " ");
  }

  /**
   * Returns the module's source, rewritten so that each conjunct can be switched off. To switch one off, a test adds
   * that conjunct's marker to the set variable {@code cut}. This works because no action removes markers from that set.
   */
  String droppable(String module) {
    List<String> lines = lines(module);
    List<Conjunct> last = new ArrayList<>(all());
    last.removeIf(conjunct -> !conjunct.place().source().equals(module));
    last.sort((one, other) -> other.place().compareTo(one.place()));
    for (Conjunct conjunct : last) {
      Location at = conjunct.place();
      String line = lines.get(at.beginLine() - 1).substring(0, at.beginColumn() - 1) + conjunct.droppable()
          + lines.get(at.endLine() - 1).substring(at.endColumn());
      lines.subList(at.beginLine(), at.endLine()).clear();
      lines.set(at.beginLine() - 1, line);
    }
    return String.join("\n", lines) + "\n";
  }
}
