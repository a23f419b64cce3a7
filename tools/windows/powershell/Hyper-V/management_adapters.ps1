# The virtual adapters of the node itself, which the cmdlets of adapters.ps1 reach with -ManagementOS.

$BandwidthSettings = @{
    MinimumBandwidthWeight = 'MinimumBandwidthWeight'
    MinimumBandwidthAbsolute = 'MinimumBandwidthAbsolute'; MaximumBandwidth = 'MaximumBandwidth'
}
$OnOffSettings = @{
    AllowTeaming = 'AllowTeaming'; DhcpGuard = 'DhcpGuard'; IeeePriorityTag = 'IeeePriorityTag'
    MacAddressSpoofing = 'MacAddressSpoofing'; RouterGuard = 'RouterGuard'
}

function Get-ManagementAdapter([object] $Node) {
    foreach ($adapter in @(Failsim\Get-NetAdapter -ComputerName $Node.Name).Where({ $_.DeviceID -like 'switch/*' })) {
        $settings = Get-AdapterSetting $Node $adapter.DeviceID
        $switch = $adapter.DeviceID -replace '^switch/[^/]*/|#\d+\z'
        $vlan, $bandwidth = [int] $settings['VlanId'], [ordered] @{}
        foreach ($name in $BandwidthSettings.Keys | Sort-Object) { $bandwidth[$name] = [long] $settings[$name] }
        $fields = [ordered] @{
            PSTypeName = 'Microsoft.HyperV.PowerShell.VMInternalNetworkAdapter'
            Name = $settings['Name'] ?? $switch; IsManagementOs = $true; VMName = $null
            SwitchName = $switch; MacAddress = $adapter.PermanentAddress
            SwitchId = (Find-Switch $Node $switch).Id; StatusDescription = @('OK'); IsExternalAdapter = $false
            Status = 'Ok'; ComputerName = $Node.Name; DeviceId = $adapter.DeviceID
            BandwidthSetting = $bandwidth.Values -ne 0 ? [pscustomobject] $bandwidth : $null
            VlanSetting = [pscustomobject] @{
                OperationMode = [Microsoft.HyperV.PowerShell.VMNetworkAdapterVlanMode] ($vlan ? 'Access' : 'Untagged')
                AccessVlanId = $vlan
            }
        }
        foreach ($name in $OnOffSettings.Keys | Sort-Object) {
            $fields[$name] = [Microsoft.HyperV.PowerShell.OnOffState] ($settings[$name] ?? 'Off')
        }
        [pscustomobject] $fields
    }
}

function Select-ManagementAdapter([object] $Node, [string[]] $Names) {
    $adapters = @(Get-ManagementAdapter $Node)
    foreach ($name in $Names ?? '*') { Select-Named $adapters $name (New-MissingRefusal VMNetworkAdapter $name) }
}

function Test-ManagementAdapter([psobject] $Object) {
    $Object -and 'Microsoft.HyperV.PowerShell.VMInternalNetworkAdapter' -in $Object.PSObject.TypeNames
}

# Returns true unless the cmdlet is about the adapters of a VM.
function Test-ManagementCall([Management.Automation.PSCmdlet] $Cmdlet) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $bound['ManagementOS'] -or -not $bound['VMName'] -or (Test-ManagementAdapter $bound.VMName[0])
}

# Stores the settings that $Change returns for each adapter that the cmdlet names. $Supported lists the parameters that
# it reads.
function Edit-ManagementAdapter([Management.Automation.PSCmdlet] $Cmdlet, [string[]] $Supported,
    [scriptblock] $Change) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    if (-not $bound['ManagementOS'] -and -not $bound['VMName']) {
        return Write-Refusal $Cmdlet (New-Refusal InvalidParameter InvalidArgument 'Give a VM, or -ManagementOS.')
    }
    $handled = $Supported + 'ManagementOS', 'VMName', 'Name', 'VMNetworkAdapterName', 'SwitchName'
    Write-Unsimulated $Cmdlet @((Get-GivenValue $Cmdlet $handled).Keys)
    $adapterNames = $bound['Name'] ?? $bound['VMNetworkAdapterName']
    $adapters = $bound['VMName'] ??
        (Invoke-OnComputer $Cmdlet { param([object] $node) Select-ManagementAdapter $node $adapterNames })
    foreach ($adapter in $adapters) {
        Invoke-Step $Cmdlet {
            if (-not (Test-ManagementAdapter $adapter)) {
                throw (New-Refusal InvalidParameter InvalidArgument 'Give a VM or -ManagementOS, not both.')
            }
            $node = Find-Computer $adapter.ComputerName
            if ($bound['SwitchName']) { $null = Find-Switch $node $bound.SwitchName }
            if ($bound['SwitchName'] -notin $null, $adapter.SwitchName) { return }
            if (-not (Confirm-Change $Cmdlet $adapter.Name)) { return }
            Set-AdapterSetting $node $adapter.DeviceId (& $Change $node $adapter)
            if ($bound['Passthru']) { Get-ManagementAdapter $node | Where-Object DeviceId -EQ $adapter.DeviceId }
        } $adapter
    }
}

function Add-ManagementAdapter([Management.Automation.PSCmdlet] $Cmdlet, [string] $SwitchName, [string] $Name) {
    Write-Unsimulated $Cmdlet StaticMacAddress, IsLegacy, DeviceNaming
    Invoke-OnComputer $Cmdlet {
        param([object] $node)
        if (-not $Cmdlet.MyInvocation.BoundParameters['ManagementOS']) {
            throw (New-Refusal InvalidParameter InvalidArgument 'Give a VM, or -ManagementOS.')
        }
        $switches = @($SwitchName ? (Find-Switch $node $SwitchName) : (Get-Related $node VMSwitch))
        if ($switches.Count -ne 1) {
            throw (New-Refusal InvalidParameter InvalidArgument 'Name the switch with -SwitchName.')
        }
        $wanted, $adapters = ($Name ? $Name : $switches[0].Name), @(Get-ManagementAdapter $node)
        if ($adapters.Where({ $_.Name -eq $wanted })) {
            throw (New-Lack feature 'adapters with the same name' "$node already has an adapter '$wanted'.")
        }
        if (-not (Confirm-Change $Cmdlet $wanted)) { return }
        Update-ListProperty (Get-Origin $node).Connection "switch/$node/$($switches[0])" Adapters {
            param([string[]] $entries)
            $entries + "$((1..($entries.Count + 1)).Where({ -not ($entries -like "$_/*") }, 'First'))/Name=$wanted"
        }
        if ($Cmdlet.MyInvocation.BoundParameters['Passthru']) { Select-ManagementAdapter $node $wanted }
    }
}

# Returns the changes that remove all of the adapter's settings. A switch that loses its own adapter is no longer
# shared.
function Remove-ManagementAdapter([object] $Node, [psobject] $Adapter) {
    if ($Adapter.DeviceId.EndsWith('#0')) {
        $switch = @(Find-Switch $Node $Adapter.SwitchName)[0]
        Set-Setting $switch ($switch.SwitchType -eq 'External' ? 'AllowManagementOS' : 'SwitchType') 0 'switch/{0}'
    }
    $changes = @{}
    foreach ($name in (Get-AdapterSetting $Node $Adapter.DeviceId).Keys) { $changes[$name] = $null }
    $changes
}
