package dev.rollcall.store;

/** The contract tests that every {@link Store} must pass. A subclass supplies the implementation under test. */
public abstract class StoreContract
    implements ReadWriteContract, ConflictContract, VersionstampContract, WatchContract, LimitsContract,
    ConcurrencyContract, SpeculationContract {}
