# The event sources and the entries that scripts write themselves. They are records of the computer.

$OwnEventLevels = @{ Error = 2; Warning = 3; Information = 4 }
$ClassicKeyword = 0x80000000000000

# Returns the entries in the form of the node's other entries.
function Get-OwnEvent([object] $Node) {
    foreach ($record in Invoke-UnlessOff { Get-Record $Node EventEntry }) {
        $entry = $record.fields
        @{
            time = [DateTimeOffset]::FromUnixTimeMilliseconds($entry.Time).LocalDateTime; log = $entry.Log
            provider = $entry.Source; event_id = $entry.EventId; properties = @($entry.Message)
            level = @{ value = $OwnEventLevels[$entry.Level]; name = $entry.Level }; message = $entry.Message
            data = @(); has_user_data = $false; task = @{ value = 0; name = '' }; keywords = $ClassicKeyword
        }
    }
}

function Find-EventSource([object] $Node, [string] $Source) {
    ConvertFrom-Record $Node EventSource @(Get-Record $Node EventSource $Source)
}

function New-EventLog {
    # .SYNOPSIS
    # Registers event sources for a log of a node.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [Alias('LN')] [string] $LogName,
        [Parameter(Mandatory)] [Alias('SRC')] [string[]] $Source, [Alias('CN')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        foreach ($name in $Source) {
            Update-Record $node EventSource $name {
                param([hashtable] $known)
                if (-not $known) { return @{ Log = $LogName } }
                $reason = "The source '$name' is already registered on $node."
                throw (New-Refusal SourceAlreadyExists InvalidOperation $reason)
            }
        }
    }
}

function Write-EventLog {
    # .SYNOPSIS
    # Adds an entry to an event log of a node.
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
        Add-Record $node EventEntry ([guid]::NewGuid()) @{
            Time = (Get-NodeTime $node -ForEvents).ToUnixTimeMilliseconds(); Log = $known.Log; Source = $known.Name
            EventId = $EventId; Level = $OwnEventLevels[$EntryType] ? $EntryType : 'Information'; Message = $Message
        }
    }
}
