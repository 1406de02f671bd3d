package dev.rollcall.tools.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The times in docs/reference/performance.md are stale once the main job has much more or much less to do. */
class TimingsTest {
  @Test
  void when_the_quick_set_changes_by_a_tenth_then_its_times_are_measured_again() throws IOException {
    Matcher measured = Pattern.compile("had ([\\d,]+) states of (\\d+) models, (\\d+) witnesses, (\\d+) mutants")
        .matcher(Files.readString(Path.of("../../docs/reference/performance.md")));
    assertThat(measured.find()).as("the sentence that scripts/timings writes").isTrue();
    Manifest manifest = Manifest.read(Path.of("../../tla"));
    List<Manifest.Model> models = manifest.modelsOf(ModelSet.QUICK);
    long[] now = {models.stream().mapToLong(Manifest.Model::distinct).sum(), models.size(),
        manifest.witnesses().size(), manifest.mutantsOf(ModelSet.QUICK).size()};
    for (int i = 0; i < now.length; i++) {
      assertThat(now[i]).as("run scripts/timings: the page says that the quick set %s", measured.group())
          .isCloseTo(Long.parseLong(measured.group(i + 1).replace(",", "")), withinPercentage(10));
    }
  }
}
