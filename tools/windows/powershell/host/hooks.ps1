# Two ways to extend what PowerShell has built in: a hook before a command, and a member of a type.
using namespace System.Linq.Expressions
using namespace System.Management.Automation

$Hooks = [Collections.Generic.Dictionary[string, scriptblock[]]]::new([StringComparer]::OrdinalIgnoreCase)
$ExtendedTypes = [Collections.Generic.List[Runspaces.TypeData]]::new()
# A job stands for Windows PowerShell, so it meets this requirement.
$DesktopRequirement = '(?<![^\r\n])([ \t]*#requires .*-PSEdition[ \t''"]+)Desktop'

# $Block gets the CommandLookupEventArgs each time that one of the commands is about to run. An extension such as .htm
# stands for all such files.
function Add-CommandHook([scriptblock] $Block, [string[]] $Commands) {
    foreach ($command in $Commands) { $Hooks[$command] += , $Block }
}

# For a hook: returns the text of the script's statement that has the command.
function Get-CallingStatement {
    $frames = @([runspace]::DefaultRunspace.Debugger.GetCallStack())
    $frames.Where({ $_.ScriptName -notlike "$PSScriptRoot/*" }, 'First')[0].Position.Text
}

# PowerShell copies the getters, so they can call only exported functions.
function Add-TypeProperty([string] $Type, [hashtable] $Getters, [switch] $Hidden) {
    $data = [Runspaces.TypeData]::new($Type)
    foreach ($name in $Getters.Keys) {
        $data.Members[$name] = [Runspaces.ScriptPropertyData]::new($name, $Getters[$name])
        $data.Members[$name].IsHidden = $Hidden
    }
    $ExtendedTypes.Add($data)
}

function Add-TypeMethod([string] $Type, [hashtable] $Methods) {
    $data = [Runspaces.TypeData]::new($Type)
    foreach ($name in $Methods.Keys) {
        $data.Members[$name] = [Runspaces.ScriptMethodData]::new($name, $Methods[$name])
    }
    $ExtendedTypes.Add($data)
}

# $PSScriptRoot is the path of a script up to its last slash, so the script gets a Windows folder before it is parsed.
function Set-ScriptFolder([ExternalScriptInfo] $Script) {
    if (-not $Script.get_Path().StartsWith("$HOME/", 'Ordinal')) { return }
    $folder = ConvertTo-WindowsPath ([IO.Path]::GetDirectoryName($Script.get_Path()))
    $null = $Script.ScriptContents  # This reads the file.
    if ($Script.ScriptContents -match $DesktopRequirement) {
        [ExternalScriptInfo].GetField('_scriptContents', [Reflection.BindingFlags] 'NonPublic, Instance').SetValue(
            $Script, [string] ($Script.ScriptContents -replace $DesktopRequirement, '$1Core'))
    }
    $field = [ExternalScriptInfo].GetField('_path', [Reflection.BindingFlags] 'NonPublic, Instance')
    $field.SetValue($Script, "$folder/$([IO.Path]::GetFileName($Script.get_Path()))")
}

# PowerShell calls a handler for every command, so its condition is compiled.
function New-LookupHandler([ParameterExpression] $Lookup, [Expression] $Condition,
    [Action[CommandLookupEventArgs]] $Run) {
    $body = [Expression]::IfThen($Condition, [Expression]::Invoke([Expression]::Constant($Run), [Expression[]] $Lookup))
    $parameters = [ParameterExpression[]] ([Expression]::Parameter([object]), $Lookup)
    [Expression]::Lambda([EventHandler[CommandLookupEventArgs]], $body, $parameters).Compile()
}

function Enable-Hook {
    Update-TypeData -TypeData $ExtendedTypes -Force
    $lookup = [Expression]::Parameter([CommandLookupEventArgs])
    $name = [Expression]::Property($lookup, 'CommandName')
    $getExtension = [object].Assembly.GetType('System.IO.Path').GetMethod('GetExtension', [type[]] [string])
    $tests = foreach ($key in $name, [Expression]::Call($getExtension, [Expression[]] $name)) {
        [Expression]::Call(
            [Expression]::Constant($Hooks), $Hooks.GetType().GetMethod('ContainsKey'), [Expression[]] $key)
    }
    $hasHook = [Expression]::OrElse($tests[0], $tests[1])
    $ExecutionContext.InvokeCommand.PreCommandLookupAction = New-LookupHandler $lookup $hasHook {
        param([CommandLookupEventArgs] $request)
        foreach ($hook in $Hooks[$request.CommandName] ?? $Hooks[[IO.Path]::GetExtension($request.CommandName)]) {
            & $hook $request
        }
    }
    $isScript = [Expression]::TypeIs([Expression]::Property($lookup, 'Command'), [ExternalScriptInfo])
    $ExecutionContext.InvokeCommand.PostCommandLookupAction = New-LookupHandler $lookup $isScript {
        param([CommandLookupEventArgs] $request)
        Set-ScriptFolder $request.Command
    }
}
