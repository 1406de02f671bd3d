package dev.rollcall.conformance.generated;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.adopt.Wanted;
import dev.rollcall.conformance.generated.Model.Step;
import dev.rollcall.conformance.trace.ItfLine;
import dev.rollcall.conformance.trace.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A correct implementation of a model that is {@linkplain Model#writeWithChoices written with choices}, as an annotated
 * class and as a child process. It either follows what the engine asks for, or takes the first enabled choice.
 */
final class ChoosingProgram {
  private final Model model;
  private final boolean follows;
  private Map<String, Value> state;

  ChoosingProgram(Model model, boolean follows) {
    this.model = model;
    this.follows = follows;
    this.state = model.initial();
  }

  static List<String> command(Model model, boolean follows) {
    return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", System.getProperty("java.class.path"),
        ChoosingProgram.class.getName(), Long.toString(model.seed()), Boolean.toString(follows));
  }

  public static void main(String[] args) throws IOException {
    ChoosingProgram program =
        new ChoosingProgram(RandomModel.candidate(Long.parseLong(args[0])), Boolean.parseBoolean(args[1]));
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      System.out.println(ItfLine.write(program.answer(ItfLine.read(line))));
    }
  }

  private Map<String, Object> answer(Map<String, Value> request) {
    Map<String, Object> answer = new HashMap<>();
    String op = request.get("op").toString();
    if (op.equals("reset")) {
      state = model.initial();
      answer.put("snapshots", Value.of(true));
    } else if (op.equals("restore")) {
      state = ((Value.Rec) request.get("snapshot")).fields();
    } else if (op.equals("perform")) {
      Map<String, Value> params = new HashMap<>(((Value.Rec) request.get("params")).fields());
      params.keySet().removeIf(name -> !follows && !name.equals("n"));
      if (!perform(request.get("action").toString(), params, next -> true)) {
        answer.put("refused", "a guard is false");
      }
    }
    answer.put("state", state);
    answer.put("snapshot", state);
    return answer;
  }

  private boolean perform(String action, Map<String, Value> params, Predicate<Map<String, Value>> isWanted) {
    for (Step step : model.enabled(state)) {
      Map<String, Value> next = model.next(state, step).orElseThrow();
      if (step.action().equals(action) && step.params().entrySet().containsAll(params.entrySet())
          && isWanted.test(next)) {
        state = next;
        return true;
      }
    }
    return false;
  }

  /** The wanted values are null if the step is disabled. */
  private boolean choose(String action, Value n, Value x, Value y, Value z, Value msgs) {
    return perform(action, Map.of("n", n),
        next -> !follows || x == null || next.equals(Map.of("x", x, "y", y, "z", z, "msgs", msgs)));
  }

  @SpecAction
  boolean tick() {
    return perform("Tick", Map.of(), next -> true);
  }

  @SpecAction
  boolean start(@In("Nodes") Value n) {
    return perform("Start", Map.of("n", n), next -> true);
  }

  @SpecAction
  boolean stop(@In("Nodes") Value n) {
    return perform("Stop", Map.of("n", n), next -> true);
  }

  @SpecAction
  boolean send(@In("Nodes") Value n, @Wanted("x") Value x, @Wanted("y") Value y, @Wanted("z") Value z,
      @Wanted("msgs") Value msgs) {
    return choose("Send", n, x, y, z, msgs);
  }

  @SpecAction
  boolean receive(@In("Nodes") Value n, @Wanted("x") Value x, @Wanted("y") Value y, @Wanted("z") Value z,
      @Wanted("msgs") Value msgs) {
    return choose("Receive", n, x, y, z, msgs);
  }

  @SpecVariable
  Value x() {
    return state.get("x");
  }

  @SpecVariable
  Value y() {
    return state.get("y");
  }

  @SpecVariable
  Value z() {
    return state.get("z");
  }

  @SpecVariable
  Value msgs() {
    return state.get("msgs");
  }
}
