# Commands "on" a node: they run in this process, in a scope of their own, with its $env:COMPUTERNAME.

# Session -> the scope in which its commands run.
$Scopes = [Runtime.CompilerServices.ConditionalWeakTable[object, psmoduleinfo]]::new()

function Get-Boot([object] $Node) { "$((Find-ComputerRow (Get-Origin $Node).Connection $Node).booted)" }

function New-NodeSession([object] $Node, [string] $Name) {
    $session, $scope = [Failsim.Session]::new(), [psmoduleinfo]::new($true)
    $scope.PrivateData = Get-Boot $Node
    $Scopes.Add($session, $scope)
    $computer = (Test-Manager $Node) ? $env:FAILSIM_MANAGER : $Node.Name
    $members = [ordered] @{ ComputerName = $computer; Name = $Name; State = 'Opened' }
    Add-Member -InputObject $session -NotePropertyMembers $members -PassThru
}

function Get-SessionScope([Failsim.Session] $Session) {
    $scope = $null
    if ($Scopes.TryGetValue($Session, [ref] $scope)) { $scope }
}

# Returns the sessions of the cmdlet's noun. They are in a global variable, so that they end with the job.
function Get-SessionList([Management.Automation.PSCmdlet] $Cmdlet) {
    $global:FailsimSessions = $ExecutionContext.SessionState.PSVariable.GetValue('global:FailsimSessions') ?? @{
        PSSession = [Collections.Generic.List[psobject]]::new()
        CimSession = [Collections.Generic.List[psobject]]::new()
    }
    , $global:FailsimSessions[$Cmdlet.MyInvocation.MyCommand.Noun]
}

# No warning: programs that send a credential read JSON from the same stream.
function Write-CredentialNote([pscredential] $Credential) {
    if ($Credential) { Write-Verbose "The token of the cluster is used in place of $($Credential.UserName)." }
}

foreach ($noun in 'PSSession', 'CimSession') {
    Add-Command "New-$noun" {
        # .SYNOPSIS
        # Opens a session with a node. The session exists only in this process, and -Credential is not checked.
        [CmdletBinding()]
        param([Parameter(ValueFromPipeline)] [psobject[]] $ComputerName, [pscredential] $Credential, [string] $Name,
            [string] $Authentication, [psobject] $SessionOption, [switch] $UseSSL, [uint32] $OperationTimeoutSec,
            [switch] $EnableNetworkAccess)
        process {
            Write-CredentialNote $Credential
            $all = Get-SessionList $PSCmdlet
            Invoke-OnComputer $PSCmdlet {
                param([object] $node)
                $id = $all.Count ? $all[-1].Id + 1 : 1
                $null = $all.RemoveAll({ param([object] $session) $session.State -eq 'Closed' })
                $all.Add((New-NodeSession $node ($Name ? $Name : "Session$id") | Add-Member Id $id -PassThru))
                $all[-1]
            }
        }
    }
    Add-Command "Get-$noun" {
        # .SYNOPSIS
        # Gets the sessions that have been opened and not yet removed.
        [CmdletBinding()]
        param([string[]] $ComputerName, [string[]] $Name, [int[]] $Id)
        $open = (Get-SessionList $PSCmdlet).Where({
                $_.State -ne 'Closed' -and (-not $ComputerName -or $_.ComputerName -in $ComputerName)
            })
        Invoke-Step $PSCmdlet { Select-Matching $PSCmdlet $open @{ Name = 'Name'; Id = 'Id' } }
    }
}

# The state that each of these cmdlets gives to a session. A closed session stays closed.
$SessionStates = @{
    'Remove-PSSession' = 'Closed'; 'Remove-CimSession' = 'Closed'; 'Disconnect-PSSession' = 'Disconnected'
    'Connect-PSSession' = 'Opened'
}
foreach ($command in $SessionStates.Keys) {
    Add-Command $command {
        # .SYNOPSIS
        # Closes, disconnects or reconnects sessions. A closed session stays closed.
        [CmdletBinding(SupportsShouldProcess)]
        param([Parameter(Mandatory, ValueFromPipeline)] [Alias('CimSession')] [Failsim.Session[]] $Session)
        begin { Add-Asked cmdlet $MyInvocation.MyCommand.Name }
        process {
            $confirmed = $Session.Where({ $_.State -ne 'Closed' -and (Confirm-Change $PSCmdlet $_.ComputerName) })
            foreach ($one in $confirmed) {
                $one.State = $SessionStates[$MyInvocation.MyCommand.Name]
                if ($one.State -ne 'Closed') { $one }
            }
        }
    }
}

function New-CimSessionOption {
    # .SYNOPSIS
    # Creates options for New-CimSession. No session uses a protocol, so they have no effect.
    [CmdletBinding()]
    param([ValidateSet('Default', 'Dcom', 'Wsman')] [string] $Protocol = 'Default')
    [pscustomobject] @{ Protocol = $Protocol }
}

function New-PSSessionOption {
    # .SYNOPSIS
    # Creates options for New-PSSession and Invoke-Command. They have no effect.
    [CmdletBinding()]
    param([int] $OpenTimeout, [int] $OperationTimeout, [int] $IdleTimeout, [int] $CancelTimeout,
        [int] $MaxConnectionRetryCount, [string] $ProxyAccessType, [switch] $SkipCACheck, [switch] $SkipCNCheck,
        [switch] $SkipRevocationCheck, [switch] $NoMachineProfile, [switch] $NoCompression, [switch] $IncludePortInSPN)
    $values = @{} + (Get-GivenValue $PSCmdlet)
    foreach ($name in @($values.Keys) -like '*Timeout') {
        $values[$name] = [timespan]::FromMilliseconds([double] $values[$name])
    }
    [Management.Automation.Remoting.PSSessionOption] $values
}

# The block as one of $Scope. Each $using:NAME becomes a variable there: values never become code.
function Copy-Block([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Block, [psmoduleinfo] $Scope) {
    $text = $Block.ToString()
    $isUsing = { param([object] $ast) $ast -is [Management.Automation.Language.UsingExpressionAst] }
    $uses = [scriptblock]::Create($text).Ast.FindAll($isUsing, $true)
    foreach ($use in $uses | Sort-Object { $_.Extent.StartOffset } -Descending) {
        $name = $use::ExtractUsingVariable($use).VariablePath.UserPath
        $variable = $Cmdlet.SessionState.PSVariable.Get($name)
        if (-not $variable) {
            throw (New-Refusal UsingVariableIsUndefined InvalidOperation "`$using:$name is not set.")
        }
        $Scope.SessionState.PSVariable.Set("using_$name", $variable.Value)
        $colon = $text.IndexOf([char] ':', $use.Extent.StartOffset)
        $text = $text.Remove($colon, 1).Insert($colon, '_')
    }
    if (-not $env:FAILSIM_SWEEP -or -not $Block.File) {
        return $Scope.NewBoundScriptBlock([scriptblock]::Create($text))
    }
    # A sweep names the line of each request. The file has no folder, because $PSScriptRoot is empty on a remote node.
    $text, $file = ("`n" * ($Block.StartPosition.StartLine - 1) + $text), [IO.Path]::GetFileName($Block.File)
    $tree = [Management.Automation.Language.Parser]::ParseInput($text, $file, [ref] $null, [ref] $null)
    $Scope.NewBoundScriptBlock($tree.GetScriptBlock())
}

# Gives the output of the block, and among it its errors.
function Invoke-InSession([Failsim.Session] $Session, [scriptblock] $Block, [object[]] $Arguments) {
    $before, $outerSession = $env:COMPUTERNAME, $env:FAILSIM_IN_SESSION
    $env:FAILSIM_IN_SESSION = $Session.ComputerName
    Set-ComputerName $Session.ComputerName
    try { . (Get-SessionScope $Session) $Block @Arguments 2>&1 }
    catch { $_ }
    finally { Set-ComputerName $before; $env:FAILSIM_IN_SESSION = $outerSession }
}

function Invoke-Locally([scriptblock] $Block, [object[]] $Arguments, [bool] $SharesScope) {
    if ($SharesScope) { . $Block @Arguments } else { & $Block @Arguments }
}

function Invoke-Command {
    # .SYNOPSIS
    # Runs a script block as if on a node. The block runs in this process with your rights and files, and sees the
    # node's name in $env:COMPUTERNAME.
    [CmdletBinding()]
    param([Alias('Cn', 'Session')] [ValidateNotNullOrEmpty()] [psobject[]] $ComputerName,
        [Alias('Command')] [scriptblock] $ScriptBlock, [Alias('Args')] [object[]] $ArgumentList = @(),
        [pscredential] $Credential, [switch] $HideComputerName, [string] $FilePath, [switch] $AsJob, [string] $JobName,
        [int] $ThrottleLimit, [string] $Authentication, [switch] $UseSSL, [psobject] $SessionOption,
        [switch] $NoNewScope, [switch] $EnableNetworkAccess)
    Add-Asked cmdlet Invoke-Command
    if ($AsJob) { return Invoke-AsJob $PSCmdlet }
    if ($FilePath) { $ScriptBlock = [scriptblock]::Create((Get-Content -LiteralPath $FilePath -Raw -ErrorAction Stop)) }
    if ($ComputerName -and $ComputerName[0] -is [scriptblock]) {
        return Invoke-Locally $ComputerName[0] $ArgumentList $NoNewScope
    }
    if (-not $ScriptBlock) {
        return Write-Refusal $PSCmdlet (New-Refusal PSArgument InvalidArgument 'Give -ScriptBlock.')
    }
    if (-not $ComputerName) { return Invoke-Locally $ScriptBlock $ArgumentList $NoNewScope }
    Write-CredentialNote $Credential
    foreach ($computer in $ComputerName) {
        $session, $block = Invoke-Step $PSCmdlet {
            $node = Find-Computer $computer -EvenDown
            $session = $computer -is [Failsim.Session] ? $computer : (New-NodeSession $node)
            if ($session.State -eq 'Opened' -and (Get-SessionScope $session).PrivateData -ne (Get-Boot $node)) {
                $session.State = 'Broken'
            }
            $null = Find-Computer $node
            if ($session.State -ne 'Opened') {
                throw (New-Refusal InvalidSessionState InvalidOperation "The session with $node is not open.")
            }
            $session, (Copy-Block $PSCmdlet $ScriptBlock (Get-SessionScope $session))
        } $computer
        if (-not $session) { continue }
        foreach ($result in Invoke-InSession $session $block $ArgumentList) {
            if ($result -is [Failsim.NamedObject]) { $result = Get-Snapshot $result }
            # PowerShell shares one object for all uses of a small number or a Boolean, so the member goes on a copy.
            if ($result -is [ValueType]) { $result = $result.PSObject.Copy() }
            if ($result -is [Management.Automation.ErrorRecord]) { Write-Record $PSCmdlet $result }
            elseif ($HideComputerName -or $null -eq $result) { $result }
            else { Add-Member -InputObject $result PSComputerName $session.ComputerName -Force -PassThru }
        }
    }
}
