package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.Distributed.WorkerRun;
import java.nio.file.Path;

/** Internal: the counterpart of {@link Engine} for the server and the workers of a distributed run. */
public interface DistributedEngine {
  /** Runs the server of an exhaustive search, and starts its local worker processes. */
  CheckResult serve(DistributedRun run, Path scratch, LocalWorkers local);

  /** Runs a worker, and returns the number of states that it expanded. */
  long work(WorkerRun run, Path scratch);
}
