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
