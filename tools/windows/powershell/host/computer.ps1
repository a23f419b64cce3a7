# What the classes of facades.ps1 answer about the computer. They call these functions in the session of the script.

# Returns the properties of a class that has one instance on each node.
function Get-HostFact([string] $Class) {
    $computer = (Test-Manager .) ? (Get-StandInRow).name : $env:COMPUTERNAME
    $body = @{ namespace = 'root/cimv2'; computer = $computer; query = "SELECT * FROM $Class" }
    (Invoke-Api (Get-Connection) POST wmi, query $body).instances[0].properties
}

function Get-HostUptime {
    $now = Get-NodeTime (Get-ClusterObject (Get-Connection) Cluster)
    $now - [DateTimeOffset] (Get-HostFact Win32_OperatingSystem).LastBootUpTime
}

# As on Windows, the path of a folder that does not exist is empty.
function Get-SpecialFolder([string] $Name) {
    $user = "C:\Users\$env:USERNAME"
    $folders = @{
        ApplicationData = $env:APPDATA; LocalApplicationData = $env:LOCALAPPDATA
        CommonApplicationData = $env:ProgramData; Desktop = "$user\Desktop"; DesktopDirectory = "$user\Desktop"
        MyDocuments = "$user\Documents"; Personal = "$user\Documents"
        ProgramFiles = $env:ProgramFiles; ProgramFilesX86 = ${env:ProgramFiles(x86)}; UserProfile = $env:USERPROFILE
        System = "$env:SystemRoot\System32"; Windows = $env:SystemRoot
    }
    "$($folders[$Name])"
}

function Resolve-HostEntry([string] $Name) {
    $found = Find-Host ($Name ? $Name : '.')
    if (-not $found) { throw [Net.Sockets.SocketException]::new([int] [Net.Sockets.SocketError]::HostNotFound) }
    $address = $Name -in 'localhost', '127.0.0.1' ? '127.0.0.1' : $found.Address
    [Net.IPHostEntry] @{ HostName = "$($found.Name).$($Constants.Domain)"; AddressList = $address; Aliases = @() }
}
