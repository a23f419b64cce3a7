"""ZIP archives in the sandbox, whose files have Windows paths."""
import pytest

pytestmark = pytest.mark.usefixtures("powershell")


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
