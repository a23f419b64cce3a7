# The drives HKLM:, HKCU: and WSMan:, with the keys that describe Windows and the cluster. These are computed on every
# access, and are read-only. What scripts add to them is in own_keys.ps1.
using namespace System.Collections.ObjectModel
using namespace System.Management.Automation
using namespace System.Management.Automation.Provider

$CurrentVersionKey = 'SOFTWARE\Microsoft\Windows NT\CurrentVersion'

# Each block returns the values of its key under '', and those of the keys below under their relative paths. A
# table in place of a block is constant, and needs no cluster.
$RegistryRoots = [ordered] @{
    $CurrentVersionKey = {
        $system = Get-HostFact Win32_OperatingSystem
        $major, $minor, $build = $system.Version.Split('.')
        @{
            '' = [ordered] @{
                ProductName = $system.Caption -replace '^Microsoft '; EditionID = 'ServerDatacenter'
                InstallationType = 'Server'; CurrentMajorVersionNumber = [int] $major
                CurrentMinorVersionNumber = [int] $minor; CurrentVersion = '6.3'
                CurrentBuild = $build; CurrentBuildNumber = $build; UBR = 1; LCUVer = "$($system.Version).1"
                SystemRoot = $env:SystemRoot
            }
            'Winlogon\AutoLogonChecked' = @{}  # It exists once Windows has started.
        }
    }
    'SOFTWARE\Microsoft\Windows\CurrentVersion' = {
        @{
            '' = @{ ProgramFilesDir = $env:ProgramFiles }; 'Component Based Servicing' = @{}
            'WindowsUpdate\Auto Update' = @{}; Run = @{}; RunOnce = @{}
        }
    }
    'HKEY_CURRENT_USER' = @{ '' = @{}; Environment = @{}; 'Software\Microsoft\Windows\CurrentVersion' = @{} }
    'WSMan' = @{ 'localhost\Client\TrustedHosts' = @{} }
    'SOFTWARE\Policies\Microsoft\Windows' = { @{ '' = @{} } }
    'SYSTEM\CurrentControlSet' = {
        @{
            'Control\ComputerName\ActiveComputerName' = @{ ComputerName = $env:COMPUTERNAME }
            'Control\ComputerName\ComputerName'       = @{ ComputerName = $env:COMPUTERNAME }
            'Control\CrashControl'                    = @{}
            'Control\Lsa'                             = @{}
            'Control\Terminal Server'                 = @{}
            'Control\Session Manager'                 = @{}
            'Services\Tcpip\Parameters'               = @{ Hostname = $env:COMPUTERNAME; Domain = $Constants.Domain }
        }
    }
    'SYSTEM\CurrentControlSet\Services\ClusSvc\Parameters' = {
        @{ '' = (Test-Formed ($connection = Get-Connection)) ? @{ ClusterName = $connection.Label } : @{} }
    }
    'Cluster' = {
        $connection, $keys = (Get-Connection), [ordered] @{}
        $cluster = Invoke-Api $connection GET objects, cluster
        if (-not $cluster.is_formed) { return $keys }
        $keys[''] = [ordered] @{ ClusterName = $cluster.name; ClusterInstanceID = $cluster.id }
        foreach ($row in Invoke-Api $connection GET nodes) { $keys["Nodes\$($row.id)"] = @{ NodeName = $row.name } }
        foreach ($kind in 'Group', 'Network', 'Resource') {
            foreach ($row in Invoke-Api $connection GET objects, $kind.ToLowerInvariant()) {
                $keys["${kind}s\$($row.id)"] =
                    [ordered] @{ Name = $row.name } + ($kind -eq 'Resource' ? @{ Type = $row.type } : @{})
            }
        }
        $keys
    }
}

# Windows has these keys only while a restart is pending, or in a cluster. Any other key that a script misses is counted
# as not simulated.
$OptionalKeys = '\\(RebootPending|RebootInProgress|PackagesPending|RebootRequired|PostRebootReporting)$|^Cluster$'

[NoRunspaceAffinity()]
class RegistryKey {
    [string] $Name
    [string[]] $Property
    [string] $Value  # Scripts read an item of WSMan: by this name.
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

function ConvertTo-KeyPath([string] $Path) {
    $Path.Replace('/', '\') -replace '^\\*HKEY_LOCAL_MACHINE' -replace '^\\+|\\+$|\\(?=\\)'
}

# Returns path -> values, with at least the key $Path and the keys directly below it.
function Get-ComputedKey([string] $Path) {
    $keys = [ordered] @{}
    foreach ($root in $RegistryRoots.Keys) {
        if (-not "$Path\".StartsWith("$root\", 'OrdinalIgnoreCase')) { $keys[$root] = @{}; continue }
        $read = $RegistryRoots[$root] -is [hashtable] ? @{ all = @{ below = $RegistryRoots[$root] } } :
            (Read-Table (Get-GatewayConnection) "registry $env:COMPUTERNAME $root" {
                @{ name = 'all'; below = & $RegistryRoots[$root] }
            })
        foreach ($entry in $read.all.below.GetEnumerator()) { $keys["$root\$($entry.Key)".TrimEnd('\')] = $entry.Value }
    }
    $keys
}

function Test-ComputedKey([string] $Path) {
    $isInKey = { "$_\".StartsWith("$Path\".TrimStart('\'), 'OrdinalIgnoreCase') }
    [bool] @((Get-ComputedKey $Path).get_Keys()).Where($isInKey, 'First')
}

function Test-RegistryKey([string] $Path) {
    $Path = ConvertTo-KeyPath $Path
    if ((Test-ComputedKey $Path) -or (Get-RegistryRecord RegistryKey (Get-KeyId $Path))) { return $true }
    if ($Path -notmatch $OptionalKeys) { Add-Asked key "HKLM\$Path" -Missing }
    $false
}

# Returns nothing if there is no such key. With $Name, only that value is read, and no subkey.
function Get-RegistryKey([string] $Path, [string] $Name) {
    if (-not (Test-RegistryKey $Path)) { return }
    $Path = ConvertTo-KeyPath $Path
    $prefix, $keys, $below = "$Path\".TrimStart('\'), (Get-ComputedKey $Path), [ordered] @{}
    foreach ($key in $keys.Keys) {
        if ($key.StartsWith($prefix, 'OrdinalIgnoreCase')) {
            $below[$key.Substring($prefix.Length).Split('\')[0]] = $true
        }
    }
    foreach ($record in $Name ? @() : (Get-RegistryRecord RegistryKey -Prefix "$Path\\")) {
        $below[$record.key.Substring($Path.Length + 2)] ??= $true
    }
    if (-not $Path) { $below.Remove('HKEY_CURRENT_USER'); $below.Remove('WSMan') }  # These are drives of their own.
    $values = [ordered] @{} + ($keys[$Path] ?? @{}) + (Get-OwnValue $Path $Name)
    [RegistryKey] @{
        Name = "HKEY_LOCAL_MACHINE\$Path".TrimEnd('\') -replace '^\w+\\(?=HKEY_|WSMan)'
        Value = $values['(default)']; Values = $values; Property = @($values.get_Keys())
        ValueCount = $values.get_Count(); SubKeys = @($below.get_Keys()); SubKeyCount = $below.get_Count()
    }
}

# Its methods can call only exported functions.
[NoRunspaceAffinity()]
[CmdletProvider('Registry', [ProviderCapabilities]::ShouldProcess)]
class RegistryProvider : NavigationCmdletProvider, IDynamicPropertyCmdletProvider {
    [bool] IsValidPath([string] $path) { return $true }
    [bool] ItemExists([string] $path) { return Test-RegistryKey $path }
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
        foreach ($name in (Get-RegistryKey $path).SubKeys) {
            $this.WriteItemObject($name, $this.MakePath($path, $name), $true)
        }
    }

    [void] GetProperty([string] $path, [Collection[string]] $names) {
        $only = $names.Count -eq 1 -and $names[0] -notmatch '[*?[`]' ? $names[0] : ''
        $key, $fields = (Get-RegistryKey $path $only), [ordered] @{}
        foreach ($pattern in $names.Count ? $names : '*') {
            foreach ($name in $key.Property -like $pattern) { $fields[$name] = $key.Values[$name] }
            if ($key.Property -like $pattern -or [WildcardPattern]::ContainsWildcardCharacters($pattern)) { continue }
            $missing = [PSArgumentException]::new("Property $pattern does not exist at path $key.")
            $this.WriteError([ErrorRecord]::new(
                $missing, 'System.Management.Automation.PSArgumentException', 'InvalidArgument', $pattern))
        }
        if ($fields.get_Count()) { $this.WritePropertyObject([pscustomobject] $fields, $path) }
    }

    [void] NewItem([string] $path, [string] $type, [object] $value) {
        if ($this.ItemExists($path) -and -not $this.Force) {
            throw [IO.IOException]::new('A key in this path already exists.')
        }
        if (-not $this.ShouldProcess($path)) { return }
        Set-OwnKey $path
        $this.GetItem($path)
    }
    [void] SetItem([string] $path, [object] $value) {
        if ($this.ShouldProcess($path)) { Set-OwnKey $path '(default)' $value }
    }
    [void] RemoveItem([string] $path, [bool] $recurse) { if ($this.ShouldProcess($path)) { Remove-OwnKey $path } }

    [void] SetProperty([string] $path, [psobject] $value) {
        if (-not $this.ShouldProcess($path)) { return }
        foreach ($one in $value.PSObject.Properties) {
            Set-OwnKey $path $one.Name $one.Value $this.DynamicParameters['Type'].Value
        }
    }
    [void] NewProperty([string] $path, [string] $name, [string] $type, [object] $value) {
        if ($name -in (Get-RegistryKey $path $name).Property -and -not $this.Force) {
            throw [IO.IOException]::new('The property already exists.')
        }
        if (-not $this.ShouldProcess($path)) { return }
        Set-OwnKey $path $name $value $type
        $this.GetProperty($path, [Collection[string]] @([WildcardPattern]::Escape($name)))
    }
    [void] RemoveProperty([string] $path, [string] $name) {
        if ($this.ShouldProcess($path)) { Remove-OwnKey $path $name }
    }

    [void] ClearProperty([string] $path, [Collection[string]] $names) { throw [PSNotSupportedException]::new() }
    [void] RenameProperty([string] $path, [string] $from, [string] $to) { throw [PSNotSupportedException]::new() }
    [void] CopyProperty([string] $path, [string] $name, [string] $toPath, [string] $toName) {
        throw [PSNotSupportedException]::new()
    }
    [void] MoveProperty([string] $path, [string] $name, [string] $toPath, [string] $toName) {
        throw [PSNotSupportedException]::new()
    }

    [object] SetPropertyDynamicParameters([string] $path, [psobject] $value) {
        $parameters = [RuntimeDefinedParameterDictionary]::new()
        $parameters['Type'] =
            [RuntimeDefinedParameter]::new('Type', [string], [Collection[Attribute]] @([Parameter]::new()))
        return $parameters
    }
    [object] NewPropertyDynamicParameters([string] $path, [string] $name, [string] $type, [object] $value) {
        return $null
    }
    [object] RemovePropertyDynamicParameters([string] $path, [string] $name) { return $null }
    [object] RenamePropertyDynamicParameters([string] $path, [string] $from, [string] $to) { return $null }
    [object] CopyPropertyDynamicParameters([string] $path, [string] $name, [string] $toPath, [string] $toName) {
        return $null
    }
    [object] MovePropertyDynamicParameters([string] $path, [string] $name, [string] $toPath, [string] $toName) {
        return $null
    }
    [object] GetPropertyDynamicParameters([string] $path, [Collection[string]] $names) { return $null }
    [object] ClearPropertyDynamicParameters([string] $path, [Collection[string]] $names) { return $null }
}
