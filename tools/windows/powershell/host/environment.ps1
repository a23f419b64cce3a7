# The provider of the drive Env:, and so of $env:NAME, in which names ignore case as they do on Windows.
using namespace System.Collections
using namespace System.Management.Automation
using namespace System.Management.Automation.Provider
param([IDictionary] $TypeNames)

[NoRunspaceAffinity()]
class EnvironmentVariable : IContentReader, IContentWriter {
    static [type] $Original = [object].Assembly.GetType('System.Environment')
    [string] $Name
    [object] $Value

    # Takes the spelling of the variable that exists, if there is one.
    EnvironmentVariable([string] $name) {
        $this.Name, $this.Value = $name, [EnvironmentVariable]::Original::GetEnvironmentVariable($name)
        if ($null -ne $this.Value) { return }
        foreach ($entry in [EnvironmentVariable]::Original::GetEnvironmentVariables().GetEnumerator()) {
            if ($entry.Key -eq $name) { $this.Name, $this.Value = $entry.Key, $entry.Value }
        }
    }

    # As in Windows PowerShell, an empty value removes the variable.
    [void] Set([string] $value) {
        [EnvironmentVariable]::Original::SetEnvironmentVariable($this.Name, $value ? $value : [NullString]::Value)
    }

    [IList] Read([long] $count) {
        $lines, $this.Value = ($null -eq $this.Value ? @() : @($this.Value)), $null
        return [object[]] $lines
    }
    [IList] Write([IList] $content) {
        $this.Set($content -join ' ')
        return $content
    }
    [void] Seek([long] $offset, [IO.SeekOrigin] $origin) { throw [PSNotSupportedException]::new() }
    [void] Close() { }
    [void] Dispose() { }
}

[NoRunspaceAffinity()]
[CmdletProvider('WindowsEnvironment', [ProviderCapabilities]::ShouldProcess)]
class WindowsEnvironmentProvider : ContainerCmdletProvider, IContentCmdletProvider {
    [bool] IsValidPath([string] $path) { return [bool] $path }
    [bool] ItemExists([string] $path) { return -not $path -or $null -ne [EnvironmentVariable]::new($path).Value }
    [bool] HasChildItems([string] $path) { return -not $path }

    [void] GetItem([string] $path) {
        $names = $path ? $path : [EnvironmentVariable]::Original::GetEnvironmentVariables().Keys
        foreach ($name in $names | Sort-Object) {
            $variable = [EnvironmentVariable]::new($name)
            $this.WriteItemObject([DictionaryEntry]::new($variable.Name, $variable.Value), $variable.Name, $false)
        }
    }
    [void] GetChildItems([string] $path, [bool] $recurse) { $this.GetItem($path) }
    [void] GetChildNames([string] $path, [ReturnContainers] $containers) {
        foreach ($name in $path ? $path : [EnvironmentVariable]::Original::GetEnvironmentVariables().Keys) {
            $this.WriteItemObject($name, $name, $false)
        }
    }

    [void] SetItem([string] $path, [object] $value) {
        if ($this.ShouldProcess($path)) { [EnvironmentVariable]::new($path).Set($value) }
    }
    [void] ClearItem([string] $path) { $this.SetItem($path, '') }
    [void] RemoveItem([string] $path, [bool] $recurse) { $this.SetItem($path, '') }
    [void] NewItem([string] $path, [string] $type, [object] $value) {
        $this.SetItem($path, $value)
        $this.GetItem($path)
    }

    [IContentReader] GetContentReader([string] $path) { return [EnvironmentVariable]::new($path) }
    [IContentWriter] GetContentWriter([string] $path) { return [EnvironmentVariable]::new($path) }
    # An assignment clears the variable before it writes, and must not change its spelling.
    [void] ClearContent([string] $path) {
        [EnvironmentVariable]::Original::SetEnvironmentVariable([EnvironmentVariable]::new($path).Name, '')
    }
    [object] GetContentReaderDynamicParameters([string] $path) { return $null }
    [object] GetContentWriterDynamicParameters([string] $path) { return $null }
    [object] ClearContentDynamicParameters([string] $path) { return $null }
}

$TypeNames['Failsim.EnvironmentVariable'] = [EnvironmentVariable]
$TypeNames['Failsim.WindowsEnvironmentProvider'] = [WindowsEnvironmentProvider]
