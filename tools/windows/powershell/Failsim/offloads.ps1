# The offloads of a node's adapters, such as RDMA and VMQ. Their settings are stored with the adapter, and have no
# effect.

# The initial settings, by the end of the cmdlets' noun.
$QueueSettings = [ordered] @{
    Enabled = $true; BaseProcessorGroup = 0; BaseProcessorNumber = 0; MaxProcessorNumber = 15; MaxProcessors = 8
    NumaNode = 65535; NumberOfReceiveQueues = 8
}
$Offloads = @{
    Lso  = [ordered] @{ IPv4Enabled = $true; IPv6Enabled = $true }
    Qos  = @{ Enabled = $false }
    Rdma = @{ Enabled = $false }
    Rsc  = [ordered] @{ IPv4Enabled = $true; IPv6Enabled = $true }
    Rss  = $QueueSettings + [ordered] @{ MaxProcessorGroup = 0; Profile = 'NUMAStatic' }
    Vmq  = $QueueSettings
}

function Get-OffloadName([Management.Automation.PSCmdlet] $Cmdlet) {
    $Cmdlet.MyInvocation.MyCommand.Noun -replace '^NetAdapter'
}

function Get-Offload([object] $Node, [psobject] $Adapter, [string] $Offload) {
    $stored = Get-AdapterSetting $Node $Adapter.DeviceID
    $fields = [ordered] @{ Name = $Adapter.Name; InterfaceDescription = $Adapter.InterfaceDescription }
    foreach ($setting in $Offloads[$Offload].GetEnumerator()) {
        $fields[$setting.Key] =
            [Convert]::ChangeType($stored["$Offload$($setting.Key)"] ?? $setting.Value, $setting.Value.GetType())
    }
    [pscustomobject] ($fields + @{ PSComputerName = $Node.Name; PSTypeName = "Failsim.NetAdapter$Offload" })
}

function Set-Offload([Management.Automation.PSCmdlet] $Cmdlet, [Collections.IDictionary] $Settings) {
    $offload, $changes = (Get-OffloadName $Cmdlet), @{}
    foreach ($key in $Settings.Keys) {
        if (-not $Offloads[$offload].Contains($key)) {
            $reason = "The offload $offload has no setting $key."
            return Write-Refusal $Cmdlet (New-Refusal PSArgument InvalidArgument $reason)
        }
        $changes["$offload$key"] = $Settings[$key]
    }
    Invoke-OnAdapter $Cmdlet {
        param([object] $node, [psobject] $adapter)
        Set-AdapterSetting $node $adapter.DeviceID $changes
        if ($Cmdlet.MyInvocation.BoundParameters['PassThru']) { Get-Offload $node $adapter $offload }
    }
}

foreach ($noun in $Offloads.Keys) {
    Add-Command "Get-NetAdapter$noun" {
        # .SYNOPSIS
        # Gets the stored settings of this offload for a node's adapters.
        [CmdletBinding()]
        param([Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name, [Alias('ifDesc')] [string[]] $InterfaceDescription,
            [switch] $IncludeHidden, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            foreach ($adapter in Select-Adapter $PSCmdlet) {
                Invoke-Step $PSCmdlet {
                    Get-Offload (Find-Computer $adapter.PSComputerName) $adapter (Get-OffloadName $PSCmdlet)
                } $adapter
            }
        }
    }
    Add-Command "Set-NetAdapter$noun" {
        # .SYNOPSIS
        # Changes the settings of this offload for an adapter. They are stored, but have no effect.
        [CmdletBinding(SupportsShouldProcess)]
        param([Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name, [Alias('ifDesc')] [string[]] $InterfaceDescription,
            [bool] $Enabled, [bool] $IPv4Enabled, [bool] $IPv6Enabled, [uint16] $BaseProcessorGroup,
            [byte] $BaseProcessorNumber, [uint16] $MaxProcessorGroup, [byte] $MaxProcessorNumber,
            [uint16] $MaxProcessors, [uint16] $NumaNode, [uint16] $NumberOfReceiveQueues,
            [ValidateSet('Closest', 'ClosestStatic', 'NUMA', 'NUMAStatic', 'Conservative')] [string] $Profile,
            [switch] $NoRestart, [switch] $PassThru, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            Set-Offload $PSCmdlet (Get-GivenValue $PSCmdlet -Except Name, InterfaceDescription, InputObject, NoRestart)
        }
    }
    foreach ($verb in 'Enable', 'Disable') {
        Add-Command "$verb-NetAdapter$noun" {
            # .SYNOPSIS
            # Enables or disables this offload for an adapter. The setting is stored, but has no effect.
            [CmdletBinding(SupportsShouldProcess)]
            param([Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name,
                [Alias('ifDesc')] [string[]] $InterfaceDescription, [switch] $IPv4, [switch] $IPv6, [switch] $NoRestart,
                [switch] $PassThru, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
                [Alias('CimSession')] [psobject[]] $ComputerName)
            process {
                $keys = $IPv4 -eq $IPv6 ? $Offloads[(Get-OffloadName $PSCmdlet)].Keys -like '*Enabled' :
                    $IPv4 ? 'IPv4Enabled' : 'IPv6Enabled'
                $settings = @{}
                foreach ($key in $keys) { $settings[$key] = $MyInvocation.MyCommand.Verb -eq 'Enable' }
                Set-Offload $PSCmdlet $settings
            }
        }
    }
}
