# Records the features that scripts request, and whether they are simulated: "KIND NAME" -> bool. Only host/ keeps this
# list.

$Asked = [AppDomain]::CurrentDomain.GetData('Failsim.Asked')

function Add-Asked([string] $Kind, [string] $Name, [switch] $Missing) {
    if ($null -eq $Asked) { return }
    if ($Missing) { $Asked["$Kind $Name"] = $false } else { $null = $Asked.TryAdd("$Kind $Name", $true) }
}
