# Replaces static classes of .NET by copies that behave as on Windows. Each method of a copy calls the original.
#
# On Linux, .NET takes a backslash for a letter and C: for a folder, so the methods that take a path translate it first.
# A method that would describe the Linux machine runs a script block instead.
using namespace System.Reflection
using namespace System.Reflection.Emit
param([Collections.IDictionary] $TypeNames)

$replace = [regex].GetMethod('Replace', [type[]] ([string], [string], [string]))
$module = [AssemblyBuilder]::DefineDynamicAssembly([AssemblyName]::new('Failsim.Windows'), 'Run').
    DefineDynamicModule('Windows')

# Ends the exception block. The caller gets the exception that the script block has thrown, without PowerShell's
# wrapper.
function Add-OverrideCall([ILGenerator] $Code, [MethodInfo] $Invoke) {
    $result = $Invoke.ReturnType -eq [void] ? $null : $Code.DeclareLocal($Invoke.ReturnType)
    $Code.Emit([OpCodes]::Callvirt, $Invoke)
    if ($result) { $Code.Emit([OpCodes]::Stloc, $result) }
    $Code.BeginCatchBlock([Management.Automation.RuntimeException])
    $Code.Emit([OpCodes]::Callvirt, [Exception].GetMethod('GetBaseException'))
    $Code.Emit([OpCodes]::Throw)
    $Code.EndExceptionBlock()
    if ($result) { $Code.Emit([OpCodes]::Ldloc, $result) }
}

# $Translating matches the names of the methods that translate paths. $Overrides maps names of methods to their blocks.
function Add-Facade([type] $Original, [string] $Translating, [hashtable] $Overrides = @{}) {
    $builder = $module.DefineType("Failsim.Windows.$($Original.Name)", 'Public, Abstract, Sealed')
    $values, $accessors = @{}, @{}
    foreach ($method in $Original.GetMethods('Public, Static')) {
        if ($method.IsGenericMethod) { continue }  # Those of Marshal have overloads that take a type.
        $name, $parameters = $method.Name, $method.GetParameters()
        $types = [type[]] @(foreach ($parameter in $parameters) { $parameter.ParameterType })
        $attributes = $method.IsSpecialName ? 'Public, Static, SpecialName' : 'Public, Static'
        $copy = $builder.DefineMethod($name, $attributes, $method.ReturnType, $types)
        $accessors[$name], $code, $block = $copy, $copy.GetILGenerator(), $Overrides[$name]
        if ($block -and $types.Where({ $_.IsByRefLike })) { $block = $null }  # A script block cannot take a span.
        if ($block) {
            $delegate = [Linq.Expressions.Expression]::GetDelegateType($types + $method.ReturnType)
            $field = $builder.DefineField("override$($values.Count)", $delegate, 'Private, Static')
            $values[$field.Name] = $block.Ast.GetScriptBlock() -as $delegate  # The copy runs in its caller's session.
            $null = $code.BeginExceptionBlock()
            $code.Emit([OpCodes]::Ldsfld, $field)
        }
        foreach ($parameter in $parameters) {
            $declared = $copy.DefineParameter($parameter.Position + 1, 'None', $parameter.Name)
            if ($parameter.IsDefined([ParamArrayAttribute], $false)) {
                $declared.SetCustomAttribute(
                    [CustomAttributeBuilder]::new([ParamArrayAttribute].GetConstructors()[0], @()))
            }
            $code.Emit([OpCodes]::Ldarg_S, [byte] $parameter.Position)
            if ($block -or $name -notlike $Translating -or $parameter.ParameterType -ne [string] -or
                $parameter.Name -notmatch '^path$|(File|Dir|Directory)Name$') { continue }
            foreach ($pair in [Failsim.Paths]::Replacements) {
                foreach ($text in $pair) { $code.Emit([OpCodes]::Ldstr, [string] $text) }
                $code.Emit([OpCodes]::Call, $replace)
            }
        }
        if ($block) { Add-OverrideCall $code $delegate.GetMethod('Invoke') }
        else { $code.Emit([OpCodes]::Call, $method) }
        $code.Emit([OpCodes]::Ret)
    }
    foreach ($property in $Original.GetProperties('Public, Static')) {
        $copy = $builder.DefineProperty($property.Name, 'None', 'Standard', $property.PropertyType, [type[]] @())
        $copy.SetGetMethod($accessors["get_$($property.Name)"])
        if ($setter = $accessors["set_$($property.Name)"]) { $copy.SetSetMethod($setter) }
    }
    foreach ($field in $Original.GetFields('Public, Static')) {
        $null = $builder.DefineField($field.Name, $field.FieldType, 'Public, Static')
        $values[$field.Name] = $field.GetValue($null)
    }
    $type = $builder.CreateType()
    foreach ($name in $values.Keys) {
        $type.GetField($name, 'Public, NonPublic, Static').SetValue($null, $values[$name])
    }
    $TypeNames[$Original.FullName] = $type
}

# The originals are not named in brackets, because PowerShell would remember them under those names.
$core = [object].Assembly
Add-Facade $core.GetType('System.IO.File') *
$listings = @{}
foreach ($entries in 'Files', 'Directories', 'FileSystemEntries') {
    $list = [scriptblock]::Create(", [Failsim.Paths]::List('Get$entries', `$args)")
    $listings["Get$entries"] = $listings["Enumerate$entries"] = $list
}
Add-Facade $core.GetType('System.IO.Directory') * $listings
Add-Facade ([Assembly]::Load('System.IO.Compression.ZipFile').GetType('System.IO.Compression.ZipFile')) *
Add-Facade $core.GetType('System.IO.Path') '[GI]*' @{
    Combine          = {
        $parts = $args  # The overloads take several strings, or one array.
        [Failsim.Paths]::Combine($parts.Count -eq 1 ? $parts[0] : $parts)
    }
    GetDirectoryName = { param([object] $path) [Failsim.Paths]::Call('GetDirectoryName', $path) }
    GetFullPath      = {
        param([object] $path)  # A base path may follow.
        [Failsim.Paths]::Call('GetFullPath', [Failsim.Paths]::Combine($args + $path))
    }
    GetPathRoot      = { param([object] $path) [Failsim.Paths]::Call('GetPathRoot', $path) }
}
Add-Facade $core.GetType('System.Environment') -Overrides @{
    get_MachineName     = { $env:COMPUTERNAME }
    get_UserDomainName  = { $env:COMPUTERNAME }
    get_SystemDirectory = { "$env:SystemRoot\System32" }
    get_OSVersion       = { [OperatingSystem]::new('Win32NT', "$((Get-HostFact Win32_OperatingSystem).Version).0") }
    get_ProcessorCount  = { (Get-HostFact Win32_ComputerSystem).NumberOfLogicalProcessors }
    GetFolderPath       = { param([object] $folder) Get-SpecialFolder $folder }
    Exit                = {
        param([int] $code)
        if ([AppDomain]::CurrentDomain.GetData('Failsim.ScriptHost')) { windows\Exit-Script $code }
        [Failsim.EnvironmentVariable]::Original::Exit($code)
    }

    # The user and the machine have the variables of the process.
    GetEnvironmentVariable = {
        param([object] $name)
        [Failsim.EnvironmentVariable]::new($name).Value ?? [NullString]::Value
    }
    SetEnvironmentVariable = {
        param([object] $name, [object] $value, [object] $target = 'Process')
        if ($target -ne 'Process') { throw [NotSupportedException] 'Only the variables of the process can be set.' }
        [Failsim.EnvironmentVariable]::new($name).Set($value)
    }
}
Add-Facade ([ConsoleColor].Assembly.GetType('System.Console')) -Overrides @{
    OpenStandardInput = { [AppDomain]::CurrentDomain.GetData('Failsim.Stdin') }
    ReadLine          = { $env:FAILSIM_SWEEP ? $Host.UI.ReadLine() : [Console]::In.ReadLine() ?? [NullString]::Value }
    ReadKey           = {
        $key = $Host.UI.RawUI.ReadKey()
        [ConsoleKeyInfo]::new(
            $key.Character, [enum]::ToObject([ConsoleKey], $key.VirtualKeyCode), $false, $false, $false)
    }
    # The original would replace the input of the job by that of the process.
    set_InputEncoding = {
        param([object] $encoding)
        $stream = [AppDomain]::CurrentDomain.GetData('Failsim.Stdin') ?? [IO.Stream]::Null
        [ConsoleColor].Assembly.GetType('System.Console')::SetIn([IO.StreamReader]::new($stream, $encoding))
    }
}
$lookUp = { param([object] $nameOrAddress) Resolve-HostEntry "$nameOrAddress" }
Add-Facade ([Net.IPHostEntry].Assembly.GetType('System.Net.Dns')) -Overrides @{
    GetHostName = { $env:COMPUTERNAME }
    GetHostAddresses = { param([object] $nameOrAddress) (Resolve-HostEntry "$nameOrAddress").AddressList }
    GetHostEntry = $lookUp; GetHostByName = $lookUp; GetHostByAddress = $lookUp; Resolve = $lookUp
}
Add-Facade $core.GetType('System.Runtime.InteropServices.Marshal') -Overrides @{
    ReleaseComObject = { 0 }; FinalReleaseComObject = { 0 }
    # On Linux, the original would read UTF-8.
    PtrToStringAuto  = { [Runtime.InteropServices.Marshal]::PtrToStringUni.Invoke($args) }
}

[NoRunspaceAffinity()]
class ManagementDateTimeConverter {
    static [datetime] ToDateTime([string] $text) { return ConvertFrom-DmtfTime $text }
    static [string] ToDmtfDateTime([datetime] $time) { return ConvertTo-DmtfTime $time }
}

[NoRunspaceAffinity()]
class ManagementObject {
    ManagementObject([string] $path) {
        & (Get-Module Failsim -All)[0] {
            param([object] $instance, [string] $path)
            Initialize-WmiObject $instance $path
        } $this $path
    }
}

[NoRunspaceAffinity()]
class JobEventLog {
    static [bool] Exists([string] $log) { return $log -in (Failsim\Get-EventLog -List).Log }
    static [bool] SourceExists([string] $source) { return [JobEventLog]::LogNameFromSourceName($source, '.') }
    static [string] LogNameFromSourceName([string] $source, [string] $computer) {
        return & (Get-Module Failsim -All)[0] {
            param([string] $source, [string] $computer)
            (Find-EventSource (Find-Computer $computer) $source)?.log
        } $source $computer
    }
    static [void] CreateEventSource([string] $source, [string] $log) {
        Failsim\New-EventLog $log $source -ErrorAction Stop
    }
}

# Ansible compiles its C# against the assembly of the type that has this name.
[JobEventLog].PSObject.Properties.Add(
    [psnoteproperty]::new('Assembly', [Assembly]::Load('System.Diagnostics.EventLog')))
$TypeNames['System.Diagnostics.EventLog'] = [JobEventLog]
$TypeNames['System.Management.ManagementDateTimeConverter'] = [ManagementDateTimeConverter]
$TypeNames['wmi'] = [ManagementObject]
