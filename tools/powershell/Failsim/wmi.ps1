# The CIM cmdlets. They are clients of /v1/wmi (docs/reference/wmi.md), and add only the local time to what it returns.

$CimTypes = @{
    boolean = [bool]; uint16 = [uint16]; uint32 = [uint32]; uint64 = [uint64]; sint32 = [int]; sint64 = [long]
    string = [string]; datetime = [datetime]
}
foreach ($name in @($CimTypes.Keys)) { $CimTypes["$name[]"] = $CimTypes[$name].MakeArrayType() }

# Instance -> { Node, Namespace, Class, Path, Keys }, which locate it for associations and methods.
$Sources = [Runtime.CompilerServices.ConditionalWeakTable[object, hashtable]]::new()

# Converts JSON values to the .NET types of their CIM types.
function ConvertFrom-WmiValue([object] $Node, [string] $Namespace, [hashtable] $Values, [hashtable] $TypeOf, [string] $Prefix) {
    $fields = [ordered] @{}
    foreach ($entry in $Values.GetEnumerator()) {
        $value, $type = $entry.Value, "$($TypeOf["$Prefix$($entry.Key)"])"
        if ($null -eq $value) { $fields[$entry.Key] = $null }
        elseif ($CimTypes[$type]) { $fields[$entry.Key] = $value -as $CimTypes[$type] }
        elseif ($type -eq 'interval') {
            $fields[$entry.Key] = [timespan]::ParseExact($value.Remove(21), 'ddddddddhhmmss\.ffffff', $null)
        }
        elseif ($type -eq 'object') {
            $fields[$entry.Key] = [pscustomobject] (ConvertFrom-WmiValue $Node $Namespace $value $TypeOf "$Prefix$($entry.Key).")
        }
        elseif ($value -is [hashtable]) { $fields[$entry.Key] = New-Instance $Node $Namespace $value $value['keys'] @{} }
        else { $fields[$entry.Key] = $value }
    }
    $fields
}

function New-Instance([object] $Node, [string] $Namespace, [hashtable] $Row, [hashtable] $Values, [hashtable] $TypeOf) {
    $fields = ConvertFrom-WmiValue $Node $Namespace $Values $TypeOf
    if ($Row.class -eq 'Win32_OperatingSystem' -and $fields.Contains('LastBootUpTime')) { $fields.LocalDateTime = [datetime]::Now }
    $fields.PSComputerName = $Node.Name
    $instance = [pscustomobject] $fields
    $instance.PSObject.TypeNames.Insert(0, "Failsim.Wmi.$($Row.class)")
    $Sources.Add($instance, @{ Node = $Node; Namespace = $Namespace; Class = $Row.class; Path = $Row.path; Keys = $Row['keys'] })
    $instance
}

function Get-Source([psobject] $Instance) {
    $source = $null
    if ($Sources.TryGetValue($Instance, [ref] $source)) { return $source }
    throw (New-Refusal NotSimulated NotImplemented 'The object is not an instance that Get-CimInstance has returned.')
}

function Invoke-Wql([object] $Node, [string] $Namespace, [string] $Query) {
    $body = @{ namespace = $Namespace; computer = $Node.Name; query = $Query }
    try { $result = Invoke-Api (Get-Origin $Node).Connection POST wmi, query $body }
    catch [ApplicationException] {
        # The refusal is changed and thrown again, because a second one would stay in $Error.
        $data = $_.Exception.Data
        if ($data['Id'] -eq 'ERROR_INVALID_PARAMETER') { $data['Id'], $data['Category'] = 'InvalidQuery', 'InvalidArgument' }
        if ($data['Id'] -eq 'ERROR_NOT_FOUND' -and $_.Exception.Message -match "the class '(.*)'") {
            $data['Id'], $data['Category'], $data['Lack'] = 'NotSimulated', 'NotImplemented', ('class', $Matches[1])
        }
        throw
    }
    foreach ($name in $result.unknown_properties) {
        # A documented property that is not simulated is null, so a query may select it, but must not filter by it.
        $class, $filter = [regex]::Match($Query, '(?is)\bFROM\s+(\w+)(.*)').Groups[1, 2].Value
        if ($name -in (Import-PowerShellDataFile "$PSScriptRoot/../lib/missing.psd1").Properties["Failsim.Wmi.$class"] -and $filter -notmatch "\b$name\b") { continue }
        throw (New-Refusal InvalidQuery InvalidArgument "The class has no property '$name'.")
    }
    foreach ($row in $result.instances) { New-Instance $Node $Namespace $row $row.properties $result.types[$row.class] }
}

# Get-WmiObject has times as DMTF text, the system properties and some methods.
function ConvertTo-WmiObject([psobject] $Instance) {
    $source = Get-Source $Instance
    foreach ($one in @($Instance.PSObject.Properties).Where({ $_.Value -is [datetime] })) {
        $one.Value = $one.Value.ToUniversalTime().ToString('yyyyMMddHHmmss.ffffff', [cultureinfo]::InvariantCulture) + '+000'
    }
    $space, $relative = $source.Namespace.Replace('/', '\'), ($source.Path -replace '^[^=]*:')
    $system = [ordered] @{
        __CLASS = $source.Class; __SERVER = $source.Node.Name; __NAMESPACE = $space; __RELPATH = $relative
        __PATH = "\\$($source.Node)\${space}:$relative"
    }
    Add-Member -InputObject $Instance -NotePropertyMembers $system -Force
    $Instance.PSObject.Methods.Add([psscriptmethod]::new('ConvertToDateTime', { ConvertFrom-DmtfTime $args[0] }))
    $Instance.PSObject.Methods.Add([psscriptmethod]::new('GetRelated', {
                $options = @{ ResultClassName = "$($args | Select-Object -First 1)"; Association = "$($args | Select-Object -Index 1)" }
                , @(foreach ($related in Get-CimAssociatedInstance $this @options -ErrorAction Stop) { ConvertTo-WmiObject $related })
            }))
    $Instance
}

foreach ($command in 'Get-CimInstance', 'Get-WmiObject') {
    Add-Command $command {
        [CmdletBinding(DefaultParameterSetName = 'Class')]
        param([Parameter(Mandatory, ParameterSetName = 'Class', Position = 0)] [Alias('Class')] [string] $ClassName,
            [Parameter(ParameterSetName = 'Class')] [string] $Filter,
            [Parameter(ParameterSetName = 'Class')] [string[]] $Property = '*',
            [Parameter(Mandatory, ParameterSetName = 'Query')] [string] $Query,
            [Alias('NS')] [string] $Namespace = 'root/cimv2', [Alias('CimSession', 'Cn')] [psobject[]] $ComputerName, [pscredential] $Credential,
            [string] $Authentication, [string] $Impersonation, [switch] $EnableAllPrivileges, [uint32] $OperationTimeoutSec)
        $isWmi = $MyInvocation.MyCommand.Noun -eq 'WmiObject'
        if (-not $Query) {
            $Query = "SELECT $('*' -in $Property ? '*' : $Property -join ', ') FROM $ClassName$($Filter ? " WHERE $Filter" : '')"
        }
        Invoke-OnComputer $PSCmdlet { foreach ($found in Invoke-Wql $args[0] $Namespace $Query) { $isWmi ? (ConvertTo-WmiObject $found) : $found } }
    }
}

function Get-CimAssociatedInstance {
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('CimInstance')] [psobject] $InputObject,
        [string] $Association, [string] $ResultClassName, [string] $Namespace, [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        Invoke-Step $PSCmdlet {
            $source = Get-Source $InputObject
            $clauses = "$($Association ? " AssocClass = $Association" : '')$($ResultClassName ? " ResultClass = $ResultClassName" : '')"
            Invoke-Wql $source.Node $source.Namespace "ASSOCIATORS OF {$($source.Path)}$($clauses ? " WHERE$clauses" : '')"
        } $InputObject
    }
}

# An instance becomes an object with its properties, whether it is a reference or in CIM-XML.
function ConvertTo-WmiArgument([object] $Value) {
    if ($Value -is [timespan]) { return $Value.ToString('ddddddddhhmmss\.ffffff') + ':000' }
    if ($Value -is [enum]) { return [long] $Value }
    if ($Value -is [array]) { return , @(foreach ($item in $Value) { ConvertTo-WmiArgument $item }) }
    $fields = @{}
    if ($Value -is [string] -and $Value -match '^\s*<INSTANCE\b' -and ($document = $Value -as [xml])) {
        foreach ($one in $document.SelectNodes('/INSTANCE/PROPERTY')) { $fields[$one.GetAttribute('NAME')] = $one.InnerText }
        return $fields
    }
    if ($Value -isnot [Management.Automation.PSCustomObject]) { return $null -eq $Value ? $null : "$Value" }
    foreach ($one in $Value.PSObject.Properties) { $fields[$one.Name] = "$($one.Value)" }
    $fields
}

function Invoke-WmiCall([hashtable] $Source, [string] $Method, [Collections.IDictionary] $Arguments) {
    $body = @{ namespace = $Source.Namespace; computer = $Source.Node.Name; keys = $Source['Keys']; arguments = @{} }
    foreach ($entry in $Arguments.GetEnumerator()) { $body.arguments[$entry.Key] = ConvertTo-WmiArgument $entry.Value }
    $connection, $name = (Get-Origin $Source.Node).Connection, "$($Source.Class).$Method"
    try { $answer = Invoke-Api $connection POST wmi, $Source.Class, $Method $body }
    catch [ApplicationException] {
        $data = $_.Exception.Data
        if ($data['Id'] -eq 'ERROR_NOT_FOUND' -and $_.Exception.Message -match 'simulate the method') {
            $data['Id'], $data['Category'], $data['Lack'] = 'NotSimulated', 'NotImplemented', ('method', $name)
        }
        if (-not $data['Code'] -or $data['Id'] -like '*_NOT_FOUND' -or $data['Lack']) { throw }
        # A Hyper-V method reports a missing role or a scripted error in its ReturnValue, too.
        $values = (Get-Model $connection).Where({ $_.wmi -eq $Source.Class }).return_values.ForEach({ $_.GetEnumerator() }).
            Where({ $_.Key -eq $Method }, 'First')
        if (-not $values) { throw }
        $returned = $values[0].Value["$($data['Code'])"] ?? $values[0].Value.other
        $answer = @{ output = @{ ReturnValue = $returned }; types = @{ ReturnValue = 'uint32' }; pending = $null; ignored = @() }
    }
    Add-Asked method $name
    while ($answer.pending) { $answer = Invoke-Api $connection POST wmi, $Source.Class, $Method, wait ($body + $answer.pending) }
    foreach ($ignored in $answer.ignored) { Add-Asked parameter "$name($ignored)" -Missing }
    $output = ConvertFrom-WmiValue $Source.Node $Source.Namespace $answer.output $answer.types
    $output.PSComputerName = $Source.Node.Name
    [pscustomobject] $output
}

function Invoke-CimMethod {
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Instance')]
    param([Parameter(Mandatory, ValueFromPipeline, ParameterSetName = 'Instance', Position = 0)]
        [Alias('CimInstance')] [psobject] $InputObject,
        [Parameter(Mandatory, ParameterSetName = 'Query')] [string] $Query,
        [Parameter(Position = 1)] [Collections.IDictionary] $Arguments = @{},
        [Parameter(Mandatory, Position = 2)] [Alias('Name')] [string] $MethodName,
        [Parameter(ParameterSetName = 'Query')] [string] $Namespace = 'root/cimv2',
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $instances = $Query ? (Invoke-OnComputer $PSCmdlet { Invoke-Wql $args[0] $Namespace $Query }) : $InputObject
        foreach ($instance in $instances) {
            Invoke-Step $PSCmdlet {
                $source = Get-Source $instance
                if (Confirm-Change $PSCmdlet $source.Path) { Invoke-WmiCall $source $MethodName $Arguments }
            } $instance
        }
    }
}

Set-Alias gwmi Get-WmiObject -WhatIf:$false
if (-not $IsWindows) { Set-Alias gcim Get-CimInstance -WhatIf:$false }
