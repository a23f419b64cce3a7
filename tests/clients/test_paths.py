"""The files in the sandbox have Windows paths, also for archives and the classes of .NET."""
import pytest

pytestmark = pytest.mark.usefixtures("powershell")


@pytest.mark.deep
def test_folders_and_piped_files_are_compressed_and_expanded(lab):
    assert lab.script(r"""
        $null = mkdir C:\zip\logs\old; cd C:\zip; 'a' > logs\a.txt; 'b' > logs\old\b.txt; Set-Content -LiteralPath 'logs\c[1].txt' c
        (Compress-Archive c:\ZIP\logs all.zip -PassThru).FullName
        Get-ChildItem logs -File | Compress-Archive -DestinationPath C:\zip\files.zip
        Compress-Archive logs\old\* files.zip -Update
        Expand-Archive all.zip C:\zip\out; Get-Item files.zip | Expand-Archive
        (Get-ChildItem out, files -Recurse -File).FullName | Sort-Object
        Get-Content out\logs\old\b.txt
        cd C:\; Remove-Item C:\zip -Recurse
        """) == [r"C:\zip\all.zip", r"C:\zip\files\a.txt", r"C:\zip\files\b.txt", r"C:\zip\files\c[1].txt", r"C:\zip\out\logs\a.txt",
                 r"C:\zip\out\logs\c[1].txt", r"C:\zip\out\logs\old\b.txt", "b"]


def test_a_failure_reaches_the_script(lab):
    assert lab.script(r"""
        $null = mkdir C:\zip; cd C:\zip; 'new' > a.txt; Compress-Archive a.txt a.zip; 'old' > a.txt
        Expand-Archive a.zip . -ErrorAction SilentlyContinue -ErrorVariable failed; $failed[-1].CategoryInfo.Category; Get-Content a.txt
        try { Expand-Archive a.zip . -ErrorAction Stop } catch { 'stopped' }
        try { Expand-Archive none.zip . } catch { $_.FullyQualifiedErrorId }
        Expand-Archive a.zip . -Force; Get-Content a.txt
        cd C:\; Remove-Item C:\zip -Recurse
        """) == ["InvalidOperation", "old", "stopped", "ArchiveCmdletPathNotFound,Expand-Archive", "new"]


def test_classes_take_and_return_windows_paths(lab):
    assert lab.script(r"""
        $null = mkdir C:\net\logs\old; 'x' > C:\net\logs\old\A.LOG
        [IO.Compression.ZipFile]::CreateFromDirectory('C:\net\logs', 'C:\net\logs.zip')
        [IO.Compression.ZipFile]::ExtractToDirectory('C:\net\logs.zip', 'C:\net\new\copy')
        [IO.Directory]::GetFiles('C:\net\new\', '*.log', 'AllDirectories')
        [IO.Directory]::EnumerateDirectories('c:\NET\logs')
        [IO.Directory]::GetFiles('C:\net\logs').Length
        try { [IO.Directory]::GetFiles('C:\none') } catch [IO.DirectoryNotFoundException] { 'missing' }
        $null = New-Item C:\net\link -ItemType SymbolicLink -Target C:\net\logs\old
        (Get-FileHash C:\net\link\A.LOG).Path; (Select-String x C:\net\link\A.LOG).Path
        [IO.DriveInfo]::new('C:\').TotalSize / 1MB
        $watcher = [IO.FileSystemWatcher]::new('C:\net'); $null = Register-ObjectEvent $watcher Created -SourceIdentifier new
        $watcher.EnableRaisingEvents = $true; 'y' > C:\net\b.txt; (Wait-Event new).SourceEventArgs.Name; $watcher.Dispose()
        """) == [r"C:\net\new\copy\old\A.LOG", r"c:\NET\logs\old", "0", "missing", r"C:\net\link\A.LOG", r"C:\net\link\A.LOG",
                 "256", "b.txt"]


def test_names_that_windows_forbids_are_refused(lab):
    lab.failsim("disk", "create", "a<b>.vhdx", "--size", "1GiB")  # Its file cannot be shown, which must not disturb a script.
    assert lab.script(r"""
        $ErrorActionPreference = 'Stop'; $null = mkdir C:\names; 'x' > C:\names\a.txt
        $tries = { 'x' > 'C:\names\10:20:30.log' }, { [IO.Directory]::CreateDirectory('C:\names\a|b') },
            { Rename-Item C:\names\a.txt 'a<.txt' }, { New-VHD 'C:\names\a>.vhdx' 1GB }, { New-VM odd -NewVHDPath 'C:\names\?.vhdx' }
        foreach ($try in $tries) { try { & $try } catch { 'refused' } }
        (New-VHD C:\..\names\none\.\..\b.vhdx 1GB).Path
        (Get-ChildItem C:\names).Name
        """) == ["refused"] * 5 + [r"C:\names\b.vhdx", "a.txt", "b.vhdx"]
