package dev.rollcall.tools.accept;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import java.util.List;

/** Generates {@code conformance/traces/README.md} from the committed traces. No check reads that page. */
final class TraceIndex {
  static final String FILE = "conformance/traces/README.md";

  private static final String INTRODUCTION = """
      # Witness traces

      Each file is a behaviour of the specification that TLC found, stored as JSON. `scripts/verify` checks that the
      specification still allows it, and replays it on the implementation. To replay one yourself, run
      `scripts/rollcall replay FILE`. [Traces and ports](../../docs/traces-and-ports.md) describes the format.

      `scripts/verify --accept` generates the traces and this page. To change a story, edit the comment of the
      definition with the same name in [`tla`](../../tla).
      """;

  private TraceIndex() {}

  /** Returns the page, in the order of the manifest. A witness that has no readable trace yet is omitted. */
  static String of(Manifest manifest, WitnessFiles files) {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    for (String system : manifest.systems()) {
      List<String> rows = manifest.witnesses().stream().filter(witness -> witness.system().equals(system))
          .flatMap(witness -> files.read(witness).map(trace -> row(witness, trace, files)).stream()).toList();
      if (!rows.isEmpty()) {
        page.append("\n## ").append(system).append("\n\n| trace | steps | story |\n| --- | ---: | --- |\n");
        rows.forEach(page::append);
      }
    }
    return page.toString();
  }

  private static String row(Manifest.Witness witness, Trace trace, WitnessFiles files) {
    String story = trace.header().notes().getOrDefault("story", "").replaceAll("\\s+", " ").replace("|", "\\|");
    return "| [" + witness.name() + "](" + files.file(witness).getFileName() + ") | " + trace.steps() + " | " + story
        + " |\n";
  }
}
