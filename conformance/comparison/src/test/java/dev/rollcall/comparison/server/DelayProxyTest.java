package dev.rollcall.comparison.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DelayProxyTest {
  private static final int TIMEOUT_MILLIS = 30_000;

  private final DelayProxy proxy = new DelayProxy();
  private final ServerSocket listener;

  DelayProxyTest() throws IOException {
    listener = new ServerSocket(0, 0, Loopback.address());
    listener.setSoTimeout(TIMEOUT_MILLIS);
  }

  @AfterEach
  void close() throws IOException {
    proxy.close();
    listener.close();
  }

  private Socket connect(int port) throws IOException {
    return configured(new Socket(Loopback.address(), port));
  }

  private static Socket configured(Socket socket) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  private static Duration send(Socket from, Socket to) throws IOException {
    long start = System.nanoTime();
    from.getOutputStream().write(7);
    assertThat(to.getInputStream().read()).isEqualTo(7);
    return Duration.ofNanos(System.nanoTime() - start);
  }

  @Test
  void without_a_delay_clients_bypass_the_proxy() throws IOException {
    assertThat(proxy.route(listener.getLocalPort())).isEqualTo(listener.getLocalPort());
  }

  @Test
  void each_direction_is_delayed_by_half_of_the_current_round_trip_time() throws IOException {
    proxy.setRoundTrip(Duration.ofMillis(2));
    try (Socket client = connect(proxy.route(listener.getLocalPort())); Socket server = configured(listener.accept())) {
      assertThat(send(client, server)).isGreaterThanOrEqualTo(Duration.ofMillis(1));
      proxy.setRoundTrip(Duration.ofMillis(200));
      assertThat(send(client, server)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
      assertThat(send(server, client)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
    }
  }

  @Test
  void the_proxy_delivers_all_bytes_in_order_even_if_its_delay_is_reduced_and_the_client_disconnects()
      throws Exception {
    proxy.setRoundTrip(Duration.ofMillis(200));
    byte[] sent = new byte[100];
    try (Socket client = connect(proxy.route(listener.getLocalPort()))) {
      for (int i = 0; i < sent.length; i++) {
        sent[i] = (byte) i;
        client.getOutputStream().write(i);
        Thread.sleep(1);
        proxy.setRoundTrip(Duration.ofMillis(i < 20 ? 200 : 20));
      }
    }
    try (Socket server = configured(listener.accept())) {
      assertThat(server.getInputStream().readAllBytes()).isEqualTo(sent);
    }
  }

  @Test
  void clients_are_disconnected_if_the_server_is_not_listening() throws IOException {
    proxy.setRoundTrip(Duration.ofMillis(2));
    int port = proxy.route(Loopback.freePort());
    for (int attempt = 0; attempt < 2; attempt++) {
      try (Socket client = connect(port)) {
        assertThat(client.getInputStream().read()).isEqualTo(-1);
      }
    }
  }
}
