# The cluster service and its computer. Both are the process of a node.

# As on Windows, it runs nowhere while there is no quorum.
function Test-Service([psobject] $Computer) {
    try { (Find-Computer $Computer -EvenDown).State -ne 'Down' }
    catch [ApplicationException] {
        if ($_.Exception.Data['Id'] -ne 'ClusterEndpointNotRegistered') { throw }
        $false
    }
}

function Find-Service([psobject] $Computer, [string] $Name) {
    $service = [pscustomobject] @{
        PSTypeName  = 'Failsim.Service'
        Name        = 'ClusSvc'
        DisplayName = 'Cluster Service'
        Status      = [ServiceProcess.ServiceControllerStatus] ((Test-Service $Computer) ? 'Running' : 'Stopped')
        MachineName = Resolve-ComputerName (Get-ConnectionOf $Computer) $Computer
    }
    if ($Name -eq $service.DisplayName) { return $service }
    Select-Named $service $Name (
        New-Refusal NoServiceFoundForGivenName ObjectNotFound "There is no service '$Name': a node has only ClusSvc.")
}

function Start-Node([psobject] $Node) {
    if (-not (Test-Service $Node)) { Invoke-NodeVerb (Get-ConnectionOf $Node) start $Node }
}

function Get-Service {
    [CmdletBinding()]
    param([Alias('ServiceName', 'DisplayName')] [string[]] $Name = '*', [ValidateNotNull()] [psobject[]] $ComputerName = '.')
    foreach ($computer in $ComputerName) {
        foreach ($one in $Name) { Invoke-Step $PSCmdlet { Find-Service $computer $one } $one }
    }
}

foreach ($command in 'Start-Service', 'Stop-Service', 'Restart-Service') {
    Add-Command $command {
        [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
        param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [string] $Name,
            [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
            [PSTypeName('Failsim.Service')] [psobject] $InputObject,
            [switch] $Force, [switch] $PassThru)  # no service depends on it, so each stop is one with -Force
        process {
            $verb = $MyInvocation.MyCommand.Verb
            Invoke-Step $PSCmdlet {
                $service = $InputObject ?? (Find-Service . $Name)
                if (-not $service -or -not (Confirm-Change $PSCmdlet $service.MachineName)) { return }
                $node = $service.MachineName
                if ($verb -ne 'Start') { Stop-Node (Find-Computer $node -EvenDown) }
                if ($verb -ne 'Stop') { Start-Node $node }
                if ($PassThru) { Find-Service $node * }
            }
        }
    }
}

# It always returns when the node is back, which is all that -Wait and -For can ask; nobody holds it up.
function Restart-Computer {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [psobject[]] $ComputerName, [switch] $Force, [switch] $Wait,
        [ValidateSet('Wmi', 'WinRM', 'PowerShell')] [string] $For, [int] $Timeout, [int] $Delay)
    begin { Write-Unsimulated $PSCmdlet Timeout, Delay }
    process {
        Invoke-OnComputer $PSCmdlet { if (Confirm-Change $PSCmdlet $args[0]) { Stop-Node $args[0]; Start-Node $args[0] } }
    }
}

function Test-Connection {
    [CmdletBinding()]
    param([Parameter(Mandatory)] [Alias('TargetName')] [psobject[]] $ComputerName,
        [ValidateRange(1, 1000)] [int] $Count = 4, [switch] $Quiet)
    Invoke-OnComputer $PSCmdlet -EvenDown:$Quiet {
        param([object] $node)
        if ($Quiet) { return $node.State -ne 'Down' }
        foreach ($ping in 1..$Count) {
            [pscustomobject] @{ Ping = $ping; Destination = $node.Name; IPV4Address = (Get-Row $node).address }
        }
    }
}
