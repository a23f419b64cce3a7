# The roles and features of Windows Server. Installing one only adds a record of the class AddedFeature.

function Get-FeatureRow([object] $Node) {
    foreach ($row in Invoke-Api (Get-Origin $Node).Connection GET objects, feature) {
        $row + @{ is_installed = $Node.Name -in $row.nodes }
    }
}

function Select-Feature([hashtable[]] $Rows, [string] $Field, [string[]] $Patterns, [switch] $MustExist) {
    foreach ($pattern in $Patterns) {
        $found = $Rows.Where({ $_[$Field] -like $pattern })
        if (-not $found -and $MustExist) {
            throw (New-Lack feature $pattern "The feature '$pattern' is not simulated.")
        }
        if (-not $found) { Add-Asked feature $pattern -Missing }
        $found
    }
}

# Returns the features with all that are above them, or with all that are below them.
function Expand-Feature([hashtable[]] $Rows, [hashtable[]] $Features, [switch] $Upwards) {
    foreach ($feature in $Features) {
        $feature
        $neighbours = $Rows.Where({ $Upwards ? $_.id -eq $feature.parent_id : $_.parent_id -eq $feature.id })
        Expand-Feature $Rows $neighbours -Upwards:$Upwards
    }
}

function New-FeatureObject([hashtable] $Row) {
    [pscustomobject] @{
        PSTypeName = 'Failsim.Feature'; Name = $Row.name; DisplayName = $Row.display_name; Installed = $Row.is_installed
        InstallState = $Row.is_installed ? 'Installed' : 'Available'
    }
}

# Installs or removes the features whose $Field matches, and returns those that have changed.
function Set-Feature([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node, [string] $Field, [string[]] $Patterns,
    [bool] $IsInstalled) {
    $rows = @(Get-FeatureRow $Node)
    $named = @(Select-Feature $rows $Field $Patterns -MustExist)
    if (-not $IsInstalled -or $Cmdlet.MyInvocation.BoundParameters['IncludeAllSubFeature']) {
        $named = @(Expand-Feature $rows $named)
    }
    if ($IsInstalled) { $named = @(Expand-Feature $rows $named -Upwards) }
    $changed = $rows.Where({ $_ -in $named -and $_.is_installed -ne $IsInstalled })
    if ($needed = $changed.Where({ $_.is_built_in })) {
        throw (New-Lack feature "removing $($needed[0].name)" "A cluster node requires '$($needed[0].name)'.")
    }
    if (-not $changed -or -not (Confirm-Change $Cmdlet $Node)) { return }
    Submit-Record $Node $changed.ForEach({ @{ class = 'AddedFeature'; key = $_.name; remove = -not $IsInstalled } })
    $changed
}

function Get-WindowsFeature {
    # .SYNOPSIS
    # Gets the simulated roles and features, and shows which are installed on a node.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline, ValueFromPipelineByPropertyName)] [string[]] $Name = '*',
        [Alias('Cn')] [psobject] $ComputerName, [pscredential] $Credential)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            foreach ($row in Select-Feature @(Get-FeatureRow $node) name $Name) { New-FeatureObject $row }
        }
    }
}

foreach ($command in 'Install-WindowsFeature', 'Uninstall-WindowsFeature') {
    Add-Command $command {
        # .SYNOPSIS
        # Records roles and features as installed or removed. No change needs a restart or a source, and every node has
        # the management tools.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [psobject[]] $Name, [Alias('Cn')] [psobject] $ComputerName,
            [switch] $IncludeAllSubFeature, [switch] $IncludeManagementTools, [switch] $Restart, [string[]] $Source,
            [pscredential] $Credential)
        begin { $names = @() }
        process { $names += $Name.ForEach({ $_ -is [string] ? $_ : $_.Name }) }
        end {
            $isInstalled = $MyInvocation.MyCommand.Verb -eq 'Install'
            Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                $changed = @(foreach ($row in Set-Feature $PSCmdlet $node name $names $isInstalled) {
                        [pscustomobject] @{
                            Id = $row.id; Name = $row.name; DisplayName = $row.display_name; Success = $true
                            RestartNeeded = $false
                        }
                    })
                [pscustomobject] @{
                    PSTypeName = 'Failsim.FeatureOperationResult'; Success = $true; RestartNeeded = 'No'
                    ExitCode = $changed ? 'Success' : 'NoChangeNeeded'; FeatureResult = $changed
                }
            }
        }
    }
}

function Get-WindowsOptionalFeature {
    # .SYNOPSIS
    # Gets the simulated features of the node under their optional feature names.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [switch] $Online,
        [Parameter(ValueFromPipelineByPropertyName)] [string] $FeatureName = '*')
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            foreach ($row in Select-Feature @(Get-FeatureRow $node) optional_name $FeatureName) {
                [pscustomobject] @{
                    FeatureName = $row.optional_name; DisplayName = $row.display_name
                    State = $row.is_installed ? 'Enabled' : 'Disabled'; RestartRequired = 'Possible'; Online = $true
                }
            }
        }
    }
}

foreach ($command in 'Enable-WindowsOptionalFeature', 'Disable-WindowsOptionalFeature') {
    Add-Command $command {
        # .SYNOPSIS
        # Records optional features as enabled or disabled. No change adds cmdlets or needs a restart.
        [CmdletBinding()]
        param([Parameter(Mandatory)] [switch] $Online, [Parameter(Mandatory)] [string[]] $FeatureName, [switch] $All,
            [switch] $NoRestart, [string[]] $Source, [switch] $LimitAccess)
        $isInstalled = $MyInvocation.MyCommand.Verb -eq 'Enable'
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            $null = Set-Feature $PSCmdlet $node optional_name $FeatureName $isInstalled
            [pscustomobject] @{ Path = $null; Online = $true; RestartNeeded = $false }
        }
    }
}

Set-Alias Add-WindowsFeature Install-WindowsFeature -WhatIf:$false
Set-Alias Remove-WindowsFeature Uninstall-WindowsFeature -WhatIf:$false
