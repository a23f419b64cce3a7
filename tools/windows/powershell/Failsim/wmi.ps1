# The CIM cmdlets. They are clients of /v1/wmi (docs/reference/wmi.md), and add only the values that need a clock.

$CimTypes = @{
    boolean = [bool]; uint16 = [uint16]; uint32 = [uint32]; uint64 = [uint64]; sint32 = [int]; sint64 = [long]
    string = [string]; datetime = [datetime]
}
foreach ($name in @($CimTypes.Keys)) { $CimTypes["$name[]"] = $CimTypes[$name].MakeArrayType() }

# Instance -> { Node, Namespace, Class, Path, Keys }, which locate it, and { Values, TypeOf }, from which it was made.
$Sources = [Runtime.CompilerServices.ConditionalWeakTable[object, hashtable]]::new()

# Converts JSON values to the .NET types of their CIM types.
function ConvertFrom-WmiValue([object] $Node, [string] $Namespace, [hashtable] $Values, [hashtable] $TypeOf,
    [string] $Prefix) {
    $fields = [ordered] @{}
    foreach ($entry in $Values.GetEnumerator()) {
        $value, $type = $entry.Value, "$($TypeOf["$Prefix$($entry.Key)"])"
        if ($null -eq $value) { $fields[$entry.Key] = $null }
        elseif ($CimTypes[$type]) { $fields[$entry.Key] = $value -as $CimTypes[$type] }
        elseif ($type -eq 'interval') {
            $fields[$entry.Key] = [timespan]::ParseExact($value.Remove(21), 'ddddddddhhmmss\.ffffff', $null)
        }
        elseif ($type -like 'object*') {
            $objects = @(foreach ($one in $value) {
                    [pscustomobject] (ConvertFrom-WmiValue $Node $Namespace $one $TypeOf "$Prefix$($entry.Key).")
                })
            $fields[$entry.Key] = $type -eq 'object' ? $objects[0] : $objects
        }
        elseif ($value -is [hashtable]) {
            $fields[$entry.Key] = New-Instance $Node $Namespace $value $value['keys'] @{}
        }
        else { $fields[$entry.Key] = $value }
    }
    $fields
}

function New-Instance([object] $Node, [string] $Namespace, [hashtable] $Row, [hashtable] $Values, [hashtable] $TypeOf) {
    $fields = ConvertFrom-WmiValue $Node $Namespace $Values $TypeOf
    if ($Row.class -eq 'Win32_OperatingSystem' -and $fields.Contains('LastBootUpTime')) {
        $fields.LocalDateTime = (Get-NodeTime $Node).LocalDateTime
    }
    if ($Row.class -eq 'Win32_PerfFormattedData_PerfOS_System') {
        $fields.SystemUpTime = [uint64] (& $Counters['System\System Up Time'] $Node)
    }
    $fields.PSComputerName = $Node.Name
    $instance = [pscustomobject] $fields
    $instance.PSObject.TypeNames.Insert(0, 'Failsim.CimInstance')
    $instance.PSObject.TypeNames.Insert(0, "Failsim.Wmi.$($Row.class)")
    $Sources.Add($instance, @{
            Node = $Node; Namespace = $Namespace; Class = $Row.class; Path = $Row.path; Keys = $Row['keys']
            Values = $Values; TypeOf = $TypeOf
        })
    $instance
}

function Get-Source([psobject] $Instance) {
    $source = $null
    if ($Sources.TryGetValue($Instance, [ref] $source)) { return $source }
    throw (New-Refusal NotSimulated NotImplemented 'The object is not an instance that Get-CimInstance has returned.')
}

function Get-SystemProperty([psobject] $Instance) {
    $source = Get-Source $Instance
    [pscustomobject] @{ Namespace = $source.Namespace; ServerName = $source.Node.Name; ClassName = $source.Class }
}

function Invoke-Wql([object] $Node, [string] $Namespace, [string] $Query) {
    $body = @{ namespace = $Namespace; computer = $Node.Name; query = $Query }
    try { $result = Invoke-Api (Get-Origin $Node).Connection POST wmi, query $body }
    catch [ApplicationException] {
        # The refusal is changed and thrown again, because a second one would stay in $Error.
        $data = $_.Exception.Data
        if ($data['Id'] -eq 'ERROR_INVALID_PARAMETER') {
            $data['Id'], $data['Category'] = 'InvalidQuery', 'InvalidArgument'
        }
        if ($data['Id'] -eq 'ERROR_NOT_FOUND' -and $_.Exception.Message -match "the class '(.*)'") {
            $data['Id'], $data['Category'], $data['Lack'] = 'NotSimulated', 'NotImplemented', ('class', $Matches[1])
        }
        throw
    }
    foreach ($name in $result.unknown_properties) {
        # A documented property that is not simulated is null, so a query may select it, but must not filter by it.
        $class, $filter = [regex]::Match($Query, '(?is)\bFROM\s+(\w+)(.*)').Groups[1, 2].Value
        $unsimulated = (Import-PowerShellDataFile "$PSScriptRoot/../lib/missing.psd1").Properties["Failsim.Wmi.$class"]
        if ($name -in $unsimulated -and $filter -notmatch "\b$name\b") { continue }
        Add-MissingCall property "$class.$name"
        throw (New-Refusal InvalidQuery InvalidArgument "The class has no property '$name'.")
    }
    foreach ($row in $result.instances) { New-Instance $Node $Namespace $row $row.properties $result.types[$row.class] }
}

# Returns the instance that has the Keys of $Source, as it is now.
function Find-Instance([hashtable] $Source) {
    $conditions = $Source['Keys'].GetEnumerator().ForEach({ "$($_.Key) = '$($_.Value -replace "['\\]", '\$0')'" })
    $filter = $conditions -join ' AND '
    Invoke-Wql $Source.Node $Source.Namespace "SELECT * FROM $($Source.Class)$($filter ? " WHERE $filter" : '')"
}

# Returns the instances. In a job of the gateway, `failsim coverage` then counts each read of a property that they lack.
function Watch-Instance([psobject[]] $Instances) {
    if ($null -eq [AppDomain]::CurrentDomain.GetData('Failsim.Asked')) { return $Instances }
    $watches = @{}
    foreach ($instance in $Instances) {
        $source = $Sources.GetOrCreateValue($instance)
        if (-not $watches[$source.Class]) {
            $declared = (Get-Model (Get-Origin $source.Node).Connection).Where({ $_.wmi -eq $source.Class })
            $existing = $instance.PSObject.Members.Name +
                @(foreach ($class in $declared) { foreach ($property in $class.properties) { $property.wmi } })
            $watches[$source.Class] = [Failsim.PropertyWatch]::new($source.Class, $existing)
        }
        $watches[$source.Class].Watch($instance)
        $instance
    }
}

foreach ($command in 'Get-CimInstance', 'Get-WmiObject') {
    Add-Command $command {
        # .SYNOPSIS
        # Queries the simulated WMI of a node. Each instance is a PSCustomObject with the values at the time of the
        # query.
        [CmdletBinding(DefaultParameterSetName = 'Class')]
        param([Parameter(Mandatory, ParameterSetName = 'Class', Position = 0)] [Alias('Class')] [string] $ClassName,
            [Parameter(ParameterSetName = 'Class')] [string] $Filter,
            [Parameter(ParameterSetName = 'Class')] [string[]] $Property = '*',
            [Parameter(Mandatory, ParameterSetName = 'Query')] [string] $Query,
            [Parameter(Mandatory, ParameterSetName = 'Instance', ValueFromPipeline)] [Alias('CimInstance')]
            [psobject] $InputObject, [Alias('NS')] [string] $Namespace = 'root/cimv2',
            [Alias('CimSession', 'Cn')] [psobject[]] $ComputerName, [pscredential] $Credential,
            [string] $Authentication, [string] $Impersonation, [switch] $EnableAllPrivileges,
            [uint32] $OperationTimeoutSec)
        process {
            $isWmi = $MyInvocation.MyCommand.Noun -eq 'WmiObject'
            # Null means this computer.
            if (-not $isWmi -and $null -eq $ComputerName) { $null = $PSBoundParameters.Remove('ComputerName') }
            if ($InputObject) {
                return Invoke-Step $PSCmdlet { Watch-Instance @(Find-Instance (Get-Source $InputObject)) } $InputObject
            }
            if (-not $Query) {
                $columns = '*' -in $Property ? '*' : $Property -join ', '
                $Query = "SELECT $columns FROM $ClassName$($Filter ? " WHERE $Filter" : '')"
            }
            Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                Watch-Instance @(foreach ($found in Invoke-Wql $node $Namespace $Query) {
                        $isWmi ? (ConvertTo-WmiObject $found) : $found
                    })
            }
        }
    }
}

function Get-CimAssociatedInstance {
    # .SYNOPSIS
    # Gets the WMI instances that are associated with an instance.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('CimInstance')] [psobject] $InputObject,
        [string] $Association, [string] $ResultClassName, [string] $Namespace,
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-Step $PSCmdlet {
            $source = Get-Source $InputObject
            $clauses = ($Association ? " AssocClass = $Association" : '') +
                ($ResultClassName ? " ResultClass = $ResultClassName" : '')
            $query = "ASSOCIATORS OF {$($source.Path)}$($clauses ? " WHERE$clauses" : '')"
            Watch-Instance @(Invoke-Wql $source.Node $source.Namespace $query)
        } $InputObject
    }
}

$WmiAliases = @{ gwmi = 'Get-WmiObject'; iwmi = 'Invoke-WmiMethod'; swmi = 'Set-WmiInstance' }
if (-not $IsWindows) {
    $WmiAliases += @{
        gcai = 'Get-CimAssociatedInstance'; gcim = 'Get-CimInstance'; gcms = 'Get-CimSession'; icim = 'Invoke-CimMethod'
        ncms = 'New-CimSession'; ncso = 'New-CimSessionOption'; rcms = 'Remove-CimSession'; scim = 'Set-CimInstance'
    }
}
foreach ($alias in $WmiAliases.GetEnumerator()) { Set-Alias $alias.Key $alias.Value -WhatIf:$false }
