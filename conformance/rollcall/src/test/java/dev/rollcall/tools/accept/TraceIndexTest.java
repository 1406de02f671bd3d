package dev.rollcall.tools.accept;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceIndexTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path TRACES = ROOT.resolve("conformance/traces");

  private final Manifest manifest = Manifest.read(ROOT.resolve("tla"));
  private final WitnessFiles committed = new WitnessFiles(TRACES);

  @Test
  void the_committed_page_is_up_to_date_and_links_to_every_trace() throws IOException {
    String page = TraceIndex.of(manifest, committed);
    assertThat(ROOT.resolve(TraceIndex.FILE)).as("scripts/verify --quick --accept updates it").hasContent(page);
    assertThat(TraceFiles.in(TRACES)).isNotEmpty()
        .allSatisfy(file -> assertThat(page).containsOnlyOnce("](" + file.getFileName() + ")"));
  }

  @Test
  void only_existing_traces_are_listed_each_with_its_steps_and_story(@TempDir Path directory) throws IOException {
    Manifest.Witness first = (Manifest.Witness) manifest.entry("FirstNodeBootstraps").orElseThrow();
    Trace trace = committed.read(first).orElseThrow();
    WitnessFiles files = new WitnessFiles(directory);
    files.write(new Manifest.Witness(first.name(), first.system(), first.module(), first.cfg(), first.kind(),
        first.depth(), "One | two\nlines.", first.refuses()), trace);

    assertThat(TraceIndex.of(manifest, files)).containsOnlyOnce("## ").endsWith("""
        ## membership

        | trace | steps | story |
        | --- | ---: | --- |
        | [FirstNodeBootstraps](FirstNodeBootstraps.itf.json) | 1 | One \\| two lines. |
        """);
  }
}
