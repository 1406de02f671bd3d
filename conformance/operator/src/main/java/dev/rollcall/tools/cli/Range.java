package dev.rollcall.tools.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The allowed range of a numeric or duration option. {@link OptionRange} enforces it, and the help shows it. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Range {
  String THREADS = "1..256";
  String PORT = "1..65535";
  String PORT_OR_ANY = "0..65535";
  String TIMEOUT = "1s..24h";
  String VOTES = "1..1000";
  String LEASE = "10ms..24h";
  String FAILURE_TIMEOUT = "10ms..168h";
  String SEED = Long.MIN_VALUE + ".." + Long.MAX_VALUE;

  /** Returns the inclusive bounds in command-line syntax, such as {@code 1..256}. */
  String value();
}
