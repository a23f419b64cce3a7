# The management computer on which a sweep's script runs. It is not a node. Its registry, tasks and event logs are
# records in a file, and a node stands in for it when a script reads about its Windows.

$ManagerCmdlets = '^(Invoke-Command|New-(PS|Cim)Session|\w+-(EventLog|ScheduledTask\w*))\z'

# $Computer is a name, a session, or the node that stands in.
function Test-Manager([psobject] $Computer) {
    if (-not $IsSwept -or -not ($manager = $env:FAILSIM_MANAGER)) { return $false }
    if ($origin = Get-Origin $Computer) { return [bool] $origin['StandsIn'] }
    (Get-ComputerWord $Computer) -eq $manager
}

function New-ManagerRefusal {
    New-Refusal NotANode InvalidOperation ("The script runs on the management computer $env:FAILSIM_MANAGER, which " +
        'is not a node. Name a node, or give failsim the option --run-on NODE.')
}

function Get-StandInRow {
    $rows = @((Get-ComputerTable (Get-GatewayConnection)).get_Values())
    @($rows.Where({ -not (Get-SilenceCause $_) }); $rows)[0]
}

# Throws unless the script's cmdlet only reads about Windows, or keeps its data on the management computer.
function Get-StandIn {
    $cmdlet = "$(Get-RequestOrigin) ".Split(' ')[1]
    if ($cmdlet -match '-(VM|VHD)' -or ($cmdlet -match '^(?!Get|Test)\w+-' -and $cmdlet -notmatch $ManagerCmdlets)) {
        throw (New-ManagerRefusal)
    }
    $node = New-ClusterObject (Get-GatewayConnection) ClusterNode (Get-StandInRow).node -AsComputer
    (Get-Origin $node).StandsIn = $true
    $node
}
