package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.rollcall.example.Fault;
import dev.rollcall.example.SamplesUnderFaultsTest;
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
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that each Java snippet in the manual comes from a compiled source file and lists the imports it needs, and
 * that those of the main guides run under faults.
 */
class SnippetsTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final List<String> EXAMPLES = List.of(
      "src/test/java/dev/rollcall/example", "src/it/three-members/src/main/java/example",
      "conformance/engine/src/test/java/dev/rollcall/conformance/adopting");
  private static final Pattern BLOCK = Pattern.compile("^```java\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern IMPORT = Pattern.compile("^import .*\\b(\\w+);\n", Pattern.MULTILINE);
  private static final List<String> GUIDES_UNDER_FAULTS = List.of("members", "elections-and-locks", "actors");
  /** {@code StoppingTest} covers this section instead. */
  private static final Pattern SECTION_WITHOUT_FAULTS =
      Pattern.compile("^## Graceful shutdown$.*?(?=^## |\\z)", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern METHOD =
      Pattern.compile("^  static [^=;(]* (\\w+)\\([^{]*\\{\n(.*?)^  }\n", Pattern.DOTALL | Pattern.MULTILINE);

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
        String code = withoutImports(block);
        assertThat(sources).as("%s shows code that is in no source of %s:\n%s", page, EXAMPLES, code)
            .anyMatch(source -> contains(source, code));
        assertThat(sources.stream().filter(source -> contains(source, code)).map(source -> withImports(source, code)))
            .as("imports and code in %s", page).contains(block.group(1));
      }
    }
  }

  @Test
  void every_sample_of_the_guides_on_members_elections_locks_and_actors_runs_under_each_fault() throws IOException {
    JavaClasses examples = ArchConfiguration.withThreadLocalScope(configuration -> {
      configuration.setResolveMissingDependenciesFromClassPath(false); // Resolving them takes seconds.
      return new ClassFileImporter().importPath("target/test-classes/dev/rollcall/example");
    });
    for (String guide : GUIDES_UNDER_FAULTS) {
      String page = Files.readString(ROOT.resolve("docs/" + guide + ".md"));
      String sections = SECTION_WITHOUT_FAULTS.matcher(page).replaceAll("");
      assertThat(BLOCK.matcher(sections).results()).isNotEmpty().allSatisfy(block -> {
        String code = withoutImports(block);
        assertThat(entryPoints(examples, code))
            .as("%s.md must show whole static methods, the whole body of one, or a whole class:\n%s", guide, code)
            .isNotEmpty().allSatisfy(entry -> assertThat(entry.getAccessesToSelf())
                .as("%s.md shows %s: call it in a scenario of SamplesUnderFaultsTest, or in a test of each Fault",
                    guide, entry.getFullName())
                .anyMatch(call -> runsUnderEachFault(call.getOrigin())));
      });
    }
  }

  /** Returns the static methods that the code consists of or is the body of, or the constructors of its class. */
  private static List<JavaCodeUnit> entryPoints(JavaClasses examples, String code) throws IOException {
    List<JavaCodeUnit> entries = new ArrayList<>();
    for (JavaClass type : examples.that(JavaClass.Predicates.TOP_LEVEL_CLASSES)) {
      String source = Files.readString(ROOT.resolve(EXAMPLES.get(0)).resolve(type.getSimpleName() + ".java"));
      if (source.endsWith("*/\n" + code)) {
        entries.addAll(type.getConstructors());
      } else if (contains(source, code)) {
        METHOD.matcher(source).results()
            .filter(method -> contains("\n" + code, method.group().replaceAll("(?m)^  ", ""))
                || code.equals(method.group(2).replaceAll("(?m)^    ", "")))
            .forEach(method -> type.getMethods().stream().filter(each -> each.getName().equals(method.group(1)))
                .forEach(entries::add));
      }
    }
    return entries;
  }

  private static boolean runsUnderEachFault(JavaCodeUnit caller) {
    return caller instanceof JavaMethod method && (SamplesUnderFaultsTest.scenarios().contains(method.reflect())
        || List.of(method.reflect().getParameterTypes()).equals(List.of(Fault.class))
            && method.tryGetAnnotationOfType(EnumSource.class).filter(all -> all.names().length == 0).isPresent());
  }

  private static String withoutImports(MatchResult block) {
    return block.group(1).replaceFirst("\\A(import .*\n|\n)*", "");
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
