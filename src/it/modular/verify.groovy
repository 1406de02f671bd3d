assert new File(basedir, 'build.log').text.contains('by module dev.rollcall') : 'nothing in build.log names the module'
assert !new File(basedir, 'build.log').text.contains('No SLF4J providers') : 'SLF4J should not warn'
