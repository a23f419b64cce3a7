# Replaces [Threading.Mutex] for a sweep's script. Two copies of the script have separate sandboxes and one disk, so a
# mutex is a pair of locked files. The object owns the lock, whichever thread has taken it.

[NoRunspaceAffinity()]
class DiskMutex : IDisposable {
    hidden static [Collections.ArrayList] $All = [Collections.ArrayList]::Synchronized([Collections.ArrayList]::new())
    hidden [string] $File
    hidden [IO.FileStream] $Handle  # The mutex exists while any process shares this file.
    hidden [IO.FileStream] $Lock
    hidden [int] $Depth

    DiskMutex() { $this.Open($false, '') }
    DiskMutex([bool] $isOwned) { $this.Open($isOwned, '') }
    DiskMutex([bool] $isOwned, [string] $name) { $this.Open($isOwned, $name) }
    DiskMutex([bool] $isOwned, [string] $name, [ref] $isNew) { $isNew.Value = $this.Open($isOwned, $name) }

    static [bool] TryOpenExisting([string] $name, [ref] $result) {
        $isNew = $false
        $mutex = [DiskMutex]::new($false, $name, [ref] $isNew)
        if ($isNew) { $mutex.Dispose() } else { $result.Value = $mutex }
        return -not $isNew
    }
    static [DiskMutex] OpenExisting([string] $name) {
        $mutex = $null
        if ([DiskMutex]::TryOpenExisting($name, [ref] $mutex)) { return $mutex }
        throw [Threading.WaitHandleCannotBeOpenedException]::new()
    }
    hidden static [void] CloseAll() { foreach ($mutex in [DiskMutex]::All.ToArray()) { $mutex.Dispose() } }

    # Returns null if the file is in use.
    hidden static [IO.FileStream] TryLock([string] $file) {
        try { return [IO.FileStream]::new($file, 'OpenOrCreate', 'ReadWrite', 'None') }
        catch [IO.IOException] { $global:Error.RemoveAt(0); return $null }
    }

    # Returns true if the mutex is new.
    hidden [bool] Open([bool] $isOwned, [string] $name) {
        $hash = [Security.Cryptography.SHA256]::HashData([Text.Encoding]::UTF8.GetBytes($name ? $name : "$(New-Guid)"))
        $this.File = "$global:HOME/mutex-$([Convert]::ToHexString($hash))"
        $first = [DiskMutex]::TryLock($this.File)
        if ($first) { $first.Dispose() }
        $this.Handle = [IO.FileStream]::new($this.File, 'Open', 'Read', 'Read')
        [DiskMutex]::All.Add($this)
        if ($first -and $isOwned) { $this.WaitOne() }
        return [bool] $first
    }

    [bool] WaitOne() { return $this.WaitOne(-1) }
    [bool] WaitOne([object] $timeout, [bool] $exitsContext) { return $this.WaitOne($timeout) }
    [bool] WaitOne([object] $timeout) {
        $left = $timeout -is [timespan] ? $timeout.TotalMilliseconds : [double] $timeout
        if ($left -lt 0) { $left = [double]::PositiveInfinity }
        for (; -not ($this.Lock ??= [DiskMutex]::TryLock("$($this.File).lock")); $left -= 5000) {
            if ($left -le 0) { return $false }
            Start-Sleep -Milliseconds ([math]::Min($left, 5000.0))
        }
        $this.Depth++
        return $true
    }
    [void] ReleaseMutex() {
        if (-not $this.Depth) { throw [ApplicationException] 'The caller does not own the mutex.' }
        if (--$this.Depth -eq 0) { $this.Lock.Dispose(); $this.Lock = $null }
    }
    [void] Close() { $this.Dispose() }
    [void] Dispose() {
        while ($this.Depth) { $this.ReleaseMutex() }
        $this.Handle.Dispose()
        [DiskMutex]::All.Remove($this)
    }
}

[psobject].Assembly.GetType('System.Management.Automation.TypeAccelerators').GetField(
    'builtinTypeAccelerators', 'NonPublic, Static').GetValue($null)['System.Threading.Mutex'] = [DiskMutex]
