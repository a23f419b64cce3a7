# The services of a node. Only ClusSvc, the Cluster service, has an effect.

# As on Windows, the Cluster service counts as stopped everywhere while there is no quorum.
function Test-Service([psobject] $Computer) {
    [bool] (Invoke-UnlessUnserved {
            $connection = (Get-Origin (Find-Computer $Computer -EvenDown)).Connection
            $row = Find-ComputerRow $connection $Computer
            $row.service -ne 'Stopped' -and -not $row.is_unreachable -and (Get-RowTable $connection ClusterNode)
        })
}

$ServiceMethods = @{
    Refresh       = {
        $now = Find-Service $this.MachineName $this.Name
        $this.Status, $this.StartType = $now.Status, $now.StartType
    }
    Start         = { Switch-Service $this Start }
    Stop          = { Switch-Service $this Stop }
    WaitForStatus = {
        param([object] $wanted = $(throw 'Give the status to wait for.'), [Nullable[timespan]] $timeout)
        $service = $this
        Wait-Outcome "$($service.Name) is not $wanted" { $service.Refresh(); $service.Status -eq $wanted } $timeout
    }
}

# $Instance has the properties of Win32_Service.
function New-ServiceObject([string] $Node, [psobject] $Instance) {
    $service = [pscustomobject] @{
        PSTypeName  = 'Failsim.Service'
        Name        = $Instance.Name
        ServiceName = $Instance.Name
        DisplayName = $Instance.DisplayName
        Status      = [ServiceProcess.ServiceControllerStatus] $Instance.State
        StartType   = [ServiceProcess.ServiceStartMode] ($Instance.StartMode -replace '^Auto$', 'Automatic')
        MachineName = $Node
    }
    foreach ($name in $ServiceMethods.Keys) {
        $service.PSObject.Methods.Add([psscriptmethod]::new($name, $ServiceMethods[$name]))
    }
    $service
}

function Find-Service([psobject] $Computer, [string] $Name) {
    $instances = Invoke-Wql (Find-Computer $Computer) root/cimv2 'SELECT * FROM Win32_Service'
    $found = @($instances).Where({ $_.DisplayName -eq $Name })
    if (-not $found) {
        $ifMissing = New-Refusal NoServiceFoundForGivenName ObjectNotFound "There is no service '$Name'."
        $found = Select-Named $instances $Name $ifMissing
    }
    if (-not $found) { $found = @($instances).Where({ $_.DisplayName -like $Name }) }
    $node = Resolve-ComputerName (Get-ConnectionOf $Computer) $Computer
    foreach ($instance in $found) {
        $service = New-ServiceObject $node $instance
        if ($service.Name -eq 'ClusSvc' -and -not (Test-Service $Computer)) {
            $service.Status = [ServiceProcess.ServiceControllerStatus]::Stopped
        }
        $service
    }
}

function Get-ServiceInstance([psobject] $Service) {
    $instances = @(Invoke-Wql (Find-Computer $Service.MachineName) root/cimv2 'SELECT * FROM Win32_Service')
    $instances.Where({ $_.Name -eq $Service.Name })[0]
}

# $Verb is Start, Stop or Restart. A service that stops only with its node is running after a restart, as it was before.
function Switch-Service([psobject] $Service, [string] $Verb) {
    $node = $Service.MachineName
    if ($Service.Name -eq 'ClusSvc' -and $Service.StartType -ne 'Disabled' -and $Verb -eq 'Start') {
        return Start-ClusterService $node
    }
    if ($Service.Name -eq 'ClusSvc' -and $Verb -ne 'Start' -and
        ($Service.Status -eq 'Running' -or $Service.StartType -ne 'Disabled')) {
        Stop-Node (Find-Computer $node -EvenDown) '--service', '--force'
        if ($Verb -eq 'Restart') { Start-ClusterService $node }
        return
    }
    $instance = Get-ServiceInstance $Service
    if ($instance.AcceptStop ? $Verb -ne 'Start' : $Verb -eq 'Stop' -and $instance.Started) {
        $null = Invoke-WmiCall (Get-Source $instance) StopService @{}
    }
    if ($Verb -ne 'Stop') { $null = Invoke-WmiCall (Get-Source $instance) StartService @{} }
}

# Runs $Each for the services that -InputObject holds or -Name names, and handles -WhatIf and -PassThru.
function Invoke-OnService([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Each) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $services = $bound['InputObject'] ?? $(foreach ($computer in $bound['ComputerName'] ?? '.') {
            foreach ($name in $bound.Name) { Invoke-Step $Cmdlet { Find-Service $computer $name } $name }
        })
    foreach ($service in $services) {
        Invoke-Step $Cmdlet {
            if (-not (Confirm-Change $Cmdlet "$($service.Name) on $($service.MachineName)")) { return }
            & $Each $service
            if ($bound['PassThru']) { Find-Service $service.MachineName $service.Name }
        } $service
    }
}

# The service counts as started before its node has joined.
function Start-ClusterService([string] $Node) {
    $connection = Get-Connection
    $row = Invoke-UnlessUnserved { Find-ComputerRow $connection $Node }
    if ($row -and $row.service -ne 'Stopped') { return }
    Invoke-NodeVerb $connection start $Node '--service', '--no-wait'
}

function Get-Service {
    # .SYNOPSIS
    # Gets the services of a node. Without quorum, ClusSvc is shown as stopped.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline, ValueFromPipelineByPropertyName)] [Alias('ServiceName', 'DisplayName')]
        [string[]] $Name = '*',
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('MachineName')] [ValidateNotNull()]
        [psobject[]] $ComputerName = '.')
    process {
        foreach ($computer in $ComputerName) {
            foreach ($one in $Name) { Invoke-Step $PSCmdlet { Find-Service $computer $one } $one }
        }
    }
}

foreach ($command in 'Start-Service', 'Stop-Service', 'Restart-Service') {
    Add-Command $command {
        # .SYNOPSIS
        # Starts, stops or restarts services. ClusSvc takes the node out of the cluster, and the other services run
        # no program.
        [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
        param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [Alias('ServiceName', 'DisplayName')]
            [string[]] $Name,
            [Parameter(Mandatory, ParameterSetName = 'Object', Position = 0, ValueFromPipeline)]
            [PSTypeName('Failsim.Service')] [psobject] $InputObject,
            [switch] $Force, [switch] $PassThru)  # No service depends on another, so each stop is one with -Force.
        process {
            Invoke-OnService $PSCmdlet {
                param([psobject] $service)
                Switch-Service $service $PSCmdlet.MyInvocation.MyCommand.Verb
            }
        }
    }
}

function Set-Service {
    # .SYNOPSIS
    # Changes the start mode or the status of a service. Changing the status of ClusSvc starts or stops the node.
    [CmdletBinding(SupportsShouldProcess, DefaultParameterSetName = 'Name')]
    param([Parameter(Mandatory, ParameterSetName = 'Name', Position = 0)] [Alias('ServiceName', 'SN')] [string] $Name,
        [Parameter(Mandatory, ParameterSetName = 'Object', ValueFromPipeline)] [PSTypeName('Failsim.Service')]
        [psobject] $InputObject,
        [Alias('StartMode', 'SM', 'ST')] [ValidateSet('Automatic', 'Manual', 'Disabled')] [string] $StartupType,
        [ValidateSet('Running', 'Stopped')] [string] $Status, [Alias('cn')] [psobject[]] $ComputerName,
        [switch] $PassThru)
    process {
        Invoke-OnService $PSCmdlet {
            param([psobject] $service)
            if ($service.Name -eq 'ClusSvc' -and $Status -and $Status -ne $service.Status) {
                Assert-NodeControl (Get-ConnectionOf $service.MachineName)
            }
            if ($StartupType) {
                $source = Get-Source (Get-ServiceInstance $service)
                $null = Invoke-WmiCall $source ChangeStartMode @{ StartMode = $StartupType }
            }
            if ($Status) {
                $verb = $Status -eq 'Running' ? 'Start' : 'Stop'
                Switch-Service (Find-Service $service.MachineName $service.Name) $verb
            }
        }
    }
}
