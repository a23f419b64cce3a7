# What the classes of facades.ps1 answer about the computer. They call these functions in the session of the script.

# Returns the properties of a class that has one instance on each node.
function Get-HostFact([string] $Class) {
    $body = @{ namespace = 'root/cimv2'; computer = $env:COMPUTERNAME; query = "SELECT * FROM $Class" }
    (Invoke-Api (Get-Connection) POST wmi, query $body).instances[0].properties
}

# As on Windows, the path of a folder that does not exist is empty.
function Get-SpecialFolder([string] $Name) {
    $user = "C:\Users\$env:USERNAME"
    $folders = @{
        ApplicationData = $env:APPDATA; LocalApplicationData = $env:LOCALAPPDATA; CommonApplicationData = $env:ProgramData
        Desktop = "$user\Desktop"; DesktopDirectory = "$user\Desktop"; MyDocuments = "$user\Documents"; Personal = "$user\Documents"
        ProgramFiles = $env:ProgramFiles; ProgramFilesX86 = ${env:ProgramFiles(x86)}; UserProfile = $env:USERPROFILE
        System = "$env:SystemRoot\System32"; Windows = $env:SystemRoot
    }
    "$($folders[$Name])"
}

# Only the nodes and the cluster have names and addresses.
function Resolve-HostEntry([string] $Name) {
    $connection = Get-Connection
    $short = $Name ? (Get-ShortName $Name) : $env:COMPUTERNAME
    $nodes = @(Invoke-Api $connection GET nodes)
    $cluster = @{ name = $connection.Name; address = $nodes[0].address -replace '\d+$', '250' }
    $found = ($nodes + $cluster).Where({ $short -in $_.name, $_.address }, 'First')
    if ($short -in 'localhost', '127.0.0.1') { $found = , @{ name = $env:COMPUTERNAME; address = '127.0.0.1' } }
    if (-not $found) { throw [Net.Sockets.SocketException]::new([int] [Net.Sockets.SocketError]::HostNotFound) }
    [Net.IPHostEntry] @{ HostName = "$($found[0].name).$($Constants.Domain)"; AddressList = $found[0].address; Aliases = @() }
}
