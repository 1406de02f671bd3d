package dev.rollcall.comparison.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** An etcd cluster of one member, with default settings. */
public record EtcdServer(int port, String address, String version) implements Server {
  /** Starts a server, and waits until it answers. */
  public static Server start(Processes processes, DelayProxy proxy, Programs programs, Path data, Path log)
      throws IOException, InterruptedException {
    int port = Loopback.freePort();
    String peerUrl = url(Loopback.freePort());
    Process process = processes.startLogged(List.of(programs.etcd(), "--data-dir", data.resolve("etcd").toString(),
        "--listen-client-urls", url(port), "--advertise-client-urls", url(port), "--listen-peer-urls", peerUrl,
        "--initial-advertise-peer-urls", peerUrl, "--initial-cluster", "default=" + peerUrl), log);
    String version = Loopback.awaitReady(process, log,
        () -> Loopback.find("\"etcdserver\":\"([^\"]+)\"", get(port, "/version")));
    return new EtcdServer(port, url(proxy.route(port)), "etcd " + version);
  }

  @Override
  public Counters counters() throws IOException {
    String metrics = get(port, "/metrics");
    return new Counters(
        sum(metrics, "grpc_server_msg_received_total"), sum(metrics, "etcd_server_proposals_committed_total"));
  }

  private static long sum(String metrics, String name) throws IOException {
    return metrics.lines().filter(line -> line.startsWith(name))
        .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))).reduce(Long::sum)
        .orElseThrow(() -> new IOException("etcd has no metric " + name));
  }

  private static String url(int port) {
    return "http://" + Loopback.HOST + ":" + port;
  }

  /** Sends a GET request with HTTP/1.0, so that the response is not chunked. */
  private static String get(int port, String path) throws IOException {
    return Loopback.exchange(port, "GET " + path + " HTTP/1.0\r\nHost: " + Loopback.HOST + "\r\n\r\n");
  }
}
