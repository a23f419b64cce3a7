# NAT networks, their port mappings, and guardians. They are stored with the node, and have no effect. The objects of
# qos.ps1 are listed and removed in the same way.

foreach ($noun in 'NetNat', 'HgsGuardian', 'NetQosPolicy') {
    Add-Command "Get-$noun" {
        # .SYNOPSIS
        # Gets the NAT networks, guardians or QoS policies of a node. They are stored, but have no effect.
        [CmdletBinding()]
        param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name,
            [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')]
            [psobject[]] $ComputerName)
        process { Invoke-OnHostObject $PSCmdlet }
    }
}

foreach ($noun in 'HgsGuardian', 'NetQosPolicy', 'NetQosTrafficClass') {
    Add-Command "Remove-$noun" {
        # .SYNOPSIS
        # Removes stored guardians, QoS policies or traffic classes from a node.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name,
            [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')]
            [psobject[]] $ComputerName)
        process {
            Invoke-OnHostObject $PSCmdlet {
                param([object] $node, [object] $hostObject)
                Remove-HostObject $node $PSCmdlet.MyInvocation.MyCommand.Noun $hostObject.Name
            }
        }
    }
}

function New-NetNat {
    # .SYNOPSIS
    # Creates a NAT network. The network is stored, but translates no addresses.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name,
        [ValidatePattern('^[\d.]+/\d+$')] [string] $InternalIPInterfaceAddressPrefix,
        [ValidatePattern('^[\d.]+/\d+$')] [string] $ExternalIPInterfaceAddressPrefix,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    New-HostObject $PSCmdlet $Name {
        [ordered] @{
            ExternalIPInterfaceAddressPrefix = $ExternalIPInterfaceAddressPrefix
            InternalIPInterfaceAddressPrefix = $InternalIPInterfaceAddressPrefix; Active = $true
        }
    }
}

function Remove-NetNat {
    # .SYNOPSIS
    # Removes NAT networks together with their port mappings.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnHostObject $PSCmdlet {
            param([object] $node, [psobject] $nat)
            foreach ($mapping in Get-HostObject $node NetNatStaticMapping | Where-Object NatName -EQ $nat.Name) {
                Remove-HostObject $node NetNatStaticMapping $mapping.Name
            }
            Remove-HostObject $node NetNat $nat.Name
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
    New-HostObject $PSCmdlet "$transport ${address}:$ExternalPort" {
        param([object] $node)
        $nat = @(Get-HostObject $node NetNat).Where({ $_.Name -eq $NatName })
        if (-not $nat) {
            throw (New-Refusal CmdletizationQuery_NotFound_Name ObjectNotFound "There is no NAT network '$NatName'.")
        }
        $lastId = (Get-HostObject $node NetNatStaticMapping | Measure-Object StaticMappingID -Maximum)?.Maximum ?? -1
        [ordered] @{
            StaticMappingID = [int] $lastId + 1; NatName = $nat[0].Name; Protocol = $transport
            ExternalIPAddress = $address; ExternalPort = $ExternalPort; InternalIPAddress = "$InternalIPAddress"
            InternalPort = $InternalPort ? $InternalPort : $ExternalPort; Active = $true
        }
    }
}

foreach ($verb in 'Get', 'Remove') {
    Add-Command "$verb-NetNatStaticMapping" {
        # .SYNOPSIS
        # Gets or removes the stored port mappings of NAT networks.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $NatName,
            [Parameter(ValueFromPipelineByPropertyName)] [uint32[]] $StaticMappingID,
            [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')]
            [psobject[]] $ComputerName)
        process {
            $change = $MyInvocation.MyCommand.Verb -ne 'Remove' ? $null : {
                param([object] $node, [object] $mapping)
                Remove-HostObject $node NetNatStaticMapping $mapping.Name
            }
            Invoke-OnHostObject $PSCmdlet $change -By NatName, StaticMappingID
        }
    }
}

function New-HgsGuardian {
    # .SYNOPSIS
    # Creates a guardian. The guardian is stored, but has no certificates.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [switch] $GenerateCertificates)
    New-HostObject $PSCmdlet $Name { @{ HasPrivateSigningKey = $true } }
}

function New-HgsKeyProtector {
    # .SYNOPSIS
    # Creates a key protector for a VM. Nothing is encrypted, so its data is only the name of its owner.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [psobject] $Owner, [psobject[]] $Guardian, [switch] $AllowExpired,
        [switch] $AllowUntrustedRoot)
    process {
        Invoke-Step $PSCmdlet {
            [pscustomobject] @{
                Owner = $Owner; Guardians = $Guardian; RawData = [Text.Encoding]::UTF8.GetBytes($Owner.Name)
            }
        }
    }
}
