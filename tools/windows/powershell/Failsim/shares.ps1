# The file shares of a node. Their settings and rights are stored, but nothing serves them.

$ShareSettings = [ordered] @{
    ScopeName = '*'; Description = ''; ContinuouslyAvailable = $false; EncryptData = $false; CachingMode = 'Manual'
    FolderEnumerationMode = 'Unrestricted'
}

function Get-Share([object] $Node) {
    $shares = foreach ($share in Invoke-Wql $Node root/cimv2 'SELECT * FROM Win32_Share') {
        [ordered] @{ Name = $share.Name; Path = $share.Path; Special = $share.Type -ne 0 } + $ShareSettings
    }
    Get-HostObject $Node SmbShare $shares | Where-Object Name -In $shares.Name
}

# The rights on a share are one kind of host object, with an object for each account.
function Get-AccessKind([string] $Share) { "SmbAccess:$([uri]::EscapeDataString($Share.ToLowerInvariant()))" }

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
    $settings = @{}
    $rights = @{
        Full = $FullAccess; Change = $ChangeAccess
        Read = $FullAccess -or $ChangeAccess ? $ReadAccess : $ReadAccess ?? 'Everyone'
    }
    foreach ($key in $ShareSettings.Keys) {
        if ($PSBoundParameters.ContainsKey($key)) { $settings[$key] = $PSBoundParameters[$key] }
    }
    Invoke-OnComputer $PSCmdlet {
        param([object] $node)
        if ($Name -in (Get-Share $node).Name) {
            throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "The name '$Name' has already been shared.")
        }
        if ($env:FAILSIM_DRIVE -and -not (Test-Path -LiteralPath $Path -PathType Container)) {
            throw (New-Refusal ERROR_FILE_NOT_FOUND ObjectNotFound "The folder '$Path' does not exist.")
        }
        if (-not (Confirm-Change $PSCmdlet $Name)) { return }
        Edit-List (Get-Origin $node).Connection "node/$node" Shares "$Name=$(ConvertTo-WindowsPath $Path)"
        Set-HostObject $node SmbShare $Name $settings
        foreach ($right in $rights.Keys) {
            foreach ($account in $rights[$right]) {
                Set-HostObject $node (Get-AccessKind $Name) $account @{ Right = $right }
            }
        }
        Get-Share $node | Where-Object Name -EQ $Name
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
                Edit-List (Get-Origin $node).Connection "node/$node" Shares "$($share.Name)=$($share.Path)" -Remove
                Remove-HostObject $node SmbShare $share.Name
                foreach ($account in Get-HostObject $node (Get-AccessKind $share.Name)) {
                    Remove-HostObject $node (Get-AccessKind $share.Name) $account.Name
                }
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
                    $kind = Get-AccessKind $share.Name
                    $shouldChange = $action -ne 'Get' -and (Confirm-Change $PSCmdlet $share.Name -Ask)
                    foreach ($account in $shouldChange ? $AccountName : @()) {
                        if ($action -eq 'Grant') { Set-HostObject $node $kind $account @{ Right = $AccessRight } }
                        else { Remove-HostObject $node $kind $account }
                    }
                    $builtIn = @(if ($share.Special) { @{ Name = 'BUILTIN\Administrators'; Right = 'Full' } })
                    foreach ($one in Get-HostObject $node $kind $builtIn) {
                        [pscustomobject] @{
                            Name = $share.Name; ScopeName = $share.ScopeName; AccountName = $one.Name
                            AccessControlType = 'Allow'; AccessRight = $one.Right
                        }
                    }
                }
            }
        }
    }
}
