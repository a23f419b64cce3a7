# The lint of the PowerShell files, by PowerShell's own parser.
using namespace System.Management.Automation.Language

Describe 'Source' {
    BeforeAll { $root = "$PSScriptRoot/../.." }

    It 'parses, and has typed parameters and approved verbs' {
        $verbs = (Get-Verb).Verb
        $files = Get-ChildItem "$root/tools/windows/powershell", "$root/tests/clients", $PSScriptRoot -Recurse -Include *.ps1, *.psm1
        $files.Count | Should -BeGreaterThan 40
        $findings = foreach ($file in $files) {
            $errors = $null
            $tree = [Parser]::ParseFile($file, [ref] $null, [ref] $errors)
            $errors
            $tree.FindAll({
                    param([Ast] $part)
                    ($part -is [ParameterAst] -and -not $part.Attributes.Where({ $_ -is [TypeConstraintAst] })) -or
                    ($part -is [FunctionDefinitionAst] -and $part.Name -match '^(\w+)-' -and $Matches[1] -notin $verbs)
                }, $true)
        }
        $findings | ForEach-Object { "$($_.Extent.File):$($_.Extent.StartLineNumber)" } | Should -BeNullOrEmpty
    }

    It 'of <_> has the cmdlets that its manifest and the manual name' -ForEach 'FailoverClusters', 'Hyper-V', 'ClusterAwareUpdating', 'Failsim' {
        $listed = (Import-PowerShellDataFile "$root/tools/windows/powershell/$_/$_.psd1").FunctionsToExport
        $defined = & (Get-Module $_) { Get-ChildItem function: } | Where-Object ModuleName -eq $_ | Where-Object CmdletBinding
        Compare-Object $listed $defined.Name | Should -BeNullOrEmpty
        $manual = Get-Content "$root/docs/how-to/powershell.md" -Raw
        $listed.Where({ -not $manual.Contains("``$_``") }) | Should -BeNullOrEmpty
    }

    It 'lists as missing only what is missing, and the page is current' {
        $missing = Import-PowerShellDataFile "$root/tools/windows/powershell/lib/missing.psd1"
        Get-Command -Module FailoverClusters, Hyper-V | Where-Object Name -In $missing.Cmdlets.Values.ForEach({ $_ }) | Should -BeNullOrEmpty
        Restore-Lab
        $objects = @(Get-Cluster; Get-ClusterNode; Get-ClusterGroup; Get-ClusterResource; Get-ClusterNetworkInterface; Get-VM; Get-VMHost
            Get-VMMemory web; Get-VMNetworkAdapter web; Checkpoint-VM web listed -Passthru; New-VMSwitch listed -SwitchType Internal
            Get-VMNetworkAdapter -ManagementOS; Get-VMProcessor web
            $missing.Properties.Keys -like '*.Wmi.*' | ForEach-Object { Get-CimInstance $_.Split('.')[-1] })
        Remove-VMSwitch listed -Force
        Remove-VMSnapshot web listed
        foreach ($entry in $missing.Properties.GetEnumerator()) {
            $object = $objects.Where({ $_.PSObject.TypeNames[0] -eq $entry.Key })[0]
            $object.PSObject.Properties | Where-Object Name -In $entry.Value | ForEach-Object Name | Should -BeNullOrEmpty -Because $entry.Key
        }
        Get-Content "$root/docs/reference/missing.md" | Should -BeExactly @(& "$PSScriptRoot/missing_page.ps1")
    }
}
