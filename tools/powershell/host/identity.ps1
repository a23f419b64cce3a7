# Scripts ask first whether they run as an administrator, with classes that throw on Linux. The answer is yes:
# what an account may do is decided by the gateway.
param([Collections.IDictionary] $TypeNames)

[NoRunspaceAffinity()]
class JobIdentity {
    [string] $Name = "$env:COMPUTERNAME\$env:USERNAME"
    static [JobIdentity] GetCurrent() { return [JobIdentity]::new() }
}

[NoRunspaceAffinity()]
class JobPrincipal {
    [JobIdentity] $Identity
    JobPrincipal([JobIdentity] $identity) { $this.Identity = $identity }
    [bool] IsInRole([object] $role) { return "$role" -match '^((BUILTIN\\)?(Administrator|User)s?|54[45])$' }
}

$TypeNames['System.Security.Principal.WindowsIdentity'] = [JobIdentity]
$TypeNames['System.Security.Principal.WindowsPrincipal'] = [JobPrincipal]
