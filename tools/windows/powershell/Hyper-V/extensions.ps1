# Lists, enables and disables the extensions of virtual switches.

function Select-SwitchExtension([object] $Switch, [string[]] $Names) {
    $extensions = @(Get-SwitchExtension $Switch)
    foreach ($name in $Names ?? '*') {
        $ifMissing = New-Refusal InvalidParameter InvalidArgument "The switch '$Switch' has no extension '$name'."
        Select-Named $extensions $name $ifMissing
    }
}

function Get-VMSwitchExtension {
    # .SYNOPSIS
    # Gets the extensions of a virtual switch. Every switch has the same three.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMSwitchName')] [psobject[]] $VMSwitch, [string[]] $Name,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process {
        Invoke-OnSwitch $PSCmdlet {
            param([object] $switch)
            Select-SwitchExtension $switch $Name
        }
    }
}

function Set-SwitchExtension([object] $Switch, [string[]] $Names, [bool] $IsEnabled) {
    $changes = @{}
    foreach ($extension in Select-SwitchExtension $Switch $Names) { $changes[$extension.Id] = $IsEnabled }
    Set-AdapterSetting $Switch (Get-SwitchPartId $Switch extensions) $changes
    Select-SwitchExtension $Switch $Names
}

foreach ($verb in 'Enable', 'Disable') {
    Add-Command "$verb-VMSwitchExtension" {
        # .SYNOPSIS
        # Enables or disables a switch extension, on every switch of the node unless a switch is given. The setting is
        # stored, but has no effect.
        [CmdletBinding(DefaultParameterSetName = 'Name')]
        param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [string[]] $Name,
            [Parameter(ParameterSetName = 'Name', Position = 1, ValueFromPipeline)] [Alias('VMSwitchName')]
            [psobject[]] $VMSwitch,
            [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
            [PSTypeName('Microsoft.HyperV.PowerShell.VMSwitchExtension')] [psobject[]] $VMSwitchExtension,
            [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName,
            [pscredential[]] $Credential)
        process {
            $isEnabled = $MyInvocation.MyCommand.Verb -eq 'Enable'
            if ($Name) {
                return Invoke-OnSwitch $PSCmdlet {
                    param([object] $switch)
                    Set-SwitchExtension $switch $Name $isEnabled
                }
            }
            foreach ($extension in $VMSwitchExtension) {
                Invoke-Step $PSCmdlet {
                    $switch = Find-Switch (Find-Computer $extension.ComputerName) $extension.SwitchName
                    Set-SwitchExtension $switch $extension.Name $isEnabled
                } $extension
            }
        }
    }
}
