package example;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberHealth;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.metrics.MembershipMeters;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.fdb.FdbStore;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** One process of the service: a member with its {@link Shard shards} and {@link Reports}, and HTTP endpoints. */
public final class Service implements AutoCloseable {
  private final HttpServer server;
  private final ClusterMember member;
  private final Reports reports;

  public static void main(String[] args) throws IOException {
    Store store = FdbStore.open(FdbOptions.DEFAULT);
    Service service = new Service(store, System.getenv());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      service.close(); // Leaves the cluster, which needs the store.
      store.close();
    }));
  }

  /** @param environment the variables that the README lists */
  Service(Store store, Map<String, String> environment) throws IOException {
    int port = Integer.parseInt(environment.getOrDefault("PORT", "8080"));
    server = HttpServer.create(new InetSocketAddress(port), 0);
    server.setExecutor(Executors.newCachedThreadPool()); // A slow client must not delay the probes.

    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    MembershipMeters meters = new MembershipMeters();
    meters.bindTo(registry);
    MembershipConfig config = MembershipConfig.builder()
        .leaseDuration(Duration.parse(environment.getOrDefault("LEASE", "PT10S"))).build();
    NodeId node = NodeId.of(Objects.requireNonNull(environment.get("NODE"), "NODE is not set"));
    String cluster = environment.getOrDefault("CLUSTER", "orders");
    member = ClusterMember.builder(cluster, node, store)
        .address(environment.getOrDefault("ADDRESS", "localhost:" + port))
        .config(config)
        .settings(MemberSettings.of(config).withDrainTimeout(Duration.ofSeconds(15))) // See kubernetes.yaml.
        .requiredActors(Shard.ALL)
        .actorFactory((shard, fence) -> new Shard(store, cluster, shard, fence))
        .metrics(meters)
        .start();
    reports = new Reports(member, store);

    serve("/live", () -> !member.health().needsRestart(), () -> "");
    serve("/ready", () -> member.health().isReady(), () -> "");
    serve("/status", () -> true, this::status);
    serve("/metrics", () -> true, registry::scrape);
    Shard.ALL.forEach(shard -> route("/shards/" + shard, exchange -> serveShard(exchange, shard)));
    server.start(); // Its thread keeps the process running.
    member.join(); // Does not wait: /ready shows when the member has joined, and /status why it has not.
  }

  /** Adds an endpoint that responds with 200 if the condition holds, and otherwise with 503. */
  private void serve(String path, BooleanSupplier condition, Supplier<String> text) {
    route(path, exchange -> respond(exchange, condition.getAsBoolean() ? 200 : 503, text.get()));
  }

  /** Handles exactly this path. The server matches prefixes, so it would send shard-12 to shard-1. */
  private void route(String path, HttpHandler handler) {
    server.createContext(path, exchange -> {
      if (exchange.getRequestURI().getPath().equals(path)) {
        handler.handle(exchange);
      } else {
        respond(exchange, 404, "not found\n");
      }
    });
  }

  /**
   * Serves an HTTP request from the shard's worker, and waits for the worker if it is still starting. A client that
   * gets a 503 should try another host.
   */
  private void serveShard(HttpExchange exchange, ActorId shard) throws IOException {
    try {
      Shard worker = member.actors().worker(shard, Shard.class).orTimeout(5, TimeUnit.SECONDS).join();
      respond(exchange, 200, worker.rounds() + " rounds\n");
    } catch (CompletionException e) {
      respond(exchange, 503, e.getCause() + "\n");
    }
  }

  private static void respond(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
    exchange.sendResponseHeaders(status, body.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(body);
    }
  }

  private String status() {
    MemberHealth health = member.health();
    return """
        node: %s, %s
        members: %s
        primary: %s
        shards here: %s
        writes the reports: %s
        complaints: %s
        """.formatted(member.node(), health.state(), member.view().members(),
        member.primary().map(primary -> primary.node().value()).orElse("none"),
        member.actors().running().keySet(), reports.areWrittenHere(), health.complaints());
  }

  int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    member.close(); // Leaves the cluster first. Meanwhile, /ready responds with 503.
    server.stop(0);
  }
}
