# The rules of Windows for the paths that cmdlets are given.

# Behind the gateway, .NET shows files with their Linux paths, and a path that begins with a dot is in the current
# folder.
function ConvertTo-WindowsPath([string] $Path) {
    if ($env:FAILSIM_DRIVE) {
        if ($Path -match '^\.\.?([\\/]|\z)') {
            $Path = $ExecutionContext.SessionState.Path.GetUnresolvedProviderPathFromPSPath($Path)
        }
        if ($Path -match "(?s)^$([regex]::Escape($HOME))/(?:.*/(?=[c-z]:))?([c-z]):?(?:[\\/](.*))?\z") {
            $Path = "$($Matches[1]):\$($Matches[2])"
        }
        if ($Path -match '^[a-z]:') { $Path = $Path.Replace('/', '\') }
    }
    $Path = $Path -replace '(?<=[^\\])\\\\+', '\'
    $Path.Contains('\.') ? (Resolve-DotFolder $Path) : $Path
}

# Removes the folders . and .. from an absolute path. No path leads above its drive or share.
function Resolve-DotFolder([string] $Path) {
    if ($Path -notmatch '(?s)^([a-z]:|\\\\[^\\]+\\[^\\]+)\\(.*)') { return $Path }
    $root, $names = $Matches[1], [Collections.Generic.List[string]]::new()
    foreach ($name in $Matches[2].Split('\')) {
        if ($name -notin '.', '..') { $names.Add($name) }
        elseif ($name -eq '..' -and $names.Count) { $names.RemoveAt($names.Count - 1) }
    }
    "$root\$($names -join '\')"
}

# The sandbox has the same rule for the files that scripts create (gateway/shell/path_translation.h).
function Test-ValidPath([string] $Path) { $Path -replace '^(\\\\\?\\)?([a-z]:)?' -notmatch '[<>:"|?*\x00-\x1f]' }

# Returns the Windows path for a file that a cmdlet is about to create.
function ConvertTo-NewFilePath([string] $Path) {
    $Path = ConvertTo-WindowsPath $Path
    if (Test-ValidPath $Path) { return $Path }
    throw (New-Refusal InvalidParameter InvalidArgument `
            "The path '$Path' is invalid. A file name cannot contain a control character or any of < > : `" | ? *.")
}
