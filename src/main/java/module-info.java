/** Cluster membership on FoundationDB. The packages that are not exported may change in any release. */
@SuppressWarnings("requires-automatic") // fdb-java and Micrometer are modules by the names of their files only.
module dev.rollcall {
  requires org.slf4j;
  requires static transitive org.jspecify;
  requires static com.google.errorprone.annotations;
  requires static fdb.java;
  requires static micrometer.core;

  exports dev.rollcall;
  exports dev.rollcall.doctor;
  exports dev.rollcall.metrics;
  exports dev.rollcall.runtime.probe;
  exports dev.rollcall.status;
  exports dev.rollcall.store;
  exports dev.rollcall.store.fdb;
  exports dev.rollcall.store.memory;
  exports dev.rollcall.testkit;
}
