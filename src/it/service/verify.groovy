def log = new File(basedir, 'build.log').text
assert log.contains('Tests run: 7, Failures: 0, Errors: 0') : log
if (log.contains('Skipped: 1')) { // Reports the skipped test in the log of the parent build.
  new FileOutputStream(FileDescriptor.out).write(
      'test of src/it/service with processes not run: FDB_CLUSTER_FILE is not set, so there is no FoundationDB\n'.bytes)
}
assert new File(basedir, 'target/lib').list().any { it.startsWith('rollcall-') } : 'target/lib is not complete'
