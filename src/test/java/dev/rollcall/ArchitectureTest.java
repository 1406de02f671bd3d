package dev.rollcall;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture.LayerDependencySpecification;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.runtime.MemberActivity;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.runtime.RunningMember;
import dev.rollcall.runtime.observer.RunningObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Who may use what in production code, and how large a file may grow. */
@AnalyzeClasses(packages = "dev.rollcall", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  private static final String RUNTIME = "dev.rollcall.runtime";
  private static final String TEST_KIT = "dev.rollcall.testkit..";

  @ArchTest
  static final ArchRule productionKnowsNoTestsAndNoConformance = noClasses()
      .should().dependOnClassesThat().resideInAnyPackage(
          "dev.rollcall.conformance..", "dev.rollcall.tools..", "org.junit..", "org.assertj..", "net.jqwik..",
          "com.tngtech..", "tlc2..");

  @ArchTest
  static final ArchRule onlyTheRuntimeStartsThreads = noClasses()
      .that().resideOutsideOfPackages("..runtime..", TEST_KIT)
      // These hand on executors that others made; one sleeps on its caller's thread; and the JVM wants one as a thread.
      .and().haveNameNotMatching("dev\\.rollcall\\.(ClusterMember\\$Builder|store\\.fdb\\.(FdbStore|OpenWatches)"
          + "|store\\.fdb\\.(Connection|FdbClient)|store\\.Retries|store\\.fdb\\.ShutdownHook)")
      .should().dependOnClassesThat(startsThreads())
      .orShould().callMethodWhere(com.tngtech.archunit.core.domain.JavaCall.Predicates.target(
          com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching(".*Async")))
      .because("steps are pure: what runs them is handed the threads");

  @ArchTest
  static final ArchRule nothingNeedsTheTestKit = noClasses()
      .that().resideOutsideOfPackage(TEST_KIT)
      .should().dependOnClassesThat().resideInAPackage(TEST_KIT);

  /** It may use {@link Thread}, to wait, and to inspect and interrupt the threads of members. */
  @ArchTest
  static final ArchRule theTestKitStartsNoThreads = noClasses()
      .that().resideInAPackage(TEST_KIT)
      .should().dependOnClassesThat(startsThreads().and(DescribedPredicate.not(simpleName("Thread"))))
      .orShould().callCodeUnitWhere(DescribedPredicate.describe("creates a thread or runs something on one",
          call -> call.getName().endsWith("Async")
              || (call.getTargetOwner().isAssignableTo(Thread.class)
                  && call.getName().matches("<init>|start.*|of.*"))));

  @ArchTest
  static final ArchRule theTestKitUsesOnlyTheApiAndTheRunningMember = classes()
      .that().resideInAPackage(TEST_KIT)
      .should().onlyDependOnClassesThat(
          resideInAnyPackage("java..", "org.jspecify..", "dev.rollcall", "dev.rollcall.store", "..store.memory",
              "..status", TEST_KIT).or(JavaClass.Predicates.belongToAnyOf(RunningMember.class, MemberActivity.class)));

  @ArchTest
  static final ArchRule onlyOneStoreKnowsFoundationDb = noClasses()
      .that().resideOutsideOfPackage("..store.fdb..")
      .should().dependOnClassesThat().resideInAPackage("com.apple.foundationdb..");

  @ArchTest
  static final ArchRule onlyTheMetersKnowMicrometer = noClasses()
      .that().resideOutsideOfPackage("dev.rollcall.metrics..")
      .should().dependOnClassesThat().resideInAPackage("io.micrometer..");

  @ArchTest
  static final ArchRule nothingNeedsTheMeters = noClasses()
      .that().resideOutsideOfPackage("dev.rollcall.metrics..")
      .should().dependOnClassesThat().resideInAPackage("dev.rollcall.metrics..");

  @ArchTest
  static final ArchRule stepsReadNoClockAndNoRandomnessOfTheirOwn = noClasses()
      .that().resideInAnyPackage("dev.rollcall", "..protocol..", "..detector..", "..migration..", "..status..",
          "..doctor..")
      .should().callMethod(System.class, "currentTimeMillis")
      .orShould().callMethod(System.class, "nanoTime")
      .orShould().callMethod(java.time.Instant.class, "now")
      .orShould().dependOnClassesThat().areAssignableTo(Random.class)
      .orShould().dependOnClassesThat().areAssignableTo(SplittableRandom.class)
      .orShould().dependOnClassesThat().areAssignableTo(java.time.Clock.class);

  @ArchTest
  static final ArchRule storesKnowNothingOfMembership = noClasses()
      .that().resideInAPackage("..store..")
      .should().dependOnClassesThat().resideInAnyPackage(
          "dev.rollcall", "..protocol..", "..detector..", "..migration..", "..runtime..");

  @ArchTest
  static final ArchRule membershipKnowsNothingOfItsActors = noClasses()
      .that().resideInAnyPackage("dev.rollcall", "..protocol..", "..detector..")
      .should().dependOnClassesThat().resideInAPackage("..migration..");

  @ArchTest
  static final ArchRule membersTakeEachAction = classes()
      .that().areAssignableTo(GuardedAction.class).and().doNotHaveModifier(JavaModifier.ABSTRACT)
      .should(new ArchCondition<>("be taken by a task of a member") {
        @Override
        public void check(JavaClass action, ConditionEvents events) {
          boolean isTaken = action.getDirectDependenciesToSelf().stream()
              .anyMatch(use -> use.getOriginClass().getPackageName().startsWith(RUNTIME + "."));
          events.add(new SimpleConditionEvent(action, isTaken, "no package below runtime uses " + action.getName()));
        }
      });

  @ArchTest
  static final ArchRule packagesFormNoCycle =
      slices().assignedFrom(new EachPackage()).should().beFreeOfCycles()
          .ignoreDependency(ClusterMember.class, MemberBuilder.class)
          .ignoreDependency(ClusterObserver.class, RunningObserver.class)
          .because("the API knows what is behind it in one place, where a user begins");

  /** From the bottom to the top. A new package must be listed. */
  @ArchTest
  static final ArchRule runtimeDependsOnlyDownwards = layers(List.of(
      List.of(".loop", ".ownership"),
      List.of(".dispatch", ".probe"),
      List.of(".core"),
      List.of(".view", ".detect"),
      List.of(".primary", ".actors", ".election", ".observer"),
      List.of(".membership"),
      List.of("")));

  /** A package may use those of lower layers, but not the others of its own layer. */
  private static ArchRule layers(List<List<String>> layers) {
    LayeredArchitecture rule = layeredArchitecture().consideringOnlyDependenciesInLayers()
        .ensureAllClassesAreContainedInArchitectureIgnoring(resideOutsideOfPackage(RUNTIME + ".."));
    List<String> lower = new ArrayList<>();
    for (List<String> layer : layers) {
      List<String> packages = layer.stream().map(suffix -> RUNTIME + suffix).toList();
      for (String name : packages) {
        LayerDependencySpecification uses = rule.layer(name).definedBy(name).whereLayer(name);
        rule = lower.isEmpty() ? uses.mayNotAccessAnyLayer() : uses.mayOnlyAccessLayers(lower.toArray(String[]::new));
      }
      lower.addAll(packages);
    }
    return rule;
  }

  private static DescribedPredicate<JavaClass> startsThreads() {
    return simpleName("Thread").or(simpleName("ThreadFactory")).or(simpleName("ForkJoinPool"))
        .or(simpleName("Timer").and(resideInAnyPackage("java..", "javax..")))
        .or(resideInAPackage("java.util.concurrent")
            .and(DescribedPredicate.describe("is an executor", c -> c.getSimpleName().contains("Execut"))));
  }

  /** One slice a package, so that a package and those below it are different slices. */
  private static final class EachPackage implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass javaClass) {
      return javaClass.getPackageName().startsWith("dev.rollcall")
          ? SliceIdentifier.of(javaClass.getPackageName()) : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "each package";
    }
  }

  @Test
  void noFileIsLongerThan500Lines() throws IOException {
    Path root = Path.of("").toAbsolutePath().getParent();
    List<Path> files;
    try (Stream<Path> src = Files.walk(root.resolve("src"));
        Stream<Path> conformance = Files.walk(root.resolve("conformance"))) {
      files = Stream.concat(src, conformance).filter(file -> file.toString().endsWith(".java")).toList();
    }
    assertThat(files).hasSizeGreaterThan(100);
    for (Path file : files) {
      assertThat(Files.readAllLines(file).size()).as("lines of %s", root.relativize(file)).isLessThanOrEqualTo(500);
    }
  }
}
