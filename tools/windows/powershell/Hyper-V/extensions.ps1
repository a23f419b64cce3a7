# Lists, enables and disables the extensions of virtual switches.

function Select-SwitchExtension([object] $Switch, [string[]] $Names) {
    $extensions = @(Get-SwitchExtension $Switch)
    foreach ($name in $Names ?? '*') {
        Select-Named $extensions $name (New-Refusal InvalidParameter InvalidArgument "The switch '$Switch' has no extension '$name'.")
    }
}

function Get-VMSwitchExtension {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('VMSwitchName')] [psobject[]] $VMSwitch, [string[]] $Name,
        [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
    process { Invoke-OnSwitch $PSCmdlet { Select-SwitchExtension $args[0] $Name } }
}

function Set-SwitchExtension([object] $Switch, [string[]] $Names, [bool] $IsEnabled) {
    $changes = @{}
    foreach ($extension in Select-SwitchExtension $Switch $Names) { $changes[$extension.Id] = $IsEnabled }
    Set-AdapterSetting $Switch (Get-SwitchPartId $Switch extensions) $changes
    Select-SwitchExtension $Switch $Names
}

# Without a switch, the cmdlets change every switch of the computer.
foreach ($verb in 'Enable', 'Disable') {
    Add-Command "$verb-VMSwitchExtension" {
        [CmdletBinding(DefaultParameterSetName = 'Name')]
        param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [string[]] $Name,
            [Parameter(ParameterSetName = 'Name', Position = 1, ValueFromPipeline)] [Alias('VMSwitchName')] [psobject[]] $VMSwitch,
            [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
            [PSTypeName('Microsoft.HyperV.PowerShell.VMSwitchExtension')] [psobject[]] $VMSwitchExtension,
            [Parameter(ParameterSetName = 'Name')] [Alias('CimSession')] [psobject[]] $ComputerName, [pscredential[]] $Credential)
        process {
            $isEnabled = $MyInvocation.MyCommand.Verb -eq 'Enable'
            if ($Name) { return Invoke-OnSwitch $PSCmdlet { Set-SwitchExtension $args[0] $Name $isEnabled } }
            foreach ($extension in $VMSwitchExtension) {
                Invoke-Step $PSCmdlet { Set-SwitchExtension (Find-Switch (Find-Computer $extension.ComputerName) $extension.SwitchName) $extension.Name $isEnabled } $extension
            }
        }
    }
}
