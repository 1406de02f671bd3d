package dev.rollcall.comparison.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ports of 127.0.0.1, the only address that a run listens on or connects to. */
final class Loopback {
  static final String HOST = "127.0.0.1";
  private static final int READ_TIMEOUT_MILLIS = 30_000;
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  /** The ports already handed out. The OS may offer a port again until its server has bound it. */
  private static final Set<Integer> CHOSEN = ConcurrentHashMap.newKeySet();

  private Loopback() {}

  /** Unlike {@link InetAddress#getLoopbackAddress()}, this is never the IPv6 address. */
  static InetAddress address() throws IOException {
    return InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
  }

  static int freePort() throws IOException {
    while (true) {
      try (ServerSocket socket = new ServerSocket(0, 1, address())) {
        if (CHOSEN.add(socket.getLocalPort())) {
          return socket.getLocalPort();
        }
      }
    }
  }

  /** Sends a request, and returns all that the server sends until it closes the connection. */
  static String exchange(int port, String request) throws IOException {
    try (Socket socket = new Socket(address(), port)) {
      socket.setSoTimeout(READ_TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** A request that throws until the server is ready. */
  interface Probe {
    String send() throws IOException, InterruptedException;
  }

  /** Repeats the probe until it succeeds, and returns its answer. */
  static String awaitReady(Process server, Path log, Probe probe) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (true) {
      Thread.sleep(200);
      if (!server.isAlive()) {
        throw new IOException("a server exited with " + server.exitValue() + " while starting; see " + log);
      }
      try {
        return probe.send();
      } catch (IOException e) {
        if (System.nanoTime() - start > START_TIMEOUT.toNanos()) {
          throw new IOException("a server did not become ready (" + e.getMessage() + "); see " + log, e);
        }
      }
    }
  }

  /** Returns the first group of the pattern in a server's answer. */
  static String find(String pattern, String answer) throws IOException {
    Matcher matcher = Pattern.compile(pattern).matcher(answer);
    if (!matcher.find()) {
      throw new IOException("the server's answer does not contain " + pattern);
    }
    return matcher.group(1);
  }
}
