# Records that no node stores, in a file on the account's drive C:. These are the keys of HKCU, and all records of a
# management computer.

# Waits until no other job of the account has the file open.
function Open-LockedFile([string] $Path) {
    $deadline = [Environment]::TickCount64 + 60000
    while ($true) {
        try { return [IO.FileStream]::new($Path, 'OpenOrCreate', 'ReadWrite', 'None') }
        catch [IO.IOException] { if ([Environment]::TickCount64 -gt $deadline) { throw } }
        $global:Error.RemoveAt(0)
        [Threading.Thread]::Sleep(20)
    }
}

function Get-RecordFile([string] $Computer) { "$env:FAILSIM_DRIVE/Windows/System32/config/$Computer.json" }

function Read-RecordFile([string] $Computer) {
    $file = Get-RecordFile $Computer
    if ([IO.File]::Exists($file)) { ConvertFrom-Answer ([IO.File]::ReadAllText($file)) }
}

function Get-FileRecord([string] $Computer, [string] $Class, [string] $Key, [string] $Prefix) {
    @(Read-RecordFile $Computer).Where({
            $_.class -eq $Class -and ($Key ? $_.key -eq $Key : $_.key.StartsWith($Prefix, 'OrdinalIgnoreCase'))
        })
}

# Returns the changed records. Readers of the file take no lock, so it is replaced as a whole.
function Submit-FileRecord([string] $Computer, [hashtable[]] $Changes) {
    $file = Get-RecordFile $Computer
    $null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($file))
    $lock = Open-LockedFile "$file.lock"
    try {
        $records = [ordered] @{}
        foreach ($one in Read-RecordFile $Computer) { $records["$($one.class) $($one.key)"] = $one }
        foreach ($change in $Changes) {
            $id = "$($change.class) $($change.key)"
            if ($change['remove']) { $records.Remove($id); continue }
            $fields = $records[$id]?.fields ?? @{}
            foreach ($field in $change.fields.GetEnumerator()) { $fields[$field.Key] = $field.Value }
            ($records[$id] = @{ class = $change.class; key = $change.key; revision = 1; fields = $fields })
        }
        [IO.File]::WriteAllText("$file.new", (ConvertTo-Json @($records.Values) -Depth 4 -Compress))
        [IO.File]::Move("$file.new", $file, $true)
    }
    finally { $lock.Dispose() }
}
