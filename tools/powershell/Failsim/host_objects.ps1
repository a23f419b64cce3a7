# NAT networks, guardians and Defender's exclusions. They are stored with the node, and have no effect.

# Creates the object of the cmdlet's noun on each computer, and returns it.
function New-HostObject([Management.Automation.PSCmdlet] $Cmdlet, [string] $Name, [Collections.IDictionary] $Properties) {
    $kind = $Cmdlet.MyInvocation.MyCommand.Noun
    Invoke-OnComputer $Cmdlet {
        if (@(Get-HostObject $args[0] $kind).Where({ $_.Name -eq $Name })) { throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "'$Name' exists.") }
        if (-not (Confirm-Change $Cmdlet $Name)) { return }
        Set-HostObject $args[0] $kind $Name $Properties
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
                    if (Confirm-Change $PSCmdlet $one.Name) { Remove-HostObject $args[0] $kind $one.Name }
                }
            }
        }
    }
}

function New-NetNat {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name, [ValidatePattern('^[\d.]+/\d+$')] [string] $InternalIPInterfaceAddressPrefix,
        [ValidatePattern('^[\d.]+/\d+$')] [string] $ExternalIPInterfaceAddressPrefix, [Alias('CimSession')] [psobject[]] $ComputerName)
    New-HostObject $PSCmdlet $Name ([ordered] @{
            ExternalIPInterfaceAddressPrefix = $ExternalIPInterfaceAddressPrefix; InternalIPInterfaceAddressPrefix = $InternalIPInterfaceAddressPrefix; Active = $true
        })
}

function New-HgsGuardian {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [string] $Name, [Parameter(Mandatory)] [switch] $GenerateCertificates)
    New-HostObject $PSCmdlet $Name @{ HasPrivateSigningKey = $true }
}

# Nothing is encrypted, so the protector holds only the name of its owner.
function New-HgsKeyProtector {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [psobject] $Owner, [psobject[]] $Guardian, [switch] $AllowExpired, [switch] $AllowUntrustedRoot)
    process { Invoke-Step $PSCmdlet { [pscustomobject] @{ Owner = $Owner; Guardians = $Guardian; RawData = [Text.Encoding]::UTF8.GetBytes($Owner.Name) } } }
}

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
