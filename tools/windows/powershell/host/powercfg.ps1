# The tool powercfg, as a command of cmd.ps1. It shows and selects the power plans, which have no effect.

$PowerPlanAliases = @{ SCHEME_MIN = 'High performance'; SCHEME_BALANCED = 'Balanced'; SCHEME_MAX = 'Power saver' }

function Get-PowerPlanId([hashtable] $Plan) { $Plan.key -replace '.*\{|\}' }

function Format-PowerPlan([hashtable] $Plan) {
    "Power Scheme GUID: $(Get-PowerPlanId $Plan)  ($($Plan.fields.ElementName))"
}

$Builtins.powercfg = {
    param([string] $arguments)
    $options = (Split-Option powercfg $arguments 'list', 'l', 'getactivescheme' 'setactive', 's').Options
    if ($options.Count -ne 1) { throw [FormatException] 'powercfg needs /list, /getactivescheme or /setactive.' }
    $plans = @(Get-Record $env:COMPUTERNAME PowerPlan)
    $active = $plans.Where({ $_.fields.IsActive })
    if ($options['getactivescheme']) { return New-Printed $active.ForEach({ Format-PowerPlan $_ }) }
    if ($options['list'] -or $options['l']) {
        return New-Printed @('', 'Existing Power Schemes (* Active)', ('-' * 35)
            foreach ($plan in $plans) { (Format-PowerPlan $plan) + ($plan.fields.IsActive ? ' *' : '') })
    }
    $wanted = "$($options.Values)"
    $chosen = $wanted -eq 'SCHEME_CURRENT' ? $active :
        $plans.Where({ (Get-PowerPlanId $_) -eq $wanted -or $_.fields.ElementName -eq $PowerPlanAliases[$wanted] })
    if (-not $chosen) { return @{ stdout = ''; stderr = "The power scheme '$wanted' does not exist.`r`n"; exit = 1 } }
    try {
        Submit-Record $env:COMPUTERNAME @(foreach ($plan in $plans) {
                @{ class = 'PowerPlan'; key = $plan.key; fields = @{ IsActive = $plan -in $chosen } }
            })
    }
    catch [ApplicationException] { @{ stdout = ''; stderr = "$($_.Exception.Message)`r`n"; exit = 1 } }
}
