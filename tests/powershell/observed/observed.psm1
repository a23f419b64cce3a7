# The virtual cluster on which one case is replayed. Its clock is paused, so time passes only while a command waits.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

$Cases = 0

# Replaces the cluster of the previous case. The arguments are options of `failsim up`, and name a profile.
function Start-Case {
    Stop-Case
    $name = "case$((++$script:Cases))"
    $text = failsim --cluster $name up --on virtual --detach @args 2>&1
    if ($LASTEXITCODE) { throw "failsim up $args ended with ${LASTEXITCODE}: $text" }
    $env:FAILSIM_CLUSTER = $name
    Invoke-Step time pause
}

function Stop-Case {
    if ($env:FAILSIM_CLUSTER -like 'case*') { Invoke-Step down --purge }
    $env:FAILSIM_CLUSTER = 'lab'
}

# Runs a failsim command, which must succeed.
function Invoke-Step { $null = Invoke-Failsim @args }

# Fails unless a condition of the scenario language is true now, or becomes true within a virtual duration.
function Assert-Condition([string] $Condition, [string] $Within = '0s') {
    Invoke-Step wait $Condition --timeout $Within
}

# Creates a clustered VM that is running. Further arguments are options of `failsim vm create`.
function Add-RunningVM([string] $Name, [string] $Node, [string] $Size = '64MiB') {
    Invoke-Step vm create $Name --modelled --memory $Size --owner $Node --start @args
}

# Returns the default columns of a role as one text.
filter Format-Role { "$($_.Name) $($_.OwnerNode) $($_.State)" }

# Returns the parts of an error record that scripts read. Cause is failsim's own explanation.
function Get-ErrorPart([scriptblock] $Block) {
    $record = $Block | Should -Throw -PassThru
    $id, $class = $record.FullyQualifiedErrorId.Split(',')
    @{
        Exception = $record.Exception.GetType().Name; Category = "$($record.CategoryInfo.Category)"
        ID = $id; Class = $class; Code = '0x{0:X8}' -f $record.Exception.HResult
        Message = "$record"; Cause = $record.ErrorDetails?.RecommendedAction
    }
}

# Fails unless a live migration to node-2 ends with such a cause, and the guest keeps running on node-1.
function Assert-FailedMigration([string] $Name, [string] $Cause) {
    (Get-ErrorPart { Move-ClusterVirtualMachineRole $Name node-2 -ErrorAction Stop }).Cause | Should -BeLike $Cause
    Assert-Condition "vm($Name).executes_on == node-1 and vm($Name).boots == 1 and group($Name).state == Online"
}

# Fails unless the object has a property that prints as $Text. A number must be a UInt32, and a truth value a Boolean.
function Assert-Value([object] $Object, [string] $Name, [string] $Text) {
    $value = $Object.$Name
    "$value" | Should -BeExactly $Text
    if ($Text -match '^(\d+|True|False)$') { $value | Should -BeOfType ($Text -match '\d' ? [uint32] : [bool]) }
}

# Returns the headings of the objects' default table, separated by commas.
function Get-Heading([object[]] $Objects) { -split (($Objects | Out-String -Stream -Width 200) -ne '')[0] -join ',' }
