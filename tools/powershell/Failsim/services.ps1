# The cluster service and its computer. Both are the process of a node.

# As on Windows, it runs nowhere while there is no quorum.
function Test-Service([psobject] $Computer) {
    try { (Find-Computer $Computer -EvenDown).State -ne 'Down' }
    catch [ApplicationException] {
        if ($_.Exception.Data['Id'] -ne 'ClusterEndpointNotRegistered') { throw }
        $false
    }
}

function New-ServiceObject([psobject] $Computer, [string] $Name, [string] $DisplayName, [string] $Status) {
    $service = [pscustomobject] @{
        PSTypeName  = 'Failsim.Service'
        Name        = $Name
        ServiceName = $Name
        DisplayName = $DisplayName
        Status      = [ServiceProcess.ServiceControllerStatus] $Status
        StartType   = [ServiceProcess.ServiceStartMode]::Automatic
        MachineName = Resolve-ComputerName (Get-ConnectionOf $Computer) $Computer
    }
    $service.PSObject.Methods.Add([psscriptmethod]::new('Refresh', { $this.Status = (Find-Service $this.MachineName $this.Name).Status }))
    $service.PSObject.Methods.Add([psscriptmethod]::new('WaitForStatus', {
                $service, $wanted = $this, $args[0]
                Wait-Outcome "$($service.Name) is not $wanted" { $service.Refresh(); $service.Status -eq $wanted }
            }))
    $service
}

# While the node or the cluster is down, only the cluster service is known.
function Find-Service([psobject] $Computer, [string] $Name) {
    $services = if (-not (Test-Service $Computer)) { New-ServiceObject $Computer ClusSvc 'Cluster Service' Stopped } else {
        foreach ($one in Invoke-Wql (Find-Computer $Computer) root/cimv2 'SELECT * FROM Win32_Service') {
            New-ServiceObject $Computer $one.Name $one.DisplayName $one.State
        }
    }
    if ($shown = @($services).Where({ $_.DisplayName -eq $Name })) { return $shown[0] }
    Select-Named $services $Name (New-Refusal NoServiceFoundForGivenName ObjectNotFound "There is no service '$Name'.")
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
                if ($service -and $verb -ne 'Start' -and @($service.Name) -ne 'ClusSvc') {
                    throw (New-Lack feature 'stopping other services' 'Only ClusSvc can be stopped or restarted.')
                }
                if (-not $service -or -not (Confirm-Change $PSCmdlet $service.MachineName)) { return }
                $node = $service.MachineName
                if ($verb -eq 'Start') { Start-Node $node } else { & "$verb-Node" (Find-Computer $node -EvenDown) }
                if ($PassThru) { Find-Service $node $service.Name }
            }
        }
    }
}

# It returns when another node is back, which is all that -Wait and -For can ask; nobody holds it up.
function Restart-Computer {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [psobject[]] $ComputerName, [switch] $Force, [switch] $Wait,
        [ValidateSet('Wmi', 'WinRM', 'PowerShell')] [string] $For, [int] $Timeout, [int] $Delay, [pscredential] $Credential,
        [ValidateSet('DCOM', 'WSMan')] [string] $Protocol)
    begin { Write-Unsimulated $PSCmdlet Timeout, Delay }
    process {
        Invoke-OnComputer $PSCmdlet { if (Confirm-Change $PSCmdlet $args[0]) { Restart-Node $args[0] } }
    }
}

function Stop-Computer {
    [CmdletBinding(SupportsShouldProcess)]
    param([Parameter(ValueFromPipeline)] [psobject[]] $ComputerName, [switch] $Force, [pscredential] $Credential)
    process { Invoke-OnComputer $PSCmdlet { if (Confirm-Change $PSCmdlet $args[0]) { Stop-Node $args[0] } } }
}
