@echo off
rem The command line of Rollcall. Needs a Java runtime, version 25 or later.
setlocal
set "rollcall_home=%~dp0.."
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java"
set "java=%java:"=%"
if not defined ROLLCALL_HEAP set "ROLLCALL_HEAP=4g"
rem Z3 and JLine load native libraries; Java warns unless that is enabled.
set options=-XX:+UseParallelGC "-Xmx%ROLLCALL_HEAP%" --enable-native-access=ALL-UNNAMED "-Drollcall.home=%rollcall_home%"
rem TLC uses sun.misc.Unsafe; Java warns unless that is allowed. The user's own choice is kept.
(set JAVA_TOOL_OPTIONS & set JDK_JAVA_OPTIONS) 2>nul | findstr /r "sun.misc.unsafe.memory.access" >nul 2>&1
if errorlevel 1 set options=%options% --sun-misc-unsafe-memory-access=allow
set program=-cp "%rollcall_home%\lib\*;%rollcall_home%\lib\z3" dev.rollcall.tools.cli.Launcher

rem A JVM that cannot start exits with 1, which would tell of a violation.
"%java%" --dry-run %options% %program% >nul 2>&1
if not "%errorlevel%"=="0" goto cannot_start
"%java%" %options% %program% %*
exit /b %errorlevel%

:cannot_start
"%java%" -version >nul 2>&1
if not "%errorlevel%"=="0" goto no_java
rem Java 25 is the first version that accepts this option.
"%java%" -XX:-UseCompactObjectHeaders -version >nul 2>&1
if not "%errorlevel%"=="0" goto old_java
"%java%" %options% -version >nul 2>&1
if not "%errorlevel%"=="0" goto bad_options
>&2 echo rollcall cannot load its libraries from "%rollcall_home%\lib": unpack the whole archive, and leave the script in it
exit /b 2

:no_java
>&2 echo rollcall needs Java 25 or later, but cannot run "%java%": install a Java runtime, or set JAVA_HOME
exit /b 2

:old_java
>&2 echo rollcall needs Java 25 or later, but "%java%" is older
exit /b 2

:bad_options
>&2 echo rollcall cannot start "%java%" with a heap of "%ROLLCALL_HEAP%": set ROLLCALL_HEAP to a size such as 4g or 900m, and check JAVA_TOOL_OPTIONS
exit /b 2
