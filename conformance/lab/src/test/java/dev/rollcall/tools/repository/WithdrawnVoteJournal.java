package dev.rollcall.tools.repository;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.harness.SharedStore;
import dev.rollcall.tools.journal.JournalValidator;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Validates the journal of a run in which a node withdraws its vote. {@link TutorialTest} runs it on the classes that
 * the walk-through leaves.
 */
final class WithdrawnVoteJournal {
  private static final List<String> STEPS = List.of("NodeJoin n1", "NodeJoin n2", "NodeJoinComplete n2", "LeaseEnds n2",
      "FindSilent n1 n2", "DetectFailure n1 n2", "LeaseEnds n1", "WithdrawVote n1 n2");

  void main() throws IOException {
    List<JournalEvent> events = journal();
    JournalValidator.Result result = JournalValidator.load(Path.of("tla"), List.of(NodeId.of("n1"), NodeId.of("n2")), 1,
        JournalSnapshot.EMPTY, validator -> validator.validate(events.iterator()));
    IO.println(result.isAccepted() ? "accepted up to " + events.getLast().action() : result.rejection());
  }

  private static List<JournalEvent> journal() throws IOException {
    Trace ofTwoNodes = ItfReader.readAll(Path.of("conformance/traces/PrimaryLeavesAndSuccessorIsElected.itf.json"));
    SharedStore store = SharedStore.embedded();
    SystemUnderTest system = new MembershipFactory(Protocol.standard(), Journal.keeping(Journal.MAX_RETENTION))
        .starting(ofTwoNodes.header(), ofTwoNodes.states().getFirst()).apply(store);
    for (String step : STEPS) {
      String[] words = step.split(" ", -1);
      StepResult result = system.perform(words[0], words.length == 2 ? Map.of("p", Value.of(words[1]))
          : Map.of("d", Value.of(words[1]), "t", Value.of(words[2])));
      if (!(result instanceof StepResult.Performed)) {
        throw new AssertionError(step + ": " + result);
      }
    }
    List<JournalEvent> events = new ArrayList<>();
    new JournalReader(store.store(), new Keys("replay"))
        .read(Versionstamp.NONE, Long.MAX_VALUE, entry -> events.add(entry.event()));
    return events;
  }
}
