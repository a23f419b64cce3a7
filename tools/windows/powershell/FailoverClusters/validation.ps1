# Test-Cluster. Each test reads the cluster and returns its findings as "Warning: ..." or "Failed: ...".

# Returns a finding if the nodes differ in a property.
function Compare-Node([object[]] $Nodes, [string] $Property, [string] $Severity) {
    $values = @($Nodes | Group-Object { (Get-Setting $_ $Property | Write-Output | Sort-Object) -join ', ' })
    if ($values.Count -gt 1) { "${Severity}: The nodes differ in ${Property}: $($values.ForEach({ "$($_.Group) '$($_.Name)'" }) -join '; ')." }
}

# Category -> test -> a block that takes the cluster and its nodes. An inventory returns what it lists.
$ValidationTests = [ordered] @{
    'Cluster Configuration' = [ordered] @{
        'Validate Quorum Configuration' = {
            $votes = @($args[1].Where({ $_.NodeWeight })).Count
            if (-not (Get-Witness $args[0])) { "Warning: The cluster has no witness$($votes % 2 ? '' : ', and an even number of votes')." }
            elseif ((Get-Witness $args[0]).State -ne 'Online') { 'Failed: The witness is not online.' }
        }
        'Validate Resource Status'      = {
            foreach ($one in Get-Related $args[0] ClusterResource) { if ($one.State -ne 'Online') { "Warning: The resource '$one' is $($one.State)." } }
        }
        'Validate Node Status'          = {
            foreach ($node in $args[1].Where({ $_.State -ne 'Up' })) { "$($node.State -eq 'Paused' ? 'Warning' : 'Failed'): $node is $($node.State)." }
        }
    }
    'Hyper-V Configuration' = [ordered] @{
        'Validate Compatibility of Virtual Switches' = { Compare-Node $args[1] VirtualSwitches Warning }
        'Validate Matching Processors'               = { Compare-Node $args[1] ProcessorProfile Warning }
        'Validate Memory for Failover'               = {
            $rows = $args[1].ForEach({ Get-Row $_ })
            $free = ($rows.ForEach({ $_.memory_bytes - $_.memory_in_use_bytes }) | Measure-Object -Sum).Sum
            foreach ($row in $rows.Where({ $_.memory_bytes -gt $free -and $_.memory_in_use_bytes })) {
                "Warning: The other nodes lack $([math]::Ceiling(($row.memory_bytes - $free) / 1MB)) MB for the VMs of $($row.name)."
            }
        }
    }
    'Inventory'             = [ordered] @{
        'List Memory Information' = { foreach ($node in $args[1]) { "$node has $((Get-Row $node).memory_bytes / 1MB) MB." } }
        'List Software Updates'   = { foreach ($node in $args[1]) { "$node has $((Get-Setting $node HotFixes) -join ', ')." } }
    }
    'Network'               = [ordered] @{
        'Validate Cluster Network Configuration' = {
            $used = @(Get-Related $args[0] ClusterNetwork).Where({ $_.Role -ne 'None' })
            if ($used.Count -lt 2) { 'Warning: The nodes are connected by only one network.' }
        }
        'Validate Network Communication'         = {
            foreach ($one in Get-Related $args[0] ClusterNetworkInterface) { if ($one.State -ne 'Up') { "Failed: The interface '$one' is $($one.State)." } }
        }
    }
    'Storage'               = [ordered] @{
        'List Potential Cluster Disks' = { foreach ($disk in Get-Related $args[0] ClusterDiskInfo) { "'$disk' has $($disk.Size / 1MB) MB." } }
        'Validate Disk Access'         = {
            foreach ($volume in Get-Related $args[0] ClusterSharedVolume) {
                $row = Get-Row $volume
                foreach ($node in $row.nodes.Where({ -not $_.reaches_disk })) { "Failed: $($node.name) does not reach the disk of '$volume'." }
                if ($row.used_bytes -gt 0.9 * $row.capacity_bytes) { "Warning: '$volume' is more than 90 % full." }
            }
        }
    }
    'Storage Spaces Direct' = [ordered] @{
        'Verify Node and Disk Configuration' = { foreach ($node in $args[0].S2DEnabled ? @() : $args[1]) { "Warning: $node has no disk that can be pooled." } }
    }
    'System Configuration'  = [ordered] @{
        'Validate Software Update Levels'          = {
            $all = $args[1].ForEach({ (Get-Setting $_ HotFixes) -replace ' .*' }) | Sort-Object -Unique
            foreach ($node in $args[1]) {
                foreach ($id in $all) { if ($id -notin ((Get-Setting $node HotFixes) -replace ' .*')) { "Warning: $node lacks the update $id." } }
            }
        }
        'Validate Virtual Machine Version Support' = { Compare-Node $args[1] ConfigurationVersionMaximum Warning }
    }
}

function Get-ReportFolder { $env:FAILSIM_DRIVE ? $env:TEMP : [IO.Path]::GetTempPath() }

# Writes the rows as a page, and returns the file.
function Write-Report([Management.Automation.PSCmdlet] $Cmdlet, [string] $Path, [string] $Title, [psobject[]] $Rows) {
    $file = $Cmdlet.GetUnresolvedProviderPathFromPSPath($Path)
    if (-not [IO.Directory]::Exists([IO.Path]::GetDirectoryName($file))) { throw (New-Refusal PSArgument ObjectNotFound "The folder of '$Path' does not exist.") }
    $heading = [Net.WebUtility]::HtmlEncode($Title)
    [IO.File]::WriteAllLines($file, [string[]] ($Rows | ConvertTo-Html -Head "<meta charset=`"utf-8`"><title>$heading</title>" -Body "<h1>$heading</h1>"))
    Get-Item -LiteralPath $file
}

# As on Windows, the tests of Storage Spaces Direct run only on request.
function Select-ValidationTest([string[]] $Include, [string[]] $Ignore) {
    $all = foreach ($category in $ValidationTests.Keys) {
        foreach ($name in $ValidationTests[$category].Keys) { [pscustomobject] @{ Category = $category; DisplayName = $name } }
    }
    foreach ($name in $Include) {
        if ($name -notin $all.Category + $all.DisplayName) { throw (New-Lack test $name "There is no test '$name'. See Test-Cluster -List.") }
    }
    $all.Where({
            ($Include ? $_.Category -in $Include -or $_.DisplayName -in $Include : $_.Category -ne 'Storage Spaces Direct') -and $_.Category -notin $Ignore -and $_.DisplayName -notin $Ignore
        })
}

# As on Windows, naming one member of a cluster tests all of them. No test disturbs anything, so none needs -Force.
function Test-Cluster {
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Node, [string[]] $Include, [string[]] $Ignore, [switch] $List, [string] $ReportName, [object[]] $Disk, [object[]] $Pool,
        [switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject, [string] $Cluster)
    process {
        Write-Unsimulated $PSCmdlet Disk, Pool
        if ($List) { return Invoke-Step $PSCmdlet { Select-ValidationTest @($ValidationTests.Keys) } }
        Invoke-Step $PSCmdlet {
            $connection = Get-ConnectionOf $InputObject ($Cluster ? $Cluster : $Node ? $Node[0] : '')
            $whole, $nodes = (Get-ClusterObject $connection Cluster), @(foreach ($name in $Node) { Find-ClusterObject $connection ClusterNode (Get-ShortName $name) })
            if (-not $nodes -or (Test-Formed $connection)) { $nodes = @(Get-ClusterObject $connection ClusterNode) }
            if (-not (Confirm-Change $PSCmdlet $whole)) { return }
            $rows = @(foreach ($test in Select-ValidationTest $Include $Ignore) {
                    $findings = @(& $ValidationTests[$test.Category][$test.DisplayName] $whole $nodes)
                    $result = $findings -like 'Failed:*' ? 'Failed' : $findings -like 'Warning:*' ? 'Warning' : 'Success'
                    if ($result -ne 'Success') { Write-Caution $PSCmdlet "$($test.Category) - $($test.DisplayName): $findings" }
                    [pscustomobject] @{ Category = $test.Category; Test = $test.DisplayName; Result = $result; Details = "$findings" }
                })
            $path = $ReportName ? ($ReportName -replace '(?<!\.html?)$', '.htm') :
                "$(Get-ReportFolder)/Validation Report $([datetime]::Now.ToString('yyyy.MM.dd A\t HH.mm.ss')).htm"
            $report = Write-Report $PSCmdlet $path "Validation of the cluster $whole" $rows
            $verdict = $rows.Where({ $_.Result -eq 'Failed' }) ? 'HadFailures' : $rows.Where({ $_.Result -eq 'Warning' }) ? 'ClusterConditionallyApproved' : $null
            if ($verdict) { Write-Caution $PSCmdlet "Test Result: $verdict. The report is $(ConvertTo-WindowsPath $report.FullName)" }
            $report
        }
    }
}
