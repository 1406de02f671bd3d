package dev.rollcall.tools.simulate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.Election;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that each query of a member is compared with the store. A new method fails here until it is. */
class QueryCheckTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  /** Requests, and the methods whose results do not depend on the store. */
  private static final Set<String> OTHER_METHODS = Set.of("builder", "join", "leave", "resign", "close", "cluster",
      "node", "config", "actors", "election", "lock", "health", "activate", "place", "deactivate", "move", "worker",
      "name", "campaign", "listen", "removeListener", "whileLeading", "openWhileLeading");
  /** For each type of result, one that is wrong at the primary, which also runs an actor and leads an election. */
  private static final Map<String, Object> WRONG = Map.of("boolean", false, "int", 0, "Optional", Optional.empty(),
      "List", List.of(), "SortedMap", new TreeMap<>(), "Duration", Duration.ZERO, "NodeState", NodeState.JOINING,
      "MembershipView", MembershipView.NONE, "CompletableFuture", CompletableFuture.completedFuture(Optional.empty()));

  private final Fleet fleet = new Fleet(Fleet.newStore(), CONFIG, MemberSettings.of(CONFIG), Fleet.Listener.SILENT, 1);

  @AfterEach
  void shutDown() {
    fleet.shutDown();
  }

  private Optional<String> wrongAnswerOf(UnaryOperator<ClusterMember> change) {
    fleet.useBuilds((_, _) -> assembly -> {
      MemberBuild.Started real = MemberActions.STANDARD.start(assembly);
      return new MemberBuild.Started(change.apply(real.api()), real.state(), real.requests());
    });
    fleet.time().allowSleep();
    FleetMember member = fleet.add();
    member.start();
    fleet.time().pass(Duration.ofSeconds(1));
    member.api().actors().activate(ActorId.of("cart"));
    member.api().election("reports").campaign();
    fleet.time().pass(Duration.ofSeconds(1));
    return QueryCheck.findWrongAnswer(fleet.members(), (holds, atMost) -> fleet.passUntil(holds, atMost, atMost));
  }

  @Test
  void right_answers_pass() {
    assertThat(wrongAnswerOf(UnaryOperator.identity())).isEmpty();
  }

  static Stream<Method> queries() {
    return Stream.of(ClusterMember.class, Actors.class, Election.class).flatMap(type -> Stream.of(type.getMethods()))
        .filter(method -> !OTHER_METHODS.contains(method.getName()));
  }

  @ParameterizedTest
  @MethodSource("queries")
  void a_wrong_answer_is_reported_with_its_query(Method query) {
    Optional<String> found = wrongAnswerOf(real -> {
      ClusterMember withActors =
          Builds.replacing(ClusterMember.class, real, "actors", _ -> lying(Actors.class, real.actors(), query));
      ClusterMember withElections = Builds.replacing(ClusterMember.class, withActors, "election",
          name -> lying(Election.class, real.election((String) name[0]), query));
      return lying(ClusterMember.class, withElections, query);
    });

    assertThat(found.orElseThrow()).startsWith("at rest, ").contains(query.getName() + "(", " of n1 is ");
  }

  private static <T> T lying(Class<T> type, T real, Method query) {
    return Builds.replacing(type, real, query::equals, _ -> WRONG.get(query.getReturnType().getSimpleName()));
  }

  static Stream<Map.Entry<String, Object>> wrongHealth() {
    return Map.<String, Object>of("state", NodeState.JOINING, "leaseLeft", Duration.ZERO, "storeReachable", false,
        "settled", false, "storeThrottled", true,
        "complaints", List.of(new Complaint(Complaint.Code.STORE_SLOW, "long ago"))).entrySet().stream();
  }

  @ParameterizedTest
  @MethodSource("wrongHealth")
  void wrong_health_is_reported_with_its_component(Map.Entry<String, Object> wrong) {
    Optional<String> found = wrongAnswerOf(real -> Builds.replacing(ClusterMember.class, real, "health",
        _ -> Builds.with(real.health(), wrong.getKey(), wrong.getValue())));

    assertThat(found.orElseThrow()).startsWith("at rest, health()." + wrong.getKey() + "()");
  }

  @Test
  void a_member_that_has_left_no_longer_reports_its_pause() {
    FleetMember member = fleet.add();
    member.start();
    fleet.time().pass(Duration.ofSeconds(1));
    member.pause();
    fleet.time().pass(CONFIG.leaseDuration());
    member.resume();
    fleet.time().pass(Duration.ofSeconds(1));
    assertThat(member.api().health().complainsOf(Complaint.Code.PAUSED)).isTrue();

    Fleets.await(fleet, "the leave", member.leave()::isDone, Duration.ofSeconds(1));

    assertThat(member.api().health().complaints()).isEmpty();
  }
}
