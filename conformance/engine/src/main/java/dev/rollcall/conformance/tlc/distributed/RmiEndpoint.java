package dev.rollcall.conformance.tlc.distributed;

import dev.rollcall.conformance.tlc.Distributed.ClusterException;
import java.io.IOException;
import java.io.Serializable;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.rmi.NoSuchObjectException;
import java.rmi.Remote;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIClientSocketFactory;
import java.rmi.server.RMIServerSocketFactory;
import java.rmi.server.UnicastRemoteObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Exports all remote objects of a process on a single address and port. Used by one thread, except that RMI calls the
 * socket factory.
 */
final class RmiEndpoint implements RMIServerSocketFactory, AutoCloseable {
  private static final String RMI_HOST = "java.rmi.server.hostname";

  private final String host;
  private final int wanted;
  private final InetAddress address;
  private final List<Remote> exported = new ArrayList<>();
  private volatile ServerSocket socket;

  /**
   * @param port the port to listen on, or 0 for any free port
   * @throws ClusterException if the host cannot be resolved
   */
  RmiEndpoint(String host, int port) {
    this.host = host;
    this.wanted = port;
    try {
      this.address = InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new ClusterException("unknown host " + host);
    }
    // Set RMI's host name to avoid a needless and possibly slow lookup of this machine's name.
    if (System.getProperty(RMI_HOST) == null) {
      System.setProperty(RMI_HOST, host);
    }
  }

  /** Returns the bound port. Valid only after an object has been exported. */
  int port() {
    return socket.getLocalPort();
  }

  /** Returns {@code host:port} in URI syntax. */
  String name() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port();
  }

  /** Exports an object, so that RMI passes it to other processes as a stub. */
  void export(Remote object) {
    listen(() -> UnicastRemoteObject.exportObject(object, wanted, new Dialer(host), this));
    exported.add(object);
  }

  void export(Remote object, String name) {
    Registry registry = listen(() -> LocateRegistry.createRegistry(wanted, new Dialer(host), this));
    exported.add(registry);
    export(object);
    listen(() -> {
      registry.rebind(name, object);
      return null;
    });
  }

  private <T> T listen(Callable<T> attempt) {
    try {
      return attempt.call();
    } catch (Exception e) {
      if (e.getCause() instanceof BindException) {
        String in = e.getCause().getMessage().contains("in use") ? " is in use; choose another with --port"
            : " cannot be listened on (" + e.getCause().getMessage() + "); is it an address of this machine?";
        throw new ClusterException("port " + wanted + " of " + host + in);
      }
      throw new ClusterException("cannot listen on port " + wanted + " of " + host + ": " + e.getMessage());
    }
  }

  @Override
  public ServerSocket createServerSocket(int port) throws IOException {
    socket = new ServerSocket(port, 0, address);
    return socket;
  }

  @Override
  public void close() {
    for (Remote object : exported) {
      try {
        UnicastRemoteObject.unexportObject(object, true);
      } catch (NoSuchObjectException e) {
        // The object is already unexported.
      }
    }
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      // A failure to close the socket does not affect the run's result.
    }
  }

  /** Connects to a process at its configured address, instead of the host name that RMI would advertise. */
  record Dialer(String host) implements RMIClientSocketFactory, Serializable {
    private static final int CONNECT_MILLIS = 10_000;

    @Override
    public Socket createSocket(String ignored, int port) throws IOException {
      Socket socket = new Socket();
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
      return socket;
    }
  }
}
