package dev.rollcall.tools.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.runtime.probe.ProbeSettings;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/**
 * Checks backward compatibility: everything listed in {@code src/test/resources/api} must still exist. With
 * {@code -Drollcall.api.write}, the tests add new API to those listings.
 */
class CompatibilityTest {
  private static final Path LISTINGS = Path.of("src", "test", "resources", "api");
  private static final Path DOCS = Path.of("..", "..", "docs");
  /** The pages of the manual that define the public API of the conformance engine. */
  private static final List<String> PAGES = List.of("guides/own-specification.md", "guides/own-proofs.md",
      "guides/own-logs.md", "guides/other-languages.md", "guides/running-checks.md", "reference/engine.md");
  private static final Pattern CODE = Pattern.compile("(?<!`)`[^`\n]+`(?!`)|import dev\\.rollcall\\.[\\w.]+;");
  private static final Path ENGINE_JAVADOC =
      Path.of("../engine/src/main/java/dev/rollcall/conformance/package-info.java");
  private static final Pattern SUPPORTED = Pattern.compile("<li>\\{@link ([\\w.]+)}:([^<]*)");
  private static final Pattern NAME = Pattern.compile("[\\w.]+");
  private static final Pattern ENGINE_CLASS = Pattern.compile("dev\\.rollcall\\.conformance\\.[\\w.$]+");

  @Test
  void the_library_api_is_backward_compatible() throws Exception {
    Path jar = jar(ClusterMember.class);
    Set<String> exported = ModuleFinder.of(jar).find("dev.rollcall").orElseThrow().descriptor()
        .exports().stream().map(ModuleDescriptor.Exports::source).collect(Collectors.toSet());
    Listing offered = new Listing();
    publicClasses(jar).stream().filter(type -> exported.contains(type.getPackageName()))
        .forEach(type -> ClassListing.add(type, offered));
    ClassListing.addValue(offered, MemberSettings.class.getName(), "of(MembershipConfig.DEFAULT)",
        MemberSettings.of(MembershipConfig.DEFAULT));
    ClassListing.addValue(offered, ProbeSettings.class.getName(), "at(h, 1)", ProbeSettings.at("h", 1));
    assertCompatible("rollcall.txt", offered, offered);
  }

  @Test
  void the_documented_engine_api_is_backward_compatible() throws Exception {
    Listing offered = new Listing();
    List<Class<?>> classes = publicClasses(jar(Conformance.class));
    classes.forEach(type -> ClassListing.add(type, offered));
    assertCompatible("rollcall-conformance.txt", offered, documented(classes));
  }

  @Test
  void the_javadoc_of_the_conformance_engine_lists_all_released_or_documented_types_and_no_others()
      throws Exception {
    Listing promised = documented(publicClasses(jar(Conformance.class)));
    promised.lines().addAll(Files.readAllLines(LISTINGS.resolve("rollcall-conformance.txt")));
    Set<String> types = promised.lines().stream().map(line -> line.split("[: ]", 2)[0]).collect(Collectors.toSet());
    Set<String> expected = types.stream()
        .filter(type -> !type.contains("$") || !types.contains(type.substring(0, type.indexOf('$'))))
        .map(type -> type.replace('$', '.')).collect(Collectors.toCollection(TreeSet::new));
    List<String> listed = SUPPORTED.matcher(Files.readString(ENGINE_JAVADOC)).results()
        .flatMap(item -> NAME.matcher(item.group(2)).results().map(name -> item.group(1) + "." + name.group()))
        .toList();
    assertThat(expected.stream().filter(type -> !listed.contains(type))).as("missing from %s", ENGINE_JAVADOC)
        .isEmpty();
    assertThat(listed.stream().filter(type -> !expected.contains(type))).as("internal, but in %s", ENGINE_JAVADOC)
        .isEmpty();
  }

  @Test
  void commands_and_their_machine_readable_output_are_backward_compatible() throws IOException {
    Listing offered = new Listing();
    CommandListing.add("rollcall", Rollcall.commandLine(), offered);
    FieldListing.add("status --json", DOCS.resolve("operating/inspecting.md"), "Cluster status", offered);
    FieldListing.add("doctor --json", DOCS.resolve("operating/damaged-data.md"), "JSON output", offered);
    FieldListing.add("journal", DOCS.resolve("reference/formats.md"), "Journal lines", offered);
    FieldListing.add("metrics", DOCS.resolve("guides/health-and-metrics.md"), "Metrics", offered);
    FieldListing.add("verdict.json",
        new ObjectMapper().readTree(Verdict.class.getResourceAsStream("verdict.schema.json")), offered);
    assertCompatible("commands.txt", offered, offered);
  }

  private static void assertCompatible(String file, Listing offered, Listing documented) throws IOException {
    Path path = LISTINGS.resolve(file);
    Listing promised = new Listing(Files.readAllLines(path));
    List<String> broken = promised.brokenBy(offered);
    assertThat(broken).withFailMessage(
        "This breaks programs of users, who rely on what %s lists:%n  %s%nPut back what is "
            + "no longer offered, beside the new way, and mark it deprecated. Give a default to what is newly required.",
        path, String.join("\n  ", broken)).isEmpty();
    if (System.getProperty("rollcall.api.write") != null) {
      promised.lines().addAll(documented.lines());
      Files.write(path, promised.lines());
    }
    assertThat(promised.lines()).isNotEmpty();
  }

  private static Path jar(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static List<Class<?>> publicClasses(Path jar) throws IOException, ClassNotFoundException {
    List<Class<?>> classes = new ArrayList<>();
    try (StandardJavaFileManager files =
        ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      files.setLocationFromPaths(StandardLocation.CLASS_PATH, List.of(jar));
      for (JavaFileObject file : files.list(StandardLocation.CLASS_PATH, "dev.rollcall", Set.of(Kind.CLASS), true)) {
        Class<?> type = Class.forName(files.inferBinaryName(StandardLocation.CLASS_PATH, file));
        if (isPublic(type)) {
          classes.add(type);
        }
      }
    }
    return classes;
  }

  private static boolean isPublic(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
  }

  /** Lists the engine classes mentioned in the manual, and all classes reachable through their signatures. */
  private static Listing documented(List<Class<?>> classes) throws IOException {
    Set<String> words = new HashSet<>();
    for (String page : PAGES) {
      CODE.matcher(Files.readString(DOCS.resolve(page))).results()
          .forEach(code -> words.addAll(List.of(code.group().split("\\W+"))));
    }
    Set<String> names = classes.stream()
        .filter(type -> type.getEnclosingClass() == null && words.contains(type.getSimpleName())).map(Class::getName)
        .collect(Collectors.toSet());
    Listing listing = new Listing();
    Set<Class<?>> listed = new HashSet<>();
    while (listed.addAll(classes.stream().filter(type -> names.contains(type.getName())).toList())) {
      listed.forEach(type -> ClassListing.add(type, listing));
      ENGINE_CLASS.matcher(String.join("\n", listing.lines())).results().map(MatchResult::group).forEach(names::add);
    }
    return listing;
  }
}
