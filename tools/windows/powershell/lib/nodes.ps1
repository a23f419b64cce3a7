# A node as a computer. The script itself runs on the one that $env:COMPUTERNAME names.

# Outside the gateway, the names of environment variables are case-sensitive, so the usual spellings are set.
function Set-ComputerName([string] $Name) {
    $env:COMPUTERNAME = $env:ComputerName = $env:Computername = $env:computername = $Name
}

# The name of the node that a value of -ComputerName or a session means. The cluster's is its leader's.
function Resolve-ComputerName([hashtable] $Connection, [psobject] $Computer) {
    $name = $Computer -and $Computer.PSObject.Properties['ComputerName'] ? $Computer.ComputerName : "$Computer"
    $name = Get-ShortName $name
    if ($name -in '.', 'localhost', '127.0.0.1') { $name = $env:COMPUTERNAME }
    if ($name -match '^[\d.]+$') {
        foreach ($interface in Get-ClusterObject $Connection ClusterNetworkInterface address $name) {
            $name = $interface.Node.Name
        }
    }
    if ($name -match '^node-\d+$') { $name = $name.ToLowerInvariant() }
    (Test-ClusterName $Connection $name -AsLastSeen) ? (Read-Agreed $Connection status).leader : "$name"
}

function Find-Computer([psobject] $Computer, [switch] $EvenDown) {
    $connection = Get-ConnectionOf $Computer
    $name = Resolve-ComputerName $connection $Computer
    if (-not (Get-RowTable $connection ClusterNode)[$name] -and (Test-ClusterName $connection $name)) {
        $name = Resolve-ComputerName $connection $name
    }
    $node = Find-ClusterObject $connection ClusterNode $name
    if (-not $EvenDown -and $node.State -eq 'Down') {
        throw (New-Refusal ComputerDown ConnectionError "The computer '$node' does not answer: the node is Down.")
    }
    $node
}

# Returns { Name, Address, Answers } for the name or the address of a node or of the cluster. No other name resolves.
function Find-Host([psobject] $Computer) {
    $connection = Get-ConnectionOf $Computer
    $nodes = @((Get-RowTable $connection ClusterNode).get_Values())
    $address = $nodes[0].address -replace '\d+$', '250'
    if (-not (Test-ClusterName $connection "$Computer" -AsLastSeen)) {
        $name = Resolve-Alias $connection ClusterNode (Resolve-ComputerName $connection $Computer)
        foreach ($row in $nodes.Where({ $_.name -eq $name })) {
            return @{ Name = $row.name; Address = $row.address; Answers = $row.state.name -ne 'Down' }
        }
    }
    if (("$Computer" -eq $address -or (Test-ClusterName $connection "$Computer")) -and (Test-Formed $connection)) {
        @{ Name = $connection.Label; Address = $address; Answers = $true }
    }
}

# Runs $Each with every node that -ComputerName or -CimSession names, or else with the script's own.
function Invoke-OnComputer([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Each, [switch] $EvenDown) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    foreach ($computer in $bound.ContainsKey('ComputerName') ? @($bound['ComputerName'] ?? '') : '.') {
        Invoke-Step $Cmdlet { & $Each (Find-Computer $computer -EvenDown:$EvenDown) } $computer
    }
}

# Throws unless this client may stop and start nodes. A cmdlet that does so in a later step calls it before its first.
function Assert-NodeControl([hashtable] $Connection) {
    if (-not $Connection.Http) { $null = Invoke-Api $Connection POST shutdown @{ action = 'check' } }
    elseif (-not $Connection.Directory) {
        $message = 'Nodes, witnesses and adapters can be started and stopped only on the machine that runs the cluster.'
        throw (New-Refusal NotSimulated NotImplemented $message)
    }
}

# Runs a command of the command line, whose result -PassThru returns. Behind the gateway, a node runs it.
function Invoke-Launcher([hashtable] $Connection, [string[]] $Words, [switch] $PassThru) {
    if (-not $Connection.Http) {
        $line = $Words[0, 1] + '--output', 'json' + @($Words | Select-Object -Skip 2)
        $printed = Invoke-Api $Connection POST commands @{ words = [string[]] $line }
        if ($printed.exit) { throw (New-ProgramRefusal $Words $printed.output $printed.messages) }
        if ($PassThru) { ConvertFrom-Answer $printed.output }
        return
    }
    Assert-NodeControl $Connection
    $result = Invoke-Program ('--dir', $Connection.Directory + $Words)
    $Connection.Cache.Clear()
    if ($PassThru) { $result }
}

function Invoke-NodeVerb([hashtable] $Connection, [string] $Verb, [string] $Name, [string[]] $Options = @()) {
    Invoke-Launcher $Connection ('node', $Verb + $Options + '--', $Name)
}

# Returns when the others know that it has left.
function Stop-Node([object] $Node) {
    if ($Node.State -eq 'Down') { return }
    Invoke-NodeVerb (Get-Origin $Node).Connection stop (Get-Origin $Node).Row.name
    Wait-Outcome "$Node is not Down" { (Find-Computer $Node -EvenDown).State -eq 'Down' }
}

function ConvertTo-SubnetMask([int] $PrefixLength) { [ipaddress] "$(4GB - (1L -shl (32 - $PrefixLength)))" }
