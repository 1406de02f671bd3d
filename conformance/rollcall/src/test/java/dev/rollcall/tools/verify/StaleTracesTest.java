package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code replay} with traces that were exported before the specification changed. */
@Tag("slow")
class StaleTracesTest {
  private static final String ADVICE = "Export them again";

  @TempDir
  Path temp;

  /** Runs a command that must pass, and returns its warnings. */
  private String run(Path spec, Object... arguments) {
    CommandRun run = CommandRun.of(Stream.concat(Stream.of(arguments), Stream.of("--spec", spec, "--out", temp))
        .map(Object::toString).toArray(String[]::new));
    assertThat(run.exit()).as(run.out() + run.err()).isZero();
    return run.err();
  }

  private static void edit(Path file, String text, String replacement) throws IOException {
    assertThat(file).content().contains(text);
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  @Test
  void replay_warns_after_an_edit_of_the_module_but_not_of_a_comment() throws IOException {
    Path spec = Files.writeString(temp.resolve("Once.tla"), """
        ---- MODULE Once ----
        VARIABLE x
        Init == x = 0
        Go == x = 0 /\\ x' = 1
        Next == Go
        ====
        """);
    Files.writeString(temp.resolve("Once.cfg"), "INIT Init NEXT Next");
    String child = "sh " + Files.writeString(temp.resolve("child.sh"), """
        while read -r r; do a=; case $r$x in
          *reset*) x=0 ;; *Go*0) x=1 ;; *perform*) a='"refused":"no",' ;;
        esac; echo "{$a\\"state\\":{\\"x\\":$x}}"; done
        """);
    Object[] replay = {"replay", "--exec", child, temp.resolve("traces")};
    run(spec, "export");

    edit(spec, "Next ==", "\\* The only step.\nNext ==");
    assertThat(run(spec, replay)).doesNotContain(ADVICE);
    edit(spec, "x' = 1", "x' = 2");
    assertThat(run(spec, replay)).contains("warning: another version of the specification in " + spec, "1 of 1 trace",
        ADVICE);
    Files.delete(TraceFiles.in(temp.resolve("traces/covering-Once")).get(0));
    Files.writeString(temp.resolve("traces/earlier-release.itf.json"), """
        {"vars": ["x"], "states": [{"x": 0}, {"#meta": {"action": "Go", "params": {}}, "x": 1}]}""");
    assertThat(run(spec, replay)).doesNotContain(ADVICE);
  }

  @Test
  void a_listed_model_exports_the_hash_of_its_pin_and_replay_warns_after_an_edit_of_its_configuration()
      throws IOException {
    Path spec = TinyModel.write(temp.resolve("spec"));
    edit(spec.resolve("Tiny.cfg"), "SYMMETRY Symmetry", "");
    run(spec, "export", "--covering", "Tiny");
    Path trace = TraceFiles.in(temp.resolve("traces/covering-Tiny")).get(0);

    assertThat(ItfReader.readAll(trace).header().notes())
        .containsEntry("specHash", Manifest.readIgnoringUnlisted(spec).models().get(0).specHash(spec));
    assertThat(run(spec, "replay", trace)).doesNotContain(ADVICE);
    edit(spec.resolve("Tiny.cfg"), "MaxTerm = 1", "MaxTerm = 2");
    assertThat(run(spec, "replay", trace)).contains(ADVICE);
  }
}
