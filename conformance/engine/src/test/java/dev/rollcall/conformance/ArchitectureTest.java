package dev.rollcall.conformance;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.Explorer;

/** Enforces the allowed dependencies between the packages of the conformance engine. */
@AnalyzeClasses(packages = "dev.rollcall.conformance", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  private static final String[] TLC = {"tlc2..", "tla2sany..", "pcal..", "tla2tex..", "util", "util.."};

  @ArchTest
  static final ArchRule onlyOnePackageKnowsTlc = noClasses()
      .that().resideOutsideOfPackage("..conformance.tlc..")
      .should().dependOnClassesThat().resideInAnyPackage(TLC);

  @ArchTest
  static final ArchRule only_the_prover_depends_on_z3 = noClasses()
      .that().resideOutsideOfPackage("..conformance.prove..")
      .should().dependOnClassesThat().resideInAPackage("com.microsoft..");

  @ArchTest
  static final ArchRule only_the_symbol_table_declares_z3_symbols = noClasses()
      .that().doNotHaveFullyQualifiedName("dev.rollcall.conformance.prove.smt.Symbols")
      .should()
      .accessTargetWhere(ofZ3("mk(\\w*Const\\w*|\\w*FuncDecl|(Uninterpreted|Enum|Tuple|List|Datatype)Sorts?)"));

  @ArchTest
  static final ArchRule only_one_class_creates_z3_contexts_and_solvers = noClasses()
      .that().doNotHaveFullyQualifiedName("dev.rollcall.conformance.prove.smt.Solvers")
      .should().accessTargetWhere(ofZ3("<init>|mk\\w*Solver|mkOptimize"));

  @ArchTest
  static final ArchRule the_trusted_translation_depends_on_no_other_part_of_the_prover = noClasses()
      .that().resideInAnyPackage("..prove.smt..", "..prove.translate..", "..prove.cover..")
      .should().dependOnClassesThat()
      .haveNameMatching(".*\\.prove\\.(?!(smt|translate|cover)\\.).*");

  @ArchTest
  static final ArchRule proving_does_not_depend_on_inference_or_reporting = noClasses()
      .that().resideInAnyPackage("..conformance.prove", "..prove.search..")
      .should().dependOnClassesThat().resideInAnyPackage("..prove.infer..", "..prove.report..");

  @ArchTest
  static final ArchRule no_package_forms_a_cycle_with_its_parent_or_any_other =
      slices().matching("dev.rollcall.(**)").should().beFreeOfCycles()
          .ignoreDependency(belongToAnyOf(Explorer.class, ClosedExplorer.class), resideInAnyPackage("..explore.*"))
          .because("only the entry points of exploration may call subpackages that use their package");

  @ArchTest
  static final ArchRule each_part_of_a_verification_depends_only_on_earlier_ones =
      layeredArchitecture().consideringOnlyDependenciesInLayers()
          .layer("plan").definedBy("..verify.plan")
          .layer("jobs").definedBy("..verify.jobs")
          .layer("evidence").definedBy("..verify.evidence")
          .layer("answer").definedBy("..verify.answer")
          .whereLayer("plan").mayNotAccessAnyLayer()
          .whereLayer("jobs").mayOnlyAccessLayers("plan")
          .whereLayer("evidence").mayOnlyAccessLayers("plan", "jobs");

  private static DescribedPredicate<JavaAccess<?>> ofZ3(String methods) {
    return DescribedPredicate.describe("the target is a method of Z3's Context that matches " + methods,
        access -> access.getTargetOwner().getName().equals("com.microsoft.z3.Context")
            && access.getName().matches(methods));
  }

  @ArchTest
  static final ArchRule onlyOneClassKnowsJunit = noClasses()
      .that().haveNameNotMatching(".*\\.ConformanceTests.*")
      .should().dependOnClassesThat().haveNameMatching("org\\.(junit|opentest4j)\\..*|.*\\.ConformanceTests.*");

  @ArchTest
  static final ArchRule onlyTheLoaderKnowsDistributedTlc = noClasses()
      .that().resideOutsideOfPackage("..tlc.distributed..")
      .should().dependOnClassesThat().resideInAPackage("..tlc.distributed..");

  @ArchTest
  static final ArchRule annotationsNeedOnlyWhatDrivesThem = noClasses()
      .that().resideInAPackage("..conformance.adopt..")
      .should().dependOnClassesThat(not(resideInAnyPackage("java..", "..conformance.adopt..", "..conformance.explore..",
          "..conformance.replay..", "..conformance.trace..")));

  @ArchTest
  static final ArchRule packagesFormNoCycle =
      slices().matching("dev.rollcall.conformance.(*)..").should().beFreeOfCycles();
}
