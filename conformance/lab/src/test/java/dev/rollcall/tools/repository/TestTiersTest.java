package dev.rollcall.tools.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the tags that assign tests to tiers, in all modules. {@code CONTRIBUTING.md} describes the tiers. */
class TestTiersTest {
  private static final Pattern TAG = Pattern.compile("@[\\w.]*Tag\\(\"([^\"]*)\"\\)");
  /** {@code forget} takes a lease too, but starts no member. */
  private static final Pattern LEASE_OPTION =
      Pattern.compile("(?m)^(?!.*forget).*--lease[\", ]+(\\d{3,4}(ms)?|\\ds)\\b");

  @Test
  void every_tag_names_a_tier() throws IOException {
    assertThat(testSources().values().stream().flatMap(source -> TAG.matcher(source).results())
        .map(tag -> tag.group(1)).distinct()).containsOnly("slow", "realtime", "nightly");
  }

  @Test
  void a_test_that_gives_a_command_a_short_lease_runs_in_real_time() throws IOException {
    assertThat(testSources().entrySet()).filteredOn(test -> LEASE_OPTION.matcher(test.getValue()).find()).isNotEmpty()
        .filteredOn(test -> !test.getValue().contains("@Tag(\"realtime\")")).map(Map.Entry::getKey).isEmpty();
  }

  private static Map<Path, String> testSources() throws IOException {
    Map<Path, String> sources = new TreeMap<>();
    for (String module : new String[] {"../..", "../engine", "../operator", "../rollcall", "."}) {
      try (Stream<Path> files = Files.walk(Path.of(module, "src/test/java"))) {
        for (Path file : files.filter(each -> each.toString().matches(".*(Test|Contract)\\.java")).toList()) {
          sources.put(file, Files.readString(file));
        }
      }
    }
    return sources;
  }
}
