// An exit code of 0 is not enough: both programs must have run to their end.
def log = new File(basedir, 'build.log').text
def count = { (log =~ it).count }
assert count(/n\d is primary in /) == 2 : 'build.log should name two primaries'
assert count(/n\d runs shard-1 in /) == 2 : 'build.log should name two hosts of the shard'
assert count(/n\d crashes/) == 1 : 'build.log should report one crash'
assert count(/n\d has left/) == 2 : 'build.log should report that two members left'
assert count(/last-order is 4711/) == 1 : 'build.log should show the fenced write of FirstMember'
assert !log.contains('No SLF4J providers') : 'SLF4J should not warn'
