package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the state that the engine saves and restores, so that it can try each transition from its source state. On the
 * adapter's type, the state is the whole object under test. On fields of the adapter, it is their values; all other
 * fields of the adapter must then be final and immutable. Without this annotation, the engine replays the steps to each
 * state on a new object, which is slower and cannot check hidden state.
 *
 * <p>Without {@link #copy}, a field's value must be immutable (a record, a string, {@code Map.copyOf}): steps replace
 * it, and {@code equals} compares it. The engine does not check this.
 *
 * <p>With {@link #copy}, the value may be mutable. It is compared by reflection: all fields of every reachable object,
 * including private and inherited ones, the values that lambdas have captured, and the contents of JDK classes. Hidden
 * state therefore needs no declaration, and a copy that differs from its original is an error. A copy must also
 * preserve aliasing between mutable objects, and must be unmodifiable where the original kept an unmodifiable
 * parameter. Otherwise a step could succeed on the copy and fail on the original. The comparison ignores:
 *
 * <ul>
 *   <li>static fields, and external state such as files;
 *   <li>the iteration order of hash sets and hash maps, and the capacity of collections;
 *   <li>whether another path to the same state produces one shared object or two equal ones.
 * </ul>
 *
 * <p>Objects that cannot be inspected (threads, executors, streams) cause an error that lists them and suggests a fix.
 * Use {@link MayDiffer} to declare such an object irrelevant; then only its class is compared.
 *
 * <p>The engine does not close the copies.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface SpecState {

  /**
   * The name of the copy method. A copy must share no mutable state with the original. The method either belongs to the
   * object and takes no parameters, or belongs to the adapter and takes the object. Several threads may call it
   * concurrently for the same object.
   */
  String copy() default "";

  /**
   * Classes to treat as immutable, including their subtypes. Their instances are compared with {@code equals}, and are
   * neither copied nor inspected. List your own value types here. Also list third-party immutable collections if their
   * fields depend on the insertion order.
   */
  Class<?>[] immutable() default {};
}
