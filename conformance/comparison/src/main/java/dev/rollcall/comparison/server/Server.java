package dev.rollcall.comparison.server;

import java.io.IOException;

/** The storage server of one product: a single process on a free port of 127.0.0.1. {@link Processes} stops it. */
public interface Server {
  /** Returns the client's connection string: an address, a URL or the path of a cluster file. */
  String address();

  /** Returns the product's name and version. */
  String version();

  /** Returns the server's work since it started. */
  Counters counters() throws IOException, InterruptedException;

  /**
   * A reading of a server's counters.
   *
   * @param requests the requests received. For FoundationDB: read versions, reads and commits
   * @param commits the writes committed: transactions in FoundationDB and ZooKeeper, and Raft proposals in etcd
   */
  record Counters(long requests, long commits) {}
}
