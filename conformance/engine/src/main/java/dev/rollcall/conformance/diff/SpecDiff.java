package dev.rollcall.conformance.diff;

import dev.rollcall.conformance.report.Table;
import dev.rollcall.conformance.report.TextLayout;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The effects of a change of a spec. Immutable; its JSON is for machines, {@link #text} for people.
 *
 * @param definitions that were added, removed or changed
 * @param models that the change concerns
 * @param unchanged how many of the models that were looked at it does not concern
 * @param steps that only one version allows: for each action and version the shortest way to one
 * @param production how the implementation diverges from the models whose steps have changed, each a text
 * @param neverFire actions that are new or changed, or use a definition that is, and fire in none of the models
 * @param unusedModules files that are new or changed, and that none of the models uses
 */
public record SpecDiff(
    List<DefinitionChange> definitions, List<ModelChange> models, int unchanged, List<StepChange> steps,
    List<String> production, List<IdleAction> neverFire, List<String> unusedModules) {
  private static final int WIDTH = 120;
  /** Keeps a step on one line. */
  private static final char UNBROKEN = '\u00A0';

  /**
   * A definition.
   *
   * @param change whether it was added, removed or changed
   * @param role whether it is an action, a property, or any other definition
   * @param parts what is gone behind a minus, and what is new behind a plus
   */
  public record DefinitionChange(String change, String role, String module, String name, List<String> parts) {}

  /**
   * A model.
   *
   * @param compared whether its numbers were
   * @param variables that are gone behind a minus, and new ones behind a plus
   * @param properties that it checks, likewise
   * @param counts states, transitions, and transitions of each action, where they differ
   * @param note why something was not compared; empty if all was
   */
  public record ModelChange(
      String name, boolean compared, List<String> variables, List<String> properties, List<Count> counts,
      String note) {}

  /** A number in both versions. */
  public record Count(String what, long before, long after) {}

  /**
   * A step that only one version allows.
   *
   * @param allowed {@code before} or {@code after} the change
   * @param trace the steps on the way there, itself included
   * @param changes what it changes
   * @param file where the trace is, to be replayed
   */
  public record StepChange(
      String action, String allowed, String model, List<String> trace, List<String> changes, String file) {}

  /**
   * An action that never fires.
   *
   * @param inNext whether the next-state relation of a model has an instance of it
   * @param models those that were explored to their end and have its definition
   */
  public record IdleAction(String module, String name, boolean inNext, List<String> models) {}

  /** Returns whether models behave otherwise than before, or the implementation otherwise than they do. */
  public boolean changesBehaviour() {
    return !steps.isEmpty() || !production.isEmpty()
        || models.stream().anyMatch(model -> !model.counts().isEmpty() || !model.variables().isEmpty());
  }

  /** Returns all of it as text for people. */
  public String text() {
    TextLayout out = new TextLayout(WIDTH);
    for (DefinitionChange definition : definitions) {
      out.line(definition.change() + " " + definition.role() + " " + definition.name() + " (" + definition.module()
          + ".tla)");
      definition.parts().forEach(part -> out.hanging("  ", part));
    }
    models.forEach(model -> write(model, out));
    steps.forEach(step -> write(step, out));
    for (String problem : production) {
      out.blank();
      problem.lines().forEach(out::line);
    }
    neverFire.forEach(action -> write(action, out));
    if (!unusedModules.isEmpty()) {
      out.blank().hanging("changed, but used by none of these models: ", String.join(", ", unusedModules));
    }
    out.blank().line(verdict());
    return out.toString().replace(UNBROKEN, ' ').stripLeading();
  }

  private String verdict() {
    if (changesBehaviour()) {
      return "Behaviour differs: see above.";
    } else if (!neverFire.isEmpty()) {
      return "Inconclusive: the change affects " + neverFire.size()
          + (neverFire.size() == 1 ? " action that never fires" : " actions that never fire") + " in these models.";
    }
    long compared = models.stream().filter(ModelChange::compared).count();
    long same = compared + unchanged;
    return "No behaviour differs in " + same + (same == 1 ? " model" : " models")
        + (compared == models.size() ? "." : "; " + (models.size() - compared) + " could not be compared.");
  }

  private static void write(IdleAction action, TextLayout out) {
    out.blank().hanging("never fires: ",
        action.name() + " (" + action.module() + ".tla) in " + String.join(", ", action.models()));
    out.hanging("  ", action.inNext()
        ? "It is never enabled within the bounds of these models. Check its guards, or name a model that enables it."
        : "The next-state relation has no instance of it. Add it there, or check the sets of its parameters.");
  }

  private static void write(ModelChange model, TextLayout out) {
    out.blank();
    if (model.counts().isEmpty()) {
      out.line(model.name() + (model.note().isEmpty() ? ": all numbers are as before" : ""));
    } else {
      Table counts = new Table().texts(model.name()).numbers("before", "after", "");
      model.counts().forEach(count -> counts.row("  " + count.what(), count.before(), count.after(),
          String.format(Locale.ROOT, "%+,d", count.after() - count.before())));
      counts.lines().forEach(out::line);
    }
    model.variables().forEach(variable -> out.line("  variable " + variable));
    model.properties().forEach(property -> out.line("  property " + property));
    if (!model.note().isEmpty()) {
      out.hanging("  ", model.note());
    }
  }

  private static void write(StepChange step, TextLayout out) {
    int last = step.trace().size() - 1;
    out.blank().hanging(step.allowed().equals("after") ? "newly allowed: " : "no longer allowed: ",
        step.trace().get(last) + " in " + step.model());
    step.changes().forEach(change -> out.hanging("    ", change));
    if (last > 1) {
      out.hanging("  after ", step.trace().subList(1, last).stream().map(taken -> taken.replace(' ', UNBROKEN))
          .collect(Collectors.joining(", ")));
    }
    out.line("  trace: " + step.file());
  }
}
