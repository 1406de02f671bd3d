package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorListener;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.runtime.HealthReports;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the manual's tables of events, health issues and settings against the code. */
class RuntimePageTest {
  private static final Path DOCS = Path.of("").toAbsolutePath().getParent().resolve("docs");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  /** Returns the table rows under the heading, without the header row. */
  private static List<String> rows(String page, String heading) throws IOException {
    List<String> lines = Files.readAllLines(DOCS.resolve(page));
    List<String> section = lines.subList(lines.indexOf(heading) + 1, lines.size());
    return section.stream().takeWhile(line -> !line.startsWith("## ")).filter(line -> line.startsWith("| `")).toList();
  }

  @Test
  void the_manual_lists_every_listener_callback() throws IOException {
    TreeSet<String> listed = rows("members.md", "## Events").stream().map(row -> row.split("\\|")[1])
        .flatMap(cell -> CODE.matcher(cell).results().map(found -> found.group(1)))
        .collect(Collectors.toCollection(TreeSet::new));
    assertThat(listed).isEqualTo(Stream.of(MembershipListener.class, ActorListener.class)
        .flatMap(type -> Stream.of(type.getDeclaredMethods())).filter(Method::isDefault).map(Method::getName)
        .collect(Collectors.toCollection(TreeSet::new)));
  }

  @Test
  void the_manual_lists_every_health_issue_code_in_the_reported_order() throws IOException {
    List<String> listed = rows("troubleshooting.md", "## Health issues and log events").stream()
        .flatMap(row -> CODE.matcher(row.split("\\|")[1]).results()).map(found -> found.group(1)).toList();
    assertThat(HealthReports.withAllIssues().complaints()).extracting(issue -> issue.code().name())
        .containsExactlyElementsOf(listed);
  }

  @Test
  void the_manual_lists_every_member_setting_with_its_default() throws Exception {
    MembershipConfig config = MembershipConfig.DEFAULT;
    MemberSettings defaults = MemberSettings.of(config);
    List<String> rows = rows("deploying.md", "## Settings").stream()
        .filter(row -> row.contains("| `MemberSettings` |")).toList();
    assertThat(rows).hasSameSizeAs(MemberSettings.class.getRecordComponents());
    for (RecordComponent setting : MemberSettings.class.getRecordComponents()) {
      String row = rows.stream().filter(r -> r.startsWith("| `" + setting.getName() + "` |")).findFirst().orElseThrow();
      Object value = setting.getAccessor().invoke(defaults);
      assertThat(parsed(row.split("\\|")[2].strip(), config)).as(setting.getName()).isEqualTo(value);
    }
  }

  private static Object parsed(String documented, MembershipConfig config) {
    Matcher part = Pattern.compile("lease(?: / (\\d+))?").matcher(documented);
    if (part.matches()) {
      return config.leaseDuration().dividedBy(part.group(1) == null ? 1 : Long.parseLong(part.group(1)));
    }
    if (documented.endsWith(" day")) {
      return Duration.ofDays(Long.parseLong(documented.replace(" day", "")));
    }
    return documented.equals("on") ? true : Duration.ofMinutes(Long.parseLong(documented.replace(" min", "")));
  }
}
