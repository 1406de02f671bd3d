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

/** Checks files that the build cannot run: the workflows, the Kubernetes manifest, and external URLs. */
class ShippedFilesTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final String WORKFLOW_TO_COPY = "src/it/own-class/.github/workflows/conformance.yml";
  private static final String PAGE_WITH_WORKFLOW = "docs/start/own-system.md";
  /** For each GitHub Action, the first major version that runs on Node.js 24. */
  private static final Map<String, Integer> ON_NODE_24 =
      Map.of("actions/checkout", 5, "actions/setup-java", 5, "actions/upload-artifact", 6,
          "actions/cache", 5, "actions/cache/restore", 5, "actions/cache/save", 5);

  /** Anyone could register an unowned domain or GitHub account, and so control what users clone and build. */
  @Test
  void no_file_links_to_a_rollcall_domain_or_github_account_that_the_project_does_not_own() throws IOException {
    assertThat(LinksTest.sources(ROOT)).filteredOn(file -> file.toString().matches(".*\\.(md|xml|ya?ml|json|html|txt)"))
        .contains(ROOT.resolve("pom.xml"), ROOT.resolve(WORKFLOW_TO_COPY))
        .allSatisfy(file -> assertThat(file).content().doesNotContain("github.com/rollcall/", "//rollcall.dev"));
  }

  @ParameterizedTest
  @ValueSource(strings = {".github/workflows/ci.yml", WORKFLOW_TO_COPY, PAGE_WITH_WORKFLOW})
  void github_workflows_use_only_action_versions_that_run_on_nodejs_24(String workflow) throws IOException {
    assertThat(Pattern.compile("uses: (\\S+)@v(\\d+)").matcher(Files.readString(ROOT.resolve(workflow))).results())
        .isNotEmpty().allSatisfy(use -> assertThat(Integer.parseInt(use.group(2))).as(use.group())
            .isGreaterThanOrEqualTo(ON_NODE_24.getOrDefault(use.group(1), Integer.MAX_VALUE)));
  }

  @ParameterizedTest
  @ValueSource(strings = {".github/workflows/ci.yml", WORKFLOW_TO_COPY, PAGE_WITH_WORKFLOW})
  void a_workflow_runs_once_for_a_push_to_a_pull_request(String workflow) {
    assertThat(ROOT.resolve(workflow)).content().containsPattern("  push:\\s+branches: \\[main]");
  }

  @Test
  void each_uploaded_verdict_comes_with_its_counterexamples() throws IOException {
    assertThat(Files.readString(ROOT.resolve(".github/workflows/ci.yml")).split("actions/upload-artifact"))
        .filteredOn(step -> step.contains("verdict.json")).isNotEmpty()
        .allSatisfy(step -> assertThat(step).contains("rollcall/counterexamples", "rollcall/failures"));
  }

  @Test
  void the_address_of_a_pod_resolves_while_it_joins_or_drains() {
    assertThat(ROOT.resolve("src/it/service/kubernetes.yaml")).content()
        .containsPattern("\n  clusterIP: None.*\n  publishNotReadyAddresses: true");
  }
}
