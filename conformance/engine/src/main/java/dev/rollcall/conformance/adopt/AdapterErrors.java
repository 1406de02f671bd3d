package dev.rollcall.conformance.adopt;

import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Collects the errors of an adapter, so that one exception reports them all. Not thread-safe. */
final class AdapterErrors {
  private final Class<?> adapter;
  private final Set<String> found = new TreeSet<>();

  AdapterErrors(Class<?> adapter) {
    this.adapter = adapter;
  }

  /** Formats a field or method for error messages. */
  static String name(Member member) {
    String name = member.getDeclaringClass().getSimpleName() + "." + member.getName();
    return member instanceof Method method
        ? name + Arrays.stream(method.getParameterTypes()).map(Class::getSimpleName)
            .collect(Collectors.joining(", ", "(", ")"))
        : name;
  }

  void add(Member member, String problem) {
    add(name(member), problem);
  }

  void add(String where, String problem) {
    found.add(where + ": " + problem);
  }

  void throwIfAny() {
    if (!found.isEmpty()) {
      throw new BadAdapterException(
          adapter.getName() + " has invalid annotations:\n  " + String.join("\n  ", found));
    }
  }
}
