package dev.rollcall.comparison.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A standalone ZooKeeper server, from the jar on the class path. */
public record ZooKeeperServer(int port, String address, String version) implements Server {
  /**
   * Starts a server with the smallest tickTime that permits the given session timeout, because ZooKeeper rounds session
   * expiry up to a whole tick.
   */
  public static Server start(Processes processes, DelayProxy proxy, Path data, Path log, Duration session)
      throws IOException, InterruptedException {
    int port = Loopback.freePort();
    Path config = Files.write(data.resolve("zoo.cfg"),
        List.of("tickTime=" + session.toMillis() / 20, "dataDir=" + data, "clientPort=" + port,
            "clientPortAddress=" + Loopback.HOST, "admin.enableServer=false", "4lw.commands.whitelist=mntr,srvr"));
    Process process = processes.startLogged(
        Processes.java(List.of("-Xmx256m"), "org.apache.zookeeper.server.ZooKeeperServerMain", config.toString()), log);
    String version = Loopback.awaitReady(process, log,
        () -> Loopback.find("zk_version\\s+([\\d.]+)", Loopback.exchange(port, "mntr")));
    return new ZooKeeperServer(port, Loopback.HOST + ":" + proxy.route(port), "ZooKeeper " + version);
  }

  @Override
  public Counters counters() throws IOException {
    String status = Loopback.exchange(port, "srvr");
    // A standalone server numbers its transactions consecutively.
    return new Counters(Long.parseLong(Loopback.find("Received: (\\d+)", status)),
        Long.parseLong(Loopback.find("Zxid: 0x(\\p{XDigit}+)", status), 16));
  }
}
