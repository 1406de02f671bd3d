package dev.rollcall.tools.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the list of the conformance engine's supported types. Its other public types are internal. */
class SupportedTypesTest {
  private static final Path ENGINE_TYPES = Path.of("src/test/resources/api/rollcall-conformance-types.txt");
  private static final Path ENGINE_JAVADOC =
      Path.of("../engine/src/main/java/dev/rollcall/conformance/package-info.java");
  private static final Pattern SUPPORTED = Pattern.compile("<li>\\{@link ([\\w.]+)}:([^<]*)");
  private static final Pattern NAME = Pattern.compile("[\\w.]+");
  private static final Pattern ENGINE_CLASS =
      Pattern.compile("dev\\.rollcall\\.conformance(\\.[a-z]+)*\\.[A-Z][\\w$]*");

  @Test
  void the_supported_engine_types_include_their_nested_and_permitted_types_and_those_in_their_signatures()
      throws IOException {
    List<String> listed = Files.readAllLines(ENGINE_TYPES);
    Set<String> exposed = listed.stream().map(SupportedTypesTest::load).flatMap(SupportedTypesTest::exposedBy)
        .filter(type -> isPublic(load(type))).collect(Collectors.toCollection(TreeSet::new));
    assertThat(exposed.stream().filter(type -> !listed.contains(type))).as("missing from %s", ENGINE_TYPES).isEmpty();
    assertThat(listed.stream().filter(type -> !isPublic(load(type)))).as("not public, but in %s", ENGINE_TYPES)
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

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, SupportedTypesTest.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new AssertionError(name + " does not exist; remove it from " + ENGINE_TYPES, e);
    }
  }

  private static boolean isPublic(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
  }

  /** Returns the engine's types among a type's supertypes, nested and permitted types, and in its signatures. */
  private static Stream<String> exposedBy(Class<?> type) {
    Stream<String> related = Stream.of(new Type[] {type.getGenericSuperclass()}, type.getGenericInterfaces(),
        type.getClasses(), type.getPermittedSubclasses()).filter(Objects::nonNull).flatMap(Stream::of)
        .filter(Objects::nonNull).map(Type::getTypeName);
    Stream<String> signatures = Stream.<Member[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods(),
        type.getMethods(), type.getDeclaredFields()).flatMap(Stream::of)
        .filter(member -> Modifier.isPublic(member.getModifiers()) || Modifier.isProtected(member.getModifiers()))
        .map(member -> member instanceof Field field ? field.toGenericString()
            : ((Executable) member).toGenericString());
    return Stream.concat(related, signatures).flatMap(text -> ENGINE_CLASS.matcher(text).results())
        .map(MatchResult::group);
  }
}
