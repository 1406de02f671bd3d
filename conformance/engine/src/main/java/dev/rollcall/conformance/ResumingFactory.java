package dev.rollcall.conformance;

import dev.rollcall.conformance.replay.Choices;
import dev.rollcall.conformance.replay.StepRequest;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.util.Set;

/** Starts systems that have already executed a prefix of a trace, so that a replay can begin in its last state. */
final class ResumingFactory implements SystemUnderTest.Factory {
  private final SystemUnderTest.Factory factory;
  private final Trace prefix;

  ResumingFactory(SystemUnderTest.Factory factory, Trace prefix) {
    this.factory = factory;
    this.prefix = prefix;
  }

  @Override
  public Set<String> variables() {
    return factory.variables();
  }

  @Override
  public Set<String> unobserved() {
    return factory.unobserved();
  }

  @Override
  public boolean takesChoices() {
    return factory.takesChoices();
  }

  @Override
  public SystemUnderTest start(TraceHeader header, TraceState first) {
    SystemUnderTest system = factory.start(header, prefix.states().get(0));
    Choices choices = new Choices(factory, system, header);
    try {
      for (TraceState next : prefix.states().subList(1, prefix.states().size())) {
        StepRequest request = choices.request(next);
        if (system.perform(request) instanceof StepResult.Refused) {
          // The prefix has been replayed before, so the system refuses only the choices.
          system.perform(request.withoutChoices());
        }
      }
      return system;
    } catch (RuntimeException | Error e) {
      system.close();
      throw e;
    }
  }
}
