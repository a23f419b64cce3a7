# A runspace that a script opens itself gets this module, too, before its first command runs.

$ShellRunspace = [powershell].GetField('_rsConnection', [Reflection.BindingFlags] 'NonPublic, Instance')

# The property Runspace would open a runspace, which is wasted if the script assigns another one before it starts the
# shell.
function Initialize-Runspace([powershell] $Shell, [switch] $IsStarting) {
    $runspace = $ShellRunspace.GetValue($Shell) ?? ($IsStarting ? $Shell.Runspace : $null)
    if ($runspace -isnot [runspace] -or $runspace.RunspaceIsRemote -or
        $runspace.RunspaceAvailability -ne 'Available' -or
        $runspace.InitialSessionState.LanguageMode -ne 'FullLanguage' -or
        $runspace.SessionStateProxy.InvokeCommand.PreCommandLookupAction) { return }
    $imports = "$PSScriptRoot/../Hyper-V", "$PSScriptRoot/windows.psm1"
    $null = Invoke-InRunspace $runspace 'Import-Module $args -ErrorAction Stop; windows\Import-Mock' $imports
}

# Invoke is left as it is, because a script method would wrap its exceptions once more.
Add-TypeMethod System.Management.Automation.PowerShell @{
    AddCommand  = { windows\Initialize-Runspace $this; $this.PSBase.AddCommand.Invoke($args) }
    AddScript   = { windows\Initialize-Runspace $this; $this.PSBase.AddScript.Invoke($args) }
    BeginInvoke = { windows\Initialize-Runspace $this -IsStarting; $this.PSBase.BeginInvoke.Invoke($args) }
}
