package dev.rollcall.tools.lab;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks the package dependencies of the tool modules. */
@AnalyzeClasses(packages = "dev.rollcall.tools",
    importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.WithoutTestJars.class})
class ArchitectureTest {
  private static final String[] OPERATOR = {"..tools.cli..", "..tools.operate.."};
  private static final String[] MAPPINGS =
      {"..tools.membership..", "..tools.migration..", "..tools.timing..", "..tools.ownership..", "..tools.locks..",
          "..tools.harness..", "..tools.faults..", "..tools.conflicts..", "..tools.footprints..", "..tools.effects..",
          "..tools.mutants.."};
  private static final String[] LAB = {"..tools.lab..", "..tools.simulate..", "..tools.interleave..",
      "..tools.history..", "..tools.bench..", "..tools.demo.."};

  @ArchTest
  static final ArchRule the_tools_use_tlc_and_z3_only_through_the_engine = noClasses()
      .should().dependOnClassesThat()
      .resideInAnyPackage("tlc2..", "tla2sany..", "pcal..", "tla2tex..", "util", "util..", "com.microsoft.z3..");

  @ArchTest
  static final ArchRule operator_commands_depend_on_neither_the_engine_nor_other_tools = noClasses()
      .that().resideInAnyPackage(OPERATOR)
      .should().dependOnClassesThat(resideInAnyPackage("dev.rollcall.conformance..", "dev.rollcall.tools..")
          .and(resideOutsideOfPackages(OPERATOR)));

  @ArchTest
  static final ArchRule no_other_module_depends_on_the_laboratory = noClasses()
      .that().resideOutsideOfPackages(LAB).should().dependOnClassesThat().resideInAnyPackage(LAB);

  @ArchTest
  static final ArchRule mappings_to_the_specification_do_not_depend_on_the_command_line = noClasses()
      .that().resideInAnyPackage(MAPPINGS)
      .should().dependOnClassesThat().resideInAnyPackage("picocli..", "..tools.cli..", "..tools.workspace..");

  @ArchTest
  static final ArchRule packages_form_no_cycle =
      slices().matching("dev.rollcall.tools.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule each_layer_of_the_simulator_knows_only_those_below_it = layeredArchitecture()
      .consideringOnlyDependenciesInLayers()
      .layer("commands").definedBy("..tools.simulate")
      .layer("scenarios").definedBy("..tools.simulate.scenario..")
      .layer("schedules").definedBy("..tools.simulate.schedule..")
      .layer("cluster").definedBy("..tools.simulate.cluster..")
      .whereLayer("commands").mayNotBeAccessedByAnyLayer()
      .whereLayer("scenarios").mayOnlyBeAccessedByLayers("commands")
      .whereLayer("schedules").mayOnlyBeAccessedByLayers("commands", "scenarios");

  static final class WithoutTestJars implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar");
    }
  }
}
