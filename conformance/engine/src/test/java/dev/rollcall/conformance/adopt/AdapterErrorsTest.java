package dev.rollcall.conformance.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.replay.StepResult;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.MethodParametersAttribute;
import java.lang.classfile.attribute.NestHostAttribute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that all invalid annotations are reported together, each with its member and a suggested fix. */
@SuppressWarnings("unused") // The members of the fixtures are accessed by reflection.
class AdapterErrorsTest {

  /** A minimal valid adapter. */
  static class Fine {
    @SpecState
    int count;

    @SpecAction
    void step() {}

    @SpecVariable
    int count() {
      return count;
    }
  }

  private static void assertHasErrors(Object adapter, String... parts) {
    assertThatThrownBy(() -> AnnotatedSystem.of(() -> adapter)).isInstanceOf(BadAdapterException.class)
        .hasMessageStartingWith(adapter.getClass().getName() + " has invalid annotations:")
        .hasMessageContainingAll(parts);
  }

  @Test
  void a_second_store_is_an_error_because_no_failure_would_be_injected_into_it() {
    assertHasErrors(new Object() {
      @SpecStore
      final StoreFailures first =
          new StoreFailures(RuntimeException::new, RuntimeException::new, RuntimeException::new);
      @SpecStore
      final StoreFailures second = first;
    }, "there is another @SpecStore", "second");
  }

  @Test
  void a_minimal_adapter_is_accepted() {
    assertThat(AnnotatedSystem.of(Fine::new).variables()).containsExactly("count");
  }

  @Test
  void a_class_without_annotations_is_rejected() {
    assertHasErrors(new Object(),
        "Object: no action is declared; add @SpecAction to the methods that take steps",
        "Object: no variable is declared; add @SpecVariable to the methods or fields that expose them");
  }

  @Test
  void two_fields_or_methods_that_map_to_the_same_name_in_the_spec_are_rejected() {
    class Twins extends Fine {
      @SpecAction("Step")
      void other() {}

      @SpecVariable("count")
      int number() {
        return 0;
      }

      @SpecInvariant
      boolean safe() {
        return true;
      }

      @SpecInvariant("Safe")
      boolean secure() {
        return true;
      }

      @SpecDomain
      final Set<String> clients = Set.of();

      @SpecDomain("Clients")
      final Set<String> others = Set.of();
    }

    assertHasErrors(new Twins(),
        "Twins.other(): it is named Step like Fine.step(); give one of them another name in its annotation",
        "Twins.number(): it is named count like Fine.count()",
        "Twins.secure(): it is named Safe like Twins.safe()",
        "Twins.others: it is named Clients like Twins.clients");
  }

  @Test
  void an_adapter_method_is_rejected_if_a_parameter_does_not_declare_its_set_of_values() {
    class Boundless extends Fine {
      @SpecAction
      boolean take(String client) {
        return false;
      }

      @SpecVariable
      int held(String client) {
        return 0;
      }

      @SpecInvariant
      boolean safe(String client) {
        return true;
      }

      @SpecAction(environment = true)
      void crash(String client) {}
    }

    String remedy = ": parameter client has no domain; put @In(\"Name\") before it, naming a set of the"
        + " spec, such as a CONSTANT, or a @SpecDomain";
    assertHasErrors(new Boundless(), "Boundless.take(String)" + remedy, "Boundless.held(String)" + remedy,
        "Boundless.safe(String)" + remedy);
    assertThatThrownBy(() -> AnnotatedSystem.of(Boundless::new))
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("crash"));
  }

  @Test
  void types_that_cannot_be_converted_to_tla_are_rejected() {
    class Odd extends Fine {
      @SpecAction(environment = true)
      void crash(String why, Thread thread) {}

      @SpecVariable
      List<Thread> threads() {
        return List.of();
      }

      @SpecVariable
      final double real = 0;

      @SpecDomain
      final Set<Thread> workers = Set.of();

      @SpecDomain
      final String name = "";

      @SpecDomain
      Set<String> of(String client) {
        return Set.of();
      }
    }

    assertHasErrors(new Odd(),
        "Odd.crash(String, Thread): parameter 2: the type java.lang.Thread has no counterpart in TLA+",
        "Odd.threads(): the type java.lang.Thread has no counterpart",
        "Odd.real: the type double has no counterpart",
        "Odd.workers: the type java.lang.Thread has no counterpart",
        "Odd.name: a domain is a Set or a List, not a java.lang.String",
        "Odd.of(String): a domain has no parameters");
  }

  @Test
  void unsupported_return_types_of_actions_and_invariants_are_rejected() {
    class Vague extends Fine {
      @SpecAction
      int take() {
        return 0;
      }

      @SpecAction(refusal = "it is taken")
      void release() {}

      @SpecAction(refusal = "it is taken")
      StepResult write() {
        return StepResult.performed();
      }

      @SpecInvariant
      void safe() {}
    }

    String noBoolean = ": it declares a refusal, but does not return a boolean";
    assertHasErrors(new Vague(),
        "Vague.take(): it returns int, which does not say whether the step was taken; return void, boolean, String,"
            + " Optional or StepResult",
        "Vague.release()" + noBoolean, "Vague.write()" + noBoolean,
        "Vague.safe(): it returns void, which does not say whether the property holds");
  }

  @Test
  void a_variable_with_two_parameters_is_rejected() {
    class Matrix extends Fine {
      @SpecVariable
      boolean sees(@In("Nodes") String one, @In("Nodes") String other) {
        return true;
      }
    }

    assertHasErrors(new Matrix(),
        "Matrix.sees(String, String): a variable is a function of one parameter; return a Map");
  }

  @Test
  void state_fields_that_cannot_be_restored_are_rejected() {
    class Loose extends Fine {
      @SpecState
      final int last = 0;

      @SpecState
      Object token = new Object();

      @SpecState
      Map<String, Integer> held = new HashMap<>();

      @SpecState
      List<String> waiting = List.of();

      @SpecState
      int[] slots = {};

      @SpecState
      Thread worker;

      @SpecState(copy = "copyOf")
      List<String> done = new ArrayList<>();

      int hidden;
    }

    assertHasErrors(new Loose(),
        "Loose.last: it is final or static, so it cannot be restored; remove the modifier",
        "Loose.token: it holds a Object, which has no equals of its own; name the method that copies it",
        "Loose.held: it holds a HashMap, which can change; name the method that copies it in"
            + " @SpecState(copy = \"...\"), or hold an immutable copy",
        "Loose.slots: it holds a int[], which has no equals of its own",
        "Loose.worker: it holds a Thread, which has no equals of its own",
        "Loose.done: there is no method copyOf to copy it with; write List copyOf() in List, or List copyOf(List) in"
            + " Loose",
        "Loose.hidden: it is mutable, but is not restored; add @SpecState, make it final, or explain with"
            + " @MayDiffer why no step depends on it");
    assertThatThrownBy(() -> AnnotatedSystem.of(Loose::new))
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("waiting"));
  }

  @SpecState
  static class Uncopied extends Fine {}

  @MayDiffer(of = Fine.class, field = "number", reason = "nobody reads it")
  static class Mistaken extends Fine {}

  @Test
  void a_missing_copy_method_and_an_unknown_ignored_field_are_rejected() {
    assertHasErrors(new Uncopied(),
        "Uncopied: @SpecState on a type needs the name of the method that copies the object");
    assertHasErrors(new Mistaken(), "Mistaken: @MayDiffer names the field \"number\" of " + Fine.class.getName()
        + ", which has no such field; it has [count]");
  }

  /** Returns a copy of a class as if it had been compiled without -parameters. */
  private static Class<?> withoutNames(Class<?> type) throws IOException {
    // The copy and its outer class have different class loaders, so it must not name that class either.
    ClassTransform dropping = ClassTransform
        .dropping(element -> element instanceof InnerClassesAttribute || element instanceof NestHostAttribute)
        .andThen(ClassTransform
            .transformingMethods(MethodTransform.dropping(MethodParametersAttribute.class::isInstance)));
    byte[] copy;
    try (InputStream in = type.getResourceAsStream(type.getName().replaceFirst(".*\\.", "") + ".class")) {
      copy = ClassFile.of().transformClass(ClassFile.of().parse(in.readAllBytes()), dropping);
    }
    return new ClassLoader(type.getClassLoader()) {
      Class<?> define(byte[] bytes) {
        return defineClass(type.getName(), bytes, 0, bytes.length);
      }
    }.define(copy);
  }

  public static class Nameless {
    @SpecState
    public int count;

    public Nameless() {}

    @SpecAction
    public void take(@In("Clients") String client) {}

    @SpecAction
    public void release(@SpecParam("c") @In("Clients") String client) {}

    @SpecVariable
    public int count() {
      return count;
    }
  }

  @Test
  void an_adapter_is_rejected_if_a_parameter_name_is_missing_from_its_class_file()
      throws ReflectiveOperationException, IOException {
    Object nameless = withoutNames(Nameless.class).getConstructor().newInstance();
    assertHasErrors(nameless, "Nameless.take(String): parameter 1 has no name, as the class is compiled without"
        + " -parameters; put @SpecParam(\"name\") before it, or compile with -parameters");
    assertThatThrownBy(() -> AnnotatedSystem.of(() -> nameless))
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("release"));
  }

  interface Misnamed {
    @SpecAction
    void step();

    @SpecAction
    void jump();

    @SpecVariable
    String count();
  }

  @Test
  void an_adapter_interface_that_does_not_match_the_class_is_rejected() {
    assertThatThrownBy(() -> AnnotatedSystem.of(Misnamed.class, Fine::new)).isInstanceOf(BadAdapterException.class)
        .hasMessageContainingAll(
            "Misnamed.jump(): " + Fine.class.getName() + " has no method of this name with these parameters; match the"
                + " class's method, or add a default body",
            "Misnamed.count(): it returns String here, but int in " + Fine.class.getName()
                + "; the types must match");
    assertThatThrownBy(() -> AnnotatedSystem.of(String.class, Fine::new)).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("java.lang.String is neither an interface nor a superclass of " + Fine.class.getName());
  }
}
