# Replaces the checkpoints of each VM with one that is taken while the VM is off. These VMs must run afterwards,
# whatever happens. An error at one VM does not keep the others from being backed up.
param([string[]] $VMName = ('sql', 'web'))

function Get-ClusteredVM([string] $Name) {
    $ErrorActionPreference = 'Stop'  # check: lookup
    Get-ClusterGroup $Name | Get-VM
}

# A shutdown may still be in progress, or the VM may be failing over, so only its state shows that it has started.
function Start-ClusteredVM([string] $Name) {
    $deadline = (Get-Date).AddMinutes(15)
    while ($true) {
        try {
            $null = Start-ClusterGroup $Name
            $vm = Get-ClusteredVM $Name
            if ($vm.State -ne 'Running') { throw "$Name is $($vm.State)." }  # check: running
        }
        catch {
            if ((Get-Date) -gt $deadline) { throw }  # check: deadline
            Start-Sleep -Seconds 20; continue  # wait: retry
        }
        return
    }
}

$failed = @()
foreach ($name in $VMName) {
    try {
        $vm = Get-ClusteredVM $name
        $old = @($vm | Get-VMSnapshot -ErrorAction Stop)  # check: listed `-ErrorAction Stop`
        try {
            $vm | Stop-VM -ErrorAction Stop  # check: stopped `-ErrorAction Stop`
            $vm | Checkpoint-VM -SnapshotName cold -ErrorAction Stop  # check: taken `-ErrorAction Stop`
        }
        finally {
            Start-ClusteredVM $name  # clean-up: start
        }
        foreach ($checkpoint in $old) {  # clean-up: old-checkpoints
            $checkpoint | Remove-VMSnapshot -ErrorAction Stop  # check: removed `-ErrorAction Stop`
        }
        "$name was backed up."
    }
    catch {
        Write-Warning "${name}: $_"
        $failed += $name
    }
}
if ($failed) { throw "These VMs were not backed up: $failed" }  # check: failures
