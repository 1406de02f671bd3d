package dev.rollcall.conformance.explore;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.rollcall.conformance.replay.DivergenceReport;

/** Enforces the explorer's package dependencies, so that the code that checks steps can be reviewed in isolation. */
@AnalyzeClasses(packages = "dev.rollcall.conformance.explore", importOptions = ImportOption.DoNotIncludeTests.class)
class ExploreArchitectureTest {
  @ArchTest
  static final ArchRule the_comparison_does_not_depend_on_search_mutants_or_reporting = noClasses()
      .that().resideInAPackage("..explore.compare")
      .should().dependOnClassesThat().resideInAnyPackage("..search", "..mutant", "..counterexample", "..report..")
      .orShould().dependOnClassesThat(belongToAnyOf(DivergenceReport.class));

  @ArchTest
  static final ArchRule graph_algorithms_depend_only_on_the_jdk = classes()
      .that().resideInAPackage("..explore.graph")
      .should().onlyDependOnClassesThat().resideInAnyPackage("java..", "..explore.graph");

  @ArchTest
  static final ArchRule subpackages_do_not_depend_on_the_entry_points = noClasses()
      .that().resideInAPackage("..explore.*")
      .should().dependOnClassesThat(belongToAnyOf(Explorer.class, ClosedExplorer.class));

  @ArchTest
  static final ArchRule adapter_interfaces_options_and_results_do_not_depend_on_subpackages = noClasses()
      .that().resideInAPackage("..explore").and().doNotBelongToAnyOf(Explorer.class, ClosedExplorer.class)
      .should().dependOnClassesThat().resideInAPackage("..explore.*");
}
