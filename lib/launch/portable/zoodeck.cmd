@echo off
rem Starts Zoodeck with the Node in this folder, and opens the console in a browser. server\bin has the other commands.
setlocal DisableDelayedExpansion
set "zoodeck_code=1"
if not exist "%~dp0node\node.exe" goto unpack
if not defined ZOODECK_BROWSER set "ZOODECK_BROWSER=1"
"%~dp0node\node.exe" "%~dp0lib\launch\start.mjs" %*
set "zoodeck_code=%errorlevel%"
goto end

:unpack
rem After a double-click inside the zip, Explorer extracts only this file.
echo node\node.exe is missing. Extract the whole zip file first, and then start zoodeck.cmd in the new folder. 1>&2

:end
rem After a double-click, the window would close before the error can be read.
if not "%zoodeck_code%"=="0" if "%~1"=="" pause
exit /b %zoodeck_code%
