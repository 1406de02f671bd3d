package dev.rollcall.tools.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A scenario in which five node processes write a journal while they are killed, paused and restarted. */
public final class JournaledProcesses {
  private JournaledProcesses() {}

  /** @param start starts a process for the given node id, with the journal enabled */
  static void run(Function<String, NodeProcess> start) throws Exception {
    List<NodeProcess> nodes = IntStream.rangeClosed(1, 5).mapToObj(i -> start.apply("n" + i)).toList();
    for (NodeProcess node : nodes) {
      node.awaitLine("members=n1,n2,n3,n4,n5");
    }
    nodes.get(0).kill();
    nodes.get(1).pause();
    NodeProcess first = start.apply("n1");
    nodes.get(2).awaitLine("event=failed node=n3 who=n2");
    nodes.get(1).resume();
    first.awaitLine("event=joined node=n1 who=n1");
    nodes.get(3).kill();
    start.apply("n4").awaitLine("event=joined node=n4 who=n4");
    nodes.get(4).terminate();
    assertThat(nodes.get(4).await()).isZero();
  }

  /** Asserts that the exported journal passes validation, and that a copy with an altered term fails. */
  public static void assertConforms(CommandRun export, Path directory) throws IOException {
    String journal = export.out();
    assertThat(journal).contains("\"MarkNodeFailed\"", "\"NodeLeaveComplete\"");
    CommandRun valid = validate(journal, directory);
    assertThat(valid.out()).as(valid.err()).startsWith("VERIFIED  ");
    // Alter the first election term, because in some runs the journal has only one.
    String forgery = journal.replaceFirst("(\"term\":)", "$19");
    assertThat(forgery).isNotEqualTo(journal);
    CommandRun forged = validate(forgery, directory);
    assertThat(forged.exit()).isEqualTo(Rollcall.VIOLATION);
    assertThat(forged.out()).contains("After this step", "term");
  }

  private static CommandRun validate(String journal, Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("orders.jsonl"), journal);
    return CommandRun.of("validate", "--spec", "../../tla", file.toString());
  }
}
