# Cmdlets that share a body. The body tells them apart by $MyInvocation.MyCommand.

function Add-Command([string] $Name, [scriptblock] $Body, [psmoduleinfo] $Module = $Body.Module) {
    $null = & $Module {
        param([string] $commandName, [scriptblock] $boundBody)
        $ExecutionContext.InvokeProvider.Item.Set("function:script:$commandName", $boundBody, $false, $true)
    } $Name $Module.NewBoundScriptBlock($Body)
}

# Runs the cmdlet again without -AsJob. The class is in a file of its own, so that only this call pays for compiling it.
function Invoke-AsJob([Management.Automation.PSCmdlet] $Cmdlet) {
    $parameters = @{} + $Cmdlet.MyInvocation.BoundParameters
    foreach ($name in 'AsJob', 'JobName', 'ErrorAction') { $parameters.Remove($name) }
    $results = @(& $Cmdlet.MyInvocation.MyCommand @parameters -ErrorAction Continue 2>&1)
    foreach ($result in $results) {
        if ($result -is [Management.Automation.ErrorRecord]) { Add-CmdletFailure $Cmdlet $result }
    }
    $job = & "$PSScriptRoot/finished_job.ps1" $Cmdlet $results
    if ($name = $Cmdlet.MyInvocation.BoundParameters['JobName']) { $job.Name = $name }
    $job
}
