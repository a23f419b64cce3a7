# The subnets on which a node accepts migrations. The cluster chooses the networks of its own migrations, so a subnet that
# a script adds has no effect.

function ConvertTo-MigrationNetwork([object] $Node, [string] $Subnet, [uint32] $Priority) {
    [pscustomobject] @{ PSTypeName = 'Failsim.VMMigrationNetwork'; Subnet = $Subnet; Priority = $Priority; ComputerName = $Node.Name }
}

function Select-AddedSubnet([object] $Node, [string] $Subnet) {
    Select-Named @(Get-HostObject $Node MigrationNetwork) $Subnet (New-Refusal ObjectNotFound ObjectNotFound "No script has added the subnet '$Subnet'.")
}

function Get-VMMigrationNetwork {
    [CmdletBinding()]
    param([string[]] $Subnet = '*', [Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential, [uint32[]] $Priority)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $connection, $rank = (Get-Origin $node).Connection, 0
            $excluded = Get-PropertyValue $connection cluster MigrationExcludeNetworks
            $usable = @(Get-Related $node ClusterNetworkInterface).Where({ $_.Network.Name -notin $excluded -and $_.Network.Id -notin $excluded })
            $ofCluster = foreach ($interface in $usable) { @{ Name = "$($interface.Address)/32"; Priority = ++$rank } }
            foreach ($one in Get-HostObject $node MigrationNetwork $ofCluster) {
                if ($null -ne $Priority -and $one.Priority -notin $Priority) { continue }
                if ($Subnet.Where({ $one.Name -like $_ })) { ConvertTo-MigrationNetwork $node $one.Name $one.Priority }
            }
        }
    }
}

function Add-VMMigrationNetwork {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [ValidatePattern('^[\d.]+(/\d+)?$')] [string] $Subnet, [uint32] $Priority,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential, [switch] $Passthru)
    Invoke-OnComputer $PSCmdlet {
        if (-not (Confirm-Change $PSCmdlet $Subnet)) { return }
        Add-HostObject $args[0] MigrationNetwork $Subnet @{ Priority = $Priority }
        if ($Passthru) { ConvertTo-MigrationNetwork $args[0] $Subnet $Priority }
    }
}

function Set-VMMigrationNetwork {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Subnet, [ValidatePattern('^[\d.]+(/\d+)?$')] [string] $NewSubnet, [Nullable[uint32]] $NewPriority,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential, [switch] $Passthru)
    Invoke-OnComputer $PSCmdlet {
        foreach ($one in Select-AddedSubnet $args[0] $Subnet) {
            if (-not (Confirm-Change $PSCmdlet $one.Name)) { continue }
            $name, $priority = ($NewSubnet ? $NewSubnet : $one.Name), ($NewPriority ?? $one.Priority)
            Add-HostObject $args[0] MigrationNetwork $name @{ Priority = $priority } -Replacing $one.Name
            if ($Passthru) { ConvertTo-MigrationNetwork $args[0] $name $priority }
        }
    }
}

function Remove-VMMigrationNetwork {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Subnet, [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential, [switch] $Passthru)
    Invoke-OnComputer $PSCmdlet {
        foreach ($one in Select-AddedSubnet $args[0] $Subnet) {
            if (-not (Confirm-Change $PSCmdlet $one.Name)) { continue }
            Remove-HostObject $args[0] MigrationNetwork $one.Name
            if ($Passthru) { ConvertTo-MigrationNetwork $args[0] $one.Name $one.Priority }
        }
    }
}
