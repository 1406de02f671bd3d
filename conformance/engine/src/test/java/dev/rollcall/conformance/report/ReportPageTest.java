package dev.rollcall.conformance.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.report.ReportPage.Comment;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ReportPageTest {
  private static final String HOSTILE = "</script><script>alert(\"x\")</script><!--";

  private static Trace trace(Value... values) {
    return new Trace(TraceHeader.of("Spec", "Model", "test", List.of("x", "y")), List.of(
        new TraceState(0, TraceState.INIT, Map.of(), Map.of("x", values[0], "y", Value.of(1))),
        new TraceState(1, "Step", Map.of("p", Value.of("n1")), Map.of("x", values[1], "y", Value.of(1)))));
  }

  private static String page(Path folder, Trace trace) throws IOException {
    ReportPage page = new ReportPage(List.of());
    page.add("one", trace, new Comment("Traces"));
    page.write(folder.resolve("new").resolve("page.html"));
    return Files.readString(folder.resolve("new").resolve("page.html"));
  }

  private static JsonNode data(String page) throws IOException {
    String begin = "id=\"data\">";
    int from = page.indexOf(begin) + begin.length();
    return new ObjectMapper().readTree(page.substring(from, page.indexOf("</script>", from)));
  }

  @Test
  void a_trace_value_cannot_inject_a_script_into_the_page(@TempDir Path folder) throws IOException {
    String page = page(folder, trace(Value.of(HOSTILE), Value.of("")));
    assertThat(page).doesNotContain("<script>alert").doesNotContain("/*data*/", "/*script*/", "/*style*/");
    assertThat(data(page).at("/traces/0/states/0/vars/x").asString()).isEqualTo(HOSTILE);
  }

  @Test
  void the_html_report_stores_only_the_variables_that_each_step_changes(@TempDir Path folder) throws IOException {
    JsonNode states = data(page(folder, trace(Value.of(false), Value.of(true)))).at("/traces/0/states");
    assertThat(states.get(0).get("vars")).hasSize(2);
    assertThat(states.get(1)).hasToString("{\"from\":0,\"step\":\"Step(p = n1)\",\"vars\":{\"x\":true}}");
  }
}
