# Cmdlets that share a body. The body tells them apart by $MyInvocation.MyCommand.

function Add-Command([string] $Name, [scriptblock] $Body, [psmoduleinfo] $Module = $Body.Module) {
    & $Module { Set-Item "function:script:$($args[0])" $args[1] -WhatIf:$false -Confirm:$false -Verbose:$false } `
        $Name $Module.NewBoundScriptBlock($Body)
}

# The class is in a file of its own, so that only a script that uses it pays for compiling it.
function New-FinishedJob([Management.Automation.PSCmdlet] $Cmdlet, [object[]] $Results = @(), [string] $Location = $env:COMPUTERNAME) {
    & "$PSScriptRoot/finished_job.ps1" $Cmdlet $Results $Location
}
