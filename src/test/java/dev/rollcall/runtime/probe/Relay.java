package dev.rollcall.runtime.probe;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A TCP proxy that forwards bytes in both directions, and discards them while the link is cut. */
final class Relay implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final HostPort to;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile boolean cut;

  Relay(String to) throws IOException {
    this.to = HostPort.parse(to).orElseThrow();
    new Thread(this::accept, "relay").start();
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  void cut() {
    cut = true;
  }

  void heal() {
    cut = false;
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket here = server.accept();
        Socket there = new Socket(to.host(), to.port());
        sockets.addAll(List.of(here, there));
        new Thread(() -> carry(here, there), "relay-there").start();
        new Thread(() -> carry(there, here), "relay-back").start();
      } catch (IOException e) {
        // The relay was closed or the target is down, so there is nothing to forward.
      }
    }
  }

  private void carry(Socket from, Socket into) {
    byte[] bytes = new byte[1024];
    try (from; into) {
      for (int count = from.getInputStream().read(bytes); count > 0; count = from.getInputStream().read(bytes)) {
        if (!cut) {
          into.getOutputStream().write(bytes, 0, count);
        }
      }
    } catch (IOException e) {
      // One side disconnected; closing both sockets propagates that to the other.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
