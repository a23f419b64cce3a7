# Compress-Archive and Expand-Archive. PowerShell's own versions are scripts that compare and cut Linux paths, so they
# fail in a session whose files have Windows paths. They run in a plain runspace instead.

# Calls PowerShell's version of the cmdlet with the same parameters. $Sources replaces -Path or -LiteralPath.
function Invoke-ArchiveCommand([Management.Automation.PSCmdlet] $Cmdlet, [string[]] $Sources) {
    Update-StaleDiskFile
    $DiskState.IsChanged = $true
    $parameters = @{ WhatIf = [bool] $Cmdlet.GetVariableValue('WhatIfPreference') }
    foreach ($given in $Cmdlet.MyInvocation.BoundParameters.GetEnumerator()) { $parameters[$given.Key] = $given.Value }
    foreach ($name in 'Path', 'LiteralPath', 'ErrorAction') { $parameters.Remove($name) }
    $plain = [initialsessionstate]::CreateDefault2()
    # Expand-Archive reads the platform from [Environment]::OSVersion, for which facades.ps1 calls this function.
    $plain.Commands.Add(
        [Management.Automation.Runspaces.SessionStateFunctionEntry]::new('Get-HostFact', "@{ Version = '10.0' }"))
    $runspace = [runspacefactory]::CreateRunspace($Host, $plain)
    $shell = [powershell]::Create($runspace).PSBase  # PSBase bypasses runspaces.ps1.
    try {
        $paths = @($Sources.ForEach({ $Cmdlet.GetUnresolvedProviderPathFromPSPath($_) }))
        $parameters[$Cmdlet.ParameterSetName] = $paths.Count -eq 1 ? $paths[0] : $paths
        if ($parameters['DestinationPath']) {
            $parameters.DestinationPath = $Cmdlet.GetUnresolvedProviderPathFromPSPath($parameters.DestinationPath)
        }
        $runspace.Open()
        $folder = $Cmdlet.SessionState.Path.CurrentFileSystemLocation.get_ProviderPath()
        $null = $runspace.SessionStateProxy.Path.SetLocation([WildcardPattern]::Escape($folder))
        $command = "Microsoft.PowerShell.Archive\$($Cmdlet.MyInvocation.MyCommand.Name)"
        $items = $shell.AddCommand($command).AddParameters($parameters).Invoke()
    }
    catch [Management.Automation.RuntimeException] {
        $cause = $shell.InvocationStateInfo.Reason -as [Management.Automation.IContainsErrorRecord]
        $Cmdlet.ThrowTerminatingError($cause ? $cause.ErrorRecord : $_)
    }
    finally { $runspace.Dispose() }
    foreach ($record in $shell.Streams.Error) { Write-Record $Cmdlet $record }
    foreach ($item in $items) { Get-Item -LiteralPath $item.get_FullName() -Force }
}

function Compress-Archive {
    # .SYNOPSIS
    # Packs files and folders into a ZIP file. It accepts Windows paths.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Path')]
    param(
        [Parameter(Mandatory, ParameterSetName = 'Path', Position = 0, ValueFromPipeline,
            ValueFromPipelineByPropertyName)]
        [string[]] $Path,
        [Parameter(Mandatory, ParameterSetName = 'LiteralPath', ValueFromPipelineByPropertyName)] [Alias('PSPath')]
        [string[]] $LiteralPath,
        [Parameter(Mandatory, Position = 1)] [string] $DestinationPath, [string] $CompressionLevel, [switch] $Update,
        [switch] $Force, [switch] $PassThru)
    begin { $sources = [Collections.Generic.List[string]]::new() }
    process { $sources.AddRange([string[]] ($Path ?? $LiteralPath)) }
    end { Invoke-ArchiveCommand $PSCmdlet $sources }
}

function Expand-Archive {
    # .SYNOPSIS
    # Unpacks a ZIP file into a folder. It accepts Windows paths.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Path')]
    param(
        [Parameter(Mandatory, ParameterSetName = 'Path', Position = 0, ValueFromPipeline,
            ValueFromPipelineByPropertyName)]
        [string] $Path,
        [Parameter(Mandatory, ParameterSetName = 'LiteralPath', ValueFromPipelineByPropertyName)] [Alias('PSPath')]
        [string] $LiteralPath,
        [Parameter(Position = 1)] [string] $DestinationPath, [switch] $Force, [switch] $PassThru)
    process { Invoke-ArchiveCommand $PSCmdlet "$Path$LiteralPath" }
}
