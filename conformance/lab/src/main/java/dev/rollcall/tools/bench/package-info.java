/**
 * The benchmarks. Each has a class that takes the measurements, and a {@code MeasuringCommand} that parses options and
 * prints results. Start with {@code FailoverCommand} and {@code Failover}.
 *
 * <p>Do not rename the components or {@code is...} methods of result records: they name the fields of the JSON reports.
 * Wall-clock results depend on the machine, unless the settings determine them.
 */
package dev.rollcall.tools.bench;
