# The disk of remote scripts: C:\ is a folder in $HOME, for cmdlets (windows.psm1) and for .NET.
#
# On Linux .NET takes a backslash for a letter and C: for a folder, and uploads go through it. So scripts get
# copies of three classes, whose methods translate a path and call the original.
using namespace System.Reflection
using namespace System.Reflection.Emit
param([Collections.IDictionary] $TypeNames)

$root = "$HOME/C"
$env:FAILSIM_DRIVE = $root
$env:TEMP = $env:TMP = "$root/Windows/Temp"
$env:SystemDrive, $env:SystemRoot, $env:windir, $env:USERPROFILE = 'C:', 'C:\Windows', 'C:\Windows', $HOME

$replace = [regex].GetMethod('Replace', [type[]] ([string], [string], [string]))
$replacements = ('\\', '/'), ('^[Cc]:', $root.Replace('$', '$$'))
$module = [AssemblyBuilder]::DefineDynamicAssembly([AssemblyName]::new('Failsim.Disk'), 'Run').DefineDynamicModule('Disk')

function New-TranslatingType([type] $Original, [string] $Translating) {
    $builder = $module.DefineType("Failsim.Disk.$($Original.Name)", 'Public, Abstract, Sealed')
    foreach ($method in $Original.GetMethods('Public, Static')) {
        $parameters = $method.GetParameters()
        $types = [type[]] @(foreach ($parameter in $parameters) { $parameter.ParameterType })
        $copy = $builder.DefineMethod($method.Name, 'Public, Static', $method.ReturnType, $types)
        $code = $copy.GetILGenerator()
        foreach ($parameter in $parameters) {
            $declared = $copy.DefineParameter($parameter.Position + 1, 'None', $parameter.Name)
            if ($parameter.IsDefined([ParamArrayAttribute], $false)) {
                $declared.SetCustomAttribute([CustomAttributeBuilder]::new([ParamArrayAttribute].GetConstructors()[0], @()))
            }
            $code.Emit([OpCodes]::Ldarg_S, [byte] $parameter.Position)
            if ($method.Name -notlike $Translating -or $parameter.ParameterType -ne [string] -or
                $parameter.Name -notmatch '^path$|(File|Dir)Name$') { continue }
            foreach ($pair in $replacements) {
                foreach ($text in $pair) { $code.Emit([OpCodes]::Ldstr, [string] $text) }
                $code.Emit([OpCodes]::Call, $replace)
            }
        }
        $code.Emit([OpCodes]::Call, $method)
        $code.Emit([OpCodes]::Ret)
    }
    $fields = $Original.GetFields('Public, Static')
    foreach ($field in $fields) { $null = $builder.DefineField($field.Name, $field.FieldType, 'Public, Static') }
    $type = $builder.CreateType()
    foreach ($field in $fields) { $type.GetField($field.Name).SetValue($null, $field.GetValue($null)) }
    $type
}

foreach ($class in @{ File = '*'; Directory = '*'; Path = 'Get*' }.GetEnumerator()) {
    $original = [object].Assembly.GetType("System.IO.$($class.Key)")
    $TypeNames[$original.FullName] = New-TranslatingType $original $class.Value
}
