# Cmdlets that share a body. The body tells them apart by $MyInvocation.MyCommand.

function Add-Command([string] $Name, [scriptblock] $Body, [psmoduleinfo] $Module = $Body.Module) {
    $null = & $Module { $ExecutionContext.InvokeProvider.Item.Set("function:script:$($args[0])", $args[1], $false, $true) } $Name $Module.NewBoundScriptBlock($Body)
}

# Runs the cmdlet again without -AsJob. The class is in a file of its own, so that only this call pays for compiling it.
function Invoke-AsJob([Management.Automation.PSCmdlet] $Cmdlet) {
    $parameters = @{} + $Cmdlet.MyInvocation.BoundParameters
    foreach ($name in 'AsJob', 'JobName', 'ErrorAction') { $parameters.Remove($name) }
    $job = & "$PSScriptRoot/finished_job.ps1" $Cmdlet @(& $Cmdlet.MyInvocation.MyCommand @parameters -ErrorAction Continue 2>&1)
    if ($name = $Cmdlet.MyInvocation.BoundParameters['JobName']) { $job.Name = $name }
    $job
}
