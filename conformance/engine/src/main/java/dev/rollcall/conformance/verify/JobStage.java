package dev.rollcall.conformance.verify;

/** A group of jobs that share a thread pool and a progress display. */
enum JobStage {
  CHECK_EDITS("edited definitions"),
  /** Borrows the jobs whose entries TLC cannot load, and loads the edited mutants of larger sets. */
  FIND_BROKEN("specification"),
  /** Borrows jobs of {@link #MODEL_CHECK}, until one shows that an edit has changed a state graph. */
  FIND_EDIT("edited definitions"),
  FOLLOW_TRACES("committed traces"),
  /** Borrows the jobs of the first model and its walks from their stages. */
  FIRST_MODEL("models"),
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
