package dev.rollcall.conformance.generated;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.conformance.generated.Model.Step;
import dev.rollcall.conformance.generated.Program.State;
import dev.rollcall.conformance.trace.ItfLine;
import dev.rollcall.conformance.trace.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a {@link Program} as a child process. Its snapshots hold only committed values, as a database's would. On each
 * reset, the process reads the program's id from a file, so one JVM can run all faulty programs of a model.
 */
final class ChildProgram {
  private ChildProgram() {}

  /** @param idFile a file that contains the {@link Program#id} of the program to run */
  static List<String> command(Model model, Path idFile, boolean snapshots) {
    return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", System.getProperty("java.class.path"),
        ChildProgram.class.getName(), Long.toString(model.seed()), idFile.toString(), Boolean.toString(snapshots));
  }

  public static void main(String[] args) throws IOException {
    Model model = RandomModel.candidate(Long.parseLong(args[0]));
    boolean snapshots = Boolean.parseBoolean(args[2]);
    Program program = new Program(model, Program.Fault.NONE, 0);
    State state = program.initial();
    Map<String, Value> committed = state.variables();
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      Map<String, Value> request = ItfLine.read(line);
      Map<String, Object> answer = new HashMap<>();
      String op = request.get("op").toString();
      if (op.equals("reset")) {
        String[] id = Files.readString(Path.of(args[1])).split(" ", 2);
        program = new Program(model, Program.Fault.valueOf(id[0]), Long.parseLong(id[1]));
        state = program.initial();
        committed = state.variables();
        answer.put("snapshots", Value.of(snapshots));
      } else if (op.equals("restore")) {
        Map<String, Value> snapshot = fields(request.get("snapshot"));
        committed = fields(snapshot.get("committed"));
        state = new State(committed, snapshot.get("toggled").equals(Value.of(true)));
      } else if (op.equals("perform")) {
        Program.Result result =
            program.perform(state, new Step(request.get("action").toString(), fields(request.get("params"))));
        state = result.state();
        if (result.performed()) {
          committed = state.variables();
        } else {
          answer.put("refused", "a guard is false");
        }
      }
      answer.put("state", state.variables());
      if (snapshots) {
        answer.put("snapshot", Map.of("committed", committed, "toggled", Value.of(state.toggled())));
      }
      System.out.println(ItfLine.write(answer));
    }
  }

  private static Map<String, Value> fields(Value record) {
    return ((Value.Rec) record).fields();
  }
}
