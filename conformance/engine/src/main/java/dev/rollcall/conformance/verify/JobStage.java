package dev.rollcall.conformance.verify;

/** A group of jobs that share a thread pool and a progress display. */
enum JobStage {
  CHECK_EDITS("edited definitions"),
  FOLLOW_TRACES("committed traces"),
  PROVE("proofs"),
  MODEL_CHECK("models"),
  EXPLORE("conformance"),
  COMPARE_TLC("unpatched TLC"),
  EXPORT_AND_MUTATE("walks, witnesses, mutants");

  private final String title;

  JobStage(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
