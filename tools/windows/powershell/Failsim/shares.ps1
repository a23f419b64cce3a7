# The file shares of a node. Their settings and rights are stored, but nothing serves them.

function Get-Share([object] $Node) { Get-RecordObject $Node SmbShare }

# Returns the change that grants a right, or without one, the change that revokes it.
function New-AccessChange([string] $Share, [string] $Account, [string] $Right) {
    @{ class = 'SmbShareAccess'; key = "$Share/$Account" } +
        ($Right ? @{ fields = @{ Right = $Right } } : @{ remove = $true })
}

function Get-SmbShare {
    # .SYNOPSIS
    # Gets the file shares of a node, including the administrative shares.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name, [string[]] $ScopeName, [bool] $Special,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession', 'PSComputerName')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            Select-Matching $PSCmdlet @(Get-Share $node) @{
                Name = 'Name'; ScopeName = 'ScopeName'; Special = 'Special'
            }
        }
    }
}

function New-SmbShare {
    # .SYNOPSIS
    # Creates a file share on a node. Its settings and rights are stored, but nothing serves it.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory)] [ValidatePattern('^[^\\/=;:]{1,80}$')] [string] $Name,
        [Parameter(Mandatory)] [string] $Path, [string] $ScopeName, [string] $Description, [string[]] $FullAccess,
        [string[]] $ChangeAccess, [string[]] $ReadAccess, [bool] $ContinuouslyAvailable, [string] $CachingMode,
        [bool] $EncryptData, [ValidateSet('AccessBased', 'Unrestricted')] [string] $FolderEnumerationMode,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    $settings = Get-GivenValue $PSCmdlet -Except Name, FullAccess, ChangeAccess, ReadAccess
    $rights = @{
        Full = $FullAccess; Change = $ChangeAccess
        Read = $FullAccess -or $ChangeAccess ? $ReadAccess : $ReadAccess ?? 'Everyone'
    }
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if (Get-Record $node SmbShare $Name) {
            throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The name '$Name' has already been shared.")
        }
        if ($env:FAILSIM_DRIVE -and -not (Test-Path -LiteralPath $Path -PathType Container)) {
            throw (New-Refusal ERROR_FILE_NOT_FOUND ObjectNotFound "The folder '$Path' does not exist.")
        }
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        $settings.Path = ConvertTo-WindowsPath $Path
        Submit-Record $node @(
            @{ class = 'SmbShare'; key = $Name; revision = 0; fields = $settings }
            foreach ($right in 'Read', 'Change', 'Full') {
                foreach ($account in $rights[$right]) { New-AccessChange $Name $account $right }
            }
        )
        ConvertFrom-Record $node SmbShare (Get-Record $node SmbShare $Name)
    }
}

function Remove-SmbShare {
    # .SYNOPSIS
    # Removes file shares and their rights. An administrative share cannot be removed.
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [string[]] $Name, [switch] $Force,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-OnComputer $PSCmdlet {
            param([object] $node)
            foreach ($share in Select-Matching $PSCmdlet @(Get-Share $node) @{ Name = 'Name' }) {
                if ($share.Special) {
                    $reason = "The share '$($share.Name)' cannot be removed."
                    throw (New-Lack feature 'removing an administrative share' $reason)
                }
                if (-not (Confirm-Change $PSCmdlet $share.Name -Ask)) { continue }
                # Once the share is gone, no client can grant a further right on it.
                Remove-Record $node SmbShare $share.Name
                $rights = @(Get-Record $node SmbShareAccess -Prefix "$($share.Name)/")
                Remove-Record $node SmbShareAccess $rights.ForEach({ $_.key })
            }
        }
    }
}

foreach ($verb in 'Get', 'Grant', 'Revoke') {
    Add-Command "$verb-SmbShareAccess" {
        # .SYNOPSIS
        # Gets, grants or revokes the rights on a share. The rights are stored, but not enforced.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipelineByPropertyName)] [string[]] $Name, [string[]] $ScopeName,
            [string[]] $AccountName, [ValidateSet('Full', 'Change', 'Read')] [string] $AccessRight = 'Read',
            [switch] $Force, [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            $action = $MyInvocation.MyCommand.Verb
            Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                $filters = @{ Name = 'Name'; ScopeName = 'ScopeName' }
                foreach ($share in Select-Matching $PSCmdlet @(Get-Share $node) $filters) {
                    $shouldChange = $action -ne 'Get' -and (Confirm-Change $PSCmdlet $share.Name -Ask)
                    foreach ($account in $shouldChange ? $AccountName : @()) {
                        $right = $action -eq 'Grant' ? $AccessRight : ''
                        Submit-Record $node (New-AccessChange $share.Name $account $right)
                    }
                    foreach ($one in Get-Record $node SmbShareAccess -Prefix "$($share.Name)/") {
                        [pscustomobject] @{
                            Name = $share.Name; ScopeName = $share.ScopeName; AccountName = $one.key.Split('/', 2)[1]
                            AccessControlType = 'Allow'; AccessRight = $one.fields.Right
                        }
                    }
                }
            }
        }
    }
}
