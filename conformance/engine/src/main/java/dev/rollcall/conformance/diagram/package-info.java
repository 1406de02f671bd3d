/** Exports traces for PlantUML ({@code SequenceDiagram}) and ShiViz ({@code ShivizLog}). */
package dev.rollcall.conformance.diagram;
