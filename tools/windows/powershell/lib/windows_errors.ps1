# Gives an error the form that Windows has for it. Only Write-Refusal calls this, so the modules' own handlers see the
# cause of a refusal.

$WindowsErrors = $null  # The table is read at the first such error.

# These two return the members of the form that differ on Windows, or nothing if the refusal is right as it is.
function Get-ClusterErrorForm([string] $Command, [Exception] $Refusal, [object] $Target) {
    $table, $id = $WindowsErrors.FailoverClusters, $Refusal.Data['Id']
    $form = @{} + ($table.Errors[$id] ?? @{})
    if (-not $form['Id']) {
        if ($id -cnotmatch '^(ERROR_|VM_E_|TaskEnded$)') { return }
        $form.Id, $form.Category = $Command, 'NotSpecified'
        if ($Target) { $form.Opening = $table.Openings[$Command] -f "$Target" }
        if ($form['Text'] -and -not $form['Opening']) { $form.Opening = $Refusal.Message }
    }
    if ($Refusal.Data['MigrationHResult']) { $form.Text = 'The migration failed. Check the event log for the cause.' }
    $form.Message = @("$($form['Opening'])", "$($form['Text'] ?? $Refusal.Message)") -ne '' -join "`r`n    "
    $form
}

function Get-HyperVErrorForm([string] $Command, [Exception] $Refusal, [object] $Target, [int] $HResult) {
    $table = $WindowsErrors['Hyper-V']
    $found = $table.Errors.Where({ $Refusal.Data['Id'] -cmatch "^($($_.For))$" }, 'First')
    if (-not $found) { return }
    $form, $origin = (@{} + $found[0]), (Get-Origin $Target)
    $opening = $table.Openings[$Command] -f "$Target"
    if ($opening -and $origin -and $origin.Kind -eq 'VirtualMachine') {
        $opening += " (Virtual machine ID $("$($Target.Id)".ToUpperInvariant()))"
    }
    $code = $Refusal.Data['Code'] ? ' (0x{0:X8})' -f ($form['HResult'] ?? $HResult) : ''
    $form.Message = @($opening, ($form['Text'] -f "$Target"), "$($Refusal.Message)$code") -ne '' -join "`r`n"
    $form
}

# Changes the Id, Class, Category, HResult, Message and Detail of $Form, and moves the cause to its Next.
function Set-WindowsErrorForm([hashtable] $Form, [Management.Automation.CommandInfo] $Command, [Exception] $Refusal,
    [object] $Target) {
    $script:WindowsErrors ??= Import-PowerShellDataFile -LiteralPath "$PSScriptRoot/windows_errors.psd1"
    $Form.Class = $WindowsErrors[$Command.ModuleName].Classes[$Command.Name] ?? $Form.Class
    if ($code = $Refusal.Data['MigrationHResult']) { $Form.HResult = [int] ($code - 4GB) }
    $changes = $Command.ModuleName -eq 'Hyper-V' ? (Get-HyperVErrorForm $Command.Name $Refusal $Target $Form.HResult) :
        (Get-ClusterErrorForm $Command.Name $Refusal $Target)
    if (-not $changes) { return }
    if ($changes.Id -ne $Form.Id) { $Form.Next = "$($Form.Id): $($Form.Message) $($Form.Next)".TrimEnd() }
    foreach ($key in @($Form.Keys)) { $Form[$key] = $changes[$key] ?? $Form[$key] }
}
