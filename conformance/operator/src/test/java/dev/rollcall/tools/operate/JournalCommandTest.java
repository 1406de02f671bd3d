package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class JournalCommandTest {
  private static final Keys KEYS = new Keys("orders");

  private final MemoryStore store = new MemoryStore();
  private final List<FdbOptions> opened = new ArrayList<>();
  private boolean closed;

  /** Returns a wrapper that records {@code close()} without closing the store, so several commands can use it. */
  private Store open(FdbOptions location) {
    opened.add(location);
    closed = false;
    return new ForwardingStore(store) {
      @Override
      public void close() {
        closed = true;
      }
    };
  }

  private CommandRun run(String... more) {
    List<String> all = new ArrayList<>(List.of("journal", "--cluster", "orders"));
    all.addAll(List.of(more));
    return CommandRun.of(this::open, all.toArray(String[]::new));
  }

  private Versionstamp appendEvent(long view) {
    JournalEvent event = new JournalEvent(1_000 * view, "NodeJoinComplete", NodeId.of("n1"), 1, 1, Optional.empty(),
        List.of(new Change.OfView(view)));
    try (Transaction transaction = store.begin()) {
      Journal.keeping(Duration.ofDays(1)).append(transaction, KEYS, () -> event);
      return ((CommitOutcome.Committed) transaction.tryCommit()).versionstamp();
    }
  }

  private void damage(Versionstamp event) {
    try (Transaction transaction = store.begin()) {
      transaction.set(KEYS.journal().concat(event.toBytes()).concat(Bytes.of((byte) 0, (byte) 0)), Bytes.EMPTY);
      transaction.tryCommit();
    }
  }

  private static List<Long> views(CommandRun run) throws IOException {
    List<Long> views = new ArrayList<>();
    for (String line : run.out().lines().toList()) {
      JsonNode json = new ObjectMapper().readTree(line);
      views.add(json.at("/changes/0/number").asLong());
    }
    return views;
  }

  @Test
  void events_are_printed_one_per_line_oldest_first() throws IOException {
    for (int view = 1; view <= 3; view++) {
      appendEvent(view);
    }
    CommandRun run = run();
    assertThat(run.exit()).isZero();
    assertThat(run.err()).isEmpty();
    assertThat(views(run)).containsExactly(1L, 2L, 3L);
    assertThat(closed).isTrue();
  }

  @Test
  void an_export_resumes_after_the_given_versionstamp() throws IOException {
    for (int view = 1; view <= 5; view++) {
      appendEvent(view);
    }
    CommandRun first = run("--limit", "2");
    assertThat(views(first)).containsExactly(1L, 2L);
    String last = new ObjectMapper().readTree(first.out().lines().skip(1).findFirst().orElseThrow())
        .get("versionstamp").asString();
    assertThat(views(run("--after", last, "--limit", "9"))).containsExactly(3L, 4L, 5L);
  }

  @Test
  void the_journal_command_reports_that_there_are_no_events_if_the_journal_is_empty() {
    CommandRun run = run();
    assertThat(run.exit()).isZero();
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("no events");
  }

  @Test
  void the_error_for_a_damaged_event_shows_how_to_skip_it() throws IOException {
    appendEvent(1);
    Versionstamp second = appendEvent(2);
    appendEvent(3);
    damage(second);
    CommandRun run = run();
    assertThat(run.exit()).isEqualTo(2);
    assertThat(views(run)).containsExactly(1L);
    String resumeHint = "--after " + JournalLines.text(second);
    assertThat(run.err()).startsWith("error: value of key 'cluster/orders/journal/").contains(resumeHint)
        .doesNotContain("\tat ");
    assertThat(views(run(resumeHint.split(" ")))).containsExactly(3L);
  }

  @Test
  void an_unavailable_store_is_reported_without_a_stack_trace() {
    Store unavailable = new ScriptedStore(store, FaultScript.always(Fault.UNAVAILABLE));
    CommandRun run = CommandRun.of(location -> unavailable, "journal", "--cluster", "orders");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: the store cannot be reached").doesNotContain("\tat ");
  }

  @Test
  void the_store_is_opened_at_the_location_given_by_the_options() {
    run();
    run("--cluster-file", "fdb.cluster", "--directory", "apps/rollcall");
    run("--prefix", "15aB");
    assertThat(opened).containsExactly(
        FdbOptions.DEFAULT.withExistingDirectory("rollcall"),
        FdbOptions.DEFAULT.withClusterFile(Path.of("fdb.cluster")).withExistingDirectory("apps", "rollcall"),
        FdbOptions.DEFAULT.withPrefix(Bytes.of((byte) 0x15, (byte) 0xab)));
  }

  @ParameterizedTest
  @CsvSource({"--after,12", "--after,zz", "--after,ffffffffffffffffffff", "--directory,a//b",
      "--directory,''", "--prefix,1", "--prefix,xy", "--prefix,ff", "--cluster,a/b"})
  void an_invalid_option_is_reported_before_the_store_is_opened(String option, String value) {
    CommandRun run = option.equals("--cluster")
        ? CommandRun.of(this::open, "journal", option, value) : run(option, value);
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: " + option).doesNotContain("\tat ");
    assertThat(opened).isEmpty();
  }

  @Test
  void the_directory_and_prefix_options_are_mutually_exclusive() {
    CommandRun run = run("--directory", "a", "--prefix", "00");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: --directory and --prefix");
  }

  @Test
  void a_missing_cluster_file_is_reported_without_a_stack_trace() {
    CommandRun run = CommandRun.of("journal", "--cluster", "orders", "--cluster-file", "no-such-file");
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: ").containsAnyOf("no-such-file", "libfdb_c").doesNotContain("\tat ");
  }

  @Test
  void a_misspelt_cluster_gets_a_warning() {
    CommandFixture fixture = new CommandFixture();
    fixture.join("n1");
    for (String option : List.of("--snapshot", "--limit=1")) {
      CommandRun run = fixture.run("journal", "--cluster", "odrers", option);
      assertThat(run.exit()).isZero();
      assertThat(run.err()).startsWith("warning: no node has ever joined a cluster odrers ");
      assertThat(fixture.run("journal", "--cluster", "orders", option).err()).doesNotContain("warning");
    }
  }
}
