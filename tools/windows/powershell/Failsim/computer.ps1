# The updates of a node, and what the cmdlets that show the instances of a WMI class share.

# Returns the instances with words in place of the numbers of enumerations.
function Get-ShownInstance([object] $Node, [string] $Namespace, [string] $Class) {
    $declared = (Get-Model (Get-Origin $Node).Connection).Where({ $_.wmi -eq $Class })[0]
    foreach ($instance in Invoke-Wql $Node $Namespace "SELECT * FROM $Class") {
        foreach ($property in $declared.properties.Where({ $_['enumeration'] })) {
            $choices = $property.enumeration['values']
            $instance.($property.wmi) = $choices.Where({ $_.value -eq $instance.($property.wmi) })[0].name
        }
        $instance.PSObject.TypeNames.Insert(0, "Failsim.$Class")
        $instance
    }
}

function Get-HotFix {
    # .SYNOPSIS
    # Gets the updates that are installed on a node.
    [CmdletBinding()]
    param([Alias('HFID')] [string[]] $Id,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CN')] [psobject[]] $ComputerName, [string[]] $Description,
        [pscredential] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $fixes = foreach ($fix in Invoke-Wql $node root/cimv2 'SELECT * FROM Win32_QuickFixEngineering') {
                $fix.InstalledOn = $fix.InstalledOn -as [datetime]
                $fix | Add-Member Source $fix.CSName -PassThru
            }
            Select-Matching $PSCmdlet @($fixes) @{ Id = 'HotFixID'; Description = 'Description' }
        }
    }
}

# Each property is that of a WMI class, behind the prefix that Windows gives it.
function Get-ComputerInfo {
    # .SYNOPSIS
    # Gets the properties of the node's computer system and operating system.
    [CmdletBinding()]
    param([string[]] $Property = '*')
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        $fields = [ordered] @{}
        foreach ($class in ([ordered] @{ Cs = 'Win32_ComputerSystem'; Os = 'Win32_OperatingSystem' }).GetEnumerator()) {
            foreach ($one in (Invoke-Wql $node root/cimv2 "SELECT * FROM $($class.Value)").PSObject.Properties) {
                if ($one.Name -ne 'PSComputerName') { $fields[$class.Key + ($one.Name -creplace '^OS')] = $one.Value }
            }
        }
        $fields.OsName, $fields.WindowsProductName = $fields.OsCaption, ($fields.OsCaption -replace '^Microsoft ')
        $fields.OsUptime = $fields.OsLocalDateTime - $fields.OsLastBootUpTime
        $fields.HyperVisorPresent = $fields.CsHypervisorPresent
        foreach ($name in $Property) {
            if (-not ($fields.Keys -like $name)) { Add-Asked property "Get-ComputerInfo $name" -Missing }
        }
        [pscustomobject] $fields | Select-Object $Property
    }
}

foreach ($command in 'Update-HostStorageCache', 'Update-StorageProviderCache', 'Clear-DnsClientCache') {
    Add-Command $command {
        # .SYNOPSIS
        # Only checks that the node is reachable. Every result is computed on request, so there is no cache to refresh.
        [CmdletBinding()]
        param([Alias('CimSession')] [psobject[]] $ComputerName)
        Invoke-OnComputer $PSCmdlet { }
    }
}
