<#
.SYNOPSIS
Lists the answers of a real cluster that failsim does not give.

.DESCRIPTION
The script compares two files of Export-FailsimCluster.ps1 -Record. It reports each property, parameter or event field
of Windows that failsim lacks, or whose type or value it has in no object of that kind. A kind that failsim's record
lacks altogether is reported once. Replaced names and the wording of event messages are not compared.

.EXAMPLE
./Compare-FailsimRecord.ps1 windows.csv failsim.csv | Format-Table
#>
[CmdletBinding()]
param([Parameter(Mandatory)] [string] $Windows, [Parameter(Mandatory)] [string] $Failsim)

Set-StrictMode -Version 3
$ErrorActionPreference = 'Stop'

# Returns the rows by their kind and then by their name.
function Read-Record([string] $Path) {
    $rows = @(Import-Csv -LiteralPath $Path)
    if (-not $rows -or "$($rows[0].PSObject.Properties.Name)" -ne 'Kind Object Name Type Value') {
        throw "$Path is not a record. Write one with Export-FailsimCluster.ps1 -Record."
    }
    $kinds = [ordered] @{}
    foreach ($row in $rows) {
        if ($row.Kind -eq 'warning') { Write-Warning "${Path}: $($row.Value)"; continue }
        if ($row.Name -eq 'Message' -or $row.Name -like '<*') { continue }
        $row.Value = $row.Value -replace '\d+>', '>'
        if (-not $kinds.Contains($row.Kind)) { $kinds[$row.Kind] = [ordered] @{} }
        $names = $kinds[$row.Kind]
        if (-not $names.Contains($row.Name)) { $names[$row.Name] = [Collections.Generic.List[object]]::new() }
        $names[$row.Name].Add($row)
    }
    $kinds
}

function Get-Distinct([object[]] $Rows, [string] $Column) { $Rows | ForEach-Object $Column | Sort-Object -Unique }

function New-Difference([string] $Kind, [string] $Name, [string] $Difference, [string[]] $Real, [string[]] $Simulated) {
    [pscustomobject] @{
        Kind = $Kind; Name = $Name; Difference = $Difference
        Windows = $Real -join ', '; Failsim = $Simulated -join ', '
    }
}

$real, $simulated = (Read-Record $Windows), (Read-Record $Failsim)
foreach ($kind in $real.get_Keys()) {
    if (-not $simulated.Contains($kind)) { New-Difference $kind * 'Not recorded'; continue }
    foreach ($name in $real[$kind].get_Keys()) {
        $expected, $actual = $real[$kind][$name], $simulated[$kind][$name]
        if (-not $actual) { New-Difference $kind $name Missing @(Get-Distinct $expected Value); continue }
        foreach ($column in 'Type', 'Value') {
            $wanted, $found = @(Get-Distinct $expected $column), @(Get-Distinct $actual $column)
            if ($wanted.Where({ $_ -notin $found }).Count) { New-Difference $kind $name $column $wanted $found }
        }
    }
}
