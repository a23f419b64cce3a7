# Ansible's modules compile classes that call the libraries of Windows. These classes take their names, and answer from
# the node's WMI and with the programs of cmd.ps1.
param([Collections.IDictionary] $TypeNames)

# It serves all classes of the module setup, whose members have different names.
[NoRunspaceAffinity()]
class AnsibleFacts {
    hidden [hashtable] $Computer = (Get-HostFact Win32_ComputerSystem)
    hidden [hashtable] $System = (Get-HostFact Win32_OperatingSystem)
    [string] $NetBIOSName = $this.Computer.Name
    [string] $Domain = $this.Computer.Domain
    [int] $DomainRole = $this.Computer.DomainRole
    [bool] $PartOfDomain = $this.Computer.PartOfDomain
    [string] $Manufacturer = $this.Computer.Manufacturer
    [string] $Model = $this.Computer.Model
    [string] $UUID = (Get-HostFact Win32_ComputerSystemProduct).UUID.ToUpperInvariant()
    [object[]] $ProcessorInfo = [object[]]::new($this.Computer.NumberOfProcessors)
    [int] $NumberOfProcessors = $this.Computer.NumberOfLogicalProcessors
    [int] $ProcessorArchitecture = 9  # This is PROCESSOR_ARCHITECTURE_AMD64.
    [int] $ProductType = $this.System.ProductType
    [long] $TotalPhysical = $this.Computer.TotalPhysicalMemory
    [long] $AvailablePhysical = 1KB * $this.System.FreePhysicalMemory

    static [long] GetTickCount64() { return (Get-HostUptime).TotalMilliseconds }
}

[NoRunspaceAffinity()]
class AnsibleProcess {
    static [string[]] ParseCommandLine([string] $line) { return Split-Argument $line }
    static [string[]] CommandLineToArgv([string] $line) { return Split-Argument $line }
    static [string] SearchPath([string] $file) { return Find-Program $file }

    # The output is text from the start, so it needs no encoding.
    static [object] CreateProcess([string] $file, [string] $line, [string] $folder,
        [Collections.IDictionary] $variables, [string] $stdin, [string] $encoding) {
        if ($variables.Count) { throw [NotSupportedException] 'A program cannot get an environment of its own.' }
        $printed = Invoke-Process $line $folder $stdin
        return [pscustomobject] @{
            StandardOut = $printed.stdout; StandardError = $printed.stderr; ExitCode = $printed.exit
        }
    }
    static [object] CreateProcess([string] $file, [string] $line, [string] $folder,
        [Collections.IDictionary] $variables, [byte[]] $stdin, [string] $encoding, [bool] $waitsForChildren) {
        $text = $stdin ? [Text.Encoding]::UTF8.GetString($stdin) : ''
        return [AnsibleProcess]::CreateProcess($file, $line, $folder, $variables, $text, $encoding)
    }
}

# A job holds no privilege, and has no console window and no child process that could inherit a handle.
[NoRunspaceAffinity()]
class AnsibleSystem {
    static [bool] CheckPrivilegeName([string] $name) { return $name -match '^Se\w+Privilege$' }
    static [object] GetCurrentProcess() { return $null }
    static [hashtable] GetAllPrivilegeInfo([object] $process) { return @{} }
    static [IntPtr] GetConsoleWindow() { return [IntPtr]::Zero }
    static [bool] AllocConsole() { return $false }
    static [IntPtr] GetStdHandle([int] $id) { return [IntPtr]::Zero }
    static [bool] SetStdHandle([int] $id, [IntPtr] $handle) { return $false }
    static [object] GetLinkInfo([string] $path) {
        if ((Get-Item -LiteralPath $path -Force).LinkType) { throw [NotSupportedException] 'Links are not simulated.' }
        return $null
    }
}

# The start mode is the only setting that can be written. The enumerations are those that Ansible has compiled.
[NoRunspaceAffinity()]
class AnsibleService {
    hidden [psobject] $Service

    AnsibleService([string] $name, [object] $rights) {
        $this.Service = Get-Service $name -ErrorAction Stop
        $constants = @{
            ServiceName = $this.Service.Name; DisplayName = $this.Service.DisplayName; Description = $null; Path = $null
            LoadOrderGroup = ''; Account = [Security.Principal.NTAccount] 'NT AUTHORITY\SYSTEM'; DependentOn = @()
            DependedBy = @(); RequiredPrivileges = @(); ErrorControl = 'Normal'; ServiceSidInfo = 'None'
            PreShutdownTimeout = $null; FailureActionsOnNonCrashFailures = $false
            FailureActions = @{ Actions = @(); Command = $null; RebootMsg = $null; ResetPeriod = 0 }
            ServiceType = 'Win32OwnProcess' -as 'Ansible.Windows.SCManager.ServiceType'
            ControlsAccepted = 'Stop' -as 'Ansible.Windows.SCManager.ControlsAccepted'
        }
        $properties = $this.PSObject.Properties
        foreach ($key in $constants.Keys) {
            $properties.Add([Management.Automation.PSVariableProperty]::new(
                [psvariable]::new($key, $constants[$key], 'ReadOnly')))
        }
        $properties.Add([psscriptproperty]::new('State', {
                $this.Refresh()
                "$($this.Service.Status)" -as 'Ansible.Windows.SCManager.ServiceStatus'
            }))
        $properties.Add([psscriptproperty]::new('StartType',
                { $this.Refresh(); [int] $this.Service.StartType -as 'Ansible.Windows.SCManager.ServiceStartType' },
                {
                    param([object] $startType)
                    $this.Service |
                        Set-Service -StartupType ([ServiceProcess.ServiceStartMode] [int] $startType) -ErrorAction Stop
                }))
    }

    [void] Refresh() { $this.Service.Refresh() }
    [void] Delete() { throw [NotSupportedException] 'A service cannot be deleted.' }
}

$TypeNames['Ansible.Windows.SCManager.Service'] = [AnsibleService]
foreach ($name in 'LinkUtil', 'Privilege.PrivilegeUtil', 'Windows.WinPowerShell.NativeMethods') {
    $TypeNames["Ansible.$name"] = [AnsibleSystem]
}
foreach ($name in 'DomainInfo', 'MemoryInfo', 'NativeMethods', 'OSVersionInfo', 'SMBIOSInfo', 'SystemInfo') {
    $TypeNames["Ansible.Windows.Setup.$name"] = [AnsibleFacts]
}
$TypeNames['Ansible.Process.ProcessUtil'] = $TypeNames['Ansible.Windows.Process.ProcessUtil'] = [AnsibleProcess]
