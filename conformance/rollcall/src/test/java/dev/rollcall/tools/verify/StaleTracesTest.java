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
  private static final String ADVICE = "Export the traces again";

  @TempDir
  Path temp;

  /** Runs a command that must end with this exit code, and returns its output. */
  private String run(int exit, Path spec, Object... arguments) {
    CommandRun run = CommandRun.of(Stream.concat(Stream.of(arguments), Stream.of("--spec", spec, "--out", temp))
        .map(Object::toString).toArray(String[]::new));
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(exit);
    return run.out() + run.err();
  }

  private static void edit(Path file, String text, String replacement) throws IOException {
    assertThat(file).content().contains(text);
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  @Test
  void replay_refuses_after_an_edit_of_the_module_but_not_of_a_comment() throws IOException {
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
    Path other = Files.writeString(temp.resolve("Other.cfg"), "NEXT Next INIT Init");
    run(0, spec, "export");
    run(0, spec, "export", "--cfg", other);

    edit(spec, "Next ==", "\\* The only step.\nNext ==");
    assertThat(run(0, spec, replay)).doesNotContain("outdated");
    Path moved = Files.move(other, Files.createDirectory(temp.resolve("configs")).resolve("Other.cfg"));
    Path ofOther = TraceFiles.in(temp.resolve("traces/covering-Other")).get(0);
    assertThat(run(2, spec, replay)).contains(ofOther + " may be outdated", "no model Other of the module Once");
    run(0, spec, "replay", "--exec", child, "--cfg", moved, ofOther);
    Files.delete(ofOther);
    edit(spec, "x' = 1", "x' = 2");
    Path exported = TraceFiles.in(temp.resolve("traces/covering-Once")).get(0);
    assertThat(run(2, spec, replay)).contains(exported + " is outdated: " + spec, "Moving a formula", ADVICE);
    assertThat(run(2, spec, "report", "--exec", child, exported)).contains(exported + " is outdated");
    Files.delete(exported);
    Files.writeString(temp.resolve("traces/earlier-release.itf.json"), """
        {"vars": ["x"], "states": [{"x": 0}, {"#meta": {"action": "Go", "params": {}}, "x": 1}]}""");
    assertThat(run(0, spec, replay)).doesNotContain(ADVICE);
  }

  @Test
  void a_listed_model_exports_the_hash_of_its_pin_and_replay_refuses_after_an_edit_of_its_configuration()
      throws IOException {
    Path spec = TinyModel.write(temp.resolve("spec"));
    edit(spec.resolve("Tiny.cfg"), "SYMMETRY Symmetry", "");
    run(0, spec, "export", "--covering", "Tiny");
    Path trace = TraceFiles.in(temp.resolve("traces/covering-Tiny")).get(0);

    assertThat(ItfReader.readAll(trace).header().notes())
        .containsEntry("specHash", Manifest.readIgnoringUnlisted(spec).models().get(0).specHash(spec));
    assertThat(run(0, spec, "replay", trace)).doesNotContain(ADVICE);
    edit(spec.resolve("Tiny.cfg"), "MaxTerm = 1", "MaxTerm = 2");
    assertThat(run(2, spec, "replay", trace)).contains(ADVICE);
    run(0, spec, "export", "--covering", "Tiny");
    run(0, spec, "replay", trace);
  }
}
