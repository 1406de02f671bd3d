package dev.rollcall.tools.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a command refuses what it would ignore, before it starts any work. */
class IgnoredOptionsTest {
  private static void assertRefused(String line, String message) {
    String[] arguments = Stream.of(line.split(" +")).map(word -> switch (word) {
      case "TLA" -> "--spec=../../tla";
      case "NONE" -> "--spec=nowhere"; // Without its refusal, the command then fails at once.
      case "MODULE" -> "--spec=../examples/Lock.tla";
      default -> word;
    }).toArray(String[]::new);
    CommandRun run = CommandRun.of(arguments);
    assertThat(run.err()).startsWith("error: " + message);
    assertThat(run.out()).isEmpty();
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      verify NONE                               | --minutes 1          | without --deep
      verify NONE                               | --max-states 10      | without --spec FILE.tla
      verify NONE --deep                        | --store memory       | with --deep
      verify NONE --deep                        | --every-transition   | with --deep
      verify NONE --deep                        | --seed 2             | with --deep
      verify NONE --deep                        | --traces traces      | with --deep
      verify MODULE                             | --store memory       | with --spec FILE.tla
      verify MODULE                             | --every-transition   | with --spec FILE.tla
      verify MODULE                             | --seed 2             | with --spec FILE.tla
      verify MODULE                             | --traces traces      | with --spec FILE.tla
      verify --list                             | --accept             | with --list
      verify --list                             | --quick              | with --list
      prove TLA --list                          | --infer              | with --list
      prove NONE                                | --traces traces      | on prove
      diff HEAD NONE                            | --traces traces      | on diff
      benchmark NONE                            | --traces traces      | on benchmark
      benchmark TLA --list                      | --rounds 1           | with --list
      mutants TLA --list                        | --pin                | with --list
      mutants NONE --pin                        | --prove              | with --pin
      mutants NONE --pin                        | --in both            | with --pin
      mutants NONE --prove                      | --in production      | with --prove
      mutants TLA *.vacant --in spec            | --replay traces      | without a mutant
      mutants TLA *.vacant --prove              | --traces traces      | without a mutant
      demo --list                               | --storm              | with --list
      demo --fast                               | --speed 2            | with --fast
      simulate --schedule a.json                | --faults NodeCrash=1 | with --schedule
      simulate --schedule a.json                | --nodes 3            | with --schedule
      simulate --schedule a.json                | --lasts 1m           | with --schedule
      simulate --seeds 1                        | --uniform            | without --minutes
      simulate --scenario all                   | --nodes 3            | with --scenario
      interleave --replay 0:1                   | --calls 1            | with --replay
      interleave --replay 0:1                   | --deviations 1       | with --replay
      interleave --replay 0:1                   | --stalls 1           | with --replay
      interleave --replay 0:1                   | --seeds 1            | with --replay
      scale --elections 1                       | --members 10,20      | with --elections
      scale --elections 1                       | --idle-seconds 1     | with --elections
      status --cluster a --prefix x             | --interval 1s        | without --watch
      doctor --cluster a --prefix x             | --yes                | without --remove
      journal --cluster a --prefix x --snapshot | --limit 1            | with --snapshot
      journal --cluster a --prefix x --snapshot | --after 00           | with --snapshot
      """)
  void an_option_without_effect_is_refused(String command, String option, String situation) {
    assertRefused(command + " " + option, option.split(" ", 2)[0] + " has no effect " + situation);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      verify --list Quick                              | --list prints all names and runs nothing
      mutants TLA *.vacant Typo                        | no mutant is named Typo
      mutants TLA *.vacant Settlement.never --in spec  | Settlement.never names no mutant of the spec
      recover --histories 2 --nodes 3..5               | --histories 2 does not reach every value of --nodes
      recover --histories 3 --nodes 3..5 --probes both | --histories 3 does not reach every value of --probes
      recover --histories 6 --nodes 3..5 --votes 1,2   | --histories 6 does not reach every value of --votes
      """)
  void a_name_or_value_that_the_run_would_leave_out_is_refused(String line, String message) {
    assertRefused(line, message);
  }
}
