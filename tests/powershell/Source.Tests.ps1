# The lint of the PowerShell files, by PowerShell's own parser.
using namespace System.Management.Automation.Language

Describe 'Source' {
    BeforeAll {
        $root = "$PSScriptRoot/../.."
        $files = Get-ChildItem "$root/tools", "$root/tests" -Recurse -File -Filter *.ps*1
    }

    It 'parses, and has approved verbs and parameters with a name and a type' {
        $verbs = (Get-Verb).Verb
        $files.Count | Should -BeGreaterThan 100
        $isFinding = {
            param([Ast] $part)
            ($part -is [ParameterAst] -and -not $part.Attributes.Where({ $_ -is [TypeConstraintAst] })) -or
            ($part -is [IndexExpressionAst] -and $part.Target.Extent.Text -eq '$args') -or
            ($part -is [FunctionDefinitionAst] -and $part.Name -match '^(\w+)-' -and $Matches[1] -notin $verbs)
        }
        $findings = foreach ($file in $files) {
            $errors = $null
            [Parser]::ParseFile($file, [ref] $null, [ref] $errors).FindAll($isFinding, $true)
            $errors
        }
        $findings | ForEach-Object { "$($_.Extent.File):$($_.Extent.StartLineNumber)" } | Should -BeNullOrEmpty
    }

    It 'has no line of more than 120 columns' {
        $files | Select-String '^.{121}' | ForEach-Object { "$($_.Path):$($_.LineNumber)" } | Should -BeNullOrEmpty
    }

    Context 'of <_>' -ForEach 'FailoverClusters', 'Hyper-V', 'ClusterAwareUpdating', 'Failsim' {
        BeforeAll {
            $module = $_
            $manifest = Import-PowerShellDataFile "$root/tools/windows/powershell/$module/$module.psd1"
            $listed = $manifest.FunctionsToExport
            # The page of objects lists the generated cmdlets, and Records.Tests.ps1 calls them.
            $functions = (Get-Module $module).ExportedFunctions
            $written = $listed.Where({ $functions[$_].ScriptBlock.File -notlike '*/generated/*' })
        }

        It 'has the cmdlets that its manifest and the manual name' {
            $defined = & (Get-Module $module) { Get-ChildItem function: } |
                Where-Object ModuleName -EQ $module | Where-Object CmdletBinding
            Compare-Object $listed $defined.Name | Should -BeNullOrEmpty
            $manual = Get-Content "$root/docs/reference/powershell.md" -Raw
            $written.Where({ -not $manual.Contains("``$_``") }) | Should -BeNullOrEmpty
        }

        # Get-Help shows what the parser finds, but takes much longer.
        It 'has help for every cmdlet' {
            function Get-Synopsis([string] $Name) {
                "$($functions[$Name].ScriptBlock.Ast.GetHelpContent()?.Synopsis)".Trim()
            }
            $listed.Where({ (Get-Synopsis $_) -cnotmatch '(?s)^[A-Z]\w+[ ,].*\.\z' }) | Should -BeNullOrEmpty
            foreach ($name in $listed[0, -1]) {
                (Get-Help $name -Category Function).Synopsis | Should -BeExactly (Get-Synopsis $name)
            }
        }

        It 'has no cmdlet that the tests do not name' {
            $tests = Get-ChildItem $PSScriptRoot, "$root/tests/clients" -Recurse -File | Get-Content -Raw
            $named = [regex]::Matches("$tests", '\b\w+-\w+').Value
            [Linq.Enumerable]::Except([string[]] $written, [string[]] $named) | Should -BeNullOrEmpty
        }
    }

    It 'lists as missing only what is missing, and the page is current' {
        $missing = Import-PowerShellDataFile "$root/tools/windows/powershell/lib/missing.psd1"
        Get-Command -Module FailoverClusters, Hyper-V | Where-Object Name -In $missing.Cmdlets.Values.ForEach({ $_ }) |
            Should -BeNullOrEmpty
        Restore-Lab
        $objects = @(
            Get-Cluster; Get-ClusterNode; Get-ClusterGroup; Get-ClusterResource; Get-ClusterNetworkInterface
            Get-VM; Get-VMHost; Get-VMMemory web; Get-VMNetworkAdapter web; Checkpoint-VM web listed -Passthru
            New-VMSwitch listed -SwitchType Internal; Get-VMNetworkAdapter -ManagementOS; Get-VMProcessor web
            $missing.Properties.Keys -like '*.Wmi.*' | ForEach-Object { Get-CimInstance $_.Split('.')[-1] })
        Remove-VMSwitch listed -Force
        Remove-VMSnapshot web listed
        foreach ($entry in $missing.Properties.GetEnumerator()) {
            $object = $objects.Where({ $_.PSObject.TypeNames[0] -eq $entry.Key })[0]
            $object.PSObject.Properties | Where-Object Name -In $entry.Value | ForEach-Object Name |
                Should -BeNullOrEmpty -Because $entry.Key
        }
        Get-Content "$root/docs/reference/missing.md" | Should -BeExactly @(& "$PSScriptRoot/missing_page.ps1")
    }
}
