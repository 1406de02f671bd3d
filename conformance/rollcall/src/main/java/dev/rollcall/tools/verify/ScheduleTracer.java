package dev.rollcall.tools.verify;

import dev.rollcall.conformance.trace.Trace;
import java.io.IOException;
import java.nio.file.Path;

/** Turns a schedule into a trace. It is a service because the simulator's module depends on this one. */
public interface ScheduleTracer {
  /** Runs the schedule in the file, without the guard that the option names, and returns the trace of the run. */
  Trace trace(Path file, GuardOption guard) throws IOException;
}
