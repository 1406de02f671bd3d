/**
 * The benchmarks. Each command parses options and prints results with {@code MeasuringCommand}, and a separate class
 * measures; start with {@code FailoverCommand} and {@code Failover}. The components and {@code is...} methods of result
 * records are the fields of the JSON reports, so their names must not change. Real times are specific to the machine,
 * unless they follow from the settings.
 */
package dev.rollcall.tools.bench;
