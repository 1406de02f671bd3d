package dev.rollcall.tools.verify;

import dev.rollcall.conformance.trace.Trace;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Runs a fault schedule in the simulator to produce a trace. The implementation is loaded as a service, because a
 * direct dependency on the simulator's module would be circular.
 */
public interface ScheduleTracer {
  /** Simulates the schedule in the file and returns the run's trace. The option may name a guard to disable. */
  Trace trace(Path file, GuardOption guard) throws IOException;
}
