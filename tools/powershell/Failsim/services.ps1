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

# A script that ends with this node could not start it again, so the gateway has to.
function Restart-Node([object] $Node) {
    if ($Node.Name -eq $env:FAILSIM_ENDS_WITH) {
        $null = Invoke-Api (Get-ConnectionOf $Node) POST shutdown @{ computer = $Node.Name; action = 'restart'; delay_seconds = 1 }
        return
    }
    Stop-Node $Node
    Start-Node $Node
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
                if ($verb -eq 'Start') { Start-Node $node } else { & "$verb-Node" (Find-Computer $node -EvenDown) }
                if ($PassThru) { Find-Service $node * }
            }
        }
    }
}

# It returns when another node is back, which is all that -Wait and -For can ask; nobody holds it up.
function Restart-Computer {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [psobject[]] $ComputerName, [switch] $Force, [switch] $Wait,
        [ValidateSet('Wmi', 'WinRM', 'PowerShell')] [string] $For, [int] $Timeout, [int] $Delay)
    begin { Write-Unsimulated $PSCmdlet Timeout, Delay }
    process {
        Invoke-OnComputer $PSCmdlet { if (Confirm-Change $PSCmdlet $args[0]) { Restart-Node $args[0] } }
    }
}
