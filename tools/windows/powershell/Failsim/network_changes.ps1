# Renames the adapters of a node, and changes their addresses, DNS settings and bindings. No change affects the
# cluster's own traffic.

# Returns the adapters that the cmdlet names, or the one that was piped in. A piped object may also be an address, a
# binding or the DNS client of an adapter.
function Select-Adapter([Management.Automation.PSCmdlet] $Cmdlet) {
    $piped = $Cmdlet.MyInvocation.BoundParameters['InputObject']
    if ($piped) {
        Invoke-Step $Cmdlet {
            $alias = ($piped.PSObject.Properties['InterfaceAlias'] ?? $piped.PSObject.Properties['Name'])?.Value
            $computer = $piped.PSObject.Properties['PSComputerName']?.Value ?? '.'
            $found = @(Get-NetAdapter -ComputerName $computer).Where({ $_.Name -eq $alias })
            if (-not $found) {
                throw (New-Refusal CmdletizationQuery_NotFound_Name ObjectNotFound "There is no adapter '$alias'.")
            }
            $found
        } $piped
    }
    else {
        Invoke-OnComputer $Cmdlet {
            param([object] $node)
            Select-Matching $Cmdlet @(Get-NetAdapter -ComputerName $node) @{
                Name = 'Name'; InterfaceAlias = 'Name'; InterfaceIndex = 'InterfaceIndex'
                InterfaceDescription = 'InterfaceDescription'
            }
        }
    }
}

# Runs $Change with the node and each of those adapters.
function Invoke-OnAdapter([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Change) {
    foreach ($adapter in Select-Adapter $Cmdlet) {
        Invoke-Step $Cmdlet {
            if (Confirm-Change $Cmdlet $adapter.Name) { & $Change (Find-Computer $adapter.PSComputerName) $adapter }
        } $adapter
    }
}

function Rename-NetAdapter {
    # .SYNOPSIS
    # Renames a network adapter of a node.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [Alias('ifAlias', 'InterfaceAlias')]
        [string] $Name,
        [Parameter(Mandatory, ParameterSetName = 'Description')] [Alias('ifDesc')] [string] $InterfaceDescription,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject] $InputObject,
        [Parameter(Mandatory, Position = 1)] [string] $NewName, [switch] $PassThru,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnAdapter $PSCmdlet {
            param([object] $node, [psobject] $adapter)
            $adapters = @(Get-NetAdapter -ComputerName $node)
            if ($adapters.Where({ $_.Name -eq $NewName -and $_.DeviceID -ne $adapter.DeviceID })) {
                throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "$node already has an adapter '$NewName'.")
            }
            Set-AdapterSetting $node $adapter.DeviceID @{ Alias = $NewName }
            if ($PassThru) { Get-NetAdapter -InterfaceIndex $adapter.ifIndex -ComputerName $node }
        }
    }
}

function New-NetIPAddress {
    # .SYNOPSIS
    # Adds an IPv4 address to an adapter. The address is stored, but does not affect the cluster's networks.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Alias')]
    param([Parameter(Mandatory, Position = 0)] [Alias('LocalAddress')] [ipaddress] $IPAddress,
        [ValidateRange(1, 32)] [byte] $PrefixLength = 32,
        [Parameter(Mandatory, ParameterSetName = 'Alias')] [Alias('ifAlias')] [string] $InterfaceAlias,
        [Parameter(Mandatory, ParameterSetName = 'Index')] [Alias('ifIndex')] [uint32] $InterfaceIndex,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject] $InputObject,
        [ipaddress] $DefaultGateway, [ValidateSet('IPv4')] [string] $AddressFamily,
        [ValidateSet('Unicast')] [string] $Type, [bool] $SkipAsSource, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnAdapter $PSCmdlet {
            param([object] $node, [psobject] $adapter)
            if ($IPAddress.AddressFamily -ne 'InterNetwork') { throw (New-Lack feature IPv6 'IPv6 is not simulated.') }
            if ($SkipAsSource) {
                $reason = 'An address that is skipped as a source is not simulated.'
                throw (New-Lack parameter 'New-NetIPAddress -SkipAsSource' $reason)
            }
            if ("$IPAddress" -in (Get-NetIPAddress -ComputerName $node).IPAddress) {
                throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "$node already has the address $IPAddress.")
            }
            $changes = @{ Addresses = { param([object] $addresses) -split "$addresses $IPAddress/$PrefixLength" } }
            if ($DefaultGateway) { $changes.Gateway = "$DefaultGateway" }
            Set-AdapterSetting $node $adapter.DeviceID $changes
            Get-NetIPAddress $IPAddress -ComputerName $node
        }
    }
}

function Remove-NetIPAddress {
    # .SYNOPSIS
    # Removes addresses that were added to an adapter. A node's own address cannot be removed.
    [CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
    param([Parameter(Position = 0, ValueFromPipelineByPropertyName)] [Alias('LocalAddress')] [string[]] $IPAddress,
        [Alias('ifAlias')] [string[]] $InterfaceAlias, [Alias('ifIndex')] [uint32[]] $InterfaceIndex,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [ValidateSet('IPv4')] [string] $AddressFamily,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $matching = [Collections.Generic.List[psobject]]::new()
        Invoke-OnAdapter $PSCmdlet {
            param([object] $node, [psobject] $adapter)
            $added = -split "$((Get-AdapterSetting $node $adapter.DeviceID)['Addresses'])"
            $nodeAddresses = @(Get-NetIPAddress -ComputerName $node)
            foreach ($address in $nodeAddresses.Where({ $_.InterfaceIndex -eq $adapter.ifIndex })) {
                if ($IPAddress -and -not $IPAddress.Where({ $address.IPAddress -like $_ })) { continue }
                $matching.Add($address)
                $entry = "$($address.IPAddress)/$($address.PrefixLength)"
                if ($entry -notin $added) {
                    $reason = "$node needs its address $($address.IPAddress)."
                    throw (New-Lack feature "removing a node's address" $reason)
                }
                Set-AdapterSetting $node $adapter.DeviceID @{
                    Addresses = { param([object] $addresses) (-split $addresses) -ne $entry }
                }
            }
        }
        if (-not $matching.Count -and -not $WhatIfPreference) {
            Write-Refusal $PSCmdlet (New-Refusal CmdletizationQuery_NotFound ObjectNotFound 'No address was removed.')
        }
    }
}

function Set-DnsClientServerAddress {
    # .SYNOPSIS
    # Sets or resets the DNS servers of an adapter. The servers are stored, but never queried.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Alias')]
    param([Parameter(Mandatory, ParameterSetName = 'Alias', Position = 0)] [string[]] $InterfaceAlias,
        [Parameter(Mandatory, ParameterSetName = 'Index')] [uint32[]] $InterfaceIndex,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject] $InputObject,
        [Alias('Addresses')] [ipaddress[]] $ServerAddresses, [Alias('ResetAddresses')] [switch] $ResetServerAddresses,
        [switch] $PassThru, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        if (-not $ServerAddresses -and -not $ResetServerAddresses) {
            $reason = 'Give -ServerAddresses or -ResetServerAddresses.'
            return Write-Refusal $PSCmdlet (New-Refusal PSArgument InvalidArgument $reason)
        }
        Invoke-OnAdapter $PSCmdlet {
            param([object] $node, [psobject] $adapter)
            Set-AdapterSetting $node $adapter.DeviceID @{
                DnsServers = $ResetServerAddresses ? $null : [string[]] $ServerAddresses
            }
            if ($PassThru) { Get-DnsClientServerAddress -InterfaceIndex $adapter.ifIndex -ComputerName $node }
        }
    }
}

function Set-DnsClient {
    # .SYNOPSIS
    # Sets whether an adapter registers its address in DNS. The setting is stored, but has no effect.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Alias')]
    param([Parameter(Mandatory, ParameterSetName = 'Alias', Position = 0)] [string[]] $InterfaceAlias,
        [Parameter(Mandatory, ParameterSetName = 'Index')] [uint32[]] $InterfaceIndex,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject] $InputObject,
        [Parameter(Mandatory)] [bool] $RegisterThisConnectionsAddress, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnAdapter $PSCmdlet {
            param([object] $node, [psobject] $adapter)
            Set-AdapterSetting $node $adapter.DeviceID @{ RegistersAddress = $RegisterThisConnectionsAddress }
        }
    }
}

foreach ($command in 'Enable-NetAdapterBinding', 'Disable-NetAdapterBinding') {
    Add-Command $command {
        # .SYNOPSIS
        # Enables or disables the bindings of an adapter. The change is stored, but does not affect traffic.
        [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
        param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [Alias('ifAlias', 'InterfaceAlias')]
            [string[]] $Name,
            [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [psobject] $InputObject,
            [Parameter(ValueFromPipelineByPropertyName)] [string[]] $ComponentID, [string[]] $DisplayName,
            [switch] $AllBindings, [switch] $PassThru, [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            $isEnabled = $MyInvocation.MyCommand.Verb -eq 'Enable'
            Invoke-OnAdapter $PSCmdlet {
                param([object] $node, [psobject] $adapter)
                $bindings = @(Get-NetAdapterBinding -ComputerName $node).Where({ $_.Name -eq $adapter.Name })
                $filters = @{ ComponentID = 'ComponentID'; DisplayName = 'DisplayName' }
                $named = @(Select-Matching $PSCmdlet $bindings $filters).ForEach('ComponentID')
                Set-AdapterSetting $node $adapter.DeviceID @{
                    DisabledBindings = {
                        param([object] $disabled)
                        (-split $disabled).Where({ $_ -notin $named })
                        if (-not $isEnabled) { $named }
                    }
                }
                $now = @(Get-NetAdapterBinding -ComputerName $node).Where({
                        $_.Name -eq $adapter.Name -and $_.ComponentID -in $named
                    })
                foreach ($binding in $now.Where({ $_.Enabled -ne $isEnabled -and ($ComponentID -or $DisplayName) })) {
                    $reason = "Only a switch or a team can enable $($binding.ComponentID) on '$($adapter.Name)'."
                    throw (New-Refusal ERROR_INVALID_STATE InvalidOperation $reason)
                }
                if ($PassThru) { $now }
            }
        }
    }
}

# The size of jumbo frames is the only advanced property of an adapter.
function Select-JumboPacket([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node, [psobject] $Adapter) {
    $bytes = (Get-AdapterSetting $Node $Adapter.DeviceID)['JumboPacket'] ?? '1514'
    $property = [pscustomobject] @{
        Name = $Adapter.Name; DisplayName = 'Jumbo Packet'
        DisplayValue = $bytes -eq '1514' ? 'Disabled' : "$bytes Bytes"; RegistryKeyword = '*JumboPacket'
        RegistryValue = @("$bytes"); PSComputerName = $Node.Name
    }
    Select-Matching $Cmdlet @($property) @{ DisplayName = 'DisplayName'; RegistryKeyword = 'RegistryKeyword' }
}

function Get-NetAdapterAdvancedProperty {
    # .SYNOPSIS
    # Gets *JumboPacket, which is the only advanced property of an adapter.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name,
        [string[]] $DisplayName, [string[]] $RegistryKeyword, [switch] $AllProperties,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            foreach ($adapter in Select-Matching $PSCmdlet @(Get-NetAdapter -ComputerName $node) @{ Name = 'Name' }) {
                Select-JumboPacket $PSCmdlet $node $adapter
            }
        }
    }
}

function Set-NetAdapterAdvancedProperty {
    # .SYNOPSIS
    # Sets *JumboPacket, which is the only advanced property of an adapter. The size is stored, but does not affect
    # traffic.
    [CmdletBinding(SupportsShouldProcess)]
    param([Alias('ifAlias', 'InterfaceAlias')] [string[]] $Name, [string[]] $DisplayName, [string[]] $RegistryKeyword,
        [Parameter(Mandatory)] [Alias('DisplayValue')] [string] $RegistryValue, [switch] $NoRestart, [switch] $PassThru,
        [Parameter(ValueFromPipeline)] [psobject] $InputObject, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnAdapter $PSCmdlet {
            param([object] $node, [psobject] $adapter)
            if (-not (Select-JumboPacket $PSCmdlet $node $adapter)) {
                throw (New-Lack feature 'advanced properties' 'An adapter has only the property *JumboPacket.')
            }
            $bytes = $RegistryValue -replace '^Disabled$', '1514' -replace ' Bytes$' -as [int]
            if ($bytes -lt 1514 -or $bytes -gt 9614) {
                throw (New-Refusal ERROR_INVALID_PARAMETER InvalidArgument 'Give a size from 1514 to 9614.')
            }
            Set-AdapterSetting $node $adapter.DeviceID @{ JumboPacket = $bytes }
            if ($PassThru) { Select-JumboPacket $PSCmdlet $node $adapter }
        }
    }
}
