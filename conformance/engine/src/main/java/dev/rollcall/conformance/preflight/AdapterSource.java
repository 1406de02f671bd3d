package dev.rollcall.conformance.preflight;

import dev.rollcall.conformance.tlc.SpecInfo.ActionInfo;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/** Generates the skeleton of an adapter interface from a spec's sampled actions and variables. Single use. */
final class AdapterSource {
  private static final Map<String, String> IMPORTS = Map.of(
      "BigInteger", "java.math.BigInteger", "List", "java.util.List", "Map", "java.util.Map", "Set", "java.util.Set",
      "Value", "dev.rollcall.conformance.trace.Value", "@In", "dev.rollcall.conformance.adopt.In", "@SpecParam",
      "dev.rollcall.conformance.adopt.SpecParam");

  private final String module;
  private final SpecSampler sampler;
  private final List<ActionInfo> actions;
  private final Set<String> choosing;
  private final Set<String> methods = new HashSet<>();

  /**
   * @param actions all actions of the spec, including those that were not sampled
   * @param choosing the nondeterministic actions, for which the implementation chooses one of several successor states
   */
  AdapterSource(String module, SpecSampler sampler, List<ActionInfo> actions, Set<String> choosing) {
    this.module = module;
    this.sampler = sampler;
    this.actions = actions;
    this.choosing = choosing;
  }

  String text() {
    List<String> members = new ArrayList<>();
    sampler.actions().forEach((name, params) -> members.add(action(name, params)));
    sampler.seen().forEach((name, samples) -> members.add(variable(name, samples)));
    String missing = actions.stream().map(ActionInfo::name).distinct()
        .filter(name -> !sampler.actions().containsKey(name)).collect(Collectors.joining(", "));
    if (!missing.isEmpty()) {
      members.add("  // Add these actions, which were not sampled: " + missing + "\n");
    }
    String body = String.join("\n", members);
    Set<String> imports = new TreeSet<>(List.of("dev.rollcall.conformance.adopt.SpecAction",
        "dev.rollcall.conformance.adopt.SpecVariable"));
    IMPORTS.forEach((word, imported) -> {
      if (body.matches("(?s).*(?<!\\w)" + word + "\\b.*")) {
        imports.add(imported);
      }
    });
    return imports.stream().map(imported -> "import " + imported + ";\n").collect(Collectors.joining())
        + "\n/** Maps a class to the actions and variables of " + module
        + ". Each method calls the class's method with the same name and parameters. */\n"
        + "interface " + module + "Spec {\n" + body + "}\n";
  }

  private String action(String name, Map<String, Samples> params) {
    Map<String, String> domains = new LinkedHashMap<>();
    params.forEach((param, samples) -> domains.put(param, domain(name, param, samples)));
    boolean isBounded = !domains.containsValue("");
    String note =
        choosing.contains(name) ? "  /** The spec allows several successors: the class chooses one. */\n" : "";
    String method = method(name, "");
    String annotation = ((Character.toUpperCase(method.charAt(0)) + method.substring(1)).equals(name) ? ""
        : "value = \"" + name + "\", ")
        + (isBounded ? "refusal = \"say why\"" : "environment = true");
    return note + "  @SpecAction(" + annotation + ")\n  " + (isBounded ? "boolean " : "void ") + method + "("
        + params.entrySet().stream()
            .map(param -> parameter(param.getKey(), param.getValue(), isBounded ? domains.get(param.getKey()) : ""))
            .collect(Collectors.joining(", "))
        + ");\n";
  }

  private String parameter(String name, Samples samples, String domain) {
    String javaName = SourceVersion.isKeyword(name) ? name + "_" : name;
    String type = samples.none().isEmpty() && !samples.javaType().startsWith("Map") ? samples.javaType() : "Value";
    return (javaName.equals(name) ? "" : "@SpecParam(\"" + name + "\") ")
        + (!domain.isEmpty() && !type.equals("boolean") ? "@In(\"" + domain.replace("\"", "\\\"") + "\") " : "")
        + type + " " + javaName;
  }

  /** Returns a parameter's domain as written in the spec. Falls back to a matching constant or the sampled values. */
  private String domain(String action, String param, Samples samples) {
    Optional<String> written = actions.stream().filter(info -> info.name().equals(action))
        .flatMap(info -> Optional.ofNullable(info.sets().get(param)).stream()).findFirst();
    return written.orElseGet(() -> guess(samples));
  }

  private String guess(Samples samples) {
    return sampler.constants().entrySet().stream().filter(constant -> samples.isWithin(constant.getValue()))
        .min(Comparator.comparingInt(constant -> ((Value.Set) constant.getValue()).elements().size()))
        .map(Map.Entry::getKey).orElseGet(samples::literal);
  }

  private String variable(String name, Samples samples) {
    String method = method(name, "Now");
    List<String> values = new ArrayList<>();
    if (!method.equals(name)) {
      values.add("value = \"" + name + "\"");
    }
    if (!samples.none().isEmpty()) {
      values.add("none = \"" + samples.none() + "\"");
    }
    return "  @SpecVariable" + (values.isEmpty() ? "" : "(" + String.join(", ", values) + ")") + "\n  "
        + samples.javaType() + " " + method + "();\n";
  }

  /** Returns an unused method name, adding a suffix if the name is taken or reserved in Java. */
  private String method(String name, String suffix) {
    String method = lower(name) + (methods.contains(lower(name)) ? suffix : "");
    while (SourceVersion.isKeyword(method) || Set.of("notify", "wait", "getClass", "hashCode", "toString", "finalize",
        "clone", "notifyAll").contains(method) || !methods.add(method)) {
      method += "_";
    }
    return method;
  }

  private static String lower(String name) {
    return Character.toLowerCase(name.charAt(0)) + name.substring(1).replace('!', '_');
  }
}
