# The drive HKLM:, with the keys that describe Windows and the cluster. It is computed on every access, and is read-only.
using namespace System.Collections.ObjectModel
using namespace System.Management.Automation
using namespace System.Management.Automation.Provider

$CurrentVersionKey = 'SOFTWARE\Microsoft\Windows NT\CurrentVersion'

# Each block returns the values of its key under '', and those of the keys below under their relative paths.
$RegistryRoots = [ordered] @{
    $CurrentVersionKey = {
        $system = Get-HostFact Win32_OperatingSystem
        $major, $minor, $build = $system.Version.Split('.')
        @{
            '' = [ordered] @{
                ProductName = $system.Caption -replace '^Microsoft '; EditionID = 'ServerDatacenter'; InstallationType = 'Server'
                CurrentMajorVersionNumber = [int] $major; CurrentMinorVersionNumber = [int] $minor; CurrentVersion = '6.3'
                CurrentBuild = $build; CurrentBuildNumber = $build; UBR = 1; LCUVer = "$($system.Version).1"
                SystemRoot = $env:SystemRoot
            }
            'Winlogon\AutoLogonChecked' = @{}  # It exists once Windows has started.
        }
    }
    'SOFTWARE\Microsoft\Windows\CurrentVersion' = {
        @{ '' = @{ ProgramFilesDir = $env:ProgramFiles }; 'Component Based Servicing' = @{}; 'WindowsUpdate\Auto Update' = @{} }
    }
    'SYSTEM\CurrentControlSet' = {
        @{
            'Control\ComputerName\ActiveComputerName' = @{ ComputerName = $env:COMPUTERNAME }
            'Control\ComputerName\ComputerName'       = @{ ComputerName = $env:COMPUTERNAME }
            'Control\Session Manager'                 = @{}
            'Services\ClusSvc\Parameters'             = @{ ClusterName = (Get-Connection).Name }
            'Services\Tcpip\Parameters'               = @{ Hostname = $env:COMPUTERNAME; Domain = $Constants.Domain }
        }
    }
    'Cluster' = {
        $connection, $keys = (Get-Connection), [ordered] @{}
        $cluster = Invoke-Api $connection GET objects, cluster
        $keys[''] = [ordered] @{ ClusterName = $connection.Name; ClusterInstanceID = $cluster.id }
        foreach ($row in Invoke-Api $connection GET nodes) { $keys["Nodes\$($row.id)"] = @{ NodeName = $row.name } }
        foreach ($kind in 'Group', 'Network', 'Resource') {
            foreach ($row in Invoke-Api $connection GET objects, $kind.ToLowerInvariant()) {
                $keys["${kind}s\$($row.id)"] = [ordered] @{ Name = $row.name } + ($kind -eq 'Resource' ? @{ Type = $row.type } : @{})
            }
        }
        $keys
    }
}

# Windows has these keys only while a restart is pending. Any other key that a script misses is counted as not simulated.
$PendingRestartKeys = '\\(RebootPending|RebootInProgress|PackagesPending|RebootRequired|PostRebootReporting)$'

[NoRunspaceAffinity()]
class RegistryKey {
    [string] $Name
    [string[]] $Property
    [int] $SubKeyCount
    [int] $ValueCount
    hidden [Collections.IDictionary] $Values
    hidden [string[]] $SubKeys

    [object] GetValue([string] $name) { return $this.Values[$name] }
    [object] GetValue([string] $name, [object] $default) { return $this.Values[$name] ?? $default }
    [string[]] GetValueNames() { return $this.Property }
    [string[]] GetSubKeyNames() { return $this.SubKeys }
    [string] ToString() { return $this.Name }
}

# Returns nothing if there is no such key.
function Get-RegistryKey([string] $Path) {
    $Path = $Path.Replace('/', '\') -replace '^\\*HKEY_LOCAL_MACHINE' -replace '^\\+|\\+$'
    $prefix, $keys = "$Path\".TrimStart('\'), [ordered] @{}
    foreach ($root in $RegistryRoots.Keys) {
        $keys[$root] = @{}
        if (-not $prefix.StartsWith("$root\", 'OrdinalIgnoreCase')) { continue }
        $read = Read-Table (Get-GatewayConnection) "registry $env:COMPUTERNAME $root" { @{ name = 'all'; below = & $RegistryRoots[$root] } }
        foreach ($entry in $read.all.below.GetEnumerator()) { $keys["$root\$($entry.Key)".TrimEnd('\')] = $entry.Value }
    }
    $below = [ordered] @{}
    foreach ($key in $keys.Keys) {
        if ($key.StartsWith($prefix, 'OrdinalIgnoreCase')) { $below[$key.Substring($prefix.Length).Split('\')[0]] = $true }
    }
    if (-not $keys.Contains($Path) -and -not $below.Count) {
        if ($Path -notmatch $PendingRestartKeys) { Add-Asked key "HKLM\$Path" -Missing }
        return
    }
    $values = $keys[$Path] ?? @{}
    [RegistryKey] @{
        Name = "HKEY_LOCAL_MACHINE\$Path".TrimEnd('\'); Values = $values; Property = @($values.get_Keys())
        ValueCount = $values.get_Count(); SubKeys = @($below.get_Keys()); SubKeyCount = $below.get_Count()
    }
}

# The base class refuses every change of a key.
[NoRunspaceAffinity()]
[CmdletProvider('Registry', [ProviderCapabilities]::ShouldProcess)]
class RegistryProvider : NavigationCmdletProvider, IPropertyCmdletProvider {
    [bool] IsValidPath([string] $path) { return $true }
    [bool] ItemExists([string] $path) { return $null -ne (Get-RegistryKey $path) }
    [bool] IsItemContainer([string] $path) { return $this.ItemExists($path) }
    [bool] HasChildItems([string] $path) { return (Get-RegistryKey $path).SubKeyCount -gt 0 }
    [void] GetItem([string] $path) { $this.WriteItemObject((Get-RegistryKey $path), $path, $true) }

    [void] GetChildItems([string] $path, [bool] $recurse) {
        foreach ($name in (Get-RegistryKey $path).SubKeys) {
            $this.GetItem($this.MakePath($path, $name))
            if ($recurse) { $this.GetChildItems($this.MakePath($path, $name), $true) }
        }
    }

    [void] GetChildNames([string] $path, [ReturnContainers] $containers) {
        foreach ($name in (Get-RegistryKey $path).SubKeys) { $this.WriteItemObject($name, $this.MakePath($path, $name), $true) }
    }

    [void] GetProperty([string] $path, [Collection[string]] $names) {
        $key, $fields = (Get-RegistryKey $path), [ordered] @{}
        foreach ($pattern in $names.Count ? $names : '*') {
            foreach ($name in $key.Property -like $pattern) { $fields[$name] = $key.Values[$name] }
            if ($key.Property -like $pattern -or [WildcardPattern]::ContainsWildcardCharacters($pattern)) { continue }
            $missing = [PSArgumentException]::new("Property $pattern does not exist at path $key.")
            $this.WriteError([ErrorRecord]::new($missing, 'System.Management.Automation.PSArgumentException', 'InvalidArgument', $pattern))
        }
        if ($fields.get_Count()) { $this.WritePropertyObject([pscustomobject] $fields, $path) }
    }

    [void] SetProperty([string] $path, [psobject] $value) { throw [PSNotSupportedException]::new('The registry is read-only.') }
    [void] ClearProperty([string] $path, [Collection[string]] $names) { $this.SetProperty($path, $null) }
    [object] GetPropertyDynamicParameters([string] $path, [Collection[string]] $names) { return $null }
    [object] SetPropertyDynamicParameters([string] $path, [psobject] $value) { return $null }
    [object] ClearPropertyDynamicParameters([string] $path, [Collection[string]] $names) { return $null }
}
