package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker;
import dev.rollcall.Complaint;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.RecordingLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the cause of an actor's failures can be found throughout its backoff. Runs in virtual time. */
class FailureCausesTest {
  private static final ActorId SHARD = ActorId.of("shard");
  private static final Duration TIMEOUT = ManualMember.CONFIG.failureTimeout();

  private final Hosts cluster = new Hosts();
  private final RecordingLogger log = new RecordingLogger();
  private ActorFactory factory = throwing("no index");

  private static ActorFactory throwing(String message) {
    return (actor, fence) -> {
      throw new IOException(message);
    };
  }

  private ManualMember host(String id) {
    return cluster.join(new ManualMember(id, cluster.link, log,
        all -> Environments.withFactory(all, (actor, fence) -> factory.open(actor, fence))));
  }

  /** Returns the primary's issue, and not the one that a host reports for a failure timeout. */
  private static String issueOf(ManualMember primary) {
    return primary.driver().health().complaints().stream().map(Complaint::text)
        .filter(text -> text.startsWith("actors cannot be started")).collect(Collectors.joining());
  }

  /** Places the shard, and returns the issues that the primary reports from the third to the sixth minute. */
  private Set<String> issuesDuringBackoff(ManualMember primary) {
    primary.driver().actors().place(SHARD);
    cluster.pass(Duration.ofMinutes(2));
    Set<String> issues = new TreeSet<>();
    for (int i = 0; i < 48; i++) {
      issues.add(issueOf(primary));
      cluster.pass(Duration.ofSeconds(5));
    }
    return issues;
  }

  @Test
  @Tag("slow")
  void the_primary_names_the_exception_of_a_factory_while_the_actor_moves_between_hosts() {
    ManualMember n1 = host("n1");
    ManualMember n2 = host("n2");

    assertThat(issuesDuringBackoff(n1))
        .allMatch(text -> text.endsWith("the actor factory threw: java.io.IOException: no index"))
        .anyMatch(text -> text.contains("last on n1, where"))
        .anyMatch(text -> text.contains("last on n2 (see its log); earlier on n1"));
    assertThat(n2.driver().health().isHealthy()).as("a host between two attempts").isTrue();
  }

  @Test
  void the_primary_names_the_exception_of_a_listener() {
    assertThat(issuesDuringBackoff(cluster.joinBroken("n1")))
        .allMatch(text -> text.endsWith("the actor factory threw: java.lang.IllegalStateException: injected failure"));
  }

  @Test
  @Tag("slow")
  void the_primary_names_the_exception_of_a_worker_that_fails_after_its_start() {
    factory = (actor, fence) -> new ActorWorker() {
      @Override
      public void close(CloseReason reason) {}

      @Override
      public CompletionStage<?> completion() {
        return CompletableFuture.failedFuture(new IOException("disk full"));
      }
    };

    assertThat(issuesDuringBackoff(host("n1")))
        .allMatch(text -> text.endsWith("the worker failed: java.io.IOException: disk full"));
  }

  @Test
  void the_primary_names_a_start_timeout_even_after_the_start_has_returned() {
    Queue<Runnable> opens = new ArrayDeque<>();
    ActorFactory slow = (actor, fence) -> {
      cluster.pass(Duration.ofSeconds(2));
      return () -> {};
    };
    ManualMember n1 = cluster.join(new ManualMember("n1", cluster.link, log, all -> Environments.withActors(
        Environments.withFactory(all, slow, opens::add, Runnable::run), List.of(SHARD),
        Optional.of(Duration.ofSeconds(1)))));

    for (int i = 0; i < 5; i++) {
      cluster.until(() -> !opens.isEmpty());
      opens.remove().run();
    }
    cluster.pass(TIMEOUT);

    assertThat(issueOf(n1)).contains("the start was given up", "startTimeout");
  }

  @Test
  @Tag("slow")
  void a_primary_that_hosts_no_actors_names_the_host_whose_log_has_each_actor() {
    ManualMember n1 = cluster.join("n1", Hosting.NONE);
    host("n2");
    n1.driver().actors().place(ActorId.of("other"));

    assertThat(issuesDuringBackoff(n1)).allMatch(text -> text.endsWith("last on n2 (see its log)"));
    assertThat(log.warnings("actor not started")).hasSize(2).anyMatch(line -> line.contains("actor=shard "))
        .anyMatch(line -> line.contains("actor=other "));
  }

  @Test
  void the_cause_follows_the_latest_attempt_and_goes_when_the_actor_starts() {
    ManualMember n1 = host("n1");
    n1.driver().actors().place(SHARD);
    cluster.until(() -> issueOf(n1).endsWith("no index"));
    factory = throwing("no licence");
    cluster.until(() -> issueOf(n1).endsWith("no licence"));

    factory = (actor, fence) -> () -> {};
    cluster.until(() -> cluster.running() == 1);
    cluster.pass(Hosts.POLL.multipliedBy(2));

    assertThat(issueOf(n1)).doesNotContain("no licence");
    cluster.pass(TIMEOUT);
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void only_the_latest_failures_are_remembered() {
    FailureCauses causes = new FailureCauses();
    for (int i = 0; i < FailureCauses.CAPACITY; i++) {
      causes.remember(SHARD, "again");
      causes.remember(ActorId.of("other" + i), "once");
    }

    assertThat(causes.of(SHARD)).contains("again");
    assertThat(causes.of(ActorId.of("other0"))).isEmpty();
    assertThat(causes.of(ActorId.of("other1"))).contains("once");
  }
}
