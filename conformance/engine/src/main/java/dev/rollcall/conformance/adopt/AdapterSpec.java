package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.adopt.TypeConversion.Unconvertible;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Value;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parsed annotations of an adapter. Members are sorted by name, because reflection returns them in no fixed order.
 * Immutable.
 *
 * @param state the fields that snapshots save and restore; empty without {@link SpecState}
 * @param constants the final fields of the adapter, whose contents must not change
 * @param init puts an object into an initial state
 * @param store returns the {@link StoreFailures}
 * @param mayDiffer the fields declared as {@link MayDiffer}
 * @param immutable the classes declared as immutable
 */
record AdapterSpec(
    SortedMap<String, SpecMember<SpecAction>> actions, SortedMap<String, SpecMember<SpecVariable>> variables,
    SortedMap<String, SpecMember<SpecInvariant>> invariants, SortedMap<String, SpecMember<SpecDomain>> domains,
    List<StateField> state, SortedMap<String, MemberCall> constants, Optional<SpecMember<SpecInit>> init,
    Optional<MemberCall> store, Set<Field> mayDiffer, Set<Class<?>> immutable) {

  /**
   * Parses the annotations of an adapter.
   *
   * @param target a new instance of the class under test
   * @throws BadAdapterException if the annotations are invalid
   */
  static AdapterSpec of(Class<?> spec, Object target) {
    AdapterErrors errors = new AdapterErrors(spec);
    AdapterSpec adapter = new Reader(new AdapterMembers(spec, target.getClass(), errors), errors).read(target);
    errors.throwIfAny();
    return adapter;
  }

  /** Returns whether an adapter has a {@link SpecState} annotation. Does not validate the annotation. */
  static boolean declaresState(Class<?> spec) {
    return Stream.<AnnotatedElement>concat(AdapterMembers.hierarchy(spec).stream(),
        AdapterMembers.allFields(spec).stream())
        .anyMatch(element -> element.isAnnotationPresent(SpecState.class));
  }

  static Set<String> unobserved(Class<?> spec) {
    return AdapterMembers.hierarchy(spec).stream().map(type -> type.getAnnotation(Unobserved.class))
        .filter(Objects::nonNull)
        .findFirst().map(declared -> Set.copyOf(List.of(declared.value()))).orElse(Set.of());
  }

  /** Returns the parameter domains that TLC must evaluate, because no {@link SpecDomain} provides them. */
  Set<String> sets() {
    Set<String> sets = new TreeSet<>();
    Stream.of(actions, variables, invariants).flatMap(members -> members.values().stream())
        .flatMap(member -> member.parameters().stream()).map(AdapterParameter::domain)
        .filter(domain -> !domain.isEmpty())
        .forEach(sets::add);
    sets.removeAll(domains.keySet());
    return sets;
  }

  /** Returns the refusal reasons that the annotations declare, by action. */
  Map<String, Set<String>> refusalReasons() {
    Map<String, Set<String>> reasons = new TreeMap<>();
    actions.forEach((name, action) -> {
      String refusal = action.annotation().refusal();
      reasons.put(name, refusal.isEmpty() ? Set.of() : Set.of(refusal));
    });
    return reasons;
  }

  /** Parses the annotations of one adapter, and collects all errors instead of stopping at the first. */
  private record Reader(AdapterMembers source, AdapterErrors errors) {

    AdapterSpec read(Object target) {
      AdapterSpec adapter = new AdapterSpec(
          members(SpecAction.class, SpecAction::value, this::checkAction),
          members(SpecVariable.class, SpecVariable::value, this::checkVariable),
          members(SpecInvariant.class, SpecInvariant::value, this::checkInvariant),
          members(SpecDomain.class, SpecDomain::value, this::checkDomain),
          state(target), constants(), init(), store(), mayDiffer(), immutable());
      String name = source.spec().getSimpleName();
      if (source.methods(SpecAction.class).isEmpty()) {
        errors.add(name, "no action is declared; add @SpecAction to the methods that take steps");
      }
      if (source.members(SpecVariable.class).isEmpty() && unobserved(source.spec()).isEmpty()) {
        errors.add(name, "no variable is declared; add @SpecVariable to the methods or fields that expose them");
      }
      return adapter;
    }

    private <A extends Annotation> SortedMap<String, SpecMember<A>> members(
        Class<A> type, Function<A, String> givenName, BiConsumer<Member, A> check) {
      SortedMap<String, SpecMember<A>> found = new TreeMap<>();
      Map<Member, A> members = source.members(type);
      members.keySet().stream().sorted(Comparator.comparing(AdapterErrors::name)).forEach(member -> {
        A annotation = members.get(member);
        check.accept(member, annotation);
        String plain = member.getName();
        String otherwise =
            type == SpecVariable.class ? plain : Character.toUpperCase(plain.charAt(0)) + plain.substring(1);
        String name = givenName.apply(annotation).isEmpty() ? otherwise : givenName.apply(annotation);
        boolean needsDomain = !(annotation instanceof SpecAction action && action.environment());
        SpecMember<A> other = found.putIfAbsent(name, member(name, annotation, member, needsDomain));
        if (other != null) {
          errors.add(member, "it is named " + name + " like " + other.where()
              + "; give one of them another name in its annotation");
        }
      });
      return found;
    }

    private <A extends Annotation> SpecMember<A> member(String name, A annotation, Member member, boolean needsDomain) {
      boolean hasParameters = member instanceof Method && !(annotation instanceof SpecDomain);
      return new SpecMember<>(name, annotation, AdapterErrors.name(member), source.call(member), type(member),
          hasParameters ? AdapterParameter.of((Method) member, needsDomain, errors) : List.of());
    }

    private static Type type(Member member) {
      return member instanceof Method method ? method.getGenericReturnType() : ((Field) member).getGenericType();
    }

    private void checkAction(Member member, SpecAction annotation) {
      Type returned = type(member);
      if (!annotation.returns().isEmpty()) {
        if (returned == void.class || !annotation.refusal().isEmpty()) {
          errors.add(member, "with returns, it must return a value, and can refuse only by an exception in refusedBy");
        } else {
          checkConvertible(member);
        }
        return;
      }
      if (!annotation.refusal().isEmpty() && returned != boolean.class) {
        errors.add(member, "it declares a refusal, but does not return a boolean; return one, or leave the"
            + " refusal out");
      }
      Class<?> raw = ((Method) member).getReturnType();
      if (!Set.of(void.class, boolean.class, String.class, Optional.class).contains(raw)
          && !StepResult.class.isAssignableFrom(raw)) {
        errors.add(member, "it returns " + raw.getSimpleName() + ", which does not say whether the step was taken;"
            + " return void, boolean, String, Optional or StepResult, or compare the value with"
            + " @SpecAction(returns = ...)");
      }
    }

    private void checkVariable(Member member, SpecVariable annotation) {
      if (member instanceof Method method && method.getParameterCount() > 1) {
        errors.add(member, "a variable is a function of one parameter; return a Map for a function of "
            + method.getParameterCount() + ", or of records");
      }
      checkConvertible(member);
    }

    private void checkInvariant(Member member, SpecInvariant annotation) {
      Class<?> returned = ((Method) member).getReturnType();
      if (!Set.of(boolean.class, String.class, Optional.class).contains(returned)) {
        errors.add(member, "it returns " + returned.getSimpleName() + ", which does not say whether the property holds;"
            + " return boolean, or a String or Optional that is empty if it holds");
      }
    }

    private void checkDomain(Member member, SpecDomain annotation) {
      Class<?> raw = member instanceof Method method ? method.getReturnType() : ((Field) member).getType();
      if (member instanceof Method method && method.getParameterCount() > 0) {
        errors.add(member, "a domain has no parameters");
      } else if (!Set.class.isAssignableFrom(raw) && !List.class.isAssignableFrom(raw)) {
        errors.add(member, "a domain is a Set or a List, not a " + type(member).getTypeName());
      } else {
        checkConvertible(member);
      }
    }

    private void checkConvertible(Member member) {
      try {
        TypeConversion.toValue(type(member), Value.of(""), null);
      } catch (Unconvertible e) {
        errors.add(member, e.getMessage());
      }
    }

    private Optional<SpecMember<SpecInit>> init() {
      List<Method> found = List.copyOf(source.methods(SpecInit.class).keySet());
      if (found.isEmpty()) {
        return Optional.empty();
      }
      Method method = found.get(0);
      Class<?> returned = method.getReturnType();
      if (found.size() > 1) {
        errors.add(method, "there is another @SpecInit method, " + AdapterErrors.name(found.get(1)) + "; keep one");
      } else if (returned != void.class && !returned.isAssignableFrom(source.targetClass())) {
        errors.add(method, "it returns a " + returned.getSimpleName() + "; return nothing, or the "
            + source.targetClass().getSimpleName() + " under test");
      }
      return Optional.of(member("", method.getAnnotation(SpecInit.class), method, false));
    }

    private List<StateField> state(Object target) {
      Optional<SpecState> typeAnnotation = typeAnnotation();
      if (typeAnnotation.isPresent()) {
        return StateField.ofEntireObject(typeAnnotation.get(), source, errors).stream().toList();
      }
      List<StateField> fields = new ArrayList<>();
      source.fields(SpecState.class).forEach((field, annotation) -> {
        if ((field.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) != 0) {
          errors.add(field, "it is final or static, so it cannot be restored; remove the modifier");
        } else {
          StateField.ofField(field, annotation, source, MemberCall.of(field).on(target), errors).ifPresent(fields::add);
        }
      });
      if (!fields.isEmpty()) {
        AdapterMembers.instanceFields(source.spec()).stream()
            .filter(field -> !Modifier.isFinal(field.getModifiers()) && !field.isAnnotationPresent(SpecState.class)
                && !field.isAnnotationPresent(MayDiffer.class))
            .forEach(field -> errors.add(field,
                "it is mutable, but is not restored; add @SpecState, make it final, or explain"
                    + " with @MayDiffer why no step depends on it"));
      }
      return List.copyOf(fields);
    }

    /** Returns the {@link SpecState} on the adapter's type, which makes the entire object the state. */
    private Optional<SpecState> typeAnnotation() {
      return AdapterMembers.hierarchy(source.spec()).stream()
          .map(type -> type.getAnnotation(SpecState.class)).filter(Objects::nonNull).findFirst();
    }

    private SortedMap<String, MemberCall> constants() {
      SortedMap<String, MemberCall> constants = new TreeMap<>();
      if (typeAnnotation().isEmpty() && !source.fields(SpecState.class).isEmpty()) {
        AdapterMembers.instanceFields(source.spec()).stream()
            .filter(field -> Modifier.isFinal(field.getModifiers()) && !field.isSynthetic()
                && !field.isAnnotationPresent(MayDiffer.class))
            .forEach(field -> constants.put(AdapterErrors.name(field), MemberCall.of(field)));
      }
      return constants;
    }

    private Set<Class<?>> immutable() {
      Stream<Class<?>> declared =
          Stream.concat(typeAnnotation().stream(), source.fields(SpecState.class).values().stream())
              .flatMap(annotation -> Arrays.stream(annotation.immutable()));
      return Stream.concat(Stream.of(StoreFailures.class), declared).collect(Collectors.toUnmodifiableSet());
    }

    private Optional<MemberCall> store() {
      List<Member> all =
          source.members(SpecStore.class).keySet().stream().sorted(Comparator.comparing(AdapterErrors::name)).toList();
      if (all.size() > 1) {
        errors.add(all.get(0), "there is another @SpecStore, " + AdapterErrors.name(all.get(1))
            + "; keep one, and let all stores share its StoreFailures");
      }
      Optional<Member> found = all.stream().findFirst();
      found.filter(member -> type(member) != StoreFailures.class
          || member instanceof Method method && method.getParameterCount() > 0).ifPresent(member -> errors.add(member,
              "@SpecStore requires a field or parameterless method of type"
                  + " StoreFailures"));
      return found.map(source::call);
    }

    private Set<Field> mayDiffer() {
      Set<Field> fields = MayDifferFields.declaredBy(source.spec(), errors);
      fields.addAll(MayDifferFields.declaredBy(source.targetClass(), errors));
      return fields;
    }
  }
}
