package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.adopt.TypeConversion.Unconvertible;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.function.UnaryOperator;

/** A method call or field access on the object under test, resolved once to a method handle. Immutable. */
final class MemberCall {
  static final Object[] NO_ARGUMENTS = {};

  private final MethodHandle handle;
  private final UnaryOperator<Object> receiver;

  /**
   * @param handle takes a receiver followed by {@code arguments} arguments
   * @param receiver maps the object under test to the receiver
   */
  MemberCall(MethodHandle handle, int arguments, UnaryOperator<Object> receiver) {
    this.handle = handle.asFixedArity().asType(MethodType.genericMethodType(arguments + 1))
        .asSpreader(Object[].class, arguments);
    this.receiver = receiver;
  }

  private MemberCall(MethodHandle handle, int arguments) {
    this(handle, arguments, UnaryOperator.identity());
  }

  /** Returns an invoker for a method. It uses virtual dispatch. */
  static MemberCall of(Method method) {
    MethodHandle handle = handle(method, () -> MethodHandles.lookup().unreflect(method));
    return Modifier.isStatic(method.getModifiers())
        ? ofStatic(handle, method.getParameterCount()) : new MemberCall(handle, method.getParameterCount());
  }

  /** Returns an invoker that reads a field. */
  static MemberCall of(Field field) {
    MethodHandle handle = handle(field, () -> MethodHandles.lookup().unreflectGetter(field));
    return Modifier.isStatic(field.getModifiers()) ? ofStatic(handle, 0) : new MemberCall(handle, 0);
  }

  /** Returns an invoker for a static member. It ignores the object under test. */
  static MemberCall ofStatic(MethodHandle handle, int arguments) {
    return new MemberCall(MethodHandles.dropArguments(handle.asFixedArity(), 0, Object.class), arguments);
  }

  static MemberCall setter(Field field) {
    return new MemberCall(handle(field, () -> MethodHandles.lookup().unreflectSetter(field)), 1);
  }

  interface Finder {
    MethodHandle find() throws IllegalAccessException;
  }

  /** Returns the method handle of a member, even of a private one. */
  static MethodHandle handle(AccessibleObject member, Finder finder) {
    try {
      member.setAccessible(true);
      return finder.find();
    } catch (InaccessibleObjectException | IllegalAccessException e) {
      throw new Unconvertible("it is inaccessible, as its module does not open its package: " + e.getMessage());
    }
  }

  /** Invokes the member. A checked exception is wrapped in an {@link UndeclaredThrowableException}. */
  Object on(Object target, Object... arguments) {
    try {
      return (Object) handle.invokeExact(receiver.apply(target), arguments);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new UndeclaredThrowableException(e, e.toString());
    }
  }
}
