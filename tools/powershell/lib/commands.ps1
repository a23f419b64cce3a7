# Cmdlets that share a body. The body tells them apart by $MyInvocation.MyCommand.

function Add-Command([string] $Name, [scriptblock] $Body, [psmoduleinfo] $Module = $Body.Module) {
    & $Module { Set-Item "function:script:$($args[0])" $args[1] -WhatIf:$false -Confirm:$false -Verbose:$false } `
        $Name $Module.NewBoundScriptBlock($Body)
}
