/**
 * The commands that run, inspect and repair a live cluster, and their output as text and JSON. Start with
 * {@code OperatorCommands}, which lists them, and {@code RealCluster}, which opens the store.
 */
package dev.rollcall.tools.operate;
