# host.ps1 and the channel: one process for all of these, as behind the gateway.
# A long line of a script continues on an indented line, and the -replace after its here-string joins the two.
Describe 'Host' {
    BeforeAll {
        Restore-Lab
        Import-Module "$PSScriptRoot/gateway.psm1"
        $gateway = Start-Gateway (New-Item "$TestDrive/disk" -ItemType Directory)
    }
    AfterAll { Stop-Gateway $gateway }

    It 'answers <Case>' -ForEach @(
        @{ Case = 'every way to print'; Out = 'abc|WARNING: w|é|'
            Job = @{ script = 'Write-Host a -NoNewline -f Red; [Console]::Write("b"); "c"; ' +
                'Write-Warning w; Write-Progress p; "é"' } }
        @{ Case = 'preludes in silence'; Out = '1|'; Job = @{ script = @'
Set-ExecutionPolicy Bypass -Scope Process -Force; [Console]::OutputEncoding = [Text.Encoding]::UTF8; Clear-Host
$Host.UI.RawUI.BufferSize = New-Object Management.Automation.Host.Size (4096, 25); [Console]::WriteLine(1)
'@ } }
        @{ Case = 'a wide table'; Out = "|a$(' ' * 200)b|-$(' ' * 200)-|$('x' * 200) y||"
            Job = @{ script = '[pscustomobject] @{ a = "x" * 200; b = "y" }' } }
        @{ Case = 'deep JSON without a warning'; Out = '{"a":"1 2"}|'
            Job = @{ script = '@{ a = 1, 2 } | ConvertTo-Json -Depth 0 -Compress' } }
        @{ Case = 'powershell.exe with -NoExit'; Out = 'ran|'
            Job = @{ script = 'powershell -NoExit -of Text echo ran' } }
        @{ Case = 'a selection from a grid'; Out = 'Pick: b, c*|b|c1|'; Job = @{ stdin = 'b, c*'
                script = '1 | Out-GridView; "a", "b", "c1" | ogv -Title Pick -PassThru' } }
        @{ Case = 'an event with a character that XML lacks'; Out = 'True|'; Job = @{ script = @'
New-EventLog Odd odd; Write-EventLog Odd odd 8 -Message "a`u{FFFF}`u{1F600}"
(Get-WinEvent Odd -FilterXPath '*[System[EventID=8]]').ToXml().Contains("a?`u{1F600}")
'@ } }
        @{ Case = 'a size for the console'
            Job = @{ script = 'mode con cols=255; ImportSystemModules; $LASTEXITCODE' }; Out = '0|' }
        @{ Case = 'a program after the call operator'
            Job = @{ script = '& cmd.exe /c exit 3; $LASTEXITCODE' }; Out = '3|' }
        @{ Case = 'with input in another encoding'; Out = 'a|'
            Job = @{ script = '[Console]::InputEncoding = [Text.UTF8Encoding]::new(); [Console]::In.ReadLine()'
                stdin = 'a' } }
        @{ Case = 'from a runspace of the script'; Out = 'True|node-1|C:\Windows\x|'; Job = @{ script = @'
$shell = [powershell]::Create().AddScript({ Test-Path HKLM:\Cluster }); $shell.EndInvoke($shell.BeginInvoke());
        $shell.Dispose()
[Net.NetworkInformation.IPGlobalProperties]::GetIPGlobalProperties().HostName;
        (New-Object IO.FileInfo C:\Windows\x).FullName
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with entries of its own in the event log'; Out = '7 Warning late|mine|'; Job = @{ script = @'
New-EventLog Application mine; Write-EventLog Application mine 7 Warning late
Get-EventLog Application -Newest 1 | % { "$($_.EventID) $($_.EntryType) $($_.Message)" };
        (Get-WinEvent Application).ProviderName
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with the aliases of Windows PowerShell'
            Out = 'node-1|node-1|New-PSDrive Invoke-CimMethod Set-WmiInstance|'
            Job = @{ script = @'
clear; (gin).CsName; $session = ncms node-1; $session.ComputerName; rcms $session
"$((Get-Command mount, icim, swmi).ResolvedCommand.Name)"
'@ } }
        @{ Case = 'with programs that it starts'; Out = '3|True|'; Job = @{ script = @'
Start-Process explorer.exe C:\; Invoke-Item "$env:USERPROFILE\Desktop";
        (Start-Process cmd '/c exit 3' -Wait -PassThru).ExitCode
[bool] ((whoami /groups) -match 'S-1-16-12288')
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with the execution policy that it has set'; Out = 'RemoteSigned|Bypass|AllSigned|'
            Job = @{ script = @'
"$(Get-ExecutionPolicy)"; Set-ExecutionPolicy AllSigned -Force; Set-ExecutionPolicy Bypass Process;
        "$(Get-ExecutionPolicy)"
(Get-ItemProperty HKLM:\SOFTWARE\Microsoft\PowerShell\1\ShellIds\Microsoft.PowerShell).ExecutionPolicy;
        Set-ExecutionPolicy RemoteSigned
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with well-known accounts'; Out = 'S-1-5-18|BUILTIN\Administrators|no SID|'; Job = @{ script = @'
([Security.Principal.NTAccount] 'system').Translate([Security.Principal.SecurityIdentifier]).Value
([Security.Principal.SecurityIdentifier] 'S-1-5-32-544').Translate([Security.Principal.NTAccount]).Value
try { New-Object Security.Principal.SecurityIdentifier system } catch [ArgumentException] { 'no SID' }
'@ } }
        @{ Case = 'with findstr'; Out = 'a b|c+|A B|1|node-2  2 Up|'; Job = @{ script = @'
'a b', 'A B', 'c+' | findstr 'b c+'; 'A B', 'AB' | findstr /i '/c:a b'; 'x' | findstr y; $LASTEXITCODE
Get-ClusterNode | Format-Table Name, { [int] $_.Id }, State | findstr node-2 |
        ForEach-Object { $_.Trim() -replace '\s+2\s+', '  2 ' }
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with ipconfig and ping'; Out = 'True|2|1|'; Job = @{ script = @'
"$(ipconfig | findstr IPv4)".Contains((Resolve-DnsName node-1).IPAddress); (ping -n 2 node-2 | findstr Reply).Count;
        $null = ping nobody; $LASTEXITCODE
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with schtasks'; Out = '5|0|'; Job = @{ script = @'
$null = schtasks /create /tn 'my task' /tr 'cmd /c exit 5' /sc once /f; $null = cmd /c 'schtasks /Run /TN "my task"'
(Get-ScheduledTaskInfo 'my task').LastTaskResult; $null = schtasks /delete /tn 'my task' /f; @(Get-ScheduledTask).Count
'@ } }
        @{ Case = 'an option of a tool that is missing'
            Job = @{ cmd = 'ipconfig /release' }; Code = 1; Err = '*/release*not simulated*' }
        @{ Case = 'a program that is missing'
            Job = @{ script = 'Start-Process setup.exe' }; Code = 1; Err = '*setup.exe*does not exist*' }
        @{ Case = 'with sessions in typed parameters'; Out = 'node-2|node-3|'; Job = @{ script = @'
function Use([CimSession] $A, [System.Management.Automation.Runspaces.PSSession] $B) {
        (gcim Win32_ComputerSystem -CimSession $A).Name; icm $B { hostname } }
Use (New-CimSession node-2) (New-PSSession node-3)
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'exit'; Job = @{ script = '1; exit 7; 2' }; Out = '1|'; Code = 7 }
        @{ Case = 'a table before exit'
            Job = @{ script = '[pscustomobject] @{ a = 1 }; "b"; exit 2' }; Out = '|a|-|1|b||'; Code = 2 }
        @{ Case = 'a table before a throw'
            Job = @{ script = '[pscustomobject] @{ a = 1 }; throw "no"' }; Out = '|a|-|1||'; Code = 1; Err = 'no|*' }
        @{ Case = 'a table of an inner PowerShell before its exit'; Out = '1|3|'
            Job = @{ script = '@(powershell "Get-ClusterNode; exit 3") -like "node-2*" | ' +
                'Measure-Object | % Count; $LASTEXITCODE' } }
        @{ Case = 'with its domain'; Job = @{ script = '(Get-Cluster -Domain $env:USERDNSDOMAIN).Name' }; Out = 'lab|' }
        @{ Case = 'with the modules of Windows'
            Job = @{ script = 'Import-Module CimCmdlets, Storage; (Get-Disk 0).Number' }; Out = '0|' }
        @{ Case = 'an error at the end'; Job = @{ script = 'Get-VM old' }; Code = 1
            Err = '*unable to find*+ CategoryInfo*+ FullyQualifiedErrorId : InvalidParameter,*GetVM|' }
        @{ Case = 'an error before the end'; Job = @{ script = 'Write-Error no; $?' }; Out = 'False|'; Err = '*no|*' }
        @{ Case = 'a throw'; Job = @{ script = 'throw "no"; 1' }; Code = 1; Err = 'no|*' }
        @{ Case = 'what does not parse'; Job = @{ script = '1; if (' }; Code = 1; Err = '*ParserError*' }
        @{ Case = 'a question'; Job = @{ script = 'Remove-VM web' }; Code = 1; Err = '*NotConfirmed*' }
        @{ Case = 'prompts from its input'
            Out = 'List[0]: a|List[1]: b|List[2]: |a+b|Name: c|c|Key: ***|3|x|y|[Y] Yes  [N] No: n|1|'
            Job = @{ stdin = "a`r`nb`r`n`r`nc`r`nkey`r`nn`r`n"; script = @'
function Join([Parameter(Mandatory)] [string[]] $List) { $List -join '+' }
Join; Read-Host Name; (Read-Host Key -AsSecureString).Length; $Host.UI.PromptForChoice('x', 'y', ('&Yes', '&No'), 0)
'@ } }
        @{ Case = 'prompts for keys and a credential'; Out = 'y|89||Enter|User: me|Password: **|me pw|'
            Job = @{ stdin = "y`n`nme`npw"; script = @'
$Host.UI.RawUI.ReadKey('NoEcho,IncludeKeyDown').VirtualKeyCode; "$([Console]::ReadKey($true).Key)"
$login = (Get-Credential).GetNetworkCredential(); "$($login.UserName) $($login.Password)"
'@ } }
        @{ Case = 'queries of an event log in XPath'; Out = 'False|True|3 2|1|3 1|<2>|InvalidQuery|'
            Job = @{ script = @'
[Diagnostics.EventLog]::SourceExists('own'); [Diagnostics.EventLog]::CreateEventSource('own', 'Own');
        [Diagnostics.EventLog]::SourceExists('own')
1..3 | ForEach-Object { Write-EventLog Own own $_ Error "<$_>" }
"$((Get-WinEvent Own -FilterXPath '*[System[EventID > 1 and TimeCreated[timediff(@SystemTime) <= 86400000]]]').Id)"
(Get-WinEvent Own -FilterXPath "*[System[EventID = 1 or TimeCreated[@SystemTime < '2020-01-01T00:00:00Z']]]").Id
"$((Get-WinEvent -FilterXml '<QueryList><Query
        Path="Own"><Select>*</Select><Suppress>*[System/EventID = 2]</Suppress></Query></QueryList>').Id)"
([xml] (Get-WinEvent Own)[1].ToXml()).Event.EventData.Data
try { Get-WinEvent Own -FilterXPath '*[' -ErrorAction Stop } catch { $_.FullyQualifiedErrorId.Split(',')[0] }
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with the configuration file of a VM while it exists'; Out = 'True|False|'; Job = @{ script = @'
$vm = New-VM filed 16MB -NoVHD -Path C:\vms; $file = "C:\vms\filed\Virtual Machines\$("$($vm.Id)".ToUpper()).vmcx"
Test-Path $file; Remove-VM filed -Force; Test-Path $file
'@ } }
        @{ Case = 'in the formats of US English'; Out = 'en-US 1/2/2026 3:04:05 PM 1,234.50 50.00%|'
            Job = @{ script = '"{0} {1} {2:N} {3:P}" -f ' +
                '(Get-Culture), [datetime] "2026-01-02 15:04:05", 1234.5, 0.5' } }
        @{ Case = 'with the parent of a folder'
            Job = @{ script = '"$((Get-Item C:\Windows\Temp).Parent) ' +
                '$($null -eq (Get-Item C:\Windows).Parent.Parent)"' }
            Out = 'C:\Windows True|' }
        @{ Case = 'with the text of a secure string'; Out = 'héllo|'; Job = @{ script = @'
$marshal = [Runtime.InteropServices.Marshal];
        $marshal::PtrToStringAuto($marshal::SecureStringToBSTR((ConvertTo-SecureString héllo -AsPlainText)))
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with the names of a file from a cast'; Out = 'a.txt a C:\logs logs|'
            Job = @{ script = '$file = [IO.FileInfo] "C:\logs\a.txt"; ' +
                '"$($file.Name) $($file.BaseName) $($file.DirectoryName) $($file.Directory.Name)"' } }
        @{ Case = 'a block in the scope of its caller'
            Job = @{ script = 'Invoke-Command { $a = 1 } -NoNewScope; Invoke-Command { $a = 2 }; $a' }; Out = '1|' }
        @{ Case = 'with Windows paths from .NET'; Out = 'True False|D:\y D:\ \\a\b\c True|C:\a\b\c\d\e E:\z /tmp/a|'
            Job = @{ script = @'
"$([IO.Path]::IsPathRooted('D:\x')) $([IO.Path]::IsPathRooted('x\y'))"
"$([IO.Path]::GetFullPath('D:\x\..\y')) $([IO.Path]::GetPathRoot('D:\x'))
        $([IO.Path]::GetDirectoryName('\\a\b\c\d')) $($null -eq [IO.Path]::GetDirectoryName('C:\'))"
"$([IO.Path]::Combine('C:\a\', 'b', 'c', 'd', 'e')) $([IO.Path]::Combine('C:\a', 'E:\z'))
        $([IO.Path]::Combine('/tmp', 'a'))"
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'a copy through a session'; Out = '60|sent|missing|b[1].txt|b[1].txt|'; Job = @{ script = @'
($option = New-PSSessionOption -OperationTimeout 60000 -SkipCACheck).OperationTimeout.TotalSeconds;
        $to = New-PSSession node-2 -SessionOption $option
Set-Content C:\sent.txt sent; Copy-Item C:\sent.txt C:\ -ToSession $to;
        Copy-Item C:\sent.txt C:\back.txt -FromSession $to; Get-Content C:\back.txt
try { Copy-Item C:\none C:\x -ToSession $to -ErrorAction Stop } catch { 'missing' };
        Remove-Item C:\sent.txt, C:\back.txt
$null = mkdir C:\s, C:\t; Set-Content -LiteralPath 'C:\s\b[1].txt', C:\s\a.log x;
        (Copy-Item C:\s\* C:\t -Filter *.txt -ToSession $to -PassThru).Name
(Get-Item C:\s\*.txt | Copy-Item -Destination C:\t -ToSession $to -PassThru).Name; Remove-Item C:\s, C:\t -Recurse
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'net'; Out = 'Stopped|The Print Spooler service was started successfully.|'
            Job = @{ script = '$null = net stop "Print Spooler"; "$((Get-Service Spooler).Status)"; ' +
                'net start spooler' } }
        @{ Case = 'an object after a short one of another type'; Out = 'True|'
            Job = @{ script = '($(Get-ClusterOwnerNode -Group web; Get-VM db) | Out-String) -match "Running"' } }
        @{ Case = 'a prompt after the end of the input'
            Job = @{ script = '$null = Read-Host; Read-Host'; stdin = 'a' }
            Out = 'a|'; Code = 1; Err = '*not interactive*' }
        @{ Case = 'a question with -NonInteractive'
            Job = @{ script = 'Remove-VM web'; stdin = 'y'; is_interactive = $false }
            Code = 1; Err = '*NotConfirmed*' }
        @{ Case = 'with the folder of a script'; Out = 'C:\Users|\where.ps1|C:\Users|'; Job = @{ script = @'
'$PSScriptRoot; (Get-Item $PSCommandPath).FullName.Replace($PSScriptRoot, ""); Split-Path $PSCommandPath' >
        C:\Users\where.ps1
C:\Users\where.ps1; Remove-Item C:\Users\where.ps1
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with reg'; Out = '26|    Step    REG_DWORD    0x1a|False|'; Job = @{ script = @'
$null = reg add 'HKLM\SOFTWARE\My Tool' /v Step /t REG_DWORD /d 26 /f;
        Get-ItemPropertyValue 'HKLM:\SOFTWARE\My Tool' Step
(reg query 'HKLM\SOFTWARE\My Tool')[2]; $null = reg delete 'HKLM\SOFTWARE\My Tool' /f;
        Test-Path 'HKLM:\SOFTWARE\My Tool'
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with robocopy'; Out = '3|0|C:\to it\in\a.txt|2|'; Job = @{ script = @'
$null = mkdir C:\from\in, 'C:\to it'; 1 > C:\from\in\a.txt; 2 > 'C:\to it\old.txt'
foreach ($round in 1, 2) { $null = robocopy C:\from 'C:\to it' /MIR /R:1 /LOG+:C:\copy.log; $LASTEXITCODE }
(Get-ChildItem 'C:\to it' -Recurse -File).FullName; (Get-Content C:\copy.log).Count;
        Remove-Item C:\copy.log, C:\from, 'C:\to it' -Recurse
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with facts about its computer'; Out = 'node-1|True|Win32_BIOS|0|'; Job = @{ script = @'
(systeminfo /fo csv | ConvertFrom-Csv).'Host Name'; (Get-PSDrive C).Free -eq (Get-Volume C).SizeRemaining
(Get-CimInstance Win32_BIOS).CimClass.CimClassName; @(Get-Cluster other -Domain failsim.test).Count
'@ } }
        @{ Case = 'with its own open sessions'; Out = 'node-3|'; Job = @{ script = @'
$null = New-PSSession node-2, node-3; Get-PSSession node-2 | Remove-PSSession; (Get-PSSession).ComputerName
'@ } }
        @{ Case = 'with stdin and environment'; Out = 'a=|b=|'
            Job = @{ script = '$input | % { "$_$env:SIGN" }'; stdin = "a`r`nb`n"; environment = @{ SIGN = '=' } } }
        @{ Case = 'with input for the console'; Out = 'a|é|'
            Job = @{ script = '[Console]::ReadLine(); [Console]::In.ReadToEnd()'; stdin = "a`né" } }
        @{ Case = 'with input as bytes'; Out = '195|'
            Job = @{ script = '[Console]::OpenStandardInput().ReadByte()'; stdin = 'é' } }
        @{ Case = 'with input for a process block'; Out = '<a>|<b>|'
            Job = @{ script = 'process { "<$_>" }'; stdin = "a`nb" } }
        @{ Case = 'without taking the input for a function or a literal'; Out = '1|$input|a|'
            Job = @{ script = 'function f { $input }; 1 | f; ''$input''; [Console]::In.ReadToEnd()'; stdin = 'a' } }
        @{ Case = 'a line for the error console without CLIXML'; Err = 'c|'
            Job = @{ script = '[Console]::Error.WriteLine("c")'; errors = 'clixml' } }
        @{ Case = 'with variables in any case'; Out = 'node-1 Windows_NT|b b|Sign=b|True|True|'; Job = @{ script = @'
"$env:computername $env:os"; $env:Sign = 'a'; $env:SIGN = 'b';
        "$env:sign $([Environment]::GetEnvironmentVariable('sIGN'))"
Get-ChildItem env: | Where-Object Name -eq sign | % { "$($_.Name)=$($_.Value)" }
Remove-Item env:SIGN; $null -eq $env:Sign; $null -eq [Environment]::GetEnvironmentVariable('Sign')
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with the names of its computer'; Out = 'node-2 node-2 node-2.failsim.test|Win32NT 10|unknown|'
            Job = @{ script = @'
Invoke-Command node-2 { "$([Environment]::MachineName) $([Net.Dns]::GetHostName())
        $([Net.Dns]::GetHostEntry('').HostName)" } -HideComputerName
"$([Environment]::OSVersion.Platform) $([Environment]::OSVersion.Version.Major)"
try { [Net.Dns]::GetHostAddresses('elsewhere') } catch [Net.Sockets.SocketException] { 'unknown' }
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with paths of Windows'; Out = 'C:\a|C:\a\b|b|/a/b|True|'; Job = @{ script = @'
Split-Path C:\a\b; Join-Path -ChildPath b -Path C:\a; 'C:\a\b' | Split-Path -Leaf; Join-Path /a b
Test-Path ([Environment]::GetFolderPath('CommonApplicationData'))
'@ } }
        @{ Case = 'in its working directory'; Out = 'C:/Windows|'; Job = @{ script = '"$PWD"'; folder = 'C:\Windows' } }
        @{ Case = 'a working directory that is missing'
            Job = @{ script = '1'; folder = 'C:\none' }; Code = 1; Err = '*C:\none*' }
        @{ Case = 'from the registry'; Out = '10|lab|node-1 node-2 node-3|False|refused|'; Job = @{ script = @'
Get-ItemPropertyValue 'HKLM:\software\Microsoft\Windows NT\CurrentVersion' CurrentMajorVersionNumber
(Get-Item HKLM:\Cluster).GetValue('ClusterName'); "$((Get-ChildItem HKLM:\Cluster\Nodes | Get-ItemProperty).NodeName)"
Test-Path 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\RebootPending'
try { Set-ItemProperty HKLM:\Cluster ClusterName x -ErrorAction Stop } catch { 'refused' }
'@ } }
        @{ Case = 'with keys of its own in the registry'; Out = 'Int32 8|a b|Ring|False|refused|False|'
            Job = @{ script = @'
$key = 'HKLM:\SOFTWARE\Patching\Ring'; $null = New-Item $key -Force
Set-ItemProperty $key Step '7' -Type DWord; $null = New-ItemProperty $key Nodes -Value a, b -PropertyType MultiString
$values = Get-ItemProperty $key.ToLower(); "$($values.Step.GetType().Name) $($values.Step + 1)"; "$($values.Nodes)"
(Get-ChildItem HKLM:\SOFTWARE\Patching).PSChildName; Invoke-Command node-2 { Test-Path $using:key }
try { Remove-Item HKLM:\SOFTWARE -Recurse -ErrorAction Stop } catch { 'refused' }
Remove-ItemProperty $key Step; Remove-Item HKLM:\SOFTWARE\Patching -Recurse; Test-Path $key
'@ -replace '\n {8}', ' ' } }
        @{ Case = 'with the type wmi'; Out = '2025|node-2 Running|0|'; Job = @{ script = @'
([wmi] '').ConvertToDateTime('20250601120000.000000+000').Year
$service = [wmi] (Get-WmiObject Win32_Service -Filter "Name = 'W32Time'" -ComputerName node-2).__PATH
"$($service.__SERVER) $($service.State)"; $service.StartService().ReturnValue
'@ } }
        @{ Case = 'a variable that cannot be'
            Job = @{ script = '1'; environment = @{ 'a=b' = 'c' } }; Code = 1; Err = '*name*' }
        @{ Case = 'whether it is an administrator'; Out = 'node-1\operator|True|'; Job = @{ script = @'
($me = [Security.Principal.WindowsIdentity]::GetCurrent()).Name
([Security.Principal.WindowsPrincipal] $me).IsInRole([Security.Principal.WindowsBuiltInRole]::Administrator)
'@ } }
        @{ Case = 'an inner powershell'; Out = '<2>|4|'
            Job = @{ script = '$x = 1; "<$(powershell.exe -nop -c ''$x + 2; exit 4'')>"; $LASTEXITCODE' } }
        @{ Case = 'joints of cmd'; Job = @{ cmd = 'echo %computername%^&%NO%&& whoami || hostname & exit 3' }
            Out = 'node-1&%NO%|node-1\operator|'; Code = 3 }
        @{ Case = 'files of cmd'; Out = 'b|'; Code = 1; Err = '*find file*'
            Job = @{ cmd = 'mkdir C:\d && echo a>C:\d\f && echo b>"C:\d\f"&& ' +
                'del C:\d\x 2>nul & type C:\d\f & del /q C:\d\* & type C:\d\f' }
        }
        @{ Case = 'an unknown program'
            Job = @{ cmd = 'defrag C: && echo no' }; Code = 1; Err = "'defrag' is not recognized*" }
        @{ Case = 'a cmdlet sent to cmd'; Job = @{ cmd = 'Get-ClusterNode node-2 | % Name' }; Out = 'node-2|' }
        @{ Case = 'from threads and a child at once'; Out = 'node-1|node-2|node-3|'; Job = @{ script = @'
$jobs = (Start-Job { (Get-ClusterNode node-1).Name }), (Start-ThreadJob { (Get-ClusterNode node-2).Name })
(Get-ClusterNode node-3).Name, ($jobs | Receive-Job -Wait) | % { $_ } | sort
'@ } }
        @{ Case = 'a stop and a start of a node'; Out = 'Down|Up|'; Job = @{ script = @'
"$((Stop-ClusterNode node-3).State)"; $node = Start-ClusterNode node-3
while ($node.State -eq 'Joining') { Start-Sleep -Milliseconds 200 }; "$($node.State)"
'@ } }
    ) {
        $outcome = Send-Job $gateway $Job
        $outcome.stderr.Replace("`r`n", '|') | Should -BeLike "$($_['Err'])"
        $outcome.stdout.Replace("`r`n", '|') | Should -BeExactly "$($_['Out'])"
        $outcome.exit | Should -Be ([int] $_['Code'])
    }

    It 'writes errors and warnings as CLIXML' {
        $outcome = Send-Job $gateway @{ script = 'Write-Warning w; throw "<a_x0041_>"'; errors = 'clixml' }
        $head, $document = $outcome.stderr -split "`r`n"
        $head | Should -Be '#< CLIXML'
        $lines = ([xml] $document).Objs.S
        "$($lines[0].S) $($lines[0].'#text') $($lines[1].S) $($lines[1].'#text')" |
            Should -Be 'Warning w Error <a_x005F_x0041_>_x000D__x000A_'
        $outcome.stdout | Should -BeNullOrEmpty
    }

    It 'sends much output in lines of at most 1 MiB' {
        $outcome = Send-Job $gateway @{ script = '"x" + "😀" * 400000' }
        $outcome.stdout.Equals("x$('😀' * 400000)`r`n") | Should -BeTrue
        $outcome.longest | Should -BeLessThan 1MB
    }

    It 'shows a job nothing of <Case>' -ForEach @(
        @{ Case = 'what the last one added'; Script = @'
$x = $global:y = $env:Z = 1; function f { }; Set-Alias g f; Set-Location C:\Windows; Set-StrictMode -Version 3
$WarningPreference = 'Stop'; $null = Start-ThreadJob { while ($true) { Wait-Event } }; Start-Transcript $HOME/log
'@ }
        @{ Case = 'what the last one changed'; Script = 'function Get-VM { }; Remove-Module FailoverClusters' }
    ) {
        (Send-Job $gateway @{ script = $Script }).exit | Should -Be 0
        (Send-Job $gateway @{ script = @'
"$x$y$env:Z$(Get-Job)$(Get-Command f, g -ErrorAction Ignore) $WarningPreference $("$PWD" -eq $HOME)
        $(Get-VM web) $(Get-Cluster)"
'@ -replace '\n {8}', ' ' }).stdout | Should -Be " Continue True web lab`r`n"
    }

    It 'runs what was uploaded in pieces' {
        foreach ($piece in 'param([string] $Word, [switch] $Loud) ', '"$Word $Loud $args"; exit 3') {
            $text = [Convert]::ToBase64String([Text.Encoding]::UTF8.GetBytes($piece))
            (Send-Job $gateway @{ cmd = "echo $text >> `"%TEMP%\pieces`"" }).exit | Should -Be 0
        }
        (Send-Job $gateway @{ script = @'
$file = [IO.File]::Create([System.IO.Path]::GetFullPath('C:\Windows\Temp\up.ps1'))
foreach ($line in [IO.File]::ReadAllLines("$env:TEMP\pieces")) {
        $file.Write([byte[]] ($b = [Convert]::FromBase64String($line)), 0, $b.Length) }
$file.Close(); rm $env:TEMP\pieces
'@ -replace '\n {8}', ' ' }).stderr | Should -BeNullOrEmpty
        (Get-ChildItem "$TestDrive/disk/C/Windows" -File -Recurse -Exclude *.psm1).Name | Should -Be 'up.ps1'
        $called = Send-Job $gateway @{ script = '& "c:/Windows/Temp/up.ps1" a; exit $LastExitCode' }
        $called.stdout, $called.exit | Should -Be "a False `r`n", 3
        $filed = Send-Job $gateway @{ file = 'C:\Windows\Temp\up.ps1'; arguments = '-Loud', '-Word', '$(1) b', '; 2' }
        $filed.stdout, $filed.exit | Should -Be "`$(1) b True ; 2`r`n", 3
    }

    It 'shows disks as files, and makes their changes in the cluster' {
        $made = Send-Job $gateway @{ script = @'
Set-Location C:\ClusterStorage\Volume1
$null = New-VHD C:\ClusterStorage\Volume1\base.vhdx 8MB -Fixed
Copy-Item base.vhdx copy.vhdx; Rename-Item copy.vhdx kept.vhdx
Get-ChildItem *.vhdx | ForEach-Object { "$($_.FullName) $($_.Length)" }
$null = New-VM filed 16MB -VHDPath (Get-Item kept.vhdx).FullName | Start-VM
Remove-Item base.vhdx
'@ }
        $listing = "C:\ClusterStorage\Volume1\base.vhdx 8388608`r`nC:\ClusterStorage\Volume1\kept.vhdx 8388608`r`n"
        $made.stdout, $made.stderr | Should -Be $listing, ''
        (Invoke-Failsim disk list).path -match 'base|copy|kept' | Should -Be 'C:\ClusterStorage\Volume1\kept.vhdx'
        $refused = Send-Job $gateway @{ script = 'Remove-Item C:\ClusterStorage\Volume1\kept.vhdx' }
        "$($refused.exit) $($refused.stderr)" | Should -BeLike "1 *undone*in use by VM 'filed'*"
        $removal = 'Stop-VM filed -TurnOff; Remove-VM filed -Force; Test-Path C:\ClusterStorage\Volume1\kept.vhdx'
        (Send-Job $gateway @{ script = $removal }).stdout | Should -Be "True`r`n"
        $null = Invoke-Failsim disk delete kept.vhdx
        (Send-Job $gateway @{ script = 'Test-Path C:\ClusterStorage\Volume1\kept.vhdx' }).stdout |
            Should -Be "False`r`n"
    }

    It 'ends a transcript with its job' {
        (Send-Job $gateway @{ script = '$null = Start-Transcript C:\left.log; (Get-VM -VM web).Name; exit 4' }).exit |
            Should -Be 4
        $lines = Get-Content "$TestDrive/disk/C/left.log"
        $lines | Should -Contain web
        $lines -like 'PS>*' | Should -BeNullOrEmpty
    }

    It 'does not start a disabled task' {
        $ran = Send-Job $gateway @{ script = @'
(Register-ScheduledTask idle (New-ScheduledTaskAction hostname) | Disable-ScheduledTask).State; Start-ScheduledTask idle
(Enable-ScheduledTask idle).Settings.Enabled; Unregister-ScheduledTask idle
'@ }
        "$($ran.stdout)$($ran.stderr)" | Should -BeLike "Disabled`r`nTrue*'idle' is disabled*"
    }

    It 'keeps a task in a folder, with its trigger and its working directory' {
        $ran = Send-Job $gateway @{ script = @'
$null = New-ScheduledTask (New-ScheduledTaskAction cmd '/c echo ran> mark' '%ProgramData%')
        (New-ScheduledTaskTrigger -Daily -At 3am) |
    Register-ScheduledTask nightly -TaskPath \ours -User SYSTEM -WarningAction Ignore
$task = Get-ScheduledTask nightly; $task | Start-ScheduledTask
"$($task.TaskPath) $($task.Triggers.At.Hour) $($task.Principal.UserId) $(Get-Content C:\ProgramData\mark)";
        Unregister-ScheduledTask nightly
'@ -replace '\n {8}', ' ' }
        $ran.stdout, $ran.stderr | Should -Be "\ours\ 3 SYSTEM ran`r`n", ''
    }

    It 'runs scheduled tasks' {
        $ran = Send-Job $gateway @{ script = @'
$null = Register-ScheduledTask first (New-ScheduledTaskAction powershell '-Command "exit 3"')
Start-ScheduledTask first; (Get-ScheduledTask f* | Get-ScheduledTaskInfo).LastTaskResult; Unregister-ScheduledTask first
$service = New-Object -ComObject Schedule.Service; $service.Connect(); $folder = $service.GetFolder('\')
$task = $folder.RegisterTask('second', '<Task><Actions><Exec><Command>cmd</Command><Arguments>/c
        hostname > C:\who</Arguments></Exec></Actions></Task>')
$task.Run($null); "$($task.State) $($task.State) $(Get-Content C:\who)"
$folder.DeleteTask('second', 0); Remove-Item C:\who;
        $null = [Runtime.InteropServices.Marshal]::ReleaseComObject($service)
@(Get-ScheduledTask).Count
'@ -replace '\n {8}', ' ' }
        $ran.stdout, $ran.stderr | Should -Be "3`r`n4 3 node-1`r`n0`r`n", ''
    }

    It 'counts a missing property only when a script reads it' {
        $listed = Send-Job $gateway @{ script = 'Get-VM web | Format-List *; Get-Cluster | ConvertTo-Json -Depth 1' }
        $listed.asked.is_there | Should -Not -Contain $false
        $asked = (Send-Job $gateway @{ script = '(Get-Cluster).DumpPolicy; (gcim Win32_Processor).ProcessorId' }).asked
        $asked.Where({ -not $_.is_there }).name | Sort-Object |
            Should -Be 'Cluster.DumpPolicy', 'Win32_Processor.ProcessorId'
    }

    It 'gives a file its input\' {
        Set-Content "$TestDrive/disk/C/read.ps1" 'param([string] $Word) "$Word $input"'
        (Send-Job $gateway @{ file = 'C:\read.ps1'; arguments = , 'a'; stdin = 'b' }).stdout | Should -Be "a b`r`n"
    }

    It 'does not wait for input because a file has a process block, and finds scripts on the PATH' {
        Set-Content "$TestDrive/disk/C/block.ps1" 'process { "[$_]" }'
        (Send-Job $gateway @{ file = 'C:\block.ps1'; stdin = 'b' }).stdout | Should -Be "[]`r`n"
        (Send-Job $gateway @{ script = '$env:Path += ";C:\"; 1 | block' }).stdout | Should -Be "[1]`r`n"
        (Send-Job $gateway @{ script = 'Get-Item C:\block.ps1' }).stdout |
            Should -Match '(?s)Directory: C:\\\r.*Mode +LastWriteTime +Length Name.* 19 block.ps1'
    }

    It 'tells what was asked for, caught or not' {
        $asked = (Send-Job $gateway @{ script = @'
foreach ($call in { Get-ClusterNode }, { Get-ADUser }, { gwmi Win32_Fan -ea Stop }, { Get-VM -AsJob }) {
        try { & $call } catch { } }
'@ -replace '\n {8}', ' ' }).asked
        $asked.ForEach({ "$($_.kind) $($_.name) $($_.is_there)" }) | Sort-Object | Should -Be 'class Win32_Fan False',
            'cmdlet Get-ADUser False', 'cmdlet Get-ClusterNode True', 'cmdlet Get-WmiObject True',
            'parameter Get-VM -AsJob False'
    }

    It 'passes a refusal of the gateway on' {
        $gateway.MayWrite = $false
        (Send-Job $gateway @{ script = 'Stop-VM web' }).stderr |
            Should -BeLike '*PermissionDenied*: AccessDenied,*'
    }
}
