<#
.SYNOPSIS
Exports a failover cluster to the file that `failsim whatif` and `failsim up --import` read.

.DESCRIPTION
The script changes nothing: it calls only the Get cmdlets of the cluster. It needs the modules FailoverClusters and
Hyper-V, and Windows PowerShell 5.1 or PowerShell 7. Run it on a node, as an administrator.

The file has names, memory sizes, owners, the paths of disks, and the settings that decide where VMs run. Comments in
it explain each field. Whatever the file cannot express becomes a warning in it, which `failsim whatif` repeats. The
file has no accounts or notes, but names may contain IP addresses unless you use -Anonymize.

.PARAMETER Path
The file to write, as UTF-8. Without it, the script writes to the pipeline. An existing file is replaced only if it is
empty, or an earlier result of the same kind.

.PARAMETER Cluster
The name of the cluster, if it is not the local cluster.

.PARAMETER Anonymize
Replaces every name and path by a number: host1, vm1, switch1. -Verbose prints the mapping.

.PARAMETER Record
Writes what the cluster answers as CSV, instead of the cluster file: the properties of a few objects of each kind with
their types, the parameters of resources, and recent events. Compare-FailsimRecord.ps1 compares two such records.
Numbers, enumerations and Windows' own words are kept. Every other text is replaced, even without -Anonymize.

.EXAMPLE
.\Export-FailsimCluster.ps1 -Path cluster.yaml -Anonymize

.EXAMPLE
.\Export-FailsimCluster.ps1 -Path windows.csv -Record
#>
[CmdletBinding()]
param([string] $Path, [string] $Cluster, [switch] $Anonymize, [switch] $Record)

# tools/windows/export/assemble joins the files of its folder into this script. Make changes in those files.
Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

$OutputFile = if ($Path) { $PSCmdlet.GetUnresolvedProviderPathFromPSPath($Path) }
$FormatLine = 'failsim-cluster: 1  # the version of this format'
if ($Path -and [IO.File]::Exists($OutputFile) -and (Get-Item -LiteralPath $OutputFile -Force).Length -gt 0 -and
    $OutputFile -notmatch '^/dev/(std|fd/)') {
    $firstLine = if ($Record) { '"Kind","Object","Name","Type","Value"' } else { $FormatLine }
    if ((Get-Content -LiteralPath $OutputFile -TotalCount 1) -cne $firstLine) {
        throw "$Path already exists and is not an earlier result of this script, so it is not replaced."
    }
}

function Write-Result([string[]] $Lines) {
    if (-not $Path) { return $Lines }
    [IO.File]::WriteAllLines($OutputFile, $Lines)
}
