package dev.rollcall.runtime.probe;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;

/** A TCP client that sends arbitrary bytes to a probe port. */
final class RawClient implements AutoCloseable {
  private static final int LIMIT_MILLIS = 30_000;

  private final Socket socket;

  RawClient(TcpProbes probes) throws IOException {
    this(probes.address());
  }

  RawClient(String address) throws IOException {
    HostPort at = HostPort.parse(address).orElseThrow();
    socket = new Socket(at.host(), at.port());
    socket.setSoTimeout(LIMIT_MILLIS);
  }

  /** Sends bytes, ignoring a connection that the server has already closed. */
  void send(byte[] bytes) throws IOException {
    try {
      socket.getOutputStream().write(bytes);
    } catch (SocketException e) {
      // Ignore the failed write: the next read detects that the server has closed the connection.
    }
  }

  void disconnect() throws IOException {
    socket.close();
  }

  void shutdownOutput() throws IOException {
    socket.shutdownOutput();
  }

  /** Reads until the server closes the connection, and fails the test on a timeout. */
  byte[] readAll() throws IOException {
    try {
      return socket.getInputStream().readAllBytes();
    } catch (SocketTimeoutException e) {
      throw new AssertionError("the process does not hang up", e);
    } catch (SocketException e) {
      return new byte[0];
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
