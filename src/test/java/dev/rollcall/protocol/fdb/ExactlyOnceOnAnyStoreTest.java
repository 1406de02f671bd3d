package dev.rollcall.protocol.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Seeds;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.ChildJvm;
import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that every action is applied exactly once despite random conflicts, outages and unknown outcomes. On
 * FoundationDB, the client's fault injection produces these errors in a separate process.
 */
@FdbCluster.OrEmbedded
@Tag("slow")
class ExactlyOnceOnAnyStoreTest {
  private static final Map<String, String> ERRORS_AT_RANDOM = Map.of(
      "FDB_NETWORK_OPTION_CLIENT_BUGGIFY_ENABLE", "",
      "FDB_NETWORK_OPTION_CLIENT_BUGGIFY_SECTION_ACTIVATED_PROBABILITY", "100",
      "FDB_NETWORK_OPTION_CLIENT_BUGGIFY_SECTION_FIRED_PROBABILITY", "25");

  private static final List<Fault> FAULTS = List.of(
      Fault.UNAVAILABLE, Fault.CONFLICT, Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED);

  private final FdbCluster.Place place;

  ExactlyOnceOnAnyStoreTest(FdbCluster.Place place) {
    this.place = place;
  }

  private List<String> runs(long seed) throws InterruptedException {
    if (place == FdbCluster.Place.EMBEDDED) {
      Random random = new Random(seed);
      Store failing = new ScriptedStore(place.open(),
          transaction -> random.nextInt(4) == 0 ? FAULTS.get(random.nextInt(FAULTS.size())) : Fault.NONE);
      return ExactlyOnceRun.on(failing, seed);
    }
    try (ChildJvm child = ChildJvm.start(
        ExactlyOnceRun.class, ERRORS_AT_RANDOM, FdbCluster.freshPrefix().toUtf8(), Long.toString(seed))) {
      return child.finish();
    }
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void actions_are_applied_exactly_once_despite_unknown_outcomes(long seed) throws Exception {
    String repeat = Seeds.announce("exactlyOnce", seed);
    List<String> output = runs(seed);
    System.out.println("exactlyOnce: " + output);
    assertThat(number("performed ", output)).as(repeat).isPositive();
    assertThat(number("unknown ", output)).as(repeat).isPositive();
  }

  private static int number(String name, List<String> output) {
    return output.stream().filter(line -> line.startsWith(name)).findFirst()
        .map(line -> Integer.parseInt(line.substring(name.length()))).orElseThrow();
  }
}
