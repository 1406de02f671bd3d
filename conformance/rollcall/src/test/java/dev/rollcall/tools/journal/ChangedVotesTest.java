package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeLeaveComplete;
import dev.rollcall.protocol.PrimaryStepDown;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.operate.CommandFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the validation of a cluster that ran with one vote, and was restarted with two. */
@Tag("slow")
class ChangedVotesTest {
  private static final String SPEC = "../../tla";
  private static final String NAMES_THE_VALUES = "The votes setting changed: the journal records the values 1 and 2.";

  private final CommandFixture world = new CommandFixture();

  @TempDir
  private Path temp;

  @BeforeEach
  void startWithOneVote() {
    world.journal = Journal.keeping(Duration.ofDays(1));
    world.join("n0");
  }

  private void restartWithTwoVotes() {
    world.die("n0");
    world.perform(new NodeLeave(), "n0", null);
    world.perform(new NodeLeaveComplete(), "n0", null);
    world.config = MembershipConfig.DEFAULT.withVotes(2);
    world.join("n1", "n2", "n3");
  }

  /** If one vote sufficed, the dead nodes would no longer count towards the quorum, and the primary would stay. */
  private void primaryLosesItsQuorum() {
    world.die("n2", "n3");
    world.peersAnswer = false;
    world.watches("n1", Duration.ofSeconds(17));
    world.perform(new DetectFailure(), "n1", "n2");
    world.perform(new DetectFailure(), "n1", "n3");
    world.perform(new PrimaryStepDown(), "n1", null);
  }

  private String journal(String options) {
    return world.run(("journal --cluster orders " + options).split(" ")).out();
  }

  private String file(String journal) throws IOException {
    return Files.writeString(temp.resolve("orders.jsonl"), journal).toString();
  }

  @Test
  void a_rejection_is_no_violation_if_the_journal_records_several_values() throws IOException {
    restartWithTwoVotes();
    primaryLosesItsQuorum();
    CommandRun run = world.run("validate", "--spec", SPEC, file(journal("")));
    assertThat(run.out()).contains("PrimaryStepDown", "--votes 1");
    assertThat(run.err()).contains(NAMES_THE_VALUES, "does not show a violation");
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
  }

  @Test
  void an_explicit_value_is_used_but_does_not_make_a_rejection_a_violation() throws IOException {
    restartWithTwoVotes();
    primaryLosesItsQuorum();
    String file = file(journal(""));
    assertThat(world.run("validate", "--spec", SPEC, "--votes", "1", file).exit()).isEqualTo(Rollcall.BAD_INPUT);
    CommandRun run = world.run("validate", "--spec", SPEC, "--votes", "2", file);
    assertThat(run.out()).startsWith("VERIFIED").hasLineCount(1);
    assertThat(run.err()).contains("note: " + NAMES_THE_VALUES);
    assertThat(run.exit()).isZero();
  }

  @Test
  void a_change_is_noticed_while_following_a_live_cluster() {
    world.after(Duration.ofSeconds(1), () -> {
      restartWithTwoVotes();
      primaryLosesItsQuorum();
    });
    CommandRun run = world.run("validate", "--spec", SPEC, "--cluster", "orders", "--time", "1m");
    assertThat(run.err()).contains(NAMES_THE_VALUES);
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
  }

  @Test
  void a_journal_that_starts_after_the_change_gets_a_verdict() throws IOException {
    restartWithTwoVotes();
    String snapshot = journal("--snapshot");
    primaryLosesItsQuorum();
    String later = snapshot + journal(snapshot.replaceFirst(".*\"versionstamp\":\"([0-9a-f]+)\".*\n", "--after $1"));
    assertThat(world.run("validate", "--spec", SPEC, file(later)).exit()).isZero();
    CommandRun forged = world.run("validate", "--spec", SPEC, file(later.replace("PrimaryStepDown", "ElectPrimary")));
    assertThat(forged.err()).doesNotContain("changed");
    assertThat(forged.exit()).isEqualTo(Rollcall.VIOLATION);
  }

  @Test
  void the_report_says_that_the_rejection_is_no_violation() throws IOException {
    restartWithTwoVotes();
    primaryLosesItsQuorum();
    CommandRun run = world.run("report", "--spec", SPEC, "--out", temp.toString(), file(journal("")));
    assertThat(run.exit()).as(run.err()).isZero();
    assertThat(temp.resolve("traces.html")).content().contains(NAMES_THE_VALUES, "does not show a violation");
  }
}
