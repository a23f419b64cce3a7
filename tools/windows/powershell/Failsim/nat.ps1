# The cmdlets that relate NAT networks to their port mappings. The other cmdlets of both are generated.

function Remove-NetNat {
    # .SYNOPSIS
    # Removes NAT networks together with their port mappings.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            foreach ($nat in Select-Matching $PSCmdlet @(Get-RecordObject $node NetNat) @{ Name = 'Name' }) {
                if (-not (Confirm-Change $PSCmdlet $nat.Name)) { continue }
                $mappings = @(Get-Record $node NetNatStaticMapping).Where({ $_.fields.NatName -eq $nat.Name })
                Remove-Record $node NetNatStaticMapping $mappings.ForEach({ $_.key })
                Remove-Record $node NetNat $nat.Name
            }
        }
    }
}

function Add-NetNatStaticMapping {
    # .SYNOPSIS
    # Adds a port mapping to a NAT network. The mapping is stored, but forwards nothing.
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param([Parameter(Mandatory, Position = 0)] [string] $NatName,
        [Parameter(Mandatory)] [ValidateSet('TCP', 'UDP')] [string] $Protocol,
        [Parameter(Mandatory)] [ValidatePattern('^[\d.]+(/\d+)?$')] [string] $ExternalIPAddress,
        [Parameter(Mandatory)] [uint16] $ExternalPort, [Parameter(Mandatory)] [ipaddress] $InternalIPAddress,
        [uint16] $InternalPort, [Alias('CimSession')] [psobject[]] $ComputerName)
    $address, $transport = $ExternalIPAddress.Split('/')[0], $Protocol.ToUpperInvariant()
    New-RecordObject $PSCmdlet "$transport ${address}:$ExternalPort" {
        param([object] $node)
        $nat = @(Get-RecordObject $node NetNat).Where({ $_.Name -eq $NatName })
        if (-not $nat) {
            throw (New-Refusal CmdletizationQuery_NotFound_Name ObjectNotFound "There is no NAT network '$NatName'.")
        }
        $lastId = (Get-RecordObject $node NetNatStaticMapping | Measure-Object StaticMappingID -Maximum)?.Maximum ?? -1
        [ordered] @{
            StaticMappingID = [int] $lastId + 1; NatName = $nat[0].Name; Protocol = $transport
            ExternalIPAddress = $address; ExternalPort = $ExternalPort; InternalIPAddress = "$InternalIPAddress"
            InternalPort = $InternalPort ? $InternalPort : $ExternalPort; Active = $true
        }
    }
}
