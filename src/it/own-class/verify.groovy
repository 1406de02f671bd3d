// The application's own logging still works.
def log = new File(basedir, 'build.log').text
assert log.contains('INFO  example.OwnClass -- two permits: 18 steps') || log.contains('INFO example.OwnClass -- two permits: 18 steps') : log
assert log.contains('three permits: Semaphore: the class is not as specified.') : log
// The sample workflow must run the same command as this build.
def workflow = new File(basedir, '.github/workflows/conformance.yml').text
assert workflow.contains('mvn -B -ntp compile exec:exec | tee target/conformance.txt') : workflow
