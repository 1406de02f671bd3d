package dev.rollcall.tools.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.runtime.probe.ProbeSettings;
import dev.rollcall.tools.cli.JsonFields;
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
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/**
 * Checks backward compatibility: everything listed in {@code src/test/resources/api} must still exist. With
 * {@code -Drollcall.api.write}, the tests add new API to those listings. New engine types, and new fields of output
 * that has no schema, are added by hand.
 */
class CompatibilityTest {
  private static final Path LISTINGS = Path.of("src", "test", "resources", "api");
  private static final Path DOCS = Path.of("..", "..", "docs");
  /** The supported types of the conformance engine. Its other public types are internal. */
  private static final Path ENGINE_TYPES = LISTINGS.resolve("rollcall-conformance-types.txt");
  private static final Path ENGINE_JAVADOC =
      Path.of("../engine/src/main/java/dev/rollcall/conformance/package-info.java");
  private static final Pattern SUPPORTED = Pattern.compile("<li>\\{@link ([\\w.]+)}:([^<]*)");
  private static final Pattern NAME = Pattern.compile("[\\w.]+");
  private static final Pattern ENGINE_CLASS = Pattern.compile("dev\\.rollcall\\.conformance(\\.[\\w$]+)+");

  @Test
  void the_library_api_is_backward_compatible() throws Exception {
    Path jar = jar(ClusterMember.class);
    Set<String> exported = ModuleFinder.of(jar).find("dev.rollcall").orElseThrow().descriptor()
        .exports().stream().map(ModuleDescriptor.Exports::source).collect(Collectors.toSet());
    Listing offered = new Listing();
    for (Class<?> type : publicClasses(jar)) {
      if (exported.contains(type.getPackageName())) {
        ClassListing.add(type, offered);
        ClassListing.addComponents(type, offered);
      }
    }
    ClassListing.addValue(offered, MemberSettings.class.getName(), "of(MembershipConfig.DEFAULT)",
        MemberSettings.of(MembershipConfig.DEFAULT));
    ClassListing.addValue(offered, ProbeSettings.class.getName(), "at(h, 1)", ProbeSettings.at("h", 1));
    assertCompatible("rollcall.txt", offered, offered);
  }

  @Test
  void the_supported_engine_api_is_backward_compatible() throws Exception {
    Listing offered = new Listing();
    for (Class<?> type : supportedEngineTypes()) {
      ClassListing.add(type, offered);
      ClassListing.addComponents(type, offered);
    }
    assertCompatible("rollcall-conformance.txt", offered, offered);
  }

  @Test
  void the_supported_engine_types_include_their_nested_and_permitted_types_and_those_in_their_signatures()
      throws Exception {
    Set<String> exposed = supportedEngineTypes().stream().flatMap(CompatibilityTest::exposedBy)
        .collect(Collectors.toCollection(TreeSet::new));
    exposed.retainAll(publicClasses(jar(Conformance.class)).stream().map(Class::getName).toList());
    List<String> listed = Files.readAllLines(ENGINE_TYPES);
    assertThat(exposed.stream().filter(type -> !listed.contains(type))).as("missing from %s", ENGINE_TYPES).isEmpty();
    assertThat(listed.stream().filter(type -> !exposed.contains(type))).as("not public, but in %s", ENGINE_TYPES)
        .isEmpty();
  }

  @Test
  void the_javadoc_of_the_conformance_engine_lists_all_supported_types_and_no_others() throws IOException {
    List<String> types = Files.readAllLines(ENGINE_TYPES);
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
    Listing declared = new Listing();
    CommandListing.add("rollcall", Rollcall.commandLine(), declared);
    FieldListing.add("verdict.json",
        new ObjectMapper().readTree(Verdict.class.getResourceAsStream("verdict.schema.json")), declared);
    // Other tests compare these lists with the output. They show that a promised field exists, but promise nothing.
    Listing offered = new Listing(declared.lines());
    for (String command : List.of("status", "doctor")) {
      JsonFields.documentedBy(command).forEach(field -> offered.offers(command + " --json", field));
    }
    FieldListing.add("journal", DOCS.resolve("formats.md"), "Journal lines", offered);
    FieldListing.add("metrics", DOCS.resolve("deploying.md"), "Metrics", offered);
    assertCompatible("commands.txt", offered, declared);
  }

  private static void assertCompatible(String file, Listing offered, Listing toPromise) throws IOException {
    Path path = LISTINGS.resolve(file);
    Listing promised = new Listing(Files.readAllLines(path));
    List<String> broken = promised.brokenBy(offered);
    assertThat(broken).withFailMessage(
        "This breaks programs of users, who rely on what %s lists:%n  %s%nPut back what is "
            + "no longer offered, beside the new way, and mark it deprecated. Give a default to what is newly required.",
        path, String.join("\n  ", broken)).isEmpty();
    if (System.getProperty("rollcall.api.write") != null) {
      promised.lines().addAll(toPromise.lines());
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

  private static List<Class<?>> supportedEngineTypes() throws Exception {
    List<String> listed = Files.readAllLines(ENGINE_TYPES);
    return publicClasses(jar(Conformance.class)).stream().filter(type -> listed.contains(type.getName())).toList();
  }

  /** Returns the names of a type, its nested and permitted types, and the engine types in its signatures. */
  private static Stream<String> exposedBy(Class<?> type) {
    Listing signatures = new Listing();
    ClassListing.add(type, signatures);
    Stream<Class<?>> permitted = type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.empty();
    return Stream.concat(Stream.concat(Stream.of(type.getClasses()), permitted).map(Class::getName),
        ENGINE_CLASS.matcher(String.join("\n", signatures.lines())).results().map(MatchResult::group));
  }
}
