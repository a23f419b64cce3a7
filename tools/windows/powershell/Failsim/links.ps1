# Disables, enables and restarts the adapters of a node. For a physical adapter, these cmdlets inject and heal the fault
# `isolate`, so the cluster loses that interface. A virtual adapter carries no traffic, and only changes its status.

$LongestOutage, $RestartOutage = '24h', '100ms'

# Returns the ID of the fault, or 0 for a virtual adapter.
function Stop-Link([object] $Node, [psobject] $Adapter, [string] $Duration) {
    if ($Adapter.Virtual) { return 0 }
    $connection = (Get-Origin $Node).Connection
    $words = 'fault', 'inject', 'isolate', "node-$($Node.Id)", "network=$($Adapter.ifIndex)", "--for=$Duration"
    (Invoke-Launcher $connection $words -PassThru).id
}

function Start-Link([object] $Node, [long] $Fault) {
    $connection = (Get-Origin $Node).Connection
    if ($Fault -and @(Invoke-Api $connection GET faults).Where({ $_.id -eq $Fault -and $_.kind -eq 'isolate' })) {
        Invoke-Launcher $connection 'fault', 'heal', $Fault
    }
}

$LinkChanges = @{
    Disable = {
        param([object] $node, [psobject] $adapter)
        if ($adapter.Status -eq 'Disabled') { return }
        $physical = @(Get-NetAdapter -Physical -ComputerName $node)
        if (-not $physical.Where({ $_.Status -eq 'Up' -and $_.DeviceID -ne $adapter.DeviceID })) {
            $reason = "No script could enable the last adapter of $node again. Use: failsim fault inject isolate $node"
            throw (New-Lack feature 'disabling the last adapter' $reason)
        }
        $fault = Stop-Link $node $adapter $LongestOutage
        $undo = { Start-Link $node $fault }
        Invoke-OrUndo { Set-AdapterSetting $node $adapter.DeviceID @{ DisabledBy = $fault } } $undo
    }
    Enable  = {
        param([object] $node, [psobject] $adapter)
        Start-Link $node (Get-AdapterSetting $node $adapter.DeviceID)['DisabledBy']
        Set-AdapterSetting $node $adapter.DeviceID @{ DisabledBy = $null }
    }
    Restart = {
        & $LinkChanges.Enable @args
        $null = Stop-Link @args $RestartOutage
    }
}
foreach ($verb in $LinkChanges.Keys) {
    Add-Command "$verb-NetAdapter" {
        # .SYNOPSIS
        # Disables, enables or restarts network adapters. For a physical adapter, this injects or heals the fault
        # `isolate` on its network.
        [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
        param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [Alias('ifAlias', 'InterfaceAlias')]
            [string[]] $Name,
            [Parameter(Mandatory, ParameterSetName = 'Description')] [Alias('ifDesc')] [string[]] $InterfaceDescription,
            [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject] $InputObject,
            [switch] $PassThru, [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            Invoke-OnAdapter $PSCmdlet {
                param([object] $node, [psobject] $adapter)
                & $LinkChanges[$PSCmdlet.MyInvocation.MyCommand.Verb] $node $adapter
                if ($PassThru) { Get-NetAdapter -InterfaceIndex $adapter.ifIndex -ComputerName $node }
            }
        }
    }
}
