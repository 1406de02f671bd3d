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
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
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
import dev.rollcall.concurrent.Mutex;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.RequestedAction;
import dev.rollcall.repository.LinksTest;
import dev.rollcall.runtime.MemberActivity;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.runtime.RunningMember;
import dev.rollcall.runtime.dispatch.Replies;
import dev.rollcall.runtime.dispatch.Replies.Promise;
import dev.rollcall.runtime.loop.ThreadScheduler;
import dev.rollcall.runtime.observer.RunningObserver;
import dev.rollcall.runtime.ownership.OwnershipTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Enforces the package dependencies of production code and the maximum file length. */
@AnalyzeClasses(packages = "dev.rollcall", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  private static final String RUNTIME = "dev.rollcall.runtime";
  private static final String TEST_KIT = "dev.rollcall.testkit..";
  /** The package {@code dispatch}, and the hook in which its futures let a callback wait. */
  private static final String DISPATCH = ".*\\.(runtime\\.dispatch\\..*|ActorCalls)";
  /** The classes that complete or cancel futures of their own, which the application never sees. */
  private static final String WITH_INTERNAL_FUTURES = ".*\\.(ActivationTask|Placer|LeaveTask\\$Drain|OwnershipTable"
      + "|Candidacies|ElectionTask|MemberElection\\$JobService|PlacementWatches|ActorLocations|ObserverDriver"
      + "|WorkerHandlers)";
  /** The classes that return futures to the application, or cancel them in {@code close()}. */
  private static final String WITH_API_FUTURES =
      ".*\\.(RunningMember|Closing|MemberDriver|MemberActors|MemberElection|MemberLock|LockRequests\\$Request)";

  @ArchTest
  static final ArchRule production_code_does_not_depend_on_test_or_conformance_code = noClasses()
      .should().dependOnClassesThat().resideInAnyPackage(
          "dev.rollcall.conformance..", "dev.rollcall.tools..", "org.junit..", "org.assertj..", "net.jqwik..",
          "com.tngtech..", "tlc2..");

  @ArchTest
  static final ArchRule only_the_runtime_starts_threads = noClasses()
      .that().resideOutsideOfPackages("..runtime..", TEST_KIT).and().doNotBelongToAnyOf(Mutex.class)
      // These classes are exempt: they only forward an executor, put the caller's thread to sleep, interrupt that
      // thread, or register a shutdown hook.
      .and().haveNameNotMatching("dev\\.rollcall\\.(ClusterMember\\$Builder|store\\.fdb\\.(FdbStore|OpenWatches)"
          + "|store\\.fdb\\.(Connection|FdbClient)|store\\.Retries|store\\.fdb\\.ShutdownHook|ActorWorker)")
      .should().dependOnClassesThat(startsThreads())
      .orShould().callMethodWhere(com.tngtech.archunit.core.domain.JavaCall.Predicates.target(
          com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching(".*Async")))
      .because("protocol steps are pure, and the runtime owns all threads");

  @ArchTest
  static final ArchRule only_one_class_completes_the_futures_of_the_application = noClasses()
      .that().resideInAPackage(RUNTIME + "..").and().doNotBelongToAnyOf(Replies.class)
      .and().haveNameNotMatching(WITH_INTERNAL_FUTURES)
      .should().accessTargetWhere(
          uses(Future.class, "complete(Exceptionally|Async|OnTimeout)?|cancel|orTimeout|obtrude.*"))
      .because("that runs dependent stages, which may block and call the member. Give the result to a Reply");

  @ArchTest
  static final ArchRule internal_code_holds_only_the_reply_of_a_future = noClasses()
      .that().doNotBelongToAnyOf(Replies.class).and().haveNameNotMatching(WITH_API_FUTURES)
      .should().accessTargetWhere(uses(Promise.class, "future").or(uses(Replies.class, "map|cancelNow|close")));

  @ArchTest
  static final ArchRule the_api_creates_no_pending_future_of_its_own = noClasses()
      .that().haveNameMatching(WITH_API_FUTURES)
      .should().accessTargetWhere(uses(CompletableFuture.class, "<init>|.*Async"))
      .because("Replies.open creates them, with the ReplyKind that selects their thread");

  @ArchTest
  static final ArchRule only_waits_for_a_whole_table_are_tested_after_every_step = noClasses()
      .that().haveNameNotMatching(".*\\.(ActorPolicy|ElectionPolicy|MemberDriver)")
      .should().accessTargetWhere(uses(OwnershipTable.class, "when"))
      .because("a condition for each lock or caller would take quadratic time. Wait by name, as whenReleased does");

  @ArchTest
  static final ArchRule dispatch_can_run_in_virtual_time = noClasses()
      .that().haveNameMatching(DISPATCH)
      .should().accessTargetWhere(usesRealTime())
      .because("the simulator could not run it. Use ThreadScheduler for waits, and the member's clock for timers");

  @Test
  void the_waits_and_the_clock_of_the_system_scheduler_count_as_real_time() {
    JavaClass system = new ClassFileImporter().importClass(ThreadScheduler.SYSTEM.getClass());
    assertThat(system.getAccessesFromSelf().stream().filter(usesRealTime()).map(JavaAccess::getName))
        .containsOnly("start", "nanoTime", "parkNanos", "unpark", "get", "join");
  }

  private static DescribedPredicate<JavaAccess<?>> usesRealTime() {
    // That class calls the scheduler before each wait that it inherits.
    DescribedPredicate<JavaAccess<?>> isUnhooked = DescribedPredicate.describe("outside HookedFuture",
        access -> !access.getOriginOwner().getSimpleName().equals("HookedFuture"));
    return uses(Future.class, "get|join").and(isUnhooked)
        .or(uses(CompletableFuture.class, "orTimeout|completeOnTimeout|delayedExecutor"))
        .or(uses(System.class, "nanoTime|currentTimeMillis"))
        .or(uses(Temporal.class, "now"))
        .or(uses(InstantSource.class, "system.*"))
        .or(uses(ThreadScheduler.class, "SYSTEM"))
        .or(uses(Thread.class, "start|join"))
        .or(uses(LockSupport.class, ".*"))
        .or(uses(Semaphore.class, ".*"))
        .or(uses(BlockingQueue.class, ".*"))
        .or(uses(ScheduledExecutorService.class, ".*"))
        .or(uses(Object.class, "wait|sleep|await(Nanos|Until|Uninterruptibly|Termination)?"))
        .as("it waits or reads a clock in real time");
  }

  /** Matches both calls and method references. */
  private static DescribedPredicate<JavaAccess<?>> uses(Class<?> type, String methods) {
    return DescribedPredicate.describe("it is " + methods + " of " + type.getSimpleName(),
        access -> access.getName().matches(methods) && access.getTargetOwner().isAssignableTo(type));
  }

  @ArchTest
  static final ArchRule no_other_package_depends_on_the_test_kit = noClasses()
      .that().resideOutsideOfPackage(TEST_KIT)
      .should().dependOnClassesThat().resideInAPackage(TEST_KIT);

  /** The test kit may still use {@link Thread} to wait, and to inspect and interrupt the threads of members. */
  @ArchTest
  static final ArchRule the_test_kit_starts_no_threads = noClasses()
      .that().resideInAPackage(TEST_KIT)
      .should().dependOnClassesThat(startsThreads().and(DescribedPredicate.not(simpleName("Thread"))))
      .orShould().callCodeUnitWhere(DescribedPredicate.describe("creates a thread or runs something on one",
          call -> call.getName().endsWith("Async")
              || (call.getTargetOwner().isAssignableTo(Thread.class)
                  && call.getName().matches("<init>|start.*|of.*"))));

  @ArchTest
  static final ArchRule the_test_kit_uses_only_the_api_and_the_running_member = classes()
      .that().resideInAPackage(TEST_KIT)
      .should().onlyDependOnClassesThat(
          resideInAnyPackage("java..", "org.jspecify..", "dev.rollcall", "dev.rollcall.store", "..store.memory",
              "..store.forwarding", "..status", TEST_KIT).or(
                  JavaClass.Predicates.belongToAnyOf(
                      MemberBuilder.class, RunningMember.class, MemberActivity.class, RunningObserver.class)));

  @ArchTest
  static final ArchRule only_the_fdb_store_depends_on_foundationdb = noClasses()
      .that().resideOutsideOfPackage("..store.fdb..")
      .should().dependOnClassesThat().resideInAPackage("com.apple.foundationdb..");

  @ArchTest
  static final ArchRule only_the_metrics_package_depends_on_micrometer = noClasses()
      .that().resideOutsideOfPackage("dev.rollcall.metrics..")
      .should().dependOnClassesThat().resideInAPackage("io.micrometer..");

  @ArchTest
  static final ArchRule no_other_package_depends_on_the_metrics_package = noClasses()
      .that().resideOutsideOfPackage("dev.rollcall.metrics..")
      .should().dependOnClassesThat().resideInAPackage("dev.rollcall.metrics..");

  @ArchTest
  static final ArchRule protocol_steps_use_no_system_clock_or_random_generator = noClasses()
      .that().resideInAnyPackage("dev.rollcall", "..protocol..", "..detector..", "..migration..", "..status..",
          "..doctor..")
      .should().callMethod(System.class, "currentTimeMillis")
      .orShould().callMethod(System.class, "nanoTime")
      .orShould().callMethod(java.time.Instant.class, "now")
      .orShould().dependOnClassesThat().areAssignableTo(Random.class)
      .orShould().dependOnClassesThat().areAssignableTo(SplittableRandom.class)
      .orShould().dependOnClassesThat().areAssignableTo(java.time.Clock.class);

  @ArchTest
  static final ArchRule stores_do_not_depend_on_membership = noClasses()
      .that().resideInAPackage("..store..")
      .should().dependOnClassesThat().resideInAnyPackage(
          "dev.rollcall", "..protocol..", "..detector..", "..migration..", "..runtime..");

  @ArchTest
  static final ArchRule membership_does_not_depend_on_actor_migration = noClasses()
      .that().resideInAnyPackage("dev.rollcall", "..protocol..", "..detector..")
      .should().dependOnClassesThat().resideInAPackage("..migration..");

  @ArchTest
  static final ArchRule the_runtime_uses_every_protocol_action = classes()
      .that().areAssignableTo(GuardedAction.class).and().doNotHaveModifier(JavaModifier.ABSTRACT)
      .should(new ArchCondition<>("be taken by a task of a member") {
        @Override
        public void check(JavaClass action, ConditionEvents events) {
          // One task takes all requested actions, so the API's implementation only has to name such an action.
          String users = action.isAssignableTo(RequestedAction.class) ? RUNTIME : RUNTIME + ".";
          boolean isTaken = action.getDirectDependenciesToSelf().stream()
              .anyMatch(use -> use.getOriginClass().getPackageName().startsWith(users));
          events.add(new SimpleConditionEvent(action, isTaken, "the runtime never takes " + action.getName()));
        }
      });

  @ArchTest
  static final ArchRule package_dependencies_have_no_cycles =
      slices().assignedFrom(new EachPackage()).should().beFreeOfCycles()
          .ignoreDependency(ClusterMember.class, MemberBuilder.class)
          .ignoreDependency(ClusterObserver.class, RunningObserver.class)
          .because("only the entry points of the API may refer to their implementations");

  /** Lists the runtime's layers from bottom to top. Every new runtime package must be added here. */
  @ArchTest
  static final ArchRule runtime_packages_depend_only_on_lower_layers = layers(List.of(
      List.of(".loop", ".ownership"),
      List.of(".dispatch", ".probe"),
      List.of(".core"),
      List.of(".view", ".detect"),
      List.of(".primary", ".actors", ".election", ".observer"),
      List.of(".placement"),
      List.of(".membership"),
      List.of("")));

  /** Builds a rule that lets a package depend on lower layers only, and not on other packages of its own layer. */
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

  /** Makes ArchUnit treat each package as a unit (a slice) that is separate from its subpackages. */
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

  /** See {@link Mutex} for the harm that any other lock can do. */
  @Test
  void the_loop_and_the_timer_share_no_lock_but_a_mutex_with_the_application() throws IOException {
    Pattern otherLock = Pattern.compile(
        "\\bsynchronized\\w*(\\(| \\(| [\\w<>@ .]+\\()|new \\w*(Reentrant\\w*Lock|StampedLock|Blocking(Queue|Deque))");
    List<String> users = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (otherLock.matcher(Files.readString(file)).find()) {
          users.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }
    assertThat(users).containsExactlyInAnyOrder(
        // These are locked only to open or close a store, to bind meters, or after the member has stopped its work.
        "FdbClient", "FdbStore", "MemberGauges", "MembershipMeters",
        // An observer holds no lease, and only the probe thread looks up names.
        "BoundedCache", "PlacementWatches", "Resolver",
        // These belong to the test kit. A link waits on its monitor, and a condition would not retry either.
        "StoreLink", "TestCluster", "TestNode");
  }

  @Test
  void no_file_is_longer_than_500_lines() throws IOException {
    Path root = Path.of("").toAbsolutePath().getParent();
    List<Path> files = LinksTest.sources(root).stream().filter(file -> file.toString().endsWith(".java")).toList();
    assertThat(files).hasSizeGreaterThan(100);
    for (Path file : files) {
      assertThat(Files.readAllLines(file).size()).as("lines of %s", root.relativize(file)).isLessThanOrEqualTo(500);
    }
  }
}
