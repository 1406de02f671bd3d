package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.Distributed.WorkerRun;
import java.nio.file.Path;

/** Like {@link Engine}, for the server and the workers of a distributed run; not for use from outside. */
public interface DistributedEngine {
  /** Explores the model exhaustively with workers elsewhere; starts those that are to be on this machine. */
  CheckResult serve(DistributedRun run, Path scratch, LocalWorkers local);

  /** Expands states for a server elsewhere, and returns how many. */
  long work(WorkerRun run, Path scratch);
}
