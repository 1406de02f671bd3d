package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each Java snippet in the manual comes from a compiled source file and lists the imports it needs. */
class SnippetsTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final List<String> EXAMPLES = List.of(
      "src/test/java/dev/rollcall/example", "src/it/three-members/src/main/java/example",
      "conformance/engine/src/test/java/dev/rollcall/conformance/adopting");
  private static final Pattern BLOCK = Pattern.compile("^```java\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern IMPORT = Pattern.compile("^import .*\\b(\\w+);\n", Pattern.MULTILINE);

  @Test
  void every_java_block_in_the_manual_matches_a_compiled_example_and_its_imports() throws IOException {
    List<String> sources = new ArrayList<>();
    for (String directory : EXAMPLES) {
      try (Stream<Path> files = Files.list(ROOT.resolve(directory))) {
        for (Path file : files.toList()) {
          sources.add(Files.readString(file));
        }
      }
    }
    for (Path page : LinksTest.pages(ROOT)) {
      for (MatchResult block : BLOCK.matcher(Files.readString(page)).results().toList()) {
        String code = block.group(1).replaceFirst("\\A(import .*\n|\n)*", "");
        assertThat(sources).as("%s shows code that is in no source of %s:\n%s", page, EXAMPLES, code)
            .anyMatch(source -> contains(source, code));
        assertThat(sources.stream().filter(source -> contains(source, code)).map(source -> withImports(source, code)))
            .as("imports and code in %s", page).contains(block.group(1));
      }
    }
  }

  /** Returns whether the source contains these lines, indented by up to two levels. */
  private static boolean contains(String source, String code) {
    return Stream.of("", "  ", "    ")
        .anyMatch(indent -> source.contains("\n" + code.replaceAll("(?m)^(?=.)", indent)));
  }

  /** Returns the snippet, preceded by the import statements that it needs from its source file. */
  private static String withImports(String source, String code) {
    String imports = IMPORT.matcher(source).results()
        .filter(line -> Pattern.compile("\\b" + line.group(1) + "\\b").matcher(code).find())
        .map(MatchResult::group).collect(Collectors.joining());
    return imports.isEmpty() ? code : imports + "\n" + code;
  }
}
