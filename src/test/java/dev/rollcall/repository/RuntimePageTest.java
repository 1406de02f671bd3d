package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.runtime.HealthReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the health issues and the defaults that the manual shows against the code. */
class RuntimePageTest {
  private static final Path DOCS = Path.of("").toAbsolutePath().getParent().resolve("docs");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final String REMEDIES = "## Health issues and log events";

  /** Returns the table rows under the heading, without the header row. */
  private static List<String> rows(String page, String heading) throws IOException {
    List<String> lines = Files.readAllLines(DOCS.resolve(page));
    List<String> section = lines.subList(lines.indexOf(heading) + 1, lines.size());
    return section.stream().takeWhile(line -> !line.startsWith("## ")).filter(line -> line.startsWith("| `")).toList();
  }

  /** Returns the health issues that a row of the table of remedies names. */
  private static Stream<String> issues(String row) {
    return CODE.matcher(row.split("\\|")[1]).results().map(found -> found.group(1));
  }

  @Test
  void the_health_issues_of_the_manual_exist_and_are_in_the_reported_order() throws IOException {
    List<String> listed = rows("troubleshooting.md", REMEDIES).stream().flatMap(RuntimePageTest::issues).toList();
    assertThat(HealthReports.withAllIssues().complaints()).extracting(issue -> issue.code().name())
        .startsWith(listed.get(0)).containsSubsequence(listed);
  }

  @Test
  void every_health_issue_has_a_remedy() throws IOException {
    List<String> withRemedy = rows("troubleshooting.md", REMEDIES).stream()
        .filter(row -> !row.split("\\|", -1)[3].isBlank()).flatMap(RuntimePageTest::issues).toList();
    assertThat(Complaint.Code.values()).extracting(Complaint.Code::name)
        .as("health issues, each of which needs a remedy in docs/troubleshooting.md").isSubsetOf(withRemedy);
  }

  @Test
  void the_defaults_of_the_manual_are_those_of_the_code() throws IOException {
    MembershipConfig config = MembershipConfig.DEFAULT;
    MemberSettings settings = MemberSettings.of(config);
    double leases = (double) config.failureTimeout().toMillis() / config.leaseDuration().toMillis();
    assertThat(String.join("\n", rows("deploying.md", "## Settings"))).contains(
        "| `leaseDuration` | " + config.leaseDuration().toSeconds() + " s |",
        "| `heartbeatInterval` | lease / " + config.leaseDuration().dividedBy(settings.heartbeatInterval()) + " |",
        "| `failureTimeout` | " + leases + " leases |",
        "| `votes` | " + config.votes() + " |",
        "| `maxDrift` | " + config.maxDrift() + " |",
        "| `drainTimeout` | " + settings.drainTimeout().toMinutes() + " min |",
        "| `forgetAfter` | " + settings.forgetAfter().toDays() + " day |");
  }
}
