/**
 * The benchmarks. Each has a class that takes the measurements, and a {@code MeasuringCommand} that parses options and
 * prints results. Start with {@code FailoverCommand} and {@code Failover}.
 *
 * <p>Do not rename the components or {@code is...} methods of result records: they name the fields of the JSON reports.
 * Measured times depend on the machine, except those that follow from the configured timeouts and intervals.
 */
package dev.rollcall.tools.bench;
