# The event sources and the entries that scripts write themselves. They are files on the drive C:, which exists only
# behind the gateway.

function Get-OwnLogFile([string] $Node, [string] $Kind) {
    "$env:FAILSIM_DRIVE/Windows/System32/winevt/$Node-$Kind.jsonl"
}

# $Kind is sources or entries.
function Read-OwnLog([string] $Node, [string] $Kind) {
    $file = Get-OwnLogFile $Node $Kind
    if ($env:FAILSIM_DRIVE -and [IO.File]::Exists($file)) {
        foreach ($line in [IO.File]::ReadAllLines($file)) { ConvertFrom-Answer $line }
    }
}

function Write-OwnLog([string] $Node, [string] $Kind, [hashtable] $Row) {
    if (-not $env:FAILSIM_DRIVE) {
        throw (New-Refusal NotSimulated NotImplemented 'Event logs can be written only behind the gateway.')
    }
    $file = Get-OwnLogFile $Node $Kind
    $null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($file))
    [IO.File]::AppendAllText($file, (ConvertTo-Json $Row -Compress) + "`n")
}

function Find-EventSource([string] $Node, [string] $Source) {
    Read-OwnLog $Node sources | Where-Object source -EQ $Source
}

function New-EventLog {
    # .SYNOPSIS
    # Registers event sources for a log of a node. It works only behind the gateway.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [Alias('LN')] [string] $LogName,
        [Parameter(Mandatory)] [Alias('SRC')] [string[]] $Source, [Alias('CN')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        foreach ($name in $Source) {
            if (Find-EventSource $node $name) {
                $reason = "The source '$name' is already registered on $node."
                throw (New-Refusal SourceAlreadyExists InvalidOperation $reason)
            }
            Write-OwnLog $node sources @{ log = $LogName; source = $name }
        }
    }
}

function Write-EventLog {
    # .SYNOPSIS
    # Adds an entry to an event log of a node. It works only behind the gateway, and only the same account sees the
    # entry.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [Alias('LN')] [string] $LogName,
        [Parameter(Mandatory)] [Alias('SRC')] [string] $Source,
        [Parameter(Mandatory)] [Alias('ID', 'EID')] [ValidateRange(0, 65535)] [int] $EventId,
        [Alias('ET')] [ValidateSet('Error', 'Warning', 'Information', 'SuccessAudit', 'FailureAudit')]
        [string] $EntryType = 'Information', [Parameter(Mandatory)] [Alias('MSG')] [string] $Message, [int16] $Category,
        [byte[]] $RawData, [Alias('CN')] [psobject] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $known = Find-EventSource $node $Source
        if (-not $known -or $known.log -ne $LogName) {
            $reason = "The log '$LogName' has no source '$Source'. Register it with New-EventLog."
            throw (New-Refusal SourceNotFound InvalidOperation $reason)
        }
        $level = $EntryType -in 'Error', 'Warning' ? @{ value = $EntryType -eq 'Error' ? 2 : 3; name = $EntryType } :
            @{ value = 4; name = 'Information' }
        Write-OwnLog $node entries @{
            time = (Get-NodeTime $node -ForEvents).UtcDateTime.ToString('o'); log = $known.log; provider = $known.source
            event_id = $EventId; level = $level; properties = @($Message); message = $Message
        }
    }
}
