package dev.rollcall.conformance.verify.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.model.Pin;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultCacheTest {
  private static final JobFindings.Model MODEL = new JobFindings.Model("door", true,
      new Verdict.ModelRow("Small", "2 nodes", true, true, "", List.of("Safe"), 21, 24, 9, 1.25),
      new Pin(21, 24, 9, "00ff", "ab", new TreeMap<>(Map.of("Acquire", 12L)), new TreeMap<>()), false, List.of(),
      List.of());
  private static final JobFindings.Explored EXPLORED = new JobFindings.Explored("door",
      new Verdict.ExplorationRow("Small", true, 1, 2, 3, 4, 5, 6, 7, 8), "00ff", Map.of("Acquire", 12L),
      Map.of("Acquire", Map.of("OCCUPIED", 3L)),
      Map.of("Acquire.free", Map.of(Check.REFUSAL, "Acquire(c1)")),
      new EffectCoverage(Map.of("Acquire alone", true), Map.of("Acquire.wipes-uses", "Acquire(c1)")),
      List.of("Acquire"), List.of());

  @TempDir
  private Path temp;

  private static ResultCache cacheIn(Path directory) {
    return new ResultCache(directory, false, () -> true);
  }

  @Test
  void a_cached_result_is_read_back_unchanged() throws IOException {
    cacheIn(temp.resolve("new")).put("a1", MODEL);
    assertThat(cacheIn(temp.resolve("new")).find("a1", JobFindings.Model.class)).contains(MODEL);
    assertThat(cacheIn(temp.resolve("new")).find("b2", JobFindings.Model.class)).isEmpty();
    cacheIn(temp).put("c3", EXPLORED);
    assertThat(cacheIn(temp).find("c3", JobFindings.Explored.class)).contains(EXPLORED);
  }

  @Test
  void a_corrupt_cache_file_is_a_miss_and_can_be_replaced() throws IOException {
    ResultCache results = cacheIn(temp);
    results.put("a1", MODEL);
    String whole = Files.readString(temp.resolve("a1"));
    for (String damaged : List.of("", whole.substring(0, whole.length() / 2), whole.replace("1.25", "1.26"),
        "\n\n\n")) {
      Files.writeString(temp.resolve("a1"), damaged);
      assertThat(results.find("a1", JobFindings.Model.class)).isEmpty();
    }
    Files.write(temp.resolve("a1"), new byte[] {(byte) 0xff, (byte) 0xfe});
    assertThat(results.find("a1", JobFindings.Model.class)).isEmpty();
    results.put("a1", MODEL);
    assertThat(results.find("a1", JobFindings.Model.class)).isPresent();
  }

  @Test
  void a_result_of_another_type_is_a_miss() throws IOException {
    cacheIn(temp).put("a1", Map.of("unknown", 1));
    assertThat(cacheIn(temp).find("a1", Verdict.WitnessRow.class)).isEmpty();
  }

  @Test
  void the_least_recently_used_result_is_evicted_first() throws IOException {
    ResultCache results = new ResultCache(temp, false, () -> true, 2);
    for (String hash : List.of("a1", "b2", "c3")) {
      results.put(hash, MODEL);
      Files.setLastModifiedTime(temp.resolve(hash), FileTime.fromMillis(hash.charAt(0) * 1000L));
    }
    assertThat(results.find("a1", JobFindings.Model.class)).isPresent();
    results.prune();
    assertThat(temp.toFile().list()).containsExactlyInAnyOrder("a1", "c3");
  }

  @Test
  void a_fresh_cache_computes_again_and_stores_the_result() throws IOException {
    ResultCache results = cacheIn(temp);
    results.put("a1", "old");
    assertThat(new ResultCache(temp, true, () -> true).findOrCompute("a1", String.class, () -> "new")).isEqualTo("new");
    assertThat(results.findOrCompute("a1", String.class, () -> "unused")).isEqualTo("new");
  }

  @Test
  void a_result_is_not_stored_once_an_input_was_modified() throws IOException {
    ResultCache results = new ResultCache(temp, false, () -> false);
    assertThat(results.findOrCompute("a1", String.class, () -> "mixed")).isEqualTo("mixed");
    assertThat(results.find("a1", String.class)).isEmpty();
  }

  @Test
  void eviction_keeps_a_file_that_is_not_a_result() throws IOException {
    Path users = Files.writeString(temp.resolve("notes.txt"), "mine");
    ResultCache results = new ResultCache(temp, false, () -> true, 0);
    results.put("a1", "old");

    results.prune();

    assertThat(temp.toFile().listFiles()).containsExactly(users.toFile());
  }
}
