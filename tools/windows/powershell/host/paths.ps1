# The rules of Windows paths, for the copy of [IO.Path] in facades.ps1. A path with a drive or a share gives a result of
# the same kind. Any other path is left to .NET, with slashes for its backslashes.
param([Collections.IDictionary] $TypeNames)

[NoRunspaceAffinity()]
class Paths {
    hidden static [type] $Original = [object].Assembly.GetType('System.IO.Path')
    hidden static [regex] $Root = '^([A-Za-z]:|\\\\[^\\/]+[\\/][^\\/]+)(?=[\\/]|\z)'
    # These patterns and their replacements turn a Windows path into a Linux path.
    static [string[][]] $Replacements = ('\\', '/'), ('^[Cc]:', $env:FAILSIM_DRIVE.Replace('$', '$$')),
        ('^([D-Zd-z]):', ($global:HOME.Replace('$', '$$') + '/$1'))

    # Returns the full Linux path of the file.
    static [string] ToLinux([string] $path) {
        foreach ($pair in [Paths]::Replacements) { $path = $path -creplace $pair }
        return [Paths]::Original::GetFullPath($path)
    }

    # Calls a method of the original with the part of the path after its root.
    static [object] Call([string] $method, [string] $path) {
        $start = [Paths]::Root.Match($path).Value
        $rest = $path.Substring($start.Length).Replace('\', '/')
        $result = [Paths]::Original::$method($start -and -not $rest ? '/' : $rest)
        return $null -eq $result ? [NullString]::Value : $start ? $start + $result.Replace('/', '\') : $result
    }

    # Calls a method of [IO.Directory] that lists entries. As on Windows, the pattern ignores case, and each result
    # begins with the folder as it was given.
    static [string[]] List([string] $method, [object[]] $arguments) {
        $folder, $pattern, $options = $arguments
        if ($options -isnot [IO.EnumerationOptions]) {
            $options = [IO.EnumerationOptions] @{
                RecurseSubdirectories = $options -eq 'AllDirectories'; MatchCasing = 'CaseInsensitive'
                MatchType = 'Win32'; AttributesToSkip = 'None'; IgnoreInaccessible = $false
            }
        }
        $hasRoot = [Paths]::Root.IsMatch($folder)
        $start = $hasRoot ? [Paths]::ToLinux($folder).TrimEnd('/') : $folder.Replace('\', '/')
        $found = [object].Assembly.GetType('System.IO.Directory')::$method($start, $pattern ?? '*', $options)
        if (-not $hasRoot) { return $found }
        $given = $folder.TrimEnd('\', '/')
        return @(foreach ($entry in $found) { $given + $entry.Substring($start.Length).Replace('/', '\') })
    }

    static [string] Combine([string[]] $parts) {
        $path = ''
        foreach ($part in $parts -ne '') {
            if ([Paths]::Root.IsMatch($part) -or $part[0] -in '/', '\' -or -not $path) { $path = $part }
            elseif ($path[-1] -in '/', '\') { $path += $part }
            else { $path += ([Paths]::Root.IsMatch($path) ? '\' : '/') + $part }
        }
        return $path
    }
}

$TypeNames['Failsim.Paths'] = [Paths]
