package dev.rollcall.conformance.adopt;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field that no step depends on. Its value may differ between two paths to the same specification state, but a
 * refused step must still leave it unchanged. The field may be nested at any depth of the {@link SpecState}. If you
 * cannot edit the field's class, put the annotation on the adapter's type or on the type of a containing object.
 * Classes listed in {@link SpecState#immutable} are compared only with {@code equals}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
@Repeatable(MayDiffer.All.class)
public @interface MayDiffer {

  /** Why the field is irrelevant; documentation for readers of the class. */
  String reason();

  /** The class that declares the field. Omit it if the annotation is placed directly on the field. */
  Class<?> of() default void.class;

  /** The field's name. Omit it if the annotation is placed directly on the field. */
  String field() default "";

  /** The container for repeated annotations. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target({ElementType.TYPE, ElementType.FIELD})
  @interface All {
    MayDiffer[] value();
  }
}
