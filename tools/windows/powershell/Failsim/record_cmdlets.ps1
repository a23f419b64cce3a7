# The body of the cmdlets that tools/windows/cmdlet_generator makes from the record classes.

function Get-RecordClass([object] $Node, [string] $Name) {
    $connection = (Get-Origin $Node).Connection
    $connection.Members["record $Name"] ??=
        (Get-Model $connection).Where({ $_['record']?.name -eq $Name }) | ForEach-Object { $_.record }
    $connection.Members["record $Name"]
}

# Returns the given parameters as field -> value. $Values maps each parameter to its field.
function Get-GivenField([Management.Automation.PSCmdlet] $Cmdlet, [hashtable] $Class, [hashtable] $Values) {
    $given = Get-GivenProperty $Cmdlet $Values
    foreach ($name in @($given.Keys)) {
        $default = $Class.fields[$name].default
        if ($default -is [bool]) { $given[$name] = [bool]::Parse("$($given[$name])") }
        elseif ($default -is [string]) { $given[$name] = $given[$name] -join ', ' }
    }
    $given
}

# One exact key reads one record, so that a pipeline of N objects costs O(N).
function Select-RecordObject([Management.Automation.PSCmdlet] $Cmdlet, [object] $Node, [hashtable] $Class,
    [hashtable] $Filters) {
    $keys = @($Cmdlet.MyInvocation.BoundParameters[$Class.key])
    $only = $keys.Count -eq 1 -and $keys[0] -match '^[^*?]+\z' ? @{ Key = $keys[0] } : @{}
    $objects = @(ConvertFrom-Record $Node $Class.name @(Get-Record $Node $Class.name @only) $Class.key)
    Select-Matching $Cmdlet $objects $Filters
}

function Remove-RecordObject([object] $Node, [hashtable] $Class, [psobject] $Object, [string] $Term) {
    $key = $Object.($Class.key)
    if ($key -notin $Class.built_in) { return Remove-Record $Node $Class.name $key }
    $title = $Object.PSObject.Properties['DisplayName']?.Value ?? $key
    throw (New-Lack feature "removing a built-in $Term" "The $($Term.Split(' ')[-1]) '$title' can only be disabled.")
}

# The parameters are those of the struct Cmdlet in node/model/records/record_class.h.
function Invoke-RecordCmdlet([Management.Automation.PSCmdlet] $Cmdlet, [string] $Term, [string] $KeyFrom,
    [switch] $NeedsFilter, [Collections.IDictionary] $Filters, [hashtable] $Values) {
    $command, $bound = $Cmdlet.MyInvocation.MyCommand, $Cmdlet.MyInvocation.BoundParameters
    if ($NeedsFilter -and -not @($Filters.Keys).Where({ $bound[$_] })) {
        $reason = "Give -$($Filters.Keys -join ', -' -replace ',(?=[^,]*$)', ' or')."
        return Write-Refusal $Cmdlet (New-Refusal PSArgument InvalidArgument $reason)
    }
    $givenKey = $bound[$KeyFrom] ?? "{$([guid]::NewGuid())}"
    Invoke-OnComputer $Cmdlet {
        param([object] $node)
        $class = Get-RecordClass $node $command.Noun
        if ($command.Verb -eq 'Get') { return Select-RecordObject $Cmdlet $node $class $Filters }
        $fields = Get-GivenField $Cmdlet $class $Values
        if ($KeyFrom) {
            if (-not (Confirm-Change $Cmdlet $givenKey)) { return }
            if ($command.Verb -eq 'Set') { return Set-Record $node $class.name $givenKey $fields }
            $created = Add-Record $node $class.name $givenKey $fields -PassThru
            return ConvertFrom-Record $node $class.name $created $class.key
        }
        foreach ($object in Select-RecordObject $Cmdlet $node $class $Filters) {
            if (-not (Confirm-Change $Cmdlet $object.($class.key))) { continue }
            if ($command.Verb -eq 'Remove') { Remove-RecordObject $node $class $object $Term; continue }
            if ($command.Verb -ne 'Set') {
                $fields.Enabled = ($command.Verb -eq 'Enable') -as $object.Enabled.GetType()
            }
            # A record that another client has just removed must not come back.
            Update-Record $node $class.name $object.($class.key) { param([hashtable] $now) if ($now) { $fields } }
        }
    }
}
