# Which objects a cmdlet is about. The parameters that choose them are read here, for all cmdlets:
# -Name, -VMId, -InputObject and -Cluster; of Hyper-V -Name, -VM, -ComputerName and -CimSession.

# A name that exists is no pattern, and only * and ? make one. A pattern may match nothing.
function Select-Named([object[]] $Objects, [string] $Name, [Exception] $IfMissing) {
    $found = foreach ($object in $Objects) { if ($object.Name -eq $Name) { $object } }
    if ($found) { return $found }
    if ($Name -notmatch '[*?]') { throw $IfMissing }
    $pattern = $Name -replace '[][`]', '`$0'
    foreach ($object in $Objects) { if ($object.Name -like $pattern) { $object } }
}

# Returns the name that failsim has in place of one that scripts take for granted.
function Get-Synonym([string] $Name) { @{ Ethernet = 'Ethernet 1'; 'Cluster Disk 2' = 'Volume1' }[$Name] ?? $Name }

# Keeps the objects that match the given parameters. $Filters maps each parameter to a property.
function Select-Matching([Management.Automation.PSCmdlet] $Cmdlet, [object[]] $Objects, [hashtable] $Filters) {
    foreach ($given in $Cmdlet.MyInvocation.BoundParameters.GetEnumerator()) {
        if (-not ($property = $Filters[$given.Key])) { continue }
        $matching = @(foreach ($wanted in $given.Value) {
                $found = $Objects.Where({
                        "$($_.$property)" -eq $wanted -or "$($_.$property)" -like ($wanted -replace '[][`]', '`$0')
                    })
                if (-not $found) { $found = $Objects.Where({ "$($_.$property)" -eq (Get-Synonym $wanted) }) }
                if (-not $found -and $wanted -notmatch '^[^\\]*[*?]') {
                    $message = "No object has the $property '$wanted'."
                    throw (New-Refusal "CmdletizationQuery_NotFound_$property" ObjectNotFound $message)
                }
                $found
            })
        $seen = [Collections.Generic.HashSet[object]]::new()
        $Objects = $matching.Where({ $seen.Add($_) })
    }
    $Objects
}

function New-MissingRefusal([string] $Kind, [string] $Name) {
    if ($Kind -eq 'ClusterNode' -and (Test-Manager $Name)) { return New-ManagerRefusal }
    $noun = $Kinds[$Kind].Noun
    if ($Types[$Kind].Namespace -eq $HyperV) {
        $message = "Hyper-V was unable to find a $noun with name `"$Name`"."
        $refusal = New-Refusal InvalidParameter InvalidArgument $message
        $refusal.Data['TrueCategory'] = 'ObjectNotFound'
        return $refusal
    }
    New-Refusal ClusterObjectNotFound ObjectNotFound "The $noun '$Name' was not found in the cluster."
}

function Resolve-Alias([hashtable] $Connection, [string] $Kind, [string] $Name) {
    $alias, $position = $Kinds[$Kind].Alias, 0
    if (-not $alias -or ($table = Get-RowTable $Connection $Kind).Contains($Name)) { return $Name }
    foreach ($row in $table.get_Values()) {
        if ((& $alias $row (++$position)).Where({ $Name -like $_ })) { return $row.name }
    }
    $Name
}

function Find-ClusterObject([hashtable] $Connection, [string] $Kind, [string] $Name) {
    $row = Find-Row $Connection $Kind (Resolve-Alias $Connection $Kind $Name)
    if (-not $row) { throw (New-MissingRefusal $Kind $Name) }
    New-ClusterObject $Connection $Kind $row
}

# That of the object if it is one of a cluster, else that of -Cluster.
function Get-ConnectionOf([object] $Object, [psobject] $Cluster) {
    # The value of -Cluster may be a session.
    if ($Cluster -and $Cluster.PSObject.Properties['ComputerName']) { $Cluster = $Cluster.ComputerName }
    $origin = Get-Origin $Object
    if (-not $origin) { return Get-Connection $Cluster }
    if ($Cluster -and (Get-Connection $Cluster) -ne $origin.Connection) {
        throw (New-Refusal PSArgument InvalidArgument "'$Object' does not belong to the cluster '$Cluster'.")
    }
    $origin.Connection.Cache.Clear()
    $origin.Connection
}

# The same for a cmdlet of FailoverClusters, which fails on a computer that has not joined a cluster.
function Get-ClusterConnection([object] $Object, [psobject] $Cluster) {
    $connection = Get-ConnectionOf $Object $Cluster
    if (-not (Test-Formed $connection)) { throw (New-UnformedRefusal) }
    if ($connection.WithoutService -and -not (Get-Origin $Object)) { Assert-ClusterService $connection "$Cluster" }
    $connection
}

# Runs $Action for each of the $Candidates that the parameter $By names. One error does not end the rest.
function Invoke-OnNamed([Management.Automation.PSCmdlet] $Cmdlet, [string] $Kind, [string] $By,
    [object[]] $Candidates, [scriptblock] $Action) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $chosen = if (-not $bound.ContainsKey($By)) { $Candidates } else {
        foreach ($name in @($bound[$By] ?? '')) {
            Invoke-Step $Cmdlet {
                $own = $Candidates ? (Resolve-Alias (Get-Origin $Candidates[0]).Connection $Kind $name) : $name
                Select-Named $Candidates $own (New-MissingRefusal $Kind $name)
            } $name
        }
    }
    foreach ($object in $chosen) { if ($Action) { Invoke-Step $Cmdlet $Action $object } else { $object } }
}

# Returns all objects of a kind, unless a single name is that of a group or a resource. Those names are unique.
function Get-NamedCandidate([hashtable] $Connection, [string] $Kind, [string[]] $Names) {
    $isSingle = $Kind -in 'ClusterGroup', 'ClusterResource' -and $Names -and $Names.Count -eq 1
    $row = $isSingle ? (Find-Row $Connection $Kind $Names[0]) : $null
    if ($row) { New-ClusterObject $Connection $Kind $row } else { Get-ClusterObject $Connection $Kind }
}

function Get-ClusterCandidate([hashtable] $Bound, [string] $Kind, [string] $By, [string] $Unnamed) {
    $isPiped = $Bound.ContainsKey('InputObject')
    foreach ($source in $isPiped ? @($Bound.InputObject) : @($null)) {
        $connection = Get-ClusterConnection $source $Bound['Cluster']
        $isWhole = -not $isPiped -or $source -is $Types.Cluster
        $id = $Bound['VMId'] ??
            ($source -is [Management.Automation.PSCustomObject] ? $source.PSObject.Properties['VMId']?.Value : $null)
        if ($id -and $id -ne [guid]::Empty) {
            $vm = @(Get-ClusterObject $connection VirtualMachine).Where({ $_.Id -eq $id })
            if (-not $vm) { throw (New-Refusal PSArgument InvalidArgument "No virtual machine has the id $id.") }
            Get-Related $vm[0] $Kind
        }
        elseif (-not $isWhole) {
            if (Get-Origin $source) { Get-Related $source $Kind } else { Find-ClusterObject $connection $Kind $source }
        }
        elseif ($Bound.ContainsKey($By)) { Get-NamedCandidate $connection $Kind $Bound[$By] }
        elseif ($Unnamed -eq 'All') { Get-ClusterObject $connection $Kind }
        elseif ($Unnamed -eq 'Local') { Find-ClusterObject $connection $Kind $env:COMPUTERNAME }
        else {
            throw (New-Refusal PSArgument InvalidArgument "Name the $($Kinds[$Kind].Noun) with -$By, or pipe it in.")
        }
    }
}

# For a cmdlet of FailoverClusters. $Unnamed says which are meant when none is named.
function Invoke-OnCluster([Management.Automation.PSCmdlet] $Cmdlet, [string] $Kind, [scriptblock] $Action,
    [ValidateSet('All', 'Local', 'None')] [string] $Unnamed = 'None', [string] $By = 'Name') {
    $found = Invoke-Step $Cmdlet {
        @{ All = @(Get-ClusterCandidate $Cmdlet.MyInvocation.BoundParameters $Kind $By $Unnamed) }
    }
    if ($found) { Invoke-OnNamed $Cmdlet $Kind $By $found.All $Action }
}

# Like Get-Related, but without the VMs whose configuration resource is offline, because Hyper-V does not know them.
function Get-Registered([object] $Source, [string] $Kind) {
    foreach ($object in Get-Related $Source $Kind) {
        if ($Origins.GetOrCreateValue($object).Row['is_registered'] -ne $false -or (Get-Row $object).is_registered) {
            $object
        }
        elseif ((Get-Origin $Source).Kind -notin 'Cluster', 'ClusterNode') { throw (New-MissingRefusal $Kind $object) }
    }
}

# For a cmdlet of Hyper-V: it sees what is on the computers that it names. $From may hold objects instead.
function Invoke-OnHyperV([Management.Automation.PSCmdlet] $Cmdlet, [string] $Kind, [scriptblock] $Action,
    [string] $By = 'Name', [object[]] $From) {
    if ($From -and (Get-Origin $From[0]) -and $Cmdlet.MyInvocation.BoundParameters.ContainsKey('ComputerName')) {
        $refusal = New-Refusal InvalidParameter InvalidArgument 'Give objects or -ComputerName, not both.'
        return Write-Refusal $Cmdlet $refusal
    }
    if (-not $From) { $From = @(Invoke-OnComputer $Cmdlet { param([object] $node) $node }) }
    $found = foreach ($source in $From) {
        Invoke-Step $Cmdlet {
            $null = Get-ConnectionOf $source
            if (Get-Origin $source) { return @{ All = @(Get-Registered $source $Kind) } }
            $near = Invoke-OnComputer $Cmdlet { param([object] $node) Get-Registered $node $Kind }
            @{ All = @(Select-Named $near $source (New-MissingRefusal $Kind $source)) }
        } $source
    }
    if ($found) { Invoke-OnNamed $Cmdlet $Kind $By @(foreach ($part in $found) { $part.All }) $Action }
}

# For a cmdlet whose -VMName takes names, VMs and parts of VMs alike.
function Invoke-OnVm([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Action) {
    Invoke-OnHyperV $Cmdlet VirtualMachine $Action -By None -From $Cmdlet.MyInvocation.BoundParameters['VMName']
}

# Runs $Each for the parts of those VMs that the parameter $Among names; a part that was given stands for itself.
function Invoke-OnPart([Management.Automation.PSCmdlet] $Cmdlet, [string] $Kind, [scriptblock] $Each,
    [string] $Among = 'Name') {
    $given = $Cmdlet.MyInvocation.BoundParameters['VMName']
    if ($given -and (Get-Origin $given[0])?['Kind'] -eq $Kind) {
        return Invoke-OnHyperV $Cmdlet $Kind $Each -By $Among -From $given
    }
    $isOfCheckpoint = $given -and (Get-Origin $given[0])?['Kind'] -eq 'VMSnapshot' -and
        $Cmdlet.MyInvocation.MyCommand.Verb -eq 'Get'
    foreach ($machine in $isOfCheckpoint ? $given : (Invoke-OnVm $Cmdlet)) {
        $found = Invoke-Step $Cmdlet { param([object] $machine) @{ All = @(Get-Part $machine $Kind) } } $machine
        if ($found) { Invoke-OnNamed $Cmdlet $Kind $Among $found.All $Each }
    }
}

# For parameters that scripts always give, about what is not simulated.
function Write-Unsimulated([Management.Automation.PSCmdlet] $Cmdlet, [string[]] $Parameters) {
    $given = $Parameters.Where({ $Cmdlet.MyInvocation.BoundParameters.ContainsKey($_) })
    foreach ($name in $given) { Add-Asked parameter "$($Cmdlet.MyInvocation.MyCommand.Name) -$name" -Missing }
    if ($given) { Write-Caution $Cmdlet "These parameters are not simulated and are ignored: -$($given -join ', -')." }
}
