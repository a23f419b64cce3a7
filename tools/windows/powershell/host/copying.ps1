# Copies files with robocopy, which is a command of cmd.ps1, with BITS, and through a session.
# Options for retries, threads, attributes and the report change nothing here.

# Returns the relative paths of the files that match a pattern.
function Get-RelativeFile([string] $Folder, [string[]] $Patterns, [bool] $Recurses) {
    $options = [IO.EnumerationOptions] @{
        RecurseSubdirectories = $Recurses; MatchCasing = 'CaseInsensitive'; MatchType = 'Win32'
    }
    [Collections.Generic.HashSet[string]]::new([string[]] @(foreach ($pattern in $Patterns) {
                foreach ($file in [IO.Directory]::GetFiles($Folder, $pattern, $options)) {
                    $file.Substring($Folder.Length + 1)
                }
            }))
}

function Test-SameFile([IO.FileInfo] $One, [IO.FileInfo] $Other) {
    $Other.Exists -and $One.LastWriteTimeUtc -eq $Other.LastWriteTimeUtc -and $One.Length -eq $Other.Length
}

# The exit code has the bit 1 if a file was copied, and 2 if the target had other files. 16 is a fatal error.
$Builtins.robocopy = {
    param([string] $arguments)
    $flags = -split ('s e mir purge mov move log log+ b z zb j mt r w copy copyall dcopy ' +
        'np nfl ndl njh njs nc ns eta tee v')
    $given = Split-Option robocopy $arguments $flags
    $options, $patterns = $given.Options, (($given.Operands | Select-Object -Skip 2) ?? '*')
    if ($given.Operands.Count -lt 2) { return New-Printed 'ERROR : robocopy needs a source and a destination.' 16 }
    Update-StaleDiskFile
    $source, $target = $given.Operands[0, 1].ForEach({ [Failsim.Paths]::ToLinux((Resolve-DiskPath $_)).TrimEnd('/') })
    if (-not [IO.Directory]::Exists($source)) {
        return New-Printed "ERROR 2 : The folder '$($given.Operands[0])' does not exist." 16
    }
    if ("$target/".StartsWith("$source/", 'OrdinalIgnoreCase')) {
        return New-Printed 'ERROR : The destination is inside the source.' 16
    }
    $DiskState.IsChanged, $hasAllFolders = $true, ($options['e'] -or $options['mir'])
    $folders = $hasAllFolders ? [IO.Directory]::GetDirectories($source, '*', $Everywhere) : @()
    foreach ($folder in @($source) + $folders) {
        $null = [IO.Directory]::CreateDirectory($target + $folder.Substring($source.Length))
    }
    $files = @(Get-RelativeFile $source $patterns ($hasAllFolders -or $options['s']))
    $present = @(Get-RelativeFile $target $patterns ($hasAllFolders -or $options['s']))
    $extra = $present.Where({ -not [IO.File]::Exists("$source/$_") })
    $copied = $files.Where({ -not (Test-SameFile "$source/$_" "$target/$_") })
    foreach ($file in $copied) {
        $null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName("$target/$file"))
        [IO.File]::Copy("$source/$file", "$target/$file", $true)
        if ($options['mov'] -or $options['move']) { [IO.File]::Delete("$source/$file") }
    }
    if ($options['mir'] -or $options['purge']) {
        foreach ($file in $extra) { [IO.File]::Delete("$target/$file") }
        foreach ($folder in [IO.Directory]::GetDirectories($target, '*', $Everywhere)) {
            if ([IO.Directory]::Exists($folder) -and
                -not [IO.Directory]::Exists($source + $folder.Substring($target.Length))) {
                [IO.Directory]::Delete($folder, $true)
            }
        }
    }
    if ($options['move'] -and -not [IO.Directory]::GetFiles($source, '*', $Everywhere)) {
        [IO.Directory]::Delete($source, $true)
    }
    $exitCode = ($copied ? 1 : 0) + ($extra ? 2 : 0)
    $printed = New-Printed "Files : $($files.Count) total, $($copied.Count) copied, $($extra.Count) extra" $exitCode
    if ($options['log']) { [IO.File]::WriteAllText((Resolve-DiskPath $options.log), $printed.stdout) }
    if ($options['log+']) { [IO.File]::AppendAllText((Resolve-DiskPath $options['log+']), $printed.stdout) }
    $printed
}

function Start-BitsTransfer {
    # .SYNOPSIS
    # Copies local files. It cannot download anything, because the sandbox has no network.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Source, [string] $Destination = '.', [string] $DisplayName,
        [string] $Description, [string] $Priority)
    Invoke-Step $PSCmdlet {
        if ($Source -match '^https?:' -or -not (Test-Path $Source)) {
            throw (New-Refusal PathNotFound ObjectNotFound "'$Source' is not a file of this computer.")
        }
        if (Confirm-Change $PSCmdlet $Destination) { Copy-Item $Source $Destination }
    } $Source
}

# Copy-Item takes only real sessions, so a statement that names one gets this replacement. All nodes share the account's
# drives, and a file that is copied to its own path is therefore already there.
$CopyWithSession = {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Path')]
    param([Parameter(ParameterSetName = 'Path', Position = 0, ValueFromPipeline)] [string[]] $Path,
        [Parameter(Position = 1)] [string] $Destination = '.',
        [Parameter(ParameterSetName = 'LiteralPath', ValueFromPipelineByPropertyName)] [Alias('PSPath')]
        [string[]] $LiteralPath,
        [Alias('FromSession')] [Failsim.Session] $ToSession, [string] $Filter, [string[]] $Include, [string[]] $Exclude,
        [switch] $Container, [switch] $Recurse, [switch] $Force, [switch] $PassThru)
    process {
        if ($ToSession -and -not (Invoke-Step $PSCmdlet { Find-Computer $ToSession } $ToSession)) { return }
        $options = Get-GivenValue $PSCmdlet -Except Path, LiteralPath, ToSession
        $target = (Resolve-DiskPath $Destination).TrimEnd('/')
        $options.WhatIf = [bool] ($PSBoundParameters['WhatIf'] ?? $PSCmdlet.GetVariableValue('WhatIfPreference'))
        foreach ($one in $LiteralPath ?? $Path) {
            $source, $file = @{ $PSCmdlet.ParameterSetName = $one }, (Resolve-DiskPath $one).TrimEnd('/')
            if ($target -in $file, [IO.Path]::GetDirectoryName($file) -and (Test-Path @source)) { continue }
            $original = 'Microsoft.PowerShell.Management\Copy-Item'
            $results = & $original @source @options -PassThru:$PassThru -ErrorAction Continue 2>&1
            foreach ($result in $results) {
                if ($result -is [Management.Automation.ErrorRecord]) { Write-Record $PSCmdlet $result } else { $result }
            }
            $DiskState.IsChanged = $true
        }
    }
}
Add-CommandHook {
    param([Management.Automation.CommandLookupEventArgs] $lookup)
    if ((Get-CallingStatement) -match '\s-(To|From)Session\b') { $lookup.CommandScriptBlock = $CopyWithSession }
} Copy-Item, copy, cp, cpi
