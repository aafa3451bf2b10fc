@echo off
rem zkCli for cmd.exe and PowerShell. A portable build has its own Node.
setlocal DisableDelayedExpansion
set "zoodeck_node=%~dp0..\..\node\node.exe"
if not exist "%zoodeck_node%" set "zoodeck_node=node.exe"
"%zoodeck_node%" "%~dp0..\..\lib\launch\bin\zk-cli.mjs" %*
exit /b %errorlevel%
