# Whether a node answers. The answers come from the state of its computer, and no packet is sent.

# In virtual time, each ping that is lost takes its timeout. A name that is not found fails at once.
function Wait-Ping([object] $Found, [int] $Count, [int] $Delay, [int] $TimeoutSeconds) {
    if (-not $env:FAILSIM_CLOCK -or -not $Found) { return }
    $seconds = ($Count - 1) * $Delay + ($Found.Answers ? 0 : $Count * $TimeoutSeconds)
    if ($seconds) { Start-Sleep $seconds }
}

function Test-Connection {
    # .SYNOPSIS
    # Simulates a ping of a node or the cluster. A computer replies from late in its boot, unless the cluster
    # cannot reach it. No packet is sent.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [Alias('TargetName', 'cn')] [psobject[]] $ComputerName,
        [ValidateRange(1, 1000)] [int] $Count = 4, [switch] $Quiet, [Alias('Size')] [int] $BufferSize = 32,
        [Alias('TTL', 'MaxHops')] [int] $TimeToLive = 128, [int] $Delay = 1, [int] $TimeoutSeconds = 5)
    foreach ($computer in $ComputerName) {
        Invoke-Step $PSCmdlet {
            $found = Find-Host $computer
            Wait-Ping $found $Count $Delay $TimeoutSeconds
            if ($Quiet) { return $found -and $found.Answers }
            if (-not $found -or -not $found.Answers) { $null = Find-Computer $computer }  # It throws the reason.
            foreach ($ping in 1..$Count) {
                [pscustomobject] @{
                    Ping = $ping; Destination = $found.Name; IPV4Address = $found.Address; Address = "$computer"
                    ProtocolAddress = $found.Address; StatusCode = 0; ResponseTime = 0; BufferSize = $BufferSize
                    TimeToLive = $TimeToLive
                }
            }
        } $computer
    }
}

function Test-NetConnection {
    # .SYNOPSIS
    # Tests whether a node or the cluster is reachable, or has a port open. The open ports are fixed, and no packet is
    # sent.
    [CmdletBinding(PositionalBinding = $false)]
    param([Parameter(Mandatory, Position = 0, ValueFromPipeline)] [Alias('RemoteAddress', 'cn')]
        [psobject] $ComputerName,
        [Parameter(Position = 1)] [ValidateSet('HTTP', 'RDP', 'SMB', 'WINRM')] [string] $CommonTCPPort,
        [Alias('RemotePort')] [ValidateRange(1, 65535)] [int] $Port,
        [ValidateSet('Quiet', 'Detailed')] [string] $InformationLevel)
    process {
        if ($CommonTCPPort) { $Port = @{ HTTP = 80; RDP = 3389; SMB = 445; WINRM = 5985 }[$CommonTCPPort] }
        Invoke-Step $PSCmdlet {
            $found = Find-Host $ComputerName
            Wait-Ping $found 1 0 5
            $answers = $found -and $found.Answers
            $isOpen = $answers -and $Port -in $found.Ports
            $hasSucceeded = $Port ? $isOpen : $answers
            if (-not $hasSucceeded) {
                Write-Caution $PSCmdlet "$($Port ? "TCP connect to port $Port of" : 'Ping to') $ComputerName failed."
            }
            if ($InformationLevel -eq 'Quiet') { return $hasSucceeded }
            [pscustomobject] @{
                ComputerName = "$ComputerName"; RemoteAddress = $found ? [ipaddress] $found.Address : $null
                RemotePort = [uint32] $Port; NameResolutionSucceeded = [bool] $found; PingSucceeded = $answers
                TcpTestSucceeded = $isOpen
            }
        } $ComputerName
    }
}

function Test-WSMan {
    # .SYNOPSIS
    # Returns the WinRM identity of a node, and fails if its computer does not answer. No packet is sent.
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] [Alias('cn')] [psobject] $ComputerName, [pscredential] $Credential,
        [string] $Authentication, [switch] $UseSSL)
    process {
        Invoke-OnComputer $PSCmdlet {
            [pscustomobject] @{
                wsmid = 'http://schemas.dmtf.org/wbem/wsman/identity/1/wsmanidentity.xsd'
                ProtocolVersion = 'http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd'
                ProductVendor = 'failsim'; ProductVersion = 'OS: 10.0.0 SP: 0.0 Stack: 3.0'
            }
        }
    }
}
