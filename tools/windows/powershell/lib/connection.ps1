# Selects the cluster and finds the addresses of its nodes. Every cmdlet reads the environment again, because a cluster
# may be removed and created again while the module stays loaded.

$Connections = [Collections.Generic.Dictionary[string, hashtable]]::new()

function New-ProgramRefusal([string[]] $Words, [string] $Output, [string] $Messages) {
    if ("$Output`n$Messages" -match '(?m)^\{"error".*') {
        return ConvertTo-Refusal (ConvertFrom-Answer $Matches[0]).error
    }
    New-Refusal ProgramFailed InvalidOperation "failsim $Words failed: $Messages"
}

# Runs the command line, for what only the launcher of a cluster knows or does.
function Invoke-Program([string[]] $Words) {
    $program = @(Get-Command failsim -CommandType Application -ErrorAction Ignore)
    if (-not $program) {
        throw (New-Refusal ProgramNotFound NotInstalled 'failsim is not on the PATH, and FAILSIM_ADDRESS is not set.')
    }
    $start = [Diagnostics.ProcessStartInfo]::new($program[0].Source, [string[]] ('--output', 'json' + $Words))
    $start.RedirectStandardOutput = $start.RedirectStandardError = $true
    if ($IsSwept) { $start.Environment['FAILSIM_ORIGIN'] = Get-RequestOrigin }
    $process = [Diagnostics.Process]::Start($start)
    try {
        $messages = $process.StandardError.ReadToEndAsync()
        $text = $process.StandardOutput.ReadToEnd()
        $process.WaitForExit()
        if ($process.ExitCode -eq 0) { return ConvertFrom-Answer $text }
        throw (New-ProgramRefusal $Words $text $messages.Result)
    }
    finally { $process.Dispose() }
}

function New-HttpClient([string] $Certificate) {
    $handler = [Net.Http.SocketsHttpHandler] @{ UseProxy = $false; AllowAutoRedirect = $false }
    $handler.PooledConnectionIdleTimeout = [timespan]::FromSeconds(5)  # a node closes it after 10
    if ($Certificate) {
        $policy = [Security.Cryptography.X509Certificates.X509ChainPolicy] @{
            TrustMode = 'CustomRootTrust'; RevocationMode = 'NoCheck'; DisableCertificateDownloads = $true
        }
        $policy.CustomTrustStore.ImportFromPem($Certificate)
        $handler.SslOptions.CertificateChainPolicy = $policy
    }
    $http = [Net.Http.HttpClient]::new($handler)
    $http.Timeout = [timespan]::FromSeconds(10)
    # In a sweep's virtual time, the cluster applies the limit.
    if ($env:FAILSIM_CLOCK) {
        $http.DefaultRequestHeaders.Add('Failsim-Time-Limit', "$([long] $http.Timeout.TotalNanoseconds)")
        $http.Timeout = [Threading.Timeout]::InfiniteTimeSpan
    }
    $http
}

# Without $Http it is that of the gateway.
function New-Connection([Net.Http.HttpClient] $Http) {
    @{
        Http      = $Http; Name = ''; Token = ''
        Label     = ''; FormedUntil = 0L  # Test-Formed sets these. Label is the cluster's name in PowerShell.
        Directory = ''; Processes = ''  # of a local cluster; the text that Endpoints was made of
        Endpoints = @(); First = 0      # the one that answered last is asked first
        Cache     = @{}; Members = @{}  # of Read-Table and New-Member
        WithoutService = @()            # Test-Formed lists the computers that are on, but whose service is stopped.
        Model     = $null               # of Get-ModelProperty
        VmObjects = @{}                 # GUID -> a weak table of the objects of that VM
        Parsed    = @{}                 # of Invoke-Api -Reuse
        Starts    = $null               # of Read-StartTime
        Compiled  = @{}                 # New-Member keeps here what does not depend on the cluster's state.
    }
}

function Read-NamedFile([string] $Variable) {
    $path = [Environment]::GetEnvironmentVariable($Variable)
    if (-not $path -or -not (Test-Path -LiteralPath $path -PathType Leaf)) {
        throw (New-Refusal InvalidSetting InvalidArgument "$Variable has to name a file, but is '$path'.")
    }
    [IO.File]::ReadAllText((Convert-Path -LiteralPath $path)).Trim()
}

function Get-RemoteConnection {
    $token = Read-NamedFile FAILSIM_TOKEN_FILE
    if ($token -notmatch '^[!-~]+$') {
        throw (New-Refusal InvalidSetting InvalidArgument 'The file named by FAILSIM_TOKEN_FILE contains no token.')
    }
    $certificate = $env:FAILSIM_CERTIFICATE ? (Read-NamedFile FAILSIM_CERTIFICATE) : ''
    $key = "$env:FAILSIM_ADDRESS $token $certificate"
    if ($Connections.ContainsKey($key)) { return $Connections[$key] }
    $endpoints = foreach ($address in $env:FAILSIM_ADDRESS.Split(',').Trim()) {
        $uri = $address -as [uri]
        if (-not $uri -or -not ($uri.Scheme -eq 'https' -or ($uri.Scheme -eq 'http' -and $uri.IsLoopback))) {
            throw (New-Refusal InvalidSetting InvalidArgument `
                    "FAILSIM_ADDRESS has '$address': give https://HOST:PORT, or http:// on the loopback.")
        }
        @{ Url = $uri.GetLeftPart('Authority'); Process = $null }
    }
    $connection = New-Connection (New-HttpClient $certificate)
    $connection.Token = $token
    $connection.Endpoints = @($endpoints)
    $connection.Name = (Read-Computer $connection).cluster
    ($Connections[$key] = $connection)
}

function Get-GatewayConnection {
    $connection = ($Connections['gateway'] ??= New-Connection)
    if (-not $connection.Name) { $connection.Name = (Read-Computer $connection).cluster }
    $connection
}

# Afterwards, the cmdlets send the same requests to the cluster as in a new process.
function Reset-GatewayConnection {
    $old, $new = $Connections['gateway'], (New-Connection)
    if ($old) { $new.Model, $new.Compiled = $old.Model, $old.Compiled }
    $Connections['gateway'] = $new
}

# Returns false between Remove-Cluster and New-Cluster. It also reads the name that the cluster has now.
function Test-Formed([hashtable] $Connection) {
    if ([Environment]::TickCount64 -lt $Connection.FormedUntil) { return $true }
    $row = Invoke-Api $Connection GET objects, cluster
    $Connection.WithoutService =
        (Read-Computer $Connection).computers.Where({ $_.service -eq 'Stopped' -and $_.state -in 'On', 'ShuttingDown' })
    $Connection.Label = $row.is_formed ? $row.name : ''
    if ($row.is_formed) { $Connection.FormedUntil = [Environment]::TickCount64 + $FreshMs }
    $row.is_formed
}

# A cluster answers to the name that it was started with, and to the one that a script has given it. If $Name is
# neither, the second one is read again, which needs a quorum. -AsLastSeen skips that.
function Test-ClusterName([hashtable] $Connection, [string] $Name, [switch] $AsLastSeen) {
    $names = $Name, $Name.Split('.')[0]
    if ($Connection.Name -in $names -or ($Connection.Label -and $Connection.Label -in $names)) { return $true }
    if ($AsLastSeen) { return $false }
    $Connection.FormedUntil = 0L
    (Test-Formed $Connection) -and $Connection.Label -in $names
}

# $Row is from `failsim ps`.
function Open-LocalConnection([hashtable] $Row) {
    $connection = ($Connections[$Row.directory] ??= New-Connection (New-HttpClient))
    $connection.Name, $connection.Directory = $Row.name, $Row.directory
    $connection
}

# A cluster without quorum cannot say what a script has named it.
function Test-Renamed([hashtable] $Row, [string] $Name) {
    try { Test-ClusterName (Open-LocalConnection $Row) $Name }
    catch [ApplicationException] { Clear-Refusal $_.Exception; $false }
}

function Get-LocalConnection([string] $Name) {
    $key = "$env:XDG_STATE_HOME $Name"
    $known = $Connections[$key]
    if ($known) {
        Update-Endpoint $known
        if ($known.Endpoints.Where({ Test-Process $_.Process }, 'First')) { return $known }
    }
    $all = @(Invoke-Program ps)
    $running = $all.Where({ -not $Name -or $_.name -eq $Name -or $_.directory -ceq $Name })
    if (-not $running) {
        $running = $all.Where({
                $endpoints = Read-FleetingFile "$($_.directory)/endpoints.json"
                $endpoints -and $Name -in (ConvertFrom-Answer $endpoints).nodes.name
            })
    }
    if (-not $running) { $running = $all.Where({ Test-Renamed $_ $Name }) }
    if (-not $running) {
        if ($Name -and $Name -ne $env:FAILSIM_CLUSTER) {
            throw (New-Refusal ClusterNotFound ConnectionError "No cluster named '$Name' is running.")
        }
        throw (New-ServiceRefusal 'Start a cluster with: failsim up --detach')
    }
    if ($running.Count -gt 1) {
        throw (New-Refusal AmbiguousCluster InvalidArgument `
                "Several clusters are running: $($running.name -join ', '). Name one in FAILSIM_CLUSTER.")
    }
    ($Connections[$key] = Open-LocalConnection $running[0])
}

# Scripts put the domain behind the names of clusters and nodes.
function Get-ShortName([string] $Name) {
    $Name.EndsWith(".$($Constants.Domain)", 'OrdinalIgnoreCase') ?
        $Name.Remove($Name.Length - $Constants.Domain.Length - 1) : $Name
}

# For the value of -Cluster, where a node stands for its cluster. What was read before is forgotten.
function Get-Connection([string] $Cluster) {
    $Cluster = Get-ShortName $Cluster
    if ($Cluster -match '^(\.|localhost|node-\d+)$' -or ($Cluster -and (Test-Manager $Cluster))) { $Cluster = '' }
    if ($env:FAILSIM_CHANNEL -or $env:FAILSIM_ADDRESS) {
        $connection = $env:FAILSIM_CHANNEL ? (Get-GatewayConnection) : (Get-RemoteConnection)
        if ($Cluster -and -not (Test-ClusterName $connection $Cluster -AsLastSeen) -and
            -not @(Invoke-Api $connection GET nodes).Where({ $_.name -in $Cluster, $Cluster.Split('.')[0] }) -and
            -not (Test-ClusterName $connection $Cluster)) {
            $actual = $connection.Label ? $connection.Label : $connection.Name
            throw (New-Refusal ClusterNotFound ConnectionError "The cluster that answers is '$actual', not '$Cluster'.")
        }
    }
    else { $connection = Get-LocalConnection ($Cluster ? $Cluster : $env:FAILSIM_CLUSTER) }
    $connection.Cache.Clear()
    $connection
}

# Empty if the file is not there, as those of a process or a cluster that has ended.
function Read-FleetingFile([string] $Path) {
    try { [IO.File]::Exists($Path) ? [IO.File]::ReadAllText($Path) : '' }
    catch [IO.IOException] { '' }
}

function Update-Endpoint([hashtable] $Connection) {
    $processes = Read-FleetingFile "$($Connection.Directory)/processes.json"
    $endpoints = Read-FleetingFile "$($Connection.Directory)/endpoints.json"
    if ($Connection.Processes.Equals("$processes$endpoints")) { return }
    $Connection.Processes = "$processes$endpoints"
    $Connection.Endpoints = @()
    if (-not $processes -or -not $endpoints) { return }
    $Connection.Token = (Read-FleetingFile "$($Connection.Directory)/token").Trim()
    $published = ConvertFrom-Answer $processes
    $children = $published.children
    # A node without its Cluster service answers from a copy that is out of date, so it is the last resort.
    $serving = @(foreach ($one in $published['computers']) { if ($null -ne $one.service) { "node-$($one.id)" } })
    $current = $children.Where({ $_.name -in $serving -and -not $_['is_frozen'] })
    if ($current) { $children = $current }
    foreach ($node in (ConvertFrom-Answer $endpoints).nodes) {
        $defaultName = "node-$($node.id)"
        if ($env:COMPUTERNAME -eq $defaultName) { Set-ComputerName $node.name }
        $unfrozen = $children.Where({ $_.name -eq $defaultName -and $_.name -like 'node-*' -and -not $_['is_frozen'] })
        foreach ($child in $unfrozen) {
            $Connection.Endpoints += @{ Url = "http://$($node.address):$($node.api_port)"; Process = $child.process }
        }
    }
}

# Whether that very process runs. Anybody may listen at the address of a dead node, and would get the token.
function Test-Process([hashtable] $Process) {
    $fields = ((Read-FleetingFile "/proc/$($Process.pid)/stat") -replace '^.*\) ').Split(' ')
    $fields.Count -gt 19 -and $fields[0] -notin 'Z', 'T' -and $fields[19] -eq $Process.start_ticks
}
