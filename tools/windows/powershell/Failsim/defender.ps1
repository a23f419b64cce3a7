# Microsoft Defender. Its exclusions and the time of its last update are stored with the node. Nothing is scanned.

$ExclusionKinds = 'ExclusionExtension', 'ExclusionPath', 'ExclusionProcess'

function Get-MpPreference {
    [CmdletBinding()]
    param([Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        $fields = [ordered] @{}
        foreach ($kind in $ExclusionKinds) { $fields[$kind] = [string[]] (Get-HostObject $args[0] $kind | ForEach-Object Name) }
        [pscustomobject] $fields
    }
}

foreach ($command in 'Add-MpPreference', 'Remove-MpPreference') {
    Add-Command $command {
        [CmdletBinding()]
        param([string[]] $ExclusionPath, [string[]] $ExclusionExtension, [string[]] $ExclusionProcess, [switch] $Force, [Alias('CimSession')] [psobject[]] $ComputerName)
        Invoke-OnComputer $PSCmdlet {
            foreach ($kind in $ExclusionKinds) {
                foreach ($item in $PSCmdlet.MyInvocation.BoundParameters[$kind]) {
                    if ($PSCmdlet.MyInvocation.MyCommand.Verb -eq 'Add') { Set-HostObject $args[0] $kind $item @{ Enabled = $true } }
                    else { Remove-HostObject $args[0] $kind $item }
                }
            }
        }
    }
}

function Update-MpSignature {
    [CmdletBinding()]
    param([ValidateSet('InternalDefinitionUpdateServer', 'MicrosoftUpdateServer', 'MMPC', 'FileShares')] [string] $UpdateSource,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet { Set-HostObject $args[0] Defender Signatures @{ UpdatedAt = (Get-NodeTime $args[0]).ToUnixTimeMilliseconds() } }
}

# Signatures that were never updated are as old as the node's last start.
function Get-MpComputerStatus {
    [CmdletBinding()]
    param([Alias('CimSession')] [psobject[]] $ComputerName)
    Invoke-OnComputer $PSCmdlet {
        $stored = Get-HostObject $args[0] Defender
        $updated = $stored ? [DateTimeOffset]::FromUnixTimeMilliseconds($stored.UpdatedAt).LocalDateTime :
            (Get-SystemInstance $args[0] Win32_OperatingSystem).LastBootUpTime
        $fields = [ordered] @{ AMServiceEnabled = $true; RealTimeProtectionEnabled = $true }
        foreach ($engine in 'Antispyware', 'Antivirus') {
            $fields["${engine}Enabled"] = $true
            $fields["${engine}SignatureAge"] = [uint32] [math]::Max(0, ((Get-NodeTime $args[0]).LocalDateTime - $updated).Days)
            $fields["${engine}SignatureLastUpdated"] = $updated
        }
        [pscustomobject] ($fields + @{ PSComputerName = $args[0].Name })
    }
}
