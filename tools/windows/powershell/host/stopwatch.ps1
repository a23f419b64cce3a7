# Replaces Stopwatch by a subclass whose ticks last 100 ns, as on Windows. On Linux, they last 1 ns.
using namespace System.Reflection
using namespace System.Reflection.Emit
param([Collections.IDictionary] $TypeNames)

# The original is not named in brackets, because PowerShell would remember it under that name.
$original = [object].Assembly.GetType('System.Diagnostics.Stopwatch')
$frequency = [timespan]::TicksPerSecond
$builder = [AssemblyBuilder]::DefineDynamicAssembly([AssemblyName]::new('Failsim.Stopwatch'), 'Run').
    DefineDynamicModule('Stopwatch').DefineType('Failsim.Windows.Stopwatch', 'Public', $original)
$constructor = $builder.DefineDefaultConstructor('Public')

# Hides a method by one that converts its arguments and its result.
foreach ($method in $original.GetMethods() | Where-Object Name -In GetTimestamp, GetElapsedTime, get_ElapsedTicks) {
    $types = [type[]] @(foreach ($parameter in $method.GetParameters()) { $parameter.ParameterType })
    $copy = $builder.DefineMethod($method.Name, $method.Attributes, $method.ReturnType, $types)
    $code = $copy.GetILGenerator()
    if (-not $method.IsStatic) { $code.Emit([OpCodes]::Ldarg_0) }
    foreach ($parameter in $method.GetParameters()) {
        $code.Emit([OpCodes]::Ldarg_S, [byte] $parameter.Position)
        $code.Emit([OpCodes]::Ldc_I8, [long] ($original::Frequency / $frequency))
        $code.Emit([OpCodes]::Mul)
    }
    $code.Emit([OpCodes]::Call, $method)
    if ($method.ReturnType -eq [long]) {
        $code.Emit([OpCodes]::Ldc_I8, [long] ($original::Frequency / $frequency))
        $code.Emit([OpCodes]::Div)
    }
    $code.Emit([OpCodes]::Ret)
    if (-not $method.IsStatic) { $builder.DefineProperty('ElapsedTicks', 'None', [long], $null).SetGetMethod($copy) }
}

$code = $builder.DefineMethod('StartNew', 'Public, Static, HideBySig', $original, $null).GetILGenerator()
$code.Emit([OpCodes]::Newobj, $constructor)
$code.Emit([OpCodes]::Dup)
$code.Emit([OpCodes]::Call, $original.GetMethod('Start'))
$code.Emit([OpCodes]::Ret)
$builder.DefineField('Frequency', [long], 'Public, Static, Literal').SetConstant($frequency)

$TypeNames[$original.FullName] = $builder.CreateType()
