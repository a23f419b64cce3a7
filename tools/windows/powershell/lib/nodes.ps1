# A node as a computer. The script itself runs on the one that $env:COMPUTERNAME names.

# Outside the gateway, the names of environment variables are case-sensitive, so the usual spellings are set.
function Set-ComputerName([string] $Name) {
    $env:COMPUTERNAME = $env:ComputerName = $env:Computername = $env:computername = $Name
}

# Returns the short name or the address in a value of -ComputerName or a session.
function Get-ComputerWord([psobject] $Computer) {
    $name = $Computer -and $Computer.PSObject.Properties['ComputerName'] ? $Computer.ComputerName : "$Computer"
    $name = Get-ShortName $name
    if ($name -in '.', 'localhost', '127.0.0.1') { $name = $env:COMPUTERNAME }
    $name
}

# The name of the node that a value of -ComputerName or a session means. The cluster's is its leader's.
function Resolve-ComputerName([hashtable] $Connection, [psobject] $Computer) {
    $name = Get-ComputerWord $Computer
    if ($name -match '^[\d.]+$') {
        foreach ($row in (Get-ComputerTable $Connection).get_Values()) {
            if ($row.node.address -eq $name) { return $row.name }
        }
        foreach ($interface in Get-ClusterObject $Connection ClusterNetworkInterface address $name) {
            $name = $interface.Node.Name
        }
    }
    if ($name -match '^node-\d+$') { $name = $name.ToLowerInvariant() }
    (Test-ClusterName $Connection $name -AsLastSeen) ? (Read-Agreed $Connection status).leader : "$name"
}

# Returns the answer of GET /v1/computers, which needs no quorum.
function Read-Computer([hashtable] $Connection, [switch] $WithNodes) {
    Invoke-Api $Connection GET computers -Query ($WithNodes ? @{ nodes = 'true' } : @{})
}

function Get-ComputerTable([hashtable] $Connection) {
    Read-Table $Connection computers { (Read-Computer $Connection -WithNodes).computers }
}

# Returns nothing if no node can serve the block's request.
function Invoke-UnlessUnserved([scriptblock] $Request) {
    try { & $Request }
    catch [ApplicationException] {
        if ($_.Exception.Data['Id'] -ne 'ClusterEndpointNotRegistered') { throw }
        Clear-Refusal $_.Exception
    }
}

# Returns null if no node has that name or address.
function Find-ComputerRow([hashtable] $Connection, [psobject] $Computer) {
    $name, $table = (Resolve-ComputerName $Connection $Computer), (Get-ComputerTable $Connection)
    if ($table.Contains($name)) { return $table[$name] }
    if (Test-Manager $name) { return Get-StandInRow }
    foreach ($row in $table.get_Values()) {
        if ((& $Kinds.ClusterNode.Alias $row).Where({ $name -like $_ })) { return $row }
    }
}

# Returns why the script cannot reach the computer over WinRM, or nothing if it can.
function Get-SilenceCause([hashtable] $Row) {
    if ($Row.state -eq 'Booting') { 'the node is Down, and its computer is booting' }
    elseif ($Row.state -eq 'Off' -or ($Row.is_unreachable -and $Row.name -ne $env:COMPUTERNAME)) { 'the node is Down' }
}

function Find-Computer([psobject] $Computer, [switch] $EvenDown) {
    $connection = Get-ConnectionOf $Computer
    if (Test-Manager $Computer) { return Get-StandIn }
    $row = Find-ComputerRow $connection $Computer
    if (-not $row) {
        $name = Resolve-ComputerName $connection $Computer
        if (-not (Test-ClusterName $connection $name)) { throw (New-MissingRefusal ClusterNode $name) }
        $row = Find-ComputerRow $connection $name
    }
    if (-not $EvenDown -and ($cause = Get-SilenceCause $row)) {
        throw (New-Refusal ComputerDown ConnectionError "The computer '$($row.name)' does not answer: $cause.")
    }
    New-ClusterObject $connection ClusterNode $row.node -AsComputer
}

# Returns { Name, Address, Answers, Ports } for the name or the address of a node or of the cluster. No other name
# resolves. The ports are those of RPC, SMB, Remote Desktop, WinRM, live migration and the Cluster service.
function Find-Host([psobject] $Computer) {
    if (Test-Manager $Computer) {
        return @{ Name = $env:FAILSIM_MANAGER; Address = '127.0.0.1'; Answers = $true; Ports = 135, 445, 5985 }
    }
    $connection = Get-ConnectionOf $Computer
    $table = Invoke-UnlessUnserved { Get-ComputerTable $connection }
    if (-not $table) { return }
    $ports = 135, 445, 3389, 5985, 5986, 6600
    $address = $table[0].node.address -replace '\d+$', '250'
    if (-not (Test-ClusterName $connection "$Computer" -AsLastSeen)) {
        if ($row = Invoke-UnlessUnserved { Find-ComputerRow $connection $Computer }) {
            $isSilent = [bool] (Get-SilenceCause $row)
            return @{
                Name = $row.name; Address = $row.node.address
                Answers = $row.state -eq 'Booting' ? $row.answers_ping : -not $isSilent
                Ports = $isSilent ? @() : $row.service -eq 'Stopped' ? $ports : $ports + 3343
            }
        }
    }
    Invoke-UnlessUnserved {
        if ("$Computer" -ne $address -and -not (Test-ClusterName $connection "$Computer")) { return }
        if (-not (Test-Formed $connection)) { return }
        @{ Name = $connection.Label; Address = $address; Answers = $true; Ports = $ports + 3343 }
    }
}

# Throws if a cmdlet of FailoverClusters would connect to a computer whose Cluster service is stopped. Outside the
# gateway and Invoke-Command, a script only borrows the name of a node, and is not affected while that node restarts.
function Assert-ClusterService([hashtable] $Connection, [string] $Cluster) {
    $name = $Cluster -in '', '.', 'localhost' ? $env:COMPUTERNAME : (Get-ShortName $Cluster)
    foreach ($row in $Connection.WithoutService.Where({ $name -in $_.name, "node-$($_.id)" })) {
        if ($row.is_changing -and -not "$Cluster$env:FAILSIM_ENDS_WITH$env:FAILSIM_IN_SESSION") { return }
        throw (New-ServiceRefusal "The service is stopped on $($row.name). Start it, or use -Cluster.")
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
    if (-not $Connection.Http) { $null = Invoke-Api $Connection POST shutdown }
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
    $Connection.FormedUntil = 0L
    if ($PassThru) { $result }
}

function ConvertTo-SubnetMask([int] $PrefixLength) { [ipaddress] "$(4GB - (1L -shl (32 - $PrefixLength)))" }
