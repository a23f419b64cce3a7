# The extensions that every virtual switch has. Whether one is enabled is stored with the switch, and has no effect.

$BuiltInExtensions = @(
    @{
        Name = 'Microsoft Windows Filtering Platform'; Id = 'E7C3B2F0-F3C5-48DF-AF2B-10FED6D72E7A'; Type = 'Filter'
        IsEnabled = $false
    }
    @{
        Name = 'Microsoft Azure VFP Switch Extension'; Id = 'E9B59CFA-2BE1-4B21-828F-B6FBDBDDC017'; Type = 'Forwarding'
        IsEnabled = $false
    }
    @{
        Name = 'Microsoft NDIS Capture'; Id = 'EA24CD6C-D17A-4348-9190-09F0D5BE83DD'; Type = 'Monitoring'
        IsEnabled = $true
    })

function Get-SwitchExtension([object] $Switch) {
    $stored = Get-AdapterSetting $Switch (Get-SwitchPartId $Switch extensions)
    foreach ($extension in $BuiltInExtensions) {
        $isEnabled = [bool]::Parse($stored[$extension.Id] ?? $extension.IsEnabled)
        [pscustomobject] @{
            PSTypeName = 'Microsoft.HyperV.PowerShell.VMSwitchExtension'
            Id = $extension.Id; Name = $extension.Name; Vendor = 'Microsoft'; ExtensionType = $extension.Type
            Enabled = $isEnabled; Running = $isEnabled
            SwitchId = $Switch.Id; SwitchName = $Switch.Name; ComputerName = $Switch.ComputerName
        }
    }
}
