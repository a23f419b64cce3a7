# Cmdlets that share a body. The body tells them apart by $MyInvocation.MyCommand.

function Add-Command([string] $Name, [scriptblock] $Body, [psmoduleinfo] $Module = $Body.Module) {
    & $Module { Set-Item "function:script:$($args[0])" $args[1] -WhatIf:$false -Confirm:$false -Verbose:$false } `
        $Name $Module.NewBoundScriptBlock($Body)
}

$Lacks = @{}

function Write-Lack([Management.Automation.PSCmdlet] $Cmdlet) {
    $name = $Cmdlet.MyInvocation.MyCommand.Name
    Write-Refusal $Cmdlet (New-Refusal NotSimulated NotImplemented "$name is not simulated: $($Lacks[$name]).")
}

# Reason -> names of cmdlets that take any argument, and refuse for that reason.
function Add-RefusingCommand([psmoduleinfo] $Module, [hashtable] $Reasons) {
    foreach ($reason in $Reasons.Keys) {
        foreach ($name in $Reasons[$reason]) {
            $Lacks[$name] = $reason
            Add-Command $name -Module $Module {
                [CmdletBinding(PositionalBinding = $false)]
                param([Parameter(ValueFromPipeline)] [psobject] $InputObject,
                    [Parameter(ValueFromRemainingArguments)] [object[]] $Unread)
                Write-Lack $PSCmdlet
            }
        }
    }
}
