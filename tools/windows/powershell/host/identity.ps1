# Scripts ask first whether they run as an administrator, with classes that throw on Linux. The answer is yes:
# what an account may do is decided by the gateway.
param([Collections.IDictionary] $TypeNames)

# Only well-known accounts can be translated.
[NoRunspaceAffinity()]
class JobAccountReference {
    hidden static [Collections.IDictionary] $Names = [ordered] @{
        'S-1-1-0' = 'Everyone'; 'S-1-5-11' = 'NT AUTHORITY\Authenticated Users'
        'S-1-5-32-544' = 'BUILTIN\Administrators'; 'S-1-5-32-545' = 'BUILTIN\Users'
        'S-1-16-12288' = 'Mandatory Label\High Mandatory Level'; 'S-1-5-18' = 'NT AUTHORITY\SYSTEM'
        'S-1-5-19' = 'NT AUTHORITY\LOCAL SERVICE'; 'S-1-5-20' = 'NT AUTHORITY\NETWORK SERVICE'
    }
    [string] $Value
    JobAccountReference([string] $value) { $this.Value = $value }
    [string] ToString() { return $this.Value }
    [bool] Equals([object] $other) { return $this.Value -eq "$other" }
    [int] GetHashCode() { return $this.Value.ToUpperInvariant().GetHashCode() }

    [object] Translate([type] $type) {
        if ($this -is $type) { return $this }
        foreach ($entry in [JobAccountReference]::Names.GetEnumerator()) {
            if ($this.Value -in $entry.Key, $entry.Value, $entry.Value.Split('\')[-1]) {
                return $type::new($type -eq [JobAccount] ? $entry.Value : $entry.Key)
            }
        }
        throw [SystemException] "The account '$this' cannot be translated, because it is not simulated."
    }
}

[NoRunspaceAffinity()]
class JobAccount : JobAccountReference {
    JobAccount([string] $name) : base($name) { }
    JobAccount([string] $domain, [string] $name) : base("$domain\$name".TrimStart('\')) { }
}

[NoRunspaceAffinity()]
class JobIdentity {
    hidden static [string[]] $GroupIds = 'S-1-1-0', 'S-1-5-11', 'S-1-5-32-544', 'S-1-5-32-545', 'S-1-16-12288'
    [object[]] $Groups =
        ([JobIdentity]::GroupIds -notlike 'S-1-16-*') -as 'System.Security.Principal.SecurityIdentifier[]'
    [bool] $IsAuthenticated = $true
    [bool] $IsSystem = $false
    [string] $Name = "$env:COMPUTERNAME\$env:USERNAME"
    static [JobIdentity] GetCurrent() { return [JobIdentity]::new() }
}

[NoRunspaceAffinity()]
class JobPrincipal {
    [JobIdentity] $Identity
    JobPrincipal([JobIdentity] $identity) { $this.Identity = $identity }
    [bool] IsInRole([object] $role) {
        return "$role" -match '^((BUILTIN\\)?(Administrator|User)s?|(S-1-5-32-)?54[45])$'
    }
}

# Scripts tell a name from a SID by catching ArgumentException. A class of PowerShell would wrap that exception, so this
# constructor is emitted.
$sid = [Reflection.Emit.AssemblyBuilder]::DefineDynamicAssembly(
    [Reflection.AssemblyName]::new('FailsimIdentity'), 'RunAndCollect').
    DefineDynamicModule('FailsimIdentity').DefineType('JobSid', 'Public', [JobAccountReference])
$code, $op = $sid.DefineConstructor('Public', 'Standard', [type[]] [string]).GetILGenerator(), [Reflection.Emit.OpCodes]
$valid = $code.DefineLabel()
$code.Emit($op::Ldarg_1)
$code.Emit($op::Ldstr, '^[Ss]-1(-\d+)+\z')
$code.Emit($op::Call, [regex].GetMethod('IsMatch', [type[]] ([string], [string])))
$code.Emit($op::Brtrue, $valid)
$code.ThrowException([ArgumentException])
$code.MarkLabel($valid)
$code.Emit($op::Ldarg_0)
$code.Emit($op::Ldarg_1)
$code.Emit($op::Call, [JobAccountReference].GetConstructor([type[]] [string]))
$code.Emit($op::Ret)

$TypeNames['System.Security.Principal.NTAccount'] = [JobAccount]
$TypeNames['System.Security.Principal.SecurityIdentifier'] = $sid.CreateType()
$TypeNames['System.Security.Principal.WindowsIdentity'] = [JobIdentity]
$TypeNames['System.Security.Principal.WindowsPrincipal'] = [JobPrincipal]
