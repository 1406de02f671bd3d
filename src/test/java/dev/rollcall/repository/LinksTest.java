package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the project's links. Those between Markdown pages follow GitHub's rules for anchors. */
public class LinksTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  private static final Pattern CODE_BLOCK =
      Pattern.compile("^ {0,3}(`{3,}|~{3,}).*?(?:^ {0,3}\\1[`~]*[ \\t]*$|\\z)", Pattern.MULTILINE | Pattern.DOTALL);
  private static final Pattern CODE = Pattern.compile("(?<!`)(`+)(?!`).+?(?<!`)\\1(?!`)", Pattern.DOTALL);
  private static final Pattern LINK =
      Pattern.compile("\\]\\(\\s*([^)\\s]+)[^)]*\\)|^ {0,3}\\[[^\\]]+\\]:\\s*(\\S+)", Pattern.MULTILINE);
  private static final Pattern HEADING =
      Pattern.compile("^ {0,3}#{1,6}[ \\t]+(.*?)(?:[ \\t]+#+)?[ \\t]*$|^ {0,3}(\\S.*)\\n {0,3}(?:=+|-+)[ \\t]*$",
          Pattern.MULTILINE);
  private static final Pattern LINKED_TEXT = Pattern.compile("\\[([^\\]]*)\\]\\([^)]*\\)");
  private static final Pattern NOT_IN_ANCHORS = Pattern.compile("[^\\w\\- ]", Pattern.UNICODE_CHARACTER_CLASS);

  @Test
  void every_link_points_to_an_existing_file_and_heading() throws IOException {
    assertThat(pages(ROOT)).contains(ROOT.resolve("README.md"), ROOT.resolve("docs/protocol.md"));
    assertThat(broken(ROOT)).isEmpty();
  }

  @Test
  void a_link_to_a_missing_file_or_heading_is_reported(@TempDir Path root) throws IOException {
    Files.writeString(root.resolve("a.md"), """
        # One `way_of` [saying](b.md) it, *twice*!
        ## Again
        ## Again
        ```
        # No heading, and [no link](none.md)
        ```
        `[no link](none.md)`, but [a
        link](a.md#one-way_of-saying-it-twice), [another](#again-1) and [one more](https://example.org/none.md#none)
        """);
    Files.writeString(root.resolve("b.md"), """
        Underlined
        ----------
        [Right](a.md#again), [right](#underlined), [missing](none.md), [missing](a.md#no-heading-and-no-link),
        [missing](#again), [missing](a.md#again-2)
        """);
    assertThat(broken(root)).containsExactly(
        "b.md: none.md", "b.md: a.md#no-heading-and-no-link", "b.md: #again", "b.md: a.md#again-2");
  }

  /** Anyone could register an unowned domain or GitHub account, and so control what users clone and build. */
  @Test
  void no_file_links_to_a_rollcall_domain_or_github_account_that_the_project_does_not_own() throws IOException {
    assertThat(sources(ROOT)).filteredOn(file -> file.toString().matches(".*\\.(md|xml|ya?ml|json|html|txt)"))
        .contains(ROOT.resolve("pom.xml"), ROOT.resolve("src/it/own-class/.github/workflows/conformance.yml"))
        .allSatisfy(file -> assertThat(file).content().doesNotContain("github.com/rollcall/", "//rollcall.dev"));
  }

  static List<Path> pages(Path root) throws IOException {
    return sources(root).stream().filter(file -> file.toString().endsWith(".md")).toList();
  }

  /** Lists files recursively. Skips {@code target}, which changes while other modules are built. */
  public static List<Path> sources(Path directory) throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.filter(path -> !path.endsWith("target") && !path.endsWith(".git")).sorted().toList()) {
        sources.addAll(Files.isDirectory(entry) ? sources(entry) : List.of(entry));
      }
    }
    return sources;
  }

  /** Returns each broken link as "page: target". */
  private static List<String> broken(Path root) throws IOException {
    return broken(root, pages(root));
  }

  /** Returns each broken link of these pages as "page: target", with the page's path relative to the root. */
  public static List<String> broken(Path root, List<Path> pages) throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      String prose = CODE.matcher(withoutCodeBlocks(page)).replaceAll("");
      for (MatchResult link : LINK.matcher(prose).results().toList()) {
        URI target = URI.create(link.group(1) == null ? link.group(2) : link.group(1));
        if (!target.isAbsolute() && !resolves(page, target)) {
          broken.add(root.relativize(page) + ": " + target);
        }
      }
    }
    return broken;
  }

  private static boolean resolves(Path page, URI target) throws IOException {
    Path file = target.getPath().isEmpty() ? page : page.resolveSibling(target.getPath());
    return Files.exists(file) && (target.getFragment() == null || anchors(file).contains(target.getFragment()));
  }

  /** Returns the anchors that GitHub generates for the headings of a page. */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    for (MatchResult heading : HEADING.matcher(withoutCodeBlocks(page)).results().toList()) {
      String shown = LINKED_TEXT.matcher(heading.group(1) == null ? heading.group(2) : heading.group(1))
          .replaceAll("$1");
      String anchor = NOT_IN_ANCHORS.matcher(shown.toLowerCase(Locale.ROOT)).replaceAll("").replace(' ', '-');
      String free = anchor;
      for (int again = 1; !anchors.add(free); again++) {
        free = anchor + "-" + again;
      }
    }
    return anchors;
  }

  private static String withoutCodeBlocks(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }
}
