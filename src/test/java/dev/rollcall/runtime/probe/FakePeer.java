package dev.rollcall.runtime.probe;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake probe server that accepts connections sequentially and passes each to a handler from the test. */
final class FakePeer implements AutoCloseable {
  private static final int BACKLOG = 600;

  private final ServerSocket server = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
  private final List<Socket> accepted = new CopyOnWriteArrayList<>();
  private final ConnectionHandler handler;
  private final Thread thread = new Thread(this::run, "fake-peer");

  interface ConnectionHandler {
    void handle(Socket connection) throws IOException, FrameRefusedException;
  }

  FakePeer(ConnectionHandler handler) throws IOException {
    this.handler = handler;
    thread.start();
  }

  /** Returns a peer that accepts connections and never answers. */
  static FakePeer silent() throws IOException {
    return new FakePeer(connection -> {});
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  int connections() {
    return accepted.size();
  }

  private void run() {
    while (!server.isClosed()) {
      try {
        Socket connection = server.accept();
        accepted.add(connection);
        handler.handle(connection);
      } catch (IOException | FrameRefusedException e) {
        // Ignore the error: the prober disconnected, or the server was closed and the loop ends.
      }
    }
  }

  /** Reads the bytes of the next frame without verifying its MAC. */
  static byte[] readFrame(Socket connection) throws IOException, FrameRefusedException {
    DataInputStream in = new DataInputStream(connection.getInputStream());
    byte[] header = new byte[FrameCodec.HEADER_BYTES];
    in.readFully(header);
    byte[] frame = Arrays.copyOf(header, FrameCodec.lengthOf(ByteBuffer.wrap(header)));
    in.readFully(frame, header.length, frame.length - header.length);
    return frame;
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket connection : accepted) {
      connection.close();
    }
  }
}
