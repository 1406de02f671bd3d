package dev.rollcall.conformance.verify.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Pin;
import dev.rollcall.conformance.report.Verdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JobFindingsTest {
  private static JobFindings found(JobFindings.Model... models) {
    return new JobFindings(List.of(models), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), 0,
        List.of());
  }

  private static JobFindings.Model model(String system, Map<String, Long> taken) {
    return new JobFindings.Model(system, true, new Verdict.ModelRow("M", "", true, true, "", List.of(), 1, 1, 1, 1),
        new Pin(1, 1, 1, "", "", new TreeMap<>(taken), new TreeMap<>()), false, List.of(),
        List.of());
  }

  @Test
  void an_action_is_not_covered_by_an_action_of_the_same_name_in_another_system_under_test() {
    JobFindings.Model one = model("door", Map.of("Acquire", 3L, "Release", 0L, "Steal", 0L));
    JobFindings.Model other = model("door", Map.of("Acquire", 0L, "Release", 4L, "Steal", 0L));
    JobFindings both = found(one, other, model("gate", Map.of("Steal", 1L)));
    assertThat(found(one).neverTaken()).containsExactly("Release", "Steal");
    assertThat(both.of("door").neverTaken()).containsExactly("Steal");
    assertThat(both.of("door").taken()).isEqualTo(Map.of("Acquire", 3L, "Release", 4L, "Steal", 0L));
    assertThat(both.of("gate").neverTaken()).isEmpty();
  }
}
