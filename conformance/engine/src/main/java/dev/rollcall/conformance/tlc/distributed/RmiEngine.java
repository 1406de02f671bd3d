package dev.rollcall.conformance.tlc.distributed;

import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Distributed.ClusterException;
import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.Distributed.WorkerRun;
import dev.rollcall.conformance.tlc.DistributedEngine;
import dev.rollcall.conformance.tlc.LocalWorkers;
import java.io.IOException;
import java.nio.file.Path;
import java.rmi.NotBoundException;

/** Runs the server or a worker of a distributed run. The isolated class loader loads this class by name. */
public final class RmiEngine implements DistributedEngine {
  @Override
  public CheckResult serve(DistributedRun run, Path scratch, LocalWorkers local) {
    setContextClassLoader();
    try {
      return new ServeJob(run, scratch, local).perform();
    } catch (IOException | NotBoundException e) {
      throw new IllegalStateException("cannot serve: " + e.getMessage(), e);
    }
  }

  @Override
  public long work(WorkerRun run, Path scratch) {
    setContextClassLoader();
    try {
      return new WorkJob(run, scratch).perform();
    } catch (IOException e) {
      throw new ClusterException("the server at " + run.serverHost() + ":" + run.serverPort()
          + " could not be used: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted");
    }
  }

  /** Makes RMI deserialize into this copy of TLC: it uses the context class loader of the exporting thread. */
  private void setContextClassLoader() {
    Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
  }
}
