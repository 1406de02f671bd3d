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
 * Where a process can be called: one port, on one address, for all that it exports. Used by one thread, but for
 * the socket, which RMI asks for.
 */
final class RmiEndpoint implements RMIServerSocketFactory, AutoCloseable {
  private static final String RMI_HOST = "java.rmi.server.hostname";

  private final String host;
  private final int wanted;
  private final InetAddress address;
  private final List<Remote> exported = new ArrayList<>();
  private volatile ServerSocket socket;

  /**
   * @param port 0 for any that is free
   * @throws ClusterException if the host has no address
   */
  RmiEndpoint(String host, int port) {
    this.host = host;
    this.wanted = port;
    try {
      this.address = InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new ClusterException("unknown host " + host);
    }
    // Otherwise RMI looks up the name of this machine, to no use and perhaps at length.
    if (System.getProperty(RMI_HOST) == null) {
      System.setProperty(RMI_HOST, host);
    }
  }

  /** The port, once something is exported. */
  int port() {
    return socket.getLocalPort();
  }

  /** Host and port, as in a URI. */
  String name() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port();
  }

  /** Lets the object be called from elsewhere; where it is passed there, what arrives calls it. */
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
        // It is as it should be.
      }
    }
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      // Nothing depends on it.
    }
  }

  /**
   * Calls a process at the address under which it was started. RMI by itself would hand out what this machine takes for
   * its name.
   */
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
