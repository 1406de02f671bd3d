package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Internal: says for each action that an implementation never took whether it or the model is the cause. */
public final class UntakenActions {
  private static final int MAX_VALUE_LENGTH = 60;

  private UntakenActions() {}

  /**
   * Returns one message for the actions that the model never allows, and one for the others, if there are any.
   *
   * @param checked the result of a complete check of the model
   * @param implementation the subject of a message, such as "the program"
   * @param exemption words the advice that exempts some actions
   */
  public static List<String> describe(Collection<String> actions, TlcRun run, CheckResult checked,
      String implementation, Function<List<String>, String> exemption) {
    Map<Boolean, List<String>> byModel =
        actions.stream().sorted().collect(Collectors.partitioningBy(checked.neverTaken()::contains));
    List<String> disabled = byModel.getOrDefault(true, List.of());
    List<String> allowed = byModel.getOrDefault(false, List.of());
    List<String> messages = new ArrayList<>();
    if (!disabled.isEmpty()) {
      messages.add(ofModel(disabled, run, checked) + ", or " + exemption.apply(disabled));
    }
    if (!allowed.isEmpty()) {
      messages.add(implementation + " never takes " + String.join(", ", allowed)
          + ". Give the model larger bounds, or " + exemption.apply(allowed));
    }
    return messages;
  }

  private static String ofModel(List<String> actions, TlcRun run, CheckResult checked) {
    // A model value such as None = None says nothing, and the sets of an adapter are not in the configuration.
    List<String> bounds = checked.spec().constants().entrySet().stream()
        .filter(each -> !run.sets().contains(each.getKey()) && !each.getKey().equals(each.getValue().toString()))
        .map(each -> each.getKey() + " = " + shortened(each.getValue()))
        .collect(Collectors.toCollection(ArrayList::new));
    checked.spec().constraints().forEach(name -> bounds.add("CONSTRAINT " + name));
    return "the model " + run.model() + " never takes " + String.join(", ", actions) + ": no reachable state allows "
        + (actions.size() == 1 ? "it" : "them") + (bounds.isEmpty() ? "" : " with " + String.join(", ", bounds))
        + ". Check the guards and " + run.configSource();
  }

  private static String shortened(Value value) {
    String text = value.literal();
    return text.length() > MAX_VALUE_LENGTH ? text.substring(0, MAX_VALUE_LENGTH) + " ..." : text;
  }
}
