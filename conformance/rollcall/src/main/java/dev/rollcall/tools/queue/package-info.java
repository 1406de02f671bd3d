/** Maps {@code WaitQueue.tla} to the wait queue of one lock. Start with {@code QueueAdapter}. */
package dev.rollcall.tools.queue;
