# What Get-WmiObject adds to an instance: system properties, times as DMTF text, references as paths, and methods.

$WmiObjectMethods = @{
    ConvertToDateTime = { param([object] $dmtfTime) ConvertFrom-DmtfTime $dmtfTime }
    ConvertFromDateTime = { param([object] $time) ConvertTo-DmtfTime $time }
    GetPropertyValue  = { param([object] $propertyName) , $this.$propertyName }
    Get               = { Update-Instance $this }
    Put               = {
        Write-Instance $this
        [pscustomobject] @{ Path = $this.__PATH; RelativePath = $this.__RELPATH; ClassName = $this.__CLASS }
    }
    ToString          = { $this.__PATH }
    GetText           = { ConvertTo-CimXml $this }
    Dispose           = { }
    GetRelated        = {
        $options = @{
            ResultClassName = "$($args | Select-Object -First 1)"; Association = "$($args | Select-Object -Index 1)"
        }
        , @(foreach ($related in Get-CimAssociatedInstance $this @options -ErrorAction Stop) {
                ConvertTo-WmiObject $related
            })
    }
}

function ConvertTo-CimXml([psobject] $Instance) {
    $source = Get-Source $Instance
    $properties = foreach ($name in $source['Values'].get_Keys()) {
        $type = "$($source.TypeOf[$name])"
        $values = -join @(foreach ($value in $Instance.$name) {
                "<VALUE>$((ConvertTo-XmlText "$value").Replace("`r", '&#13;'))</VALUE>"
            })
        $attributes = "NAME=`"$name`" TYPE=`"$($type -replace '\[\]')`""
        $type.EndsWith('[]') ? "<PROPERTY.ARRAY $attributes><VALUE.ARRAY>$values</VALUE.ARRAY></PROPERTY.ARRAY>" :
            "<PROPERTY $attributes>$values</PROPERTY>"
    }
    "<INSTANCE CLASSNAME=`"$($source.Class)`">$(-join $properties)</INSTANCE>"
}

# The model declares the parameters up to the last one that has an effect. The cluster reports any further one as
# ignored.
function Invoke-WmiObjectMethod([psobject] $Instance, [string] $Method, [string[]] $Parameters, [object[]] $Values) {
    $arguments = @{}
    for ($index = 0; $index -lt $Values.Count; $index++) {
        $arguments[$index -lt $Parameters.Count ? $Parameters[$index] : "Argument$($index + 1)"] = $Values[$index]
    }
    $output = Invoke-WmiCall (Get-Source $Instance) $Method $arguments
    if (@($output.PSObject.Properties).Count -gt 1) { $output }  # A method without a result has only PSComputerName.
}

function Find-OnlyInstance([object] $Node, [string] $Namespace, [string] $Class, [string] $Method) {
    $instances = @(Invoke-Wql $Node $Namespace "SELECT * FROM $Class")
    if ($instances.Count -eq 1) { return $instances }
    throw (New-Lack method "$Class.$Method (static)" 'Static methods are not simulated. Pipe an instance instead.')
}

function Invoke-WmiMethod {
    # .SYNOPSIS
    # Calls a method of a WMI instance, or of the only instance of a class, with the arguments in the alphabetical order
    # of their names. Static methods are unsupported.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Object')]
    param([Parameter(Mandatory, Position = 0)] [string] $Name,
        [Parameter(Position = 1)] [Alias('Args')] [object[]] $ArgumentList = @(),
        [Parameter(Mandatory, ValueFromPipeline, ParameterSetName = 'Object', Position = 2)] [psobject] $InputObject,
        [Parameter(Mandatory, ParameterSetName = 'Class')] [ValidatePattern('^\w+\z')] [string] $Class,
        [Parameter(ParameterSetName = 'Class')] [Alias('NS')] [string] $Namespace = 'root/cimv2',
        [Parameter(ParameterSetName = 'Class')] [Alias('Cn')] [psobject[]] $ComputerName, [pscredential] $Credential,
        [string] $Authentication, [string] $Impersonation, [switch] $EnableAllPrivileges)
    process {
        $find = { param([object] $node) Find-OnlyInstance $node $Namespace $Class $Name }
        foreach ($instance in $Class ? (Invoke-OnComputer $PSCmdlet $find) : $InputObject) {
            Invoke-Step $PSCmdlet {
                $source = Get-Source $instance
                $methods = Get-WmiMethodTable (Get-Origin $source.Node).Connection $source.Class
                if (Confirm-Change $PSCmdlet $source.Path) {
                    Invoke-WmiObjectMethod $instance $Name @($methods[$Name] | Sort-Object) $ArgumentList
                }
            } $instance
        }
    }
}

function New-WmiObjectMethod([hashtable] $Connection, [string] $Class) {
    foreach ($name in $WmiObjectMethods.Keys) { [psscriptmethod]::new($name, $WmiObjectMethods[$name]) }
    foreach ($method in (Get-WmiMethodTable $Connection $Class).GetEnumerator()) {
        if ("$($method.Key) $($method.Value)" -notmatch '^[\w ]+\z') { continue }  # The names become code.
        $call = [scriptblock]::Create("Invoke-WmiObjectMethod `$this $($method.Key) (-split '$($method.Value)') `$args")
        [psscriptmethod]::new($method.Key, $ExecutionContext.SessionState.Module.NewBoundScriptBlock($call))
    }
}

function ConvertTo-WmiObject([psobject] $Instance) {
    $source = Get-Source $Instance
    foreach ($one in @($Instance.PSObject.Properties)) {
        $target = $null
        if ($one.Value -is [datetime]) { $one.Value = ConvertTo-DmtfTime $one.Value }
        elseif ($one.Value -is [Management.Automation.PSCustomObject] -and
            $Sources.TryGetValue($one.Value, [ref] $target)) {
            $one.Value = Add-Member -InputObject $target.Path -NotePropertyMembers $target['Keys'] -PassThru
        }
    }
    $space, $relative = $source.Namespace.Replace('/', '\'), ($source.Path -replace '^[^=]*:')
    $system = [ordered] @{
        __CLASS = $source.Class; __SERVER = $source.Node.Name; __NAMESPACE = $space; __RELPATH = $relative
        __PATH = "\\$($source.Node)\${space}:$relative"
    }
    Add-Member -InputObject $Instance -NotePropertyMembers $system -Force
    $connection = (Get-Origin $source.Node).Connection
    $connection.Members[$source.Class] ??= New-WmiObjectMethod $connection $source.Class
    foreach ($method in $connection.Members[$source.Class]) { $Instance.PSObject.Methods.Add($method) }
    $Instance
}

# For the type [wmi]: makes $Object the instance that has this path. With an empty path, it only converts times.
function Initialize-WmiObject([object] $Object, [string] $Path) {
    $members = $Object.PSObject.Members
    if (-not $Path) {
        foreach ($name in 'ConvertToDateTime', 'ConvertFromDateTime') {
            $members.Add([psscriptmethod]::new($name, $WmiObjectMethods[$name]))
        }
        return
    }
    $pattern = '^(?:\\\\([^\\]+)\\)?(?:([\w\\/]+):)?(\w+)(?:=@|((?:[.,](\w+)=("(?:\\.|[^"\\])*"|''[^'']*''|\d+))+))\z'
    $parts = [regex]::Match($Path, $pattern).Groups
    if (-not $parts[0].Success) {
        throw "'$Path' is not the path of an instance, such as Win32_Service.Name=`"WinRM`"."
    }
    $keys = @{}
    for ($index = 0; $index -lt $parts[5].Captures.Count; $index++) {
        $keys[$parts[5].Captures[$index].Value] =
            $parts[6].Captures[$index].Value -replace '^(["''])(.*)\1\z', '$2' -replace '\\([\\"])', '$1'
    }
    $found = Find-Instance @{
        Node = Find-Computer ($parts[1].Success ? $parts[1].Value : '.'); Class = $parts[3].Value; Keys = $keys
        Namespace = $parts[2].Success ? $parts[2].Value : 'root/cimv2'
    }
    if (-not $found) { throw "There is no instance '$Path'." }
    $instance = ConvertTo-WmiObject @($found)[0]
    foreach ($member in $instance.PSObject.Members.Where({ $_.MemberType -in 'NoteProperty', 'ScriptMethod' })) {
        $members.Add($member)
    }
    $Sources.Add($Object, (Get-Source $instance))
}
