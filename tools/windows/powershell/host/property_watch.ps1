# Counts each property that a script reads from a WMI instance although the instance lacks it.
#
# PowerShell has no hook for a missing member of a PSCustomObject. But it hashes every name that it looks up, so the
# table of the instance's members gets a comparer that observes them. The instance behaves as before.
using namespace System.Collections
using namespace System.Collections.Generic
using namespace System.Linq.Expressions
param([IDictionary] $TypeNames)

[NoRunspaceAffinity()]
class PropertyWatch {
    # PowerShell itself provides these names, or looks for them on every object.
    static [string[]] $Intrinsic = 'Count', 'Length', 'PSStandardMembers', 'PSShowComputerName', 'RunspaceId',
        'CimClass', 'CimSystemProperties', 'PSObject', 'PSBase', 'PSAdapted', 'PSExtended', 'PSTypeNames'
    # Parameter binding and default formatting also probe for names, so a lookup counts only from these callers.
    static [regex] $Reader = '\A(?>(?s:.*?)Hashtable\..*\n(\s*at \S*(Collection|Adapter\.).*\n)*)\s*at \S*' +
        '(GetAdaptedValue|(Where|ForEach)ObjectCommand|EnumerableOps|PSPropertyExpression(?!.*\n.*GetDisplayName))'
    static [int] $MostProbes = 8  # A stack trace is slow, so a name that is only probed is soon ignored.
    static [Func[string, string, bool]] $AreEqual
    static [Func[psobject, object]] $MembersOf
    static [Func[HashSet[string], Action[string], Func[string, int]]] $NewHash

    [string] $Class
    [HashSet[string]] $Known  # A lookup of one of these names runs only compiled code.
    [hashtable] $Probes = @{}
    [IEqualityComparer] $Comparer

    # One watch serves the instances of one class that one query has returned.
    PropertyWatch([string] $class, [string[]] $existing) {
        $this.Class = $class
        $this.Known = [HashSet[string]]::new($existing, [StringComparer]::OrdinalIgnoreCase)
        $this.Known.UnionWith([PropertyWatch]::Intrinsic)
        $notice = [Delegate]::CreateDelegate([Action[string]], $this, 'Notice')
        $hash = [PropertyWatch]::NewHash.Invoke($this.Known, $notice)
        $this.Comparer = [EqualityComparer[string]]::Create([PropertyWatch]::AreEqual, $hash)
    }

    [void] Watch([psobject] $instance) {
        $hidden = [Reflection.BindingFlags] 'NonPublic, Instance'
        $members = [PropertyWatch]::MembersOf.Invoke($instance)
        $ordered = $members.GetType().GetField('_members', $hidden).GetValue($members)
        $table = [Specialized.OrderedDictionary].GetField('_objectsTable', $hidden).GetValue($ordered)
        [hashtable].GetField('_keycomparer', $hidden).SetValue($table, $this.Comparer)
    }

    [void] Notice([string] $name) {
        $nearest = [Linq.Enumerable]::Take([Diagnostics.StackTrace]::new().GetFrames(), 32)
        $callers = [Diagnostics.StackTrace]::new($nearest).ToString()
        $isRead = [PropertyWatch]::Reader.IsMatch($callers)
        if ($isRead) { [AppDomain]::CurrentDomain.GetData('Failsim.Asked')["property $($this.Class).$name"] = $false }
        [Threading.Monitor]::Enter($this)
        try {
            $isAdded = $callers.Contains('Collection`1.Add')
            if ($isRead -or $isAdded -or ++$this.Probes[$name] -eq [PropertyWatch]::MostProbes) {
                $this.Known.Add($name)
            }
        }
        finally { [Threading.Monitor]::Exit($this) }
    }
}

$ignoringCase = [StringComparer]::OrdinalIgnoreCase
[PropertyWatch]::AreEqual = [Delegate]::CreateDelegate([Func[string, string, bool]], $ignoringCase, 'Equals')
[PropertyWatch]::MembersOf =
    [psobject].GetMethod('get_InstanceMembers', [Reflection.BindingFlags] 'NonPublic, Instance').
    CreateDelegate([Func[psobject, object]])

# (known, notice) => name => { if (!known.Contains(name)) notice(name); return ignoringCase.GetHashCode(name); }
$known, $notice, $name =
    foreach ($type in [HashSet[string]], [Action[string]], [string]) { [Expression]::Parameter($type) }
$isKnown = [Expression]::Call($known, [HashSet[string]].GetMethod('Contains'), [Expression[]] $name)
$getHash = [StringComparer].GetMethod('GetHashCode', [type[]] [string])
$body = [Expression]::Block(
    [Expression]::IfThen([Expression]::Not($isKnown), [Expression]::Invoke($notice, [Expression[]] $name)),
    [Expression]::Call([Expression]::Constant($ignoringCase, [StringComparer]), $getHash, [Expression[]] $name))
$hash = [Expression]::Lambda($body, [ParameterExpression[]] $name)
[PropertyWatch]::NewHash = [Expression]::Lambda($hash, [ParameterExpression[]] ($known, $notice)).Compile()

$TypeNames['Failsim.PropertyWatch'] = [PropertyWatch]
