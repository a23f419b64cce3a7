# Reports whether a VM can move to a node, or an exported VM can be imported.

# Report -> the parameters with which Import-VM carries it out.
$PlannedImports = [Runtime.CompilerServices.ConditionalWeakTable[object, hashtable]]::new()

function New-MoveReport([object] $Machine, [psobject] $Destination) {
    $request = Get-MoveRequest $Machine $Destination
    $answer = Invoke-Api (Get-Origin $Machine).Connection POST vms, (Get-Row $Machine).name, check-migration $request
    $problems = foreach ($check in $answer.failed_checks) {
        [pscustomobject] @{ Message = $check.message; MessageId = $check.return_value.value; Source = $Machine }
    }
    [pscustomobject] @{
        VM = $Machine; OperationType = 'MoveVirtualMachine'; Destination = $request.to; Incompatibilities = @($problems)
    }
}

# The VM of this report is only a summary, which no cmdlet can change.
function New-ImportReport([object] $Node, [string] $File, [Collections.IDictionary] $Bound) {
    $path = ConvertTo-WindowsPath $File
    $export = Read-Export $path
    $summary = [pscustomobject] @{
        Name = $export.Name; Id = [guid] $export.Id; MemoryStartup = $export.Memory
        Version = "$($export.ConfigurationVersion).0"
    }
    $problems = if ($export.VirtualSwitch -and -not (@(Get-Related $Node VMSwitch) -eq $export.VirtualSwitch)) {
        [pscustomobject] @{
            Message = "$Node has no switch '$($export.VirtualSwitch)'."; MessageId = 33012; Source = $summary
        }
    }
    $report = [pscustomobject] @{
        VM = $summary; OperationType = 'ImportVirtualMachine'
        Destination = $Node.Name; Path = $path; Incompatibilities = @($problems)
    }
    $parameters = @{ Path = $path; ComputerName = $Node.Name }
    foreach ($name in $Bound.Keys -match '.Path$|^(Copy|GenerateNewId)$') { $parameters[$name] = $Bound[$name] }
    $PlannedImports.Add($report, $parameters)
    $report
}

function Compare-VM {
    # .SYNOPSIS
    # Reports what prevents a VM from moving to a node. Without a destination, the first argument is the path of an
    # exported configuration, and only the switch of its first adapter is checked.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [Alias('Name', 'VM', 'Path')] [psobject[]] $VMName,
        [Alias('DestinationCimSession')] [psobject] $DestinationHost, [Alias('CimSession')] [psobject[]] $ComputerName,
        [switch] $Register, [switch] $Copy, [switch] $GenerateNewId,
        [string] $VhdDestinationPath, [string] $VhdSourcePath, [string] $VirtualMachinePath,
        [string] $SmartPagingFilePath,
        [Alias('CheckpointFileLocation', 'SnapshotFileLocation')] [string] $SnapshotFilePath,
        [pscredential] $DestinationCredential, [pscredential[]] $Credential)
    process {
        if (-not $DestinationHost) {
            return Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                foreach ($file in $VMName) { New-ImportReport $node $file $PSCmdlet.MyInvocation.BoundParameters }
            }
        }
        Write-Unsimulated $PSCmdlet VirtualMachinePath, SmartPagingFilePath, SnapshotFilePath
        Invoke-OnVm $PSCmdlet {
            param([object] $machine)
            New-MoveReport $machine $DestinationHost
        }
    }
}
