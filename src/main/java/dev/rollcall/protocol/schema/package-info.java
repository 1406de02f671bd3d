/**
 * The data that the protocol keeps in the store: keys, value encodings, and typed access within one transaction. Start
 * reading at {@link dev.rollcall.protocol.schema.Keys} and {@link dev.rollcall.protocol.schema.Registry}.
 *
 * <p>Each record and heartbeat has its own key, because most commits would conflict on a shared key. The member list
 * and the validity of votes are computed from the records and heartbeats, and so cannot contradict them.
 *
 * <p>Every value starts with the version of its encoding. A value with an unknown version, or with any byte that cannot
 * be decoded, causes a {@link dev.rollcall.DamagedValueException} that names the key. Such a value is never replaced by
 * a default.
 */
@NullMarked
package dev.rollcall.protocol.schema;

import org.jspecify.annotations.NullMarked;
