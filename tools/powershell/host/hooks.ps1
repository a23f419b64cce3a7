# Two ways to extend what PowerShell has built in: a hook before a command, and a member of a type.
using namespace System.Linq.Expressions
using namespace System.Management.Automation

$Hooks = [Collections.Generic.Dictionary[string, scriptblock[]]]::new([StringComparer]::OrdinalIgnoreCase)
$ExtendedTypes = [Collections.Generic.List[Runspaces.TypeData]]::new()

# $Block gets the CommandLookupEventArgs each time that one of the commands is about to run. An extension such as .htm
# stands for all such files.
function Add-CommandHook([scriptblock] $Block, [string[]] $Commands) { foreach ($command in $Commands) { $Hooks[$command] += , $Block } }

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
    foreach ($name in $Methods.Keys) { $data.Members[$name] = [Runspaces.ScriptMethodData]::new($name, $Methods[$name]) }
    $ExtendedTypes.Add($data)
}

# PowerShell calls the handler for every command, so the test of the name is compiled.
function Enable-Hook {
    Update-TypeData -TypeData $ExtendedTypes -Force
    $source, $lookup = [Expression]::Parameter([object]), [Expression]::Parameter([CommandLookupEventArgs])
    $name, $getExtension = [Expression]::Property($lookup, 'CommandName'), [object].Assembly.GetType('System.IO.Path').GetMethod('GetExtension', [type[]] [string])
    $tests = foreach ($key in $name, [Expression]::Call($getExtension, [Expression[]] $name)) {
        [Expression]::Call([Expression]::Constant($Hooks), $Hooks.GetType().GetMethod('ContainsKey'), [Expression[]] $key)
    }
    $isHooked = [Expression]::OrElse($tests[0], $tests[1])
    $run = [Action[CommandLookupEventArgs]] {
        foreach ($hook in $Hooks[$args[0].CommandName] ?? $Hooks[[IO.Path]::GetExtension($args[0].CommandName)]) { & $hook $args[0] }
    }
    $body = [Expression]::IfThen($isHooked, [Expression]::Invoke([Expression]::Constant($run), [Expression[]] $lookup))
    $ExecutionContext.InvokeCommand.PreCommandLookupAction =
        [Expression]::Lambda([EventHandler[CommandLookupEventArgs]], $body, [ParameterExpression[]] ($source, $lookup)).Compile()
}
