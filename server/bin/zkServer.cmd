@echo off
rem zkServer for cmd.exe and PowerShell. A portable build has its own Node.
setlocal DisableDelayedExpansion
set "zoodeck_node=%~dp0..\..\node\node.exe"
if not exist "%zoodeck_node%" set "zoodeck_node=node.exe"
"%zoodeck_node%" "%~dp0..\..\lib\launch\bin\zk-server.mjs" %*
set "zoodeck_code=%errorlevel%"
rem After a double-click, the window would close before the error can be read.
if not "%zoodeck_code%"=="0" if "%~1"=="" pause
exit /b %zoodeck_code%
