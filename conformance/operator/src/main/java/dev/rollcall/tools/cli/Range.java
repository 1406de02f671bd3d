package dev.rollcall.tools.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The numbers or times that an option takes. {@link OptionRange} checks them, and shows them in the option's help. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Range {
  String THREADS = "1..256";
  String PORT = "1..65535";
  String PORT_OR_ANY = "0..65535";
  String PATIENCE = "1s..24h";
  String VOTES = "1..1000";
  String LEASE = "10ms..24h";
  String FAILURE_TIMEOUT = "10ms..168h";
  String SEED = Long.MIN_VALUE + ".." + Long.MAX_VALUE;

  /** Returns the least and the greatest number, as in {@code 1..256}, as a user gives them. Both are allowed. */
  String value();
}
