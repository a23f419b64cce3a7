# The tool reg, as a command of cmd.ps1. It works on the same keys as the drives HKLM: and HKCU:.

$RegTypes = [ordered] @{
    REG_SZ = 'String'; REG_EXPAND_SZ = 'ExpandString'; REG_MULTI_SZ = 'MultiString'; REG_DWORD = 'DWord'
    REG_QWORD = 'QWord'
}

function Format-RegValue([string] $Name, [object] $Value) {
    $type = $RegTypes.Keys.Where({ $Value -is $RegistryKinds[$RegTypes[$_]] }, 'First')
    "    $Name    $type    $($Value -is [ValueType] ? '0x{0:x}' -f $Value : $Value -join '\0')"
}

function Invoke-Reg([string] $Arguments) {
    $given = Split-Option reg $Arguments 'f' 'v', 't', 'd'
    $verb, $path = $given.Operands
    $name, $data, $kind = $given.Options['v'], "$($given.Options['d'])", $RegTypes[$given.Options['t'] ?? 'REG_SZ']
    if ($given.Operands.Count -ne 2 -or $verb -notin 'add', 'delete', 'query' -or
        $path -notmatch '^HK(LM|CU|EY_LOCAL_MACHINE|EY_CURRENT_USER)\\' -or -not $kind) {
        throw [FormatException] 'reg can add, delete and query texts and numbers below HKLM and HKCU.'
    }
    if ($data) { $name ??= '(default)' }
    $path = $path -replace '^HKLM' -replace '^HKCU', 'HKEY_CURRENT_USER'
    if ($verb -eq 'add') {
        Set-OwnKey $path
        if ($name) { Set-OwnKey $path $name ($kind -eq 'MultiString' ? $data.Split('\0') : $data) $kind }
    }
    elseif (-not ($key = Get-RegistryKey $path) -or ($name -and $name -notin $key.Property)) {
        return @{ stdout = ''; stderr = "ERROR: The key or the value does not exist.`r`n"; exit = 1 }
    }
    elseif ($verb -eq 'delete') { Remove-OwnKey $path $name }
    else {
        $lines = @(foreach ($one in $name ?? $key.Property) { Format-RegValue $one $key.GetValue($one) })
        return New-Printed @('', $key.Name; $lines; '')
    }
    New-Printed 'The operation completed successfully.'
}

$Builtins.reg = {
    param([string] $arguments)
    try { Invoke-Reg $arguments }
    catch [ApplicationException] { @{ stdout = ''; stderr = "ERROR: $($_.Exception.Message)`r`n"; exit = 1 } }
}
