# Start-Process, Invoke-Item and Out-GridView, for the programs of cmd.ps1, documents and windows.

function Invoke-Item {
    # .SYNOPSIS
    # Checks that an item exists. Nothing is opened, because a job has no desktop.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('LiteralPath')] [string[]] $Path)
    process { $null = Get-Item $Path -ErrorAction $PSCmdlet.GetVariableValue('ErrorActionPreference') }
}

# No file has come from the internet, so none is blocked.
Set-Alias Unblock-File Invoke-Item

function Out-GridView {
    # .SYNOPSIS
    # Shows nothing, because a job has no desktop. To select rows, it prompts for their names or the value of any
    # column, with commas and wildcards. An empty answer cancels.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Title = 'Out-GridView', [switch] $PassThru,
        [switch] $Wait, [ValidateSet('None', 'Single', 'Multiple')] [string] $OutputMode = 'None')
    begin { $rows = [Collections.Generic.List[psobject]]::new() }
    process { foreach ($row in $InputObject) { $rows.Add($row) } }
    end {
        if (-not $rows.Count -or (-not $PassThru -and $OutputMode -eq 'None')) { return }
        $patterns = (Read-Host $Title).Split(',', [StringSplitOptions] 'RemoveEmptyEntries, TrimEntries')
        $chosen = foreach ($row in $rows) {
            $texts = $row.PSObject.BaseObject -is [Management.Automation.PSCustomObject] ?
                $row.PSObject.Properties.ForEach({ "$($_.Value)" }) : @("$row")
            if ($patterns.Where({ $texts -like $_ })) { $row }
        }
        $OutputMode -eq 'Single' ? ($chosen | Select-Object -First 1) : $chosen
    }
}
Set-Alias ogv Out-GridView

function Start-Process {
    # .SYNOPSIS
    # Runs a simulated Windows program, which has ended when the cmdlet returns. Opening a document or a URL shows
    # nothing.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [Alias('Path')] [string] $FilePath, [Alias('Args')] [string[]] $ArgumentList,
        [string] $WorkingDirectory, [string] $RedirectStandardOutput, [string] $RedirectStandardError, [switch] $Wait,
        [switch] $PassThru, [switch] $NoNewWindow, [string] $WindowStyle, [ValidateSet('Open', 'RunAs')] [string] $Verb)
    if (Get-Command $FilePath -CommandType Application -ErrorAction Ignore | Where-Object Name -In pwsh, dotnet) {
        return Microsoft.PowerShell.Management\Start-Process @PSBoundParameters
    }
    if ($FilePath -notmatch '\.(exe|com|bat|cmd|msi)$' -and
        ($FilePath -match '^https?:' -or (Test-Path -LiteralPath $FilePath))) {
        return
    }
    Invoke-Step $PSCmdlet {
        try { $printed = Invoke-Process "`"$FilePath`" $ArgumentList" $WorkingDirectory '' }
        catch [ComponentModel.Win32Exception] {
            throw (New-Refusal InvalidOperationException InvalidOperation $_.Exception.Message)
        }
        if ($RedirectStandardOutput) {
            [IO.File]::WriteAllText((Resolve-DiskPath $RedirectStandardOutput), $printed.stdout)
        }
        if ($RedirectStandardError) {
            [IO.File]::WriteAllText((Resolve-DiskPath $RedirectStandardError), $printed.stderr)
        }
        if ($PassThru) { New-ComMock @{ ExitCode = $printed.exit; HasExited = $true } @{ WaitForExit = { } } }
    } $FilePath
}
