package dev.rollcall.tools.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.TestProcesses;
import dev.rollcall.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Keeps sleeps, child processes and short real leases out of the quick tier, in all modules. It follows each test's
 * calls through the test code, but not into the code under test. {@code CONTRIBUTING.md} describes the tiers.
 */
class TestTiersTest {
  private static final List<Path> MODULES = Stream.of("../../src", "../engine", "../operator", "../rollcall", ".")
      .map(module -> Path.of(module, "target", "test-classes")).toList();
  private static final Set<String> TESTS =
      Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "Property", "Example");
  private static final Set<String> FIXTURES = Set.of("BeforeAll", "BeforeEach", "AfterEach", "AfterAll");
  private static final Set<String> TIERS = Set.of("slow", "realtime", "nightly");

  private static final Set<String> SLEEPS =
      Set.of("Thread.sleep", "TimeUnit.sleep", "LockSupport.parkNanos", "Await.pass");
  private static final Set<String> PROCESSES = Set.of("ProcessBuilder.start", "Runtime.exec", "ChromeDriver.<init>");
  private static final Set<String> SHORT_LEASES = Set.of("TestCluster.<init>()", "TestCluster.DEFAULT_CONFIG",
      "TestMembers.SHORT_LEASE", "TestMembers.MEDIUM_LEASE", "Builder.leaseDuration",
      "MembershipConfig.withLeaseDuration", "MembershipConfig.<init>");
  private static final Pattern LEASE_OPTION =
      Pattern.compile("(?m)^(?!.*forget).*--lease[\", ]+(\\d{3,4}(ms)?|\\ds)\\b");
  private static final Set<String> REAL_MEMBERS =
      Set.of("ClusterMember.builder", "TestCluster.<init>", "TestCluster.<init>()");
  /** Polling is no sleep, and a shared configuration is judged by its name. */
  private static final Set<String> NOT_FOLLOWED =
      Set.of("Await.until", "Await.within", "ClaimSampler.run", "TestMembers.<clinit>", "TestMembers.leaseOfMinutes");

  @Test
  void each_test_is_in_a_tier_that_allows_what_it_does() {
    assertThat(MODULES).allSatisfy(module -> assertThat(module).isNotEmptyDirectory());
    JavaClasses classes = ArchConfiguration.withThreadLocalScope(configuration -> {
      configuration.setResolveMissingDependenciesFromClassPath(false);
      return new ClassFileImporter().importPaths(MODULES);
    });

    assertThat(classes.stream().filter(type -> !type.isInterface() && !type.getSimpleName().endsWith("Benchmark"))
        .filter(type -> !type.getModifiers().contains(JavaModifier.ABSTRACT))
        .flatMap(type -> violations(type).stream())).isEmpty();
  }

  /** Bytecode analysis does not see strings. {@code forget} takes a lease too, but starts no member. */
  @Test
  void a_test_that_gives_a_command_a_short_lease_runs_in_real_time() throws IOException {
    List<String> sources = new ArrayList<>();
    for (Path module : MODULES.subList(1, MODULES.size())) {
      try (Stream<Path> files = Files.walk(module.resolve("../../src/test/java").normalize())) {
        for (Path file : files.filter(each -> each.toString().endsWith("Test.java")).toList()) {
          sources.add(file.getFileName() + "\n" + Files.readString(file));
        }
      }
    }

    assertThat(sources.stream().filter(source -> LEASE_OPTION.matcher(source).find())).isNotEmpty()
        .filteredOn(source -> !source.contains("@Tag(\"realtime\")"))
        .map(source -> source.lines().findFirst().orElseThrow()).isEmpty();
  }

  @Test
  void the_rule_finds_each_kind_of_misplaced_test() {
    assertThat(violations(new ClassFileImporter().importClass(Misplaced.class))).containsExactlyInAnyOrder(
        "Misplaced.sleeps uses Thread.sleep: tag it slow, or realtime if a stall can fail it",
        "Misplaced.forks uses ProcessBuilder.start: tag it slow, or realtime if a stall can fail it",
        "Misplaced.expires uses TestCluster.<init>(): use TestMembers.LONG_LEASE, or tag it realtime",
        "Misplaced.configures uses MembershipConfig.withLeaseDuration: use TestMembers.LONG_LEASE, or tag it realtime",
        "Misplaced.misspelt has the unknown tag slwo");
  }

  /** Abstract, so that its tests never run. */
  abstract static class Misplaced {
    @Test
    void sleeps() throws InterruptedException {
      helper();
    }

    private static void helper() throws InterruptedException {
      Thread.sleep(1);
    }

    @Test
    void forks() throws IOException {
      TestProcesses.builder("java").start();
    }

    @Test
    @Tag("slow")
    void expires() {
      new TestCluster().close();
    }

    @Test
    void configures() {
      ClusterMember.builder("c", null, null).config(MembershipConfig.DEFAULT.withLeaseDuration(Duration.ofSeconds(1)));
    }

    @Test
    @Tag("slwo")
    void misspelt() {}
  }

  private static List<String> violations(JavaClass type) {
    return type.getAllMethods().stream().filter(method -> has(method, TESTS))
        .flatMap(test -> problem(type, test).map(why -> type.getSimpleName() + "." + test.getName() + why).stream())
        .toList();
  }

  private static Optional<String> problem(JavaClass type, JavaMethod test) {
    List<String> tags = tags(type, test);
    Optional<String> unknown = tags.stream().filter(tag -> !TIERS.contains(tag)).findAny();
    if (unknown.isPresent() || tags.contains("realtime") || tags.contains("nightly")) {
      return unknown.map(tag -> " has the unknown tag " + tag);
    }
    Set<String> used = used(type, test);
    return used.stream().filter(each -> SHORT_LEASES.contains(each) && REAL_MEMBERS.stream().anyMatch(used::contains))
        .findFirst().map(lease -> " uses " + lease + ": use TestMembers.LONG_LEASE, or tag it realtime")
        .or(() -> used.stream().filter(each -> tags.isEmpty() && (SLEEPS.contains(each) || PROCESSES.contains(each)))
            .findFirst().map(call -> " uses " + call + ": tag it slow, or realtime if a stall can fail it"));
  }

  /** Jupiter and jqwik each ignore the other's tags. */
  private static List<String> tags(JavaClass type, JavaMethod test) {
    String tag = (has(test, Set.of("Property", "Example")) ? net.jqwik.api.Tag.class : Tag.class).getName();
    return Stream.concat(test.tryGetAnnotationOfType(tag).stream(),
        withEnclosing(type).flatMap(each -> each.tryGetAnnotationOfType(tag).stream()))
        .map(annotation -> annotation.get("value").orElseThrow().toString()).toList();
  }

  private static Stream<JavaClass> withEnclosing(JavaClass type) {
    return Stream.concat(Stream.of(type), type.getEnclosingClass().stream().flatMap(TestTiersTest::withEnclosing));
  }

  private static boolean has(JavaMethod method, Set<String> annotations) {
    return method.getAnnotations().stream().anyMatch(each -> annotations.contains(each.getRawType().getSimpleName()));
  }

  /** Returns the names of all that the test and its fixtures access, directly or through other test code. */
  private static Set<String> used(JavaClass type, JavaMethod test) {
    Queue<JavaCodeUnit> pending = new ArrayDeque<>(List.of(test));
    pending.addAll(type.getConstructors());
    type.getAllMethods().stream().filter(method -> has(method, FIXTURES)).forEach(pending::add);
    Set<JavaCodeUnit> visited = new HashSet<>();
    Set<String> used = new TreeSet<>();
    for (JavaCodeUnit code = pending.poll(); code != null; code = pending.poll()) {
      if (visited.add(code) && !NOT_FOLLOWED.contains(code.getOwner().getSimpleName() + "." + code.getName())) {
        for (JavaAccess<?> access : code.getAccessesFromSelf()) {
          used.add(access.getTargetOwner().getSimpleName() + "." + access.getName()
              + (access.getTarget().getFullName().endsWith("<init>()") ? "()" : ""));
          pending.addAll(reached(type, access));
        }
      }
    }
    return used;
  }

  /** Returns the code that an access may run. Creating an object may run all of its overriding methods. */
  private static List<JavaCodeUnit> reached(JavaClass test, JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    List<JavaCodeUnit> code = new ArrayList<>(owner.getStaticInitializer().stream().toList());
    if (access.getTarget().resolveMember().orElse(null) instanceof JavaCodeUnit target) {
      Optional<JavaMethod> override = test.isAssignableTo(owner.getName()) ? test.tryGetMethod(target.getName(),
          target.getRawParameterTypes().stream().map(JavaClass::getName).toArray(String[]::new)) : Optional.empty();
      code.add(override.isPresent() ? override.get() : target);
      if (target.isConstructor() && !test.isAssignableTo(owner.getName()) && isSubtype(owner)) {
        owner.getMethods().stream().filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC)
            || method.getModifiers().contains(JavaModifier.PROTECTED)).forEach(code::add);
      }
    }
    return code;
  }

  private static boolean isSubtype(JavaClass type) {
    return !type.getRawInterfaces().isEmpty()
        || type.getRawSuperclass().filter(parent -> !parent.isEquivalentTo(Object.class)).isPresent();
  }
}
