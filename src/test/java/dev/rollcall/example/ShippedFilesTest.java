package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What no build here can run: the workflows, the Kubernetes manifest, and the addresses that users would follow. */
class ShippedFilesTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final String WORKFLOW_TO_COPY = "src/it/own-class/.github/workflows/conformance.yml";
  /** For each action, the first major version that runs on Node 24. */
  private static final Map<String, Integer> ON_NODE_24 =
      Map.of("actions/checkout", 5, "actions/setup-java", 5, "actions/upload-artifact", 6);

  /** Whoever registers such an address would decide what users clone and build. */
  @Test
  void when_a_file_names_an_address_then_it_is_none_that_only_looks_like_ours() throws IOException {
    assertThat(LinksTest.sources(ROOT)).filteredOn(file -> file.toString().matches(".*\\.(md|xml|ya?ml|json|html|txt)"))
        .contains(ROOT.resolve("pom.xml"), ROOT.resolve(WORKFLOW_TO_COPY))
        .allSatisfy(file -> assertThat(file).content().doesNotContain("github.com/rollcall/", "//rollcall.dev"));
  }

  @ParameterizedTest
  @ValueSource(strings = {".github/workflows/ci.yml", WORKFLOW_TO_COPY})
  void when_a_workflow_uses_an_action_then_that_runs_on_node_24(String workflow) throws IOException {
    assertThat(Pattern.compile("uses: (\\S+)@v(\\d+)").matcher(Files.readString(ROOT.resolve(workflow))).results())
        .isNotEmpty().allSatisfy(use -> assertThat(Integer.parseInt(use.group(2))).as(use.group())
            .isGreaterThanOrEqualTo(ON_NODE_24.getOrDefault(use.group(1), Integer.MAX_VALUE)));
  }

  @Test
  void when_a_pod_joins_or_drains_then_its_address_resolves() {
    assertThat(ROOT.resolve("src/it/service/kubernetes.yaml")).content()
        .containsPattern("\n  clusterIP: None.*\n  publishNotReadyAddresses: true");
  }
}
