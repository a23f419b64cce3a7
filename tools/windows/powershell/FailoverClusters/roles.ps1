# The cmdlets that create a clustered role with its name, its addresses and its disks.

function Get-FreeName([hashtable] $Connection, [string] $Wanted) {
    $taken = @((Get-RowTable $Connection ClusterGroup).get_Keys()) +
        @((Get-RowTable $Connection ClusterResource).get_Keys())
    $name = $Wanted
    for ($number = 2; $name -in $taken; $number++) { $name = "$Wanted ($number)" }
    $name
}

function Add-RoleResource([object] $Group, [string] $Name, [string] $Type, [Collections.IDictionary] $Properties,
    [string] $Dependency) {
    $connection = (Get-Origin $Group).Connection
    Invoke-Task $connection POST resources @{ name = $Name; group = $Group.Name; type = $Type }
    Set-Configuration $connection "resource/$Name" $Properties
    if ($Dependency) { Invoke-Task $connection POST resources, $Name, depend @{ expression = $Dependency } }
}

# Returns the properties of an IP Address resource for each address, which may end in a prefix length: 10.0.0.5/24.
function ConvertTo-AddressSetting([string[]] $Addresses) {
    foreach ($text in $Addresses) {
        $address, $length = $text.Split('/', 2)
        if (-not ($address -as [ipaddress]) -or ($length ?? '24') -notmatch '^([1-9]|[12]\d|3[0-2])\z') {
            $message = "'$text' is not an address such as 10.0.0.5 or 10.0.0.5/24."
            throw (New-Refusal ERROR_INVALID_PARAMETER InvalidArgument $message)
        }
        @{ Address = "$([ipaddress] $address)"; SubnetMask = "$(ConvertTo-SubnetMask ($length ?? 24))" }
    }
}

# Adds the addresses and the network name. Without -StaticAddress, each client network gets an address by DHCP.
function Add-AccessPoint([object] $Group, [hashtable[]] $Static, [string[]] $Ignored) {
    $connection = (Get-Origin $Group).Connection
    $networks = @(Get-ClusterObject $connection ClusterNetwork).Where({
            $_.Role -eq 'ClusterAndClient' -and "$($_.Address)/24" -notin $Ignored
        })
    $settings = $Static ? $Static : (ConvertTo-AddressSetting @($networks.ForEach('Address') | Select-Object -Unique))
    $addresses = foreach ($setting in $settings) {
        $name = Get-FreeName $connection "IP Address $($setting.Address)"
        Add-RoleResource $Group $name 'IP Address' ($setting + @{ EnableDhcp = -not $Static })
        "[$name]"
    }
    $properties = @{ DnsName = $Group.Name; NetBiosName = $Group.Name }
    Add-RoleResource $Group $Group.Name 'Network Name' $properties ($addresses -join ' or ')
}

function Move-Resource([object] $Resource, [string] $Group) {
    $wasOnline = $Resource.State -eq 'Online'
    if ($wasOnline) { Invoke-Verb $Resource resources offline }
    try { Invoke-Verb $Resource resources move @{ to = $Group } }
    finally { if ($wasOnline) { Invoke-Verb $Resource resources online } }
}

# $Role has the GroupType, the Suffix of the default name, and the Name, Type and Properties of its main resource,
# if any.
function New-Role([Management.Automation.PSCmdlet] $Cmdlet, [hashtable] $Role) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    Invoke-Step $Cmdlet {
        $connection = Get-ClusterConnection $bound['InputObject'] $bound['Cluster']
        $static = @(ConvertTo-AddressSetting $bound['StaticAddress'])
        $disks = @(foreach ($name in $bound['Storage']) { Find-ClusterObject $connection ClusterResource $name })
        foreach ($disk in $disks) { Assert-AvailableStorage $disk }
        $name = $bound['Name'] ?? (Get-FreeName $connection "$($connection.Label)$($Role.Suffix)")
        Invoke-Task $connection POST groups @{ name = $name }
        $group = Find-ClusterObject $connection ClusterGroup $name
        Invoke-OrUndo {
            Set-Setting $group RoleType ([Microsoft.FailoverClusters.PowerShell.GroupType] $Role.GroupType)
            if ($Role['IsDistributed']) {
                Add-RoleResource $group $name 'Distributed Network Name' @{ DnsName = $name }
            }
            else { Add-AccessPoint $group $static $bound['IgnoreNetwork'] }
            foreach ($disk in $disks) { Move-Resource $disk $name }
            if (-not $Role['Type']) { return }
            $properties = $Role['Properties'] ?? @{}
            if ($bound['CheckpointKey']) { $properties.RegistryCheckpoints = $bound.CheckpointKey }
            $providers = (@($name) + $disks).ForEach({ "[$_]" }) -join ' and '
            $resourceName = Get-FreeName $connection ($Role['Name'] ?? "$($Role.Type) ($name)")
            Add-RoleResource $group $resourceName $Role.Type $properties $providers
        } {
            foreach ($disk in $disks.Where({ $_.OwnerGroup -eq $name })) { Move-Resource $disk $AvailableStorage }
            Remove-ClusterObject $group groups @{ resources = $true }
        }
        Invoke-Verb $group groups online -Seconds $bound['Wait']
        $group
    }
}

$StorageRoles = @{
    'Add-ClusterFileServerRole'        = @{ GroupType = 'FileServer'; Suffix = 'FS'; Type = 'File Server' }
    'Add-ClusteriSCSITargetServerRole' = @{ GroupType = 'IScsiTarget'; Suffix = 'iSCSI'; Type = 'iSCSI Target Server' }
}
foreach ($command in $StorageRoles.Keys) {
    Add-Command $command {
        # .SYNOPSIS
        # Creates and starts a file server or iSCSI target role with a network name, addresses and disks. The role fails
        # over, but serves no data.
        [CmdletBinding()]
        param([string] $Name, [Parameter(Mandatory)] [string[]] $Storage, [string[]] $StaticAddress,
            [string[]] $IgnoreNetwork, [ValidateRange('NonNegative')] [int] $Wait,
            [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
        process { New-Role $PSCmdlet $StorageRoles[$MyInvocation.MyCommand.Name].Clone() }
    }
}

function Add-ClusterServerRole {
    # .SYNOPSIS
    # Creates and starts a role that has only a network name, addresses and the disks that -Storage names.
    [CmdletBinding()]
    param([string] $Name, [string[]] $Storage, [string[]] $StaticAddress, [string[]] $IgnoreNetwork,
        [ValidateRange('NonNegative')] [int] $Wait, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [string] $Cluster)
    process { New-Role $PSCmdlet @{ GroupType = 'Unknown'; Suffix = 'Other' } }
}

function Add-ClusterScaleOutFileServerRole {
    # .SYNOPSIS
    # Creates and starts a Scale-Out File Server role with a distributed network name. The role serves no files.
    [CmdletBinding()]
    param([string] $Name, [switch] $Infrastructure, [ValidateRange('NonNegative')] [int] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Write-Unsimulated $PSCmdlet Infrastructure
        New-Role $PSCmdlet @{
            GroupType     = 'ScaleoutFileServer'
            Suffix        = 'SOFS'
            Type          = 'Scale Out File Server'
            IsDistributed = $true
        }
    }
}

function Add-ClusterGenericApplicationRole {
    # .SYNOPSIS
    # Creates and starts a role with a network name, addresses and a Generic Application resource. The command line is
    # stored, but never run.
    [CmdletBinding()]
    param([string] $Name, [Parameter(Mandatory)] [string] $CommandLine, [string] $Parameters, [string[]] $CheckpointKey,
        [string[]] $Storage, [string[]] $StaticAddress, [string[]] $IgnoreNetwork,
        [ValidateRange('NonNegative')] [int] $Wait, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [string] $Cluster)
    process {
        New-Role $PSCmdlet @{
            GroupType = 'GenericApplication'; Suffix = 'GenApp'; Type = 'Generic Application'
            Name = "$($CommandLine -replace '^.*[\\/]|\.\w+"?$|"') Application"
            Properties = @{ CommandLine = "$CommandLine $Parameters".Trim() }
        }
    }
}

function Add-ClusterGenericScriptRole {
    # .SYNOPSIS
    # Creates and starts a role with a network name, addresses and a Generic Script resource. The path is stored, but
    # the script is never run.
    [CmdletBinding()]
    param([string] $Name, [Parameter(Mandatory)] [string] $ScriptFilePath, [string[]] $Storage,
        [string[]] $StaticAddress, [string[]] $IgnoreNetwork, [ValidateRange('NonNegative')] [int] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        New-Role $PSCmdlet @{
            GroupType = 'GenericScript'; Suffix = 'GenScript'; Type = 'Generic Script'
            Name = "$($ScriptFilePath -replace '^.*[\\/]|\.\w+$') Script"
            Properties = @{ ScriptFilepath = $ScriptFilePath }
        }
    }
}

function Add-ClusterGenericServiceRole {
    # .SYNOPSIS
    # Creates and starts a role with a network name, addresses and a Generic Service resource. The name of the service
    # is stored, but no service runs.
    [CmdletBinding()]
    param([string] $Name, [Parameter(Mandatory)] [string] $ServiceName, [string[]] $CheckpointKey, [string[]] $Storage,
        [string[]] $StaticAddress, [string[]] $IgnoreNetwork, [ValidateRange('NonNegative')] [int] $Wait,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        New-Role $PSCmdlet @{
            GroupType = 'GenericService'; Suffix = 'GenSvc'; Type = 'Generic Service'
            Name = $ServiceName.Replace('$', '-'); Properties = @{ ServiceName = $ServiceName }
        }
    }
}
