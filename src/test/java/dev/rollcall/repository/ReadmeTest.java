package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks README.md against the build and the samples. */
class ReadmeTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Pattern VERSION = Pattern.compile("<version>([^<$]+)</version>");

  private static String read(String file) throws IOException {
    return Files.readString(ROOT.resolve(file));
  }

  /** Returns the README's first code block in the given language. */
  private static String block(String language) throws IOException {
    String readme = read("README.md");
    String opening = "```" + language + "\n";
    assertThat(readme).contains(opening);
    String shown = readme.substring(readme.indexOf(opening) + opening.length());
    return shown.substring(0, shown.indexOf("```"));
  }

  @Test
  void the_build_runs_the_readme_sample_with_the_documented_command() throws IOException {
    assertThat(read("README.md")).contains("$ mvn -q -f src/it/three-members compile exec:exec -Dmain=FirstMember\n");
    assertThat(read("src/it/three-members/invoker.properties")).contains("exec:exec -Dmain=FirstMember\n");
  }

  @Test
  void the_readme_links_to_an_index_of_every_page_of_the_manual() throws IOException {
    assertThat(read("README.md")).contains("](docs/README.md)");
    Path docs = ROOT.resolve("docs");
    String index = read("docs/README.md");
    assertThat(LinksTest.pages(docs)).filteredOn(page -> !page.equals(docs.resolve("README.md"))).isNotEmpty()
        .allSatisfy(page -> assertThat(index).contains("](" + docs.relativize(page).toString().replace('\\', '/')));
  }

  @Test
  void the_readme_quotes_both_invariants_from_the_specification() throws IOException {
    assertThat(block("tla")).contains("NoSplitBrain ==", "MembershipConsistency ==");
    assertThat(read("tla/MembershipProperties.tla").lines()).containsAll(block("tla").lines().toList());
  }

  @Test
  void the_readme_and_the_sample_projects_use_the_current_version() throws IOException {
    Matcher built = VERSION.matcher(read("pom.xml"));
    assertThat(built.find()).isTrue();
    String version = built.group(1);
    assertThat(block("xml")).contains("<version>" + version + "</version>");
    assertThat(read("scripts/pom.xml")).contains("<version>" + version + "</version>");
    try (Stream<Path> projects = Files.list(ROOT.resolve("src/it"))) {
      assertThat(projects.filter(Files::isDirectory)).isNotEmpty()
          .allSatisfy(project -> assertThat(project.resolve("pom.xml")).content()
              .contains("<rollcall.version>" + version + "</rollcall.version>"));
    }
  }
}
