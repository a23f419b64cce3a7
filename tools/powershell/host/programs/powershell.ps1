# powershell.exe, for scripts that call it. It is a file, because only a file has an exit code.
$outcome = @{ exit = 0 }
Invoke-WindowsProgram powershell $args ($input -join "`n") $outcome
exit $outcome.exit
