package dev.rollcall.tools.verify;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.workspace.ListOption;
import dev.rollcall.tools.workspace.Workspace;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The names that limit a verification to some systems or models. */
final class ScopeOptions {
  @Parameters(paramLabel = "NAME",
      description = "Verify only these systems, such as membership, or models, such as Quick (default: all).")
  private List<String> names = List.of();

  @Mixin
  private ListOption list;

  List<String> names() {
    return names.stream().distinct().toList();
  }

  boolean wantsList() {
    return list.isWanted();
  }

  /** Prints each system with its models, and the smallest set that has each model. */
  static int printList(Manifest manifest) {
    TextTable table = new TextTable().texts("", "", "");
    for (String system : manifest.systems()) {
      table.row(system);
      manifest.models().stream().filter(model -> model.system().equals(system))
          .forEach(model -> table.row("  " + model.name(), model.set().toString(), model.about()));
    }
    table.lines().forEach(System.out::println);
    return Rollcall.VERIFIED;
  }

  /** @throws BadInputException if a name is unknown, or selects no model of the set */
  void requireIn(ModelSet set, Workspace workspace) {
    if (names.isEmpty()) {
      return;
    }
    Manifest manifest = workspace.manifest();
    for (String name : names) {
      ModelSet smallest = Stream.of(ModelSet.values()).filter(each -> Scope.namesIn(manifest, each).contains(name))
          .findFirst().orElseThrow(
              () -> ListOption.unknown("system or model", name, Scope.namesIn(manifest, ModelSet.DEEP), "verify"));
      if (!set.includes(smallest)) {
        throw new BadInputException(name + " is not in the " + set + " set; "
            + (smallest == ModelSet.STANDARD ? "leave out --quick" : "verify it with --" + smallest));
      }
    }
  }
}
