# Test-Cluster. Each test reads the cluster and returns its findings as "Warning: ..." or "Failed: ...".

# Returns a finding if the nodes differ in a property.
function Compare-Node([object[]] $Nodes, [string] $Property, [string] $Severity) {
    $values = @($Nodes | Group-Object { (Get-Setting $_ $Property | Write-Output | Sort-Object) -join ', ' })
    if ($values.Count -gt 1) {
        "${Severity}: The nodes differ in ${Property}: $($values.ForEach({ "$($_.Group) '$($_.Name)'" }) -join '; ')."
    }
}

# Category -> test -> a block that takes the cluster and its nodes. An inventory returns what it lists.
$ValidationTests = [ordered] @{
    'Cluster Configuration' = [ordered] @{
        'Validate Quorum Configuration' = {
            param([object] $whole, [object[]] $nodes)
            $votes = @($nodes.Where({ $_.NodeWeight })).Count
            if (-not (Get-Witness $whole)) {
                "Warning: The cluster has no witness$($votes % 2 ? '' : ', and an even number of votes')."
            }
            elseif ((Get-Witness $whole).State -ne 'Online') { 'Failed: The witness is not online.' }
        }
        'Validate Resource Status'      = {
            param([object] $whole)
            foreach ($one in Get-Related $whole ClusterResource) {
                if ($one.State -ne 'Online') { "Warning: The resource '$one' is $($one.State)." }
            }
        }
        'Validate Node Status'          = {
            param([object] $whole, [object[]] $nodes)
            foreach ($node in $nodes.Where({ $_.State -ne 'Up' })) {
                "$($node.State -eq 'Paused' ? 'Warning' : 'Failed'): $node is $($node.State)."
            }
        }
    }
    'Hyper-V Configuration' = [ordered] @{
        'Validate Compatibility of Virtual Switches' = {
            param([object] $whole, [object[]] $nodes)
            Compare-Node $nodes VirtualSwitches Warning
        }
        'Validate Matching Processors'               = {
            param([object] $whole, [object[]] $nodes)
            Compare-Node $nodes ProcessorProfile Warning
        }
        'Validate Memory for Failover'               = {
            param([object] $whole, [object[]] $nodes)
            $rows = $nodes.ForEach({ Get-Row $_ })
            $free = ($rows.ForEach({ $_.memory_bytes - $_.memory_in_use_bytes }) | Measure-Object -Sum).Sum
            foreach ($row in $rows.Where({ $_.memory_bytes -gt $free -and $_.memory_in_use_bytes })) {
                $missingMegabytes = [math]::Ceiling(($row.memory_bytes - $free) / 1MB)
                "Warning: The other nodes lack $missingMegabytes MB for the VMs of $($row.name)."
            }
        }
    }
    'Inventory'             = [ordered] @{
        'List Memory Information' = {
            param([object] $whole, [object[]] $nodes)
            foreach ($node in $nodes) { "$node has $((Get-Row $node).memory_bytes / 1MB) MB." }
        }
        'List Software Updates'   = {
            param([object] $whole, [object[]] $nodes)
            foreach ($node in $nodes) { "$node has $((Get-Setting $node HotFixes) -join ', ')." }
        }
    }
    'Network'               = [ordered] @{
        'Validate Cluster Network Configuration' = {
            param([object] $whole)
            $used = @(Get-Related $whole ClusterNetwork).Where({ $_.Role -ne 'None' })
            if ($used.Count -lt 2) { 'Warning: The nodes are connected by only one network.' }
        }
        'Validate Network Communication'         = {
            param([object] $whole)
            foreach ($one in Get-Related $whole ClusterNetworkInterface) {
                if ($one.State -ne 'Up') { "Failed: The interface '$one' is $($one.State)." }
            }
        }
    }
    'Storage'               = [ordered] @{
        'List Potential Cluster Disks' = {
            param([object] $whole)
            foreach ($disk in Get-Related $whole ClusterDiskInfo) { "'$disk' has $($disk.Size / 1MB) MB." }
        }
        'Validate Disk Access'         = {
            param([object] $whole)
            foreach ($volume in Get-Related $whole ClusterSharedVolume) {
                $row = Get-Row $volume
                foreach ($node in $row.nodes.Where({ -not $_.reaches_disk })) {
                    "Failed: $($node.name) cannot access the disk of '$volume'."
                }
                if ($row.used_bytes -gt 0.9 * $row.capacity_bytes) { "Warning: '$volume' is more than 90 % full." }
            }
        }
    }
    'Storage Spaces Direct' = [ordered] @{
        'Verify Node and Disk Configuration' = {
            param([object] $whole, [object[]] $nodes)
            foreach ($node in $whole.S2DEnabled ? @() : $nodes) { "Warning: $node has no disk that can be pooled." }
        }
    }
    'System Configuration'  = [ordered] @{
        'Validate Software Update Levels'          = {
            param([object] $whole, [object[]] $nodes)
            $all = $nodes.ForEach({ (Get-Setting $_ HotFixes) -replace ' .*' }) | Sort-Object -Unique
            foreach ($node in $nodes) {
                foreach ($id in $all) {
                    if ($id -notin ((Get-Setting $node HotFixes) -replace ' .*')) {
                        "Warning: $node lacks the update $id."
                    }
                }
            }
        }
        'Validate Virtual Machine Version Support' = {
            param([object] $whole, [object[]] $nodes)
            Compare-Node $nodes ConfigurationVersionMaximum Warning
        }
    }
}

function Get-ReportFolder { $env:FAILSIM_DRIVE ? $env:TEMP : [IO.Path]::GetTempPath() }

# Writes the rows as a page, and returns the file.
function Write-Report([Management.Automation.PSCmdlet] $Cmdlet, [string] $Path, [string] $Title, [psobject[]] $Rows) {
    $file = $Cmdlet.GetUnresolvedProviderPathFromPSPath($Path)
    if (-not [IO.Directory]::Exists([IO.Path]::GetDirectoryName($file))) {
        throw (New-Refusal PSArgument ObjectNotFound "The folder of '$Path' does not exist.")
    }
    $head = '<meta charset="utf-8"><title>'
    # Outside the gateway, the file is on the user's own disk, where only an earlier report may be replaced.
    $former = -not $env:FAILSIM_DRIVE -and [IO.File]::Exists($file) ? [IO.File]::ReadAllText($file) : ''
    if ($former -and $former -notmatch "(?s)^<!DOCTYPE html PUBLIC .*<head>\s*$head") {
        $message = "'$Path' already exists and is not a report, so it is not replaced."
        throw (New-Refusal PSArgument ResourceExists $message)
    }
    $heading = [Net.WebUtility]::HtmlEncode($Title)
    $page = $Rows | ConvertTo-Html -Head "$head$heading</title>" -Body "<h1>$heading</h1>"
    [IO.File]::WriteAllLines($file, [string[]] $page)
    Get-Item -LiteralPath $file
}

# As on Windows, the tests of Storage Spaces Direct run only on request.
function Select-ValidationTest([string[]] $Include, [string[]] $Ignore) {
    $all = foreach ($category in $ValidationTests.Keys) {
        foreach ($name in $ValidationTests[$category].Keys) {
            [pscustomobject] @{ Category = $category; DisplayName = $name }
        }
    }
    foreach ($name in $Include) {
        if ($name -notin $all.Category + $all.DisplayName) {
            throw (New-Lack test $name "There is no test '$name'. See Test-Cluster -List.")
        }
    }
    $all.Where({
            $isIncluded = $Include ? $_.Category -in $Include -or $_.DisplayName -in $Include :
                $_.Category -ne 'Storage Spaces Direct'
            $isIncluded -and $_.Category -notin $Ignore -and $_.DisplayName -notin $Ignore
        })
}

function Test-Cluster {
    # .SYNOPSIS
    # Validates the cluster's state and returns an HTML report; naming one member of a cluster tests all of them. No
    # test disturbs the cluster, so none needs -Force.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Node, [string[]] $Include, [string[]] $Ignore, [switch] $List, [string] $ReportName,
        [object[]] $Disk, [object[]] $Pool, [switch] $Force, [Parameter(ValueFromPipeline)] [psobject] $InputObject,
        [string] $Cluster)
    process {
        Write-Unsimulated $PSCmdlet Disk, Pool
        if ($List) { return Invoke-Step $PSCmdlet { Select-ValidationTest @($ValidationTests.Keys) } }
        Invoke-Step $PSCmdlet {
            $connection = Get-ConnectionOf $InputObject ($Cluster ? $Cluster : $Node ? $Node[0] : '')
            $whole = Get-ClusterObject $connection Cluster
            $nodes = @(foreach ($name in $Node) { Find-ClusterObject $connection ClusterNode (Get-ShortName $name) })
            if (-not $nodes -or (Test-Formed $connection)) { $nodes = @(Get-ClusterObject $connection ClusterNode) }
            if (-not (Confirm-Change $PSCmdlet $whole)) { return }
            $rows = @(foreach ($test in Select-ValidationTest $Include $Ignore) {
                    $findings = @(& $ValidationTests[$test.Category][$test.DisplayName] $whole $nodes)
                    $result = $findings -like 'Failed:*' ? 'Failed' :
                        $findings -like 'Warning:*' ? 'Warning' : 'Success'
                    if ($result -ne 'Success') {
                        Write-Caution $PSCmdlet "$($test.Category) - $($test.DisplayName): $findings"
                    }
                    [pscustomobject] @{
                        Category = $test.Category
                        Test     = $test.DisplayName
                        Result   = $result
                        Details  = "$findings"
                    }
                })
            $path = $ReportName ? ($ReportName -replace '(?<!\.html?)$', '.htm') :
                "$(Get-ReportFolder)/Validation Report $([datetime]::Now.ToString('yyyy.MM.dd A\t HH.mm.ss')).htm"
            $report = Write-Report $PSCmdlet $path "Validation of the cluster $whole" $rows
            $verdict = $rows.Where({ $_.Result -eq 'Failed' }) ? 'HadFailures' :
                $rows.Where({ $_.Result -eq 'Warning' }) ? 'ClusterConditionallyApproved' : $null
            if ($verdict) {
                Write-Caution $PSCmdlet "Test Result: $verdict. The report is $(ConvertTo-WindowsPath $report.FullName)"
            }
            $report
        }
    }
}
