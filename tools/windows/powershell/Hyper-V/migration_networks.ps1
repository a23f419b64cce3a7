# The subnets on which a node accepts migrations. The cluster chooses the networks of its own migrations, so a subnet
# that a script adds has no effect.

function ConvertTo-MigrationNetwork([object] $Node, [string] $Subnet, [uint32] $Priority) {
    [pscustomobject] @{
        PSTypeName = 'Failsim.VMMigrationNetwork'; Subnet = $Subnet; Priority = $Priority; ComputerName = $Node.Name
    }
}

function Select-AddedSubnet([object] $Node, [string] $Subnet) {
    $ifMissing = New-Refusal ObjectNotFound ObjectNotFound "No script has added the subnet '$Subnet'."
    Select-Named @(Get-RecordObject $Node MigrationNetwork) $Subnet $ifMissing
}

function Get-VMMigrationNetwork {
    # .SYNOPSIS
    # Gets a node's addresses on the cluster's migration networks, and the subnets that scripts have added.
    [CmdletBinding()]
    param([string[]] $Subnet = '*', [Parameter(ValueFromPipeline)] [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential, [uint32[]] $Priority)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $connection, $rank = (Get-Origin $node).Connection, 0
            $excluded = Get-PropertyValue $connection cluster MigrationExcludeNetworks
            $interfaces = @(Get-Related $node ClusterNetworkInterface)
            $usable = $interfaces.Where({ $_.Network.Name -notin $excluded -and $_.Network.Id -notin $excluded })
            $ofCluster = foreach ($interface in $usable) { @{ Name = "$($interface.Address)/32"; Priority = ++$rank } }
            $all = [ordered] @{}
            foreach ($one in @($ofCluster) + @(Get-RecordObject $node MigrationNetwork)) { $all[$one.Name] = $one }
            foreach ($one in $all.Values) {
                if ($null -ne $Priority -and $one.Priority -notin $Priority) { continue }
                if ($Subnet.Where({ $one.Name -like $_ })) { ConvertTo-MigrationNetwork $node $one.Name $one.Priority }
            }
        }
    }
}

function Add-VMMigrationNetwork {
    # .SYNOPSIS
    # Stores a migration subnet on a node. It has no effect, because the cluster chooses its own migration networks.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [ValidatePattern('^[\d.]+(/\d+)?$')] [string] $Subnet, [uint32] $Priority,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential, [switch] $Passthru)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if (-not (Confirm-Change $PSCmdlet $Subnet)) { return }
        Add-Record $node MigrationNetwork $Subnet @{ Priority = $Priority }
        if ($Passthru) { ConvertTo-MigrationNetwork $node $Subnet $Priority }
    }
}

function Set-VMMigrationNetwork {
    # .SYNOPSIS
    # Changes the address or the priority of a migration subnet that a script has added. Migrations are not affected.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Subnet, [ValidatePattern('^[\d.]+(/\d+)?$')] [string] $NewSubnet,
        [Nullable[uint32]] $NewPriority,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential, [switch] $Passthru)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        foreach ($one in Select-AddedSubnet $node $Subnet) {
            if (-not (Confirm-Change $PSCmdlet $one.Name)) { continue }
            $name, $priority = ($NewSubnet ? $NewSubnet : $one.Name), ($NewPriority ?? $one.Priority)
            $change = @{ class = 'MigrationNetwork'; key = $name; fields = @{ Priority = $priority } }
            $removal = @{ class = 'MigrationNetwork'; key = $one.Name; remove = $true }
            Submit-Record $node ($name -eq $one.Name ? $change : ($removal, ($change + @{ revision = 0 })))
            if ($Passthru) { ConvertTo-MigrationNetwork $node $name $priority }
        }
    }
}

function Remove-VMMigrationNetwork {
    # .SYNOPSIS
    # Removes a migration subnet that a script has added. Migrations are not affected.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Subnet, [Alias('CimSession')] [psobject[]] $ComputerName,
        [pscredential[]] $Credential, [switch] $Passthru)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        foreach ($one in Select-AddedSubnet $node $Subnet) {
            if (-not (Confirm-Change $PSCmdlet $one.Name)) { continue }
            Remove-Record $node MigrationNetwork $one.Name
            if ($Passthru) { ConvertTo-MigrationNetwork $node $one.Name $one.Priority }
        }
    }
}
