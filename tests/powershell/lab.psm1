# The cluster "lab" of the tests, made and mended by the command line, so that no cmdlet vouches for itself.
# node-1 has the VMs db and web, node-2 the group shop (site depends on disk), node-3 the VM old, which is off.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

$Homes = @{ db = 'node-1'; web = 'node-1'; shop = 'node-2'; old = 'node-3' }

function Invoke-Failsim {
    $command, $null = $args
    $backend = @(if ($command -eq 'up' -and $env:TEST_BACKEND) { '--on', $env:TEST_BACKEND })
    $text = failsim --output json @args @backend 2>&1
    if ($LASTEXITCODE) { throw "failsim $args ended with ${LASTEXITCODE}: $text" }
    foreach ($line in $text) { if ($line -is [string]) { ConvertFrom-Json $line } }
}

function Wait-Until([scriptblock] $Condition) {
    $deadline = [Environment]::TickCount64 + 90000
    while (-not (& $Condition)) {
        if ([Environment]::TickCount64 -gt $deadline) { throw "It did not come true: $Condition" }
        Start-Sleep -Milliseconds 200
    }
}

function Start-Lab {
    $null = Invoke-Failsim up --detach --name lab --sites 2 --networks 2 --set SiteLatency=0
    $env:FAILSIM_CLUSTER = 'lab'
    $null = @(
        foreach ($vm in 'db', 'web', 'old') {
            Invoke-Failsim vm create $vm --modelled --memory 16MiB --owner $Homes[$vm]
        }
        Invoke-Failsim group create shop --owner $Homes.shop
        Invoke-Failsim resource add disk --group shop
        Invoke-Failsim resource add site --group shop --depends-on disk)
}

# Returns a new clustered VM of generation 2 on node-1. It is off, and has a disk of its own.
function New-LabVM([string] $Name) {
    $null = Invoke-Failsim vm create $Name --modelled --memory 16MiB --owner node-1
    (Get-Cluster).Description = ''  # A write ends the cached reads.
    Get-VM $Name
}

# Puts nodes and groups back; a test that changes a property puts it back itself.
function Restore-Lab {
    $null = Invoke-Failsim time show  # `node list` by itself may lag behind a write
    $null = foreach ($node in Invoke-Failsim node list) {
        if ($node.state.name -eq 'Down') { Invoke-Failsim node start $node.name }
        if ($node.state.name -eq 'Paused') { Invoke-Failsim node resume $node.name }
    }
    $null = foreach ($group in Invoke-Failsim group list) {
        $verb = $group.name -in 'db', 'web', 'shop' ? 'online' : 'offline'
        if ($group.state.name -ne $verb) { Invoke-Failsim group $verb $group.name }
        if ($Homes[$group.name]) {
            if ($group.owner_node -ne $Homes[$group.name]) {
                Invoke-Failsim group move $group.name --to $Homes[$group.name]
            }
        }
        elseif ($group.has_vm) { Invoke-Failsim vm delete $group.name }
        else { Invoke-Failsim group delete $group.name --resources }
    }
    $displaced = @(Invoke-Failsim group list --all).Where({ $_.is_core -and $_.owner_node -ne 'node-1' })
    $null = foreach ($group in $displaced) {
        Invoke-Failsim group move $group.name --to node-1
    }
    # The first holds VMs, so it stays; they are not to stand still when a later test stops its coordinator.
    $null = foreach ($volume in @(Invoke-Failsim volume list).Where({ -not $_.is_as_at_birth })) {
        if ($volume.name -eq 'Volume1') { Invoke-Failsim property set volume/Volume1 PauseTime 0 }
        else { Invoke-Failsim volume remove $volume.name }
    }
}
