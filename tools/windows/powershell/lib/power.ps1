# Stops and starts computers and their Cluster services. The backend keeps the timers, so a shutdown goes on when the
# script has ended.

# Runs such a command of the command line. No node may be running, so behind the gateway, the gateway runs it.
function Invoke-PowerCommand([hashtable] $Connection, [string[]] $Words) {
    if ($Connection.Http) { Invoke-Launcher $Connection $Words }
    else { $null = Invoke-Api $Connection POST shutdown @{ words = $Words } }
}

function Invoke-NodeVerb([hashtable] $Connection, [string] $Verb, [string] $Name, [string[]] $Options = @()) {
    if (Test-Manager $Name) { throw (New-ManagerRefusal) }
    $words = 'node', $Verb + $Options + '--', $Name
    # A fault sweep counts the commands that a node runs. It sees a shutdown that does not wait by its announcement.
    $isForNode = $Verb -in 'add', 'evict' -or ($Verb -in 'start', 'stop' -and -not $Connection.Http -and
        -not ($Verb -eq 'stop' -and $Options -match 'no-wait|delay') -and
        (Invoke-UnlessUnserved { Read-Computer $Connection }))
    if ($isForNode) { Invoke-Launcher $Connection $words } else { Invoke-PowerCommand $Connection $words }
}

# Returns when the others know that the node has left, or have no quorum.
function Stop-Node([object] $Node, [string[]] $Options = @()) {
    $connection = Get-ConnectionOf $Node
    $row = Find-ComputerRow $connection $Node
    if ($row.state -in 'Off', 'Booting') { return }
    Invoke-NodeVerb $connection stop $Node $Options
    Wait-Outcome "$Node is not Down" {
        (Invoke-UnlessUnserved { (Find-Row (Get-ConnectionOf $Node) ClusterNode $Node).state.name }) -in 'Down', $null
    }
}

# Restarts the computer, and returns when its node is Up.
function Restart-Node([object] $Node) {
    Stop-Node $Node
    Invoke-NodeVerb (Get-ConnectionOf $Node) start $Node
}
