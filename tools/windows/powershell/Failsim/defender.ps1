# Microsoft Defender. Its exclusions and the time of its last update are stored with the node. Nothing is scanned.

$ExclusionKinds = 'Extension', 'Path', 'Process'

function Get-MpPreference {
    # .SYNOPSIS
    # Gets the Defender exclusions that are stored for a node.
    [CmdletBinding()]
    param([Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $fields = [ordered] @{}
        foreach ($kind in $ExclusionKinds) {
            $fields["Exclusion$kind"] = [string[]] (Get-RecordName $node DefenderExclusion "$kind/")
        }
        [pscustomobject] $fields
    }
}

foreach ($command in 'Add-MpPreference', 'Remove-MpPreference') {
    Add-Command $command {
        # .SYNOPSIS
        # Adds or removes Defender exclusions. They are stored, but nothing is scanned.
        [CmdletBinding()]
        param([string[]] $ExclusionPath, [string[]] $ExclusionExtension, [string[]] $ExclusionProcess, [switch] $Force,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            foreach ($kind in $ExclusionKinds) {
                foreach ($item in $PSCmdlet.MyInvocation.BoundParameters["Exclusion$kind"]) {
                    if ($PSCmdlet.MyInvocation.MyCommand.Verb -eq 'Add') {
                        Set-Record $node DefenderExclusion "$kind/$item"
                    }
                    else { Remove-Record $node DefenderExclusion "$kind/$item" }
                }
            }
        }
    }
}

function Update-MpSignature {
    # .SYNOPSIS
    # Records the current time as that of the last signature update. Nothing is downloaded.
    [CmdletBinding()]
    param([ValidateSet('InternalDefinitionUpdateServer', 'MicrosoftUpdateServer', 'MMPC', 'FileShares')]
        [string] $UpdateSource, [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        Set-Record $node DefenderUpdate Signatures @{ UpdatedAt = (Get-NodeTime $node).ToUnixTimeMilliseconds() }
    }
}

function Get-MpComputerStatus {
    # .SYNOPSIS
    # Gets the status of Defender, which is always enabled. Signatures that were never updated are as old as the node's
    # last start.
    [CmdletBinding()]
    param([Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $stored = (Get-Record $node DefenderUpdate Signatures)?.fields
        $updated = $stored ? [DateTimeOffset]::FromUnixTimeMilliseconds($stored.UpdatedAt).LocalDateTime :
            (Get-SystemInstance $node Win32_OperatingSystem).LastBootUpTime
        $fields = [ordered] @{ AMServiceEnabled = $true; RealTimeProtectionEnabled = $true }
        foreach ($engine in 'Antispyware', 'Antivirus') {
            $fields["${engine}Enabled"] = $true
            $fields["${engine}SignatureAge"] =
                [uint32] [math]::Max(0, ((Get-NodeTime $node).LocalDateTime - $updated).Days)
            $fields["${engine}SignatureLastUpdated"] = $updated
        }
        [pscustomobject] ($fields + @{ PSComputerName = $node.Name })
    }
}
