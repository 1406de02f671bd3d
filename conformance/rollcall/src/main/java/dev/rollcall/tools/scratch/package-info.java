/** Temporary stores for jobs that run on a shared cluster and must leave no keys behind. */
package dev.rollcall.tools.scratch;
