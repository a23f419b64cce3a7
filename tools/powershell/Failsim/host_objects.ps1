# NAT networks, their port mappings, and guardians. They are stored with the node, and have no effect.

# Creates the object of the cmdlet's noun on each computer, and returns it. $Describe returns its properties for a node.
function New-HostObject([Management.Automation.PSCmdlet] $Cmdlet, [string] $Name, [scriptblock] $Describe) {
    $kind = $Cmdlet.MyInvocation.MyCommand.Noun
    Invoke-OnComputer $Cmdlet {
        if (@(Get-HostObject $args[0] $kind).Where({ $_.Name -eq $Name })) { throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "'$Name' exists.") }
        $properties = & $Describe $args[0]
        if (-not (Confirm-Change $Cmdlet $Name)) { return }
        Set-HostObject $args[0] $kind $Name $properties
        @(Get-HostObject $args[0] $kind).Where({ $_.Name -eq $Name })
    }
}

foreach ($noun in 'NetNat', 'HgsGuardian') {
    Add-Command "Get-$noun" {
        [CmdletBinding()]
        param([string[]] $Name, [Alias('CimSession')] [psobject[]] $ComputerName)
        Invoke-OnComputer $PSCmdlet { Select-Matching $PSCmdlet @(Get-HostObject $args[0] $PSCmdlet.MyInvocation.MyCommand.Noun) @{ Name = 'Name' } }
    }
    Add-Command "Remove-$noun" {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name,
            [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
        process {
            $kind = $MyInvocation.MyCommand.Noun
            Invoke-OnComputer $PSCmdlet {
                foreach ($one in Select-Matching $PSCmdlet @(Get-HostObject $args[0] $kind) @{ Name = 'Name' }) {
                    if (-not (Confirm-Change $PSCmdlet $one.Name)) { continue }
                    if ($kind -eq 'NetNat') { foreach ($mapping in Get-NatMapping $args[0] $one.Name) { Remove-HostObject $args[0] NetNatStaticMapping $mapping.Name } }
                    Remove-HostObject $args[0] $kind $one.Name
                }
            }
        }
    }
}

function New-NetNat {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name, [ValidatePattern('^[\d.]+/\d+$')] [string] $InternalIPInterfaceAddressPrefix,
        [ValidatePattern('^[\d.]+/\d+$')] [string] $ExternalIPInterfaceAddressPrefix, [Alias('CimSession')] [psobject[]] $ComputerName)
    New-HostObject $PSCmdlet $Name {
        [ordered] @{ ExternalIPInterfaceAddressPrefix = $ExternalIPInterfaceAddressPrefix; InternalIPInterfaceAddressPrefix = $InternalIPInterfaceAddressPrefix; Active = $true }
    }
}

function Get-NatMapping([object] $Node, [string] $NatName) { @(Get-HostObject $Node NetNatStaticMapping).Where({ $_.NatName -eq $NatName }) }

function Add-NetNatStaticMapping {
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param([Parameter(Mandatory, Position = 0)] [string] $NatName, [Parameter(Mandatory)] [ValidateSet('TCP', 'UDP')] [string] $Protocol,
        [Parameter(Mandatory)] [ValidatePattern('^[\d.]+(/\d+)?$')] [string] $ExternalIPAddress, [Parameter(Mandatory)] [uint16] $ExternalPort,
        [Parameter(Mandatory)] [ipaddress] $InternalIPAddress, [uint16] $InternalPort, [Alias('CimSession')] [psobject[]] $ComputerName)
    $address, $transport = $ExternalIPAddress.Split('/')[0], $Protocol.ToUpperInvariant()
    New-HostObject $PSCmdlet "$transport ${address}:$ExternalPort" {
        param([object] $node)
        $nat = @(Get-HostObject $node NetNat).Where({ $_.Name -eq $NatName })
        if (-not $nat) { throw (New-Refusal CmdletizationQuery_NotFound_Name ObjectNotFound "There is no NAT network '$NatName'.") }
        $lastId = (Get-HostObject $node NetNatStaticMapping | Measure-Object StaticMappingID -Maximum)?.Maximum ?? -1
        [ordered] @{
            StaticMappingID = [int] $lastId + 1; NatName = $nat[0].Name; Protocol = $transport; ExternalIPAddress = $address; ExternalPort = $ExternalPort
            InternalIPAddress = "$InternalIPAddress"; InternalPort = $InternalPort ? $InternalPort : $ExternalPort; Active = $true
        }
    }
}

foreach ($verb in 'Get', 'Remove') {
    Add-Command "$verb-NetNatStaticMapping" {
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $NatName, [Parameter(ValueFromPipelineByPropertyName)] [uint32[]] $StaticMappingID,
            [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
        process {
            $isRemoval = $MyInvocation.MyCommand.Verb -eq 'Remove'
            Invoke-OnComputer $PSCmdlet {
                foreach ($mapping in Select-Matching $PSCmdlet @(Get-HostObject $args[0] NetNatStaticMapping) @{ NatName = 'NatName'; StaticMappingID = 'StaticMappingID' }) {
                    if (-not $isRemoval) { $mapping }
                    elseif (Confirm-Change $PSCmdlet $mapping.Name) { Remove-HostObject $args[0] NetNatStaticMapping $mapping.Name }
                }
            }
        }
    }
}

function New-HgsGuardian {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [switch] $GenerateCertificates)
    New-HostObject $PSCmdlet $Name { @{ HasPrivateSigningKey = $true } }
}

# Nothing is encrypted, so the protector holds only the name of its owner.
function New-HgsKeyProtector {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [psobject] $Owner, [psobject[]] $Guardian, [switch] $AllowExpired, [switch] $AllowUntrustedRoot)
    process { Invoke-Step $PSCmdlet { [pscustomobject] @{ Owner = $Owner; Guardians = $Guardian; RawData = [Text.Encoding]::UTF8.GetBytes($Owner.Name) } } }
}
