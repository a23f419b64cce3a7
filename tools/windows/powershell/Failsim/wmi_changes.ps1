# Calls the methods of WMI instances, and writes their properties.

# An instance becomes an object with its properties, whether it is a reference or in CIM-XML.
function ConvertTo-WmiArgument([object] $Value) {
    if ($Value -is [timespan]) { return $Value.ToString('ddddddddhhmmss\.ffffff') + ':000' }
    if ($Value -is [enum]) { return [long] $Value }
    if ($Value -is [array] -and $Value.Count -eq 1 -and "$Value" -match '^\s*<INSTANCE\b') { $Value = $Value[0] }
    if ($Value -is [array]) { return , @(foreach ($item in $Value) { ConvertTo-WmiArgument $item }) }
    $fields = @{}
    if ($Value -is [string] -and $Value -match '^\s*<INSTANCE\b' -and ($document = $Value -as [xml])) {
        foreach ($one in $document.SelectNodes('/INSTANCE/PROPERTY')) {
            $fields[$one.GetAttribute('NAME')] = $one.InnerText
        }
        foreach ($one in $document.SelectNodes('/INSTANCE/PROPERTY.ARRAY')) {
            $fields[$one.GetAttribute('NAME')] = @($one.SelectNodes('*/VALUE') | ForEach-Object InnerText)
        }
        return $fields
    }
    if ($Value -isnot [Management.Automation.PSCustomObject]) { return $null -eq $Value ? $null : "$Value" }
    foreach ($one in $Value.PSObject.Properties) { $fields[$one.Name] = "$($one.Value)" }
    $fields
}

# These methods of Win32_OperatingSystem act on the computer, which the cluster's WMI cannot do.
$ShutdownMethods = @{ Reboot = @(); Shutdown = @(); Win32Shutdown = 'Flags', 'Reserved' }

# The flags are 1 to shut down, 2 to restart and 8 to power off, and 4 forces that. The flag 0 logs nobody off.
function Invoke-ShutdownMethod([object] $Node, [string] $Method, [Collections.IDictionary] $Arguments) {
    $flags = @{ Reboot = 2; Shutdown = 1 }[$Method] ?? (($Arguments['Flags'] ?? -1) -as [int])
    $result = $flags -in 0, 1, 2, 4, 5, 6, 8, 12 ? 0 : 87
    if (-not $result -and $flags -notin 0, 4) {
        Invoke-NodeVerb (Get-ConnectionOf $Node) ($flags -in 2, 6 ? 'restart' : 'stop') $Node '--force', '--delay', '1s'
    }
    Add-Asked method "Win32_OperatingSystem.$Method"
    [pscustomobject] @{ ReturnValue = [uint32] $result; PSComputerName = $Node.Name }
}

# Returns method -> the names of its parameters.
function Get-WmiMethodTable([hashtable] $Connection, [string] $Class) {
    $methods = $Class -eq 'Win32_OperatingSystem' ? $ShutdownMethods.Clone() : @{}
    foreach ($declared in (Get-Model $Connection).Where({ $_.wmi -eq $Class })) {
        foreach ($method in $declared.parameters.GetEnumerator()) { $methods[$method.Key] = $method.Value }
    }
    $methods
}

function Invoke-WmiCall([hashtable] $Source, [string] $Method, [Collections.IDictionary] $Arguments) {
    if ($Source.Class -eq 'Win32_OperatingSystem' -and $ShutdownMethods.ContainsKey($Method)) {
        return Invoke-ShutdownMethod $Source.Node $Method $Arguments
    }
    $body = @{ namespace = $Source.Namespace; computer = $Source.Node.Name; keys = $Source['Keys']; arguments = @{} }
    foreach ($entry in $Arguments.GetEnumerator()) { $body.arguments[$entry.Key] = ConvertTo-WmiArgument $entry.Value }
    $connection, $name = (Get-Origin $Source.Node).Connection, "$($Source.Class).$Method"
    try { $answer = Invoke-UntilUncontended { Invoke-Api $connection POST wmi, $Source.Class, $Method $body } }
    catch [ApplicationException] {
        $data = $_.Exception.Data
        if ($data['Id'] -eq 'ERROR_NOT_FOUND' -and $_.Exception.Message -match 'simulate the method') {
            $data['Id'], $data['Category'], $data['Lack'] = 'NotSimulated', 'NotImplemented', ('method', $name)
            Add-MissingCall method $name  # A script may call the method of an object, without a cmdlet.
        }
        if (-not $data['Code'] -or $data['Id'] -like '*_NOT_FOUND' -or $data['Lack']) { throw }
        # A Hyper-V method reports a missing role or a scripted error in its ReturnValue, too.
        $declared = (Get-Model $connection).Where({ $_.wmi -eq $Source.Class })
        $values = $declared.return_values.ForEach({ $_.GetEnumerator() }).Where({ $_.Key -eq $Method }, 'First')
        if (-not $values) { throw }
        $returned = $values[0].Value["$($data['Code'])"] ?? $values[0].Value.other
        $answer = @{
            output = @{ ReturnValue = $returned }; types = @{ ReturnValue = 'uint32' }; pending = $null; ignored = @()
        }
    }
    Add-Asked method $name
    while ($answer.pending) {
        $answer = Invoke-Api $connection POST wmi, $Source.Class, $Method, wait ($body + $answer.pending)
    }
    foreach ($ignored in $answer.ignored) { Add-Asked parameter "$name($ignored)" -Missing }
    $output = ConvertFrom-WmiValue $Source.Node $Source.Namespace $answer.output $answer.types
    $output.PSComputerName = $Source.Node.Name
    [pscustomobject] $output
}

function Invoke-CimMethod {
    # .SYNOPSIS
    # Calls a method of a WMI instance, or of each result of a query. Static methods are unsupported.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Instance')]
    param([Parameter(Mandatory, ValueFromPipeline, ParameterSetName = 'Instance', Position = 0)]
        [Alias('CimInstance')] [psobject] $InputObject,
        [Parameter(Mandatory, ParameterSetName = 'Query')] [string] $Query,
        [Parameter(Position = 1)] [Collections.IDictionary] $Arguments = @{},
        [Parameter(Mandatory, Position = 2)] [Alias('Name')] [string] $MethodName,
        [Parameter(ParameterSetName = 'Query')] [string] $Namespace = 'root/cimv2',
        [Alias('CimSession')] [psobject[]] $ComputerName)
    process {
        $runQuery = { param([object] $node) Invoke-Wql $node $Namespace $Query }
        $instances = $Query ? (Invoke-OnComputer $PSCmdlet $runQuery) : $InputObject
        foreach ($instance in $instances) {
            Invoke-Step $PSCmdlet {
                $source = Get-Source $instance
                if (Confirm-Change $PSCmdlet $source.Path) { Invoke-WmiCall $source $MethodName $Arguments }
            } $instance
        }
    }
}

function New-CimInstance {
    # .SYNOPSIS
    # Creates an object with the given properties for -ClientOnly. Creating an instance on a computer is unsupported.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $ClassName, [Alias('Arguments')] [Collections.IDictionary] $Property = @{},
        [string[]] $Key, [string] $Namespace, [Alias('Local')] [switch] $ClientOnly,
        [Alias('CimSession', 'cn')] [psobject[]] $ComputerName, [uint32] $OperationTimeoutSec)
    Invoke-Step $PSCmdlet {
        if (-not $ClientOnly) {
            throw (New-Lack parameter "New-CimInstance -ClassName $ClassName" 'Only -ClientOnly is simulated.')
        }
        [pscustomobject] (@{ PSTypeName = "Microsoft.Management.Infrastructure.CimInstance#$ClassName" } + $Property)
    } $ClassName
}

# Returns dotted name -> value, as Put takes them. Times are left out, because none can be written.
function Get-FlatValue([psobject] $Object, [string] $Prefix, [hashtable] $Flat = @{}) {
    foreach ($one in $Object.PSObject.Properties) {
        if ($one.Value -is [Management.Automation.PSCustomObject]) {
            $null = Get-FlatValue $one.Value "$Prefix$($one.Name)." $Flat
        }
        elseif ($one.Value -isnot [datetime]) { $Flat["$Prefix$($one.Name)"] = ConvertTo-WmiArgument $one.Value }
    }
    $Flat
}

# Writes the properties that a script has changed in the instance, and those in $Changes.
function Write-Instance([psobject] $Instance, [Collections.IDictionary] $Changes = @{}) {
    $source, $wanted = (Get-Source $Instance), @{}
    $original = ConvertFrom-WmiValue $source.Node $source.Namespace $source['Values'] $source.TypeOf
    $before = Get-FlatValue ([pscustomobject] $original)
    $now = Get-FlatValue $Instance
    foreach ($name in $before.Keys) {
        if (($now[$name] -join "`n") -cne ($before[$name] -join "`n")) { $wanted[$name] = $now[$name] }
    }
    foreach ($name in $Changes.Keys) { $wanted[$name] = ConvertTo-WmiArgument $Changes[$name] }
    $body = @{
        namespace = $source.Namespace; computer = $source.Node.Name; keys = $source['Keys']; properties = $wanted
    }
    $ignored = (Invoke-Api (Get-Origin $source.Node).Connection PUT wmi, $source.Class $body).ignored
    if ($ignored) {
        $reason = "These properties cannot be written: $($ignored -join ', ')."
        throw (New-Lack property "$($source.Class).$($ignored[0]) (write)" $reason)
    }
    Update-Instance $Instance
}

# Reads the properties again. The instance stays as it is if its key has changed.
function Update-Instance([psobject] $Instance) {
    $source = Get-Source $Instance
    foreach ($fresh in Find-Instance $source) {
        if ($Instance.PSObject.Methods['Put']) { $null = ConvertTo-WmiObject $fresh }
        foreach ($one in $fresh.PSObject.Properties) { Add-Member -InputObject $Instance $one.Name $one.Value -Force }
        $source['Values'], $source.TypeOf = (Get-Source $fresh)['Values', 'TypeOf']
    }
}

foreach ($command in 'Set-CimInstance', 'Set-WmiInstance') {
    Add-Command $command {
        # .SYNOPSIS
        # Writes the changed properties of a WMI instance. A read-only property causes an error, but the others are
        # still written.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('CimInstance')] [psobject] $InputObject,
            [Alias('Arguments')] [Collections.IDictionary] $Property = @{}, [switch] $PassThru,
            [Alias('CimSession')] [psobject[]] $ComputerName)
        process {
            $returnsInstance = $PassThru -or $MyInvocation.MyCommand.Noun -eq 'WmiInstance'
            Invoke-Step $PSCmdlet {
                if (-not (Confirm-Change $PSCmdlet (Get-Source $InputObject).Path)) { return }
                Write-Instance $InputObject $Property
                if ($returnsInstance) { $InputObject }
            } $InputObject
        }
    }
}
