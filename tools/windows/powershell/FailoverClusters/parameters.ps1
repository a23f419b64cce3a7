# The private properties of resources. Those of a VM's resources are the properties of vm/NAME.

# Returns the Name of each, with its Owner and its Property in /v1/properties, or else with its Value.
function Get-ParameterOwner([object] $Object) {
    $origin = Get-Origin $Object
    if (-not $origin) { throw (New-Refusal PSArgument InvalidArgument 'No cluster object was specified.') }
    if ($origin.Kind -eq 'ClusterResourceType' -and $Object -eq 'Virtual Machine') {
        foreach ($name in 'MigrationExcludeNetworks', 'MigrationNetworkOrder', 'MoveTypeThreshold') {
            @{ Name = $name; Owner = 'cluster'; Property = $name; ListsNetworks = $name -like '*Network*' }
        }
    }
    if ($origin.Kind -eq 'ClusterSharedVolume') {
        $query = @{ namespace = 'root/mscluster'; query = 'SELECT Name, Id FROM MSCluster_Disk' }
        foreach ($disk in (Invoke-Api $origin.Connection POST wmi, query $query).instances.properties) {
            if ($disk.Name -eq $Object.Name) {
                @{ Name = 'DiskIdGuid'; Value = $disk.Id }
                @{ Name = 'DiskIdType'; Value = [uint32] 1 }
                @{ Name = 'DiskSignature'; Value = '0x0' }
            }
        }
    }
    if ($origin.Kind -ne 'ClusterResource') { return }
    if ($origin.Row.type -notin $Constants.VmResourceTypes) {
        $owner = "resource/$($origin.Row.name)"
        foreach ($row in (Get-PropertyTable $origin.Connection $owner).get_Values()) {
            if ($row.private_name) { @{ Name = $row.private_name; Owner = $owner; Property = $row.name } }
        }
        return
    }
    $owner = "vm/$($origin.Row.group)"
    $names = -not $origin.Row.vm ? ('VmId', 'VmStoreRootPath') :
        (Get-PropertyTable $origin.Connection $owner).Keys.Where({ $_ -notin $StoredProperties + 'VmStoreRootPath' })
    foreach ($name in $names) { @{ Name = $name; Owner = $owner; Property = $name } }
}

function Find-Parameter([object] $Object, [string] $Name) {
    $all = @(Get-ParameterOwner $Object)
    if (-not $all.Where({ $_.Name -eq $Name }) -and $Name -notmatch '[*?]') {
        Add-Asked property "$((Get-Origin $Object).Row['type']) parameter $Name".Trim() -Missing
    }
    Select-Named $all $Name (
        New-Refusal ClusterObjectNotFound ObjectNotFound "'$Object' has no parameter '$Name'.")
}

# The cluster lists networks by name, and Windows by ID. Any other item stays as it is.
function Convert-NetworkList([hashtable] $Connection, [string[]] $Items, [string] $From, [string] $To) {
    $networks = @((Get-RowTable $Connection ClusterNetwork).get_Values())
    foreach ($item in $Items -split ';' -ne '') {
        @($networks.Where({ $_[$From] -eq $item }).ForEach({ $_[$To] })) + $item | Select-Object -First 1
    }
}

function New-Parameter([object] $Object, [hashtable] $Connection, [hashtable] $Found) {
    $value = $Found['Value'] ?? (Get-PropertyValue $Connection $Found.Owner $Found.Property)
    if ($Found['ListsNetworks']) { $value = (Convert-NetworkList $Connection $value name id) -join ';' }
    [pscustomobject] @{
        PSTypeName    = 'Microsoft.FailoverClusters.PowerShell.ClusterParameter'
        ClusterObject = $Object
        Object        = $Object.Name
        Name          = $Found.Name
        Value         = $value
        Type          = $value.GetType().Name
        ParameterType = [Microsoft.FailoverClusters.PowerShell.ClusterParameterType] (
            $value -is [array] ? 'StringCollection' : $value.GetType().Name)
        IsReadOnly    = -not $Found['Owner'] -or
            (Get-PropertyTable $Connection $Found.Owner)[$Found.Property].access -eq 'read-only'
    }
}

function Get-ClusterParameter {
    # .SYNOPSIS
    # Gets the private properties of a piped resource, resource type or Cluster Shared Volume.
    [CmdletBinding()]
    param([string[]] $Name = '*', [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        foreach ($object in @($InputObject)) {
            Invoke-Step $PSCmdlet {
                $connection = Get-ClusterConnection $object $Cluster
                foreach ($one in $Name) {
                    foreach ($found in Find-Parameter $object $one) { New-Parameter $object $connection $found }
                }
            } $object
        }
    }
}

function Set-ClusterParameter {
    # .SYNOPSIS
    # Sets private properties of a piped cluster object. An object has only its declared parameters: -Create sets one of
    # them, and -Delete restores its default.
    [CmdletBinding(DefaultParameterSetName = 'One')]
    param([Parameter(Mandatory, ParameterSetName = 'One', Position = 0)]
        [Parameter(Mandatory, ParameterSetName = 'Delete', Position = 0)] [string] $Name,
        [Parameter(Mandatory, ParameterSetName = 'One', Position = 1)] [psobject] $Value,
        [Parameter(Mandatory, ParameterSetName = 'Delete')] [switch] $Delete, [switch] $Create,
        [Parameter(Mandatory, ParameterSetName = 'Several', Position = 0)] [hashtable] $Multiple,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        foreach ($object in @($InputObject)) {
            Invoke-Step $PSCmdlet {
                $connection = Get-ClusterConnection $object $Cluster
                # Every name is checked before anything is written.
                $changes = foreach ($entry in ($Multiple ?? @{ $Name = $Value }).GetEnumerator()) {
                    if ($Create -and $entry.Key -notin @(Get-ParameterOwner $object).ForEach({ $_.Name })) {
                        $message = "The parameter '$($entry.Key)' cannot be added to '$object'."
                        throw (New-Lack parameter 'Set-ClusterParameter -Create' $message)
                    }
                    foreach ($found in Find-Parameter $object $entry.Key) {
                        if (-not $found['Owner']) {
                            $message = "The parameter '$($found.Name)' is read-only."
                            throw (New-Refusal PSArgument InvalidArgument $message)
                        }
                        $found.Value = $Delete ? (Get-PropertyTable $connection $found.Owner)[$found.Property].default :
                            $entry.Value
                        if ($found['ListsNetworks']) {
                            $found.Value = @(Convert-NetworkList $connection $found.Value id name)
                        }
                        $found
                    }
                }
                $written = [Collections.Generic.List[hashtable]]::new()
                Invoke-OrUndo {
                    foreach ($change in $changes) {
                        $change.Before = Get-PropertyValue $connection $change.Owner $change.Property
                        Set-PropertyValue $connection $change.Owner $change.Property $change.Value
                        $written.Add($change)
                    }
                } {
                    foreach ($change in $written) {
                        Set-PropertyValue $connection $change.Owner $change.Property $change.Before
                    }
                }
            } $object
        }
    }
}
