# Every Windows program that scripts can call is an alias of this file, because only a file has an exit code.
$outcome = @{ exit = 0 }
Invoke-WindowsProgram $MyInvocation.InvocationName $args (@($input | Out-String -Stream) -join "`n") $outcome
exit $outcome.exit
