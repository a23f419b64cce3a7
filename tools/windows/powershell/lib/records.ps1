# Reads and writes the records of a computer, whose classes node/model/records/classes declares. Nothing is cached, and
# nothing needs quorum. $Node is a node object or, behind the gateway, the name of a node.

$LargestBatch = 25  # A request with that many of the longest keys is within the limit of 64 KiB.

function Get-RecordConnection([object] $Node) { (Get-Origin $Node)?.Connection ?? (Get-GatewayConnection) }

# Returns { key, revision, fields } for each record.
function Get-Record([object] $Node, [string] $Class, [string] $Key, [string] $Prefix) {
    if (-not $Key -and $PSBoundParameters.ContainsKey('Key')) { return }
    if (Test-Manager $Node) { return Get-FileRecord $env:FAILSIM_MANAGER $Class $Key $Prefix }
    $query = $Key ? @{ key = $Key } : $Prefix ? @{ prefix = $Prefix } : @{}
    Invoke-Api (Get-RecordConnection $Node) GET computers, "$Node", records, $Class -Query $query
}

# Returns nothing if the block fails because its computer is off.
function Invoke-UnlessOff([scriptblock] $Request) {
    try { & $Request }
    catch [ApplicationException] {
        if ($_.Exception.Data['Id'] -ne 'ERROR_CLUSTER_NODE_DOWN') { throw }
        Clear-Refusal $_.Exception
    }
}

# Returns the keys that begin with the prefix, without it.
function Get-RecordName([object] $Node, [string] $Class, [string] $Prefix) {
    foreach ($record in Get-Record $Node $Class -Prefix $Prefix) { $record.key.Substring($Prefix.Length) }
}

# Makes all of the changes or none. Each is { class, key, revision, fields or remove }. -PassThru returns the records.
function Submit-Record([object] $Node, [hashtable[]] $Changes, [switch] $PassThru) {
    if (-not $Changes) { return }
    $answer = (Test-Manager $Node) ? @{ records = Submit-FileRecord $env:FAILSIM_MANAGER $Changes } :
        (Invoke-Api (Get-RecordConnection $Node) POST computers, "$Node", records @{ changes = $Changes })
    if ($PassThru) { $answer.records }
}

# Creates the record if it is missing, and keeps its other fields.
function Set-Record([object] $Node, [string] $Class, [string] $Key, [Collections.IDictionary] $Fields = @{}) {
    Submit-Record $Node @{ class = $Class; key = $Key; fields = $Fields }
}

# Fails if the key is in use.
function Add-Record([object] $Node, [string] $Class, [string] $Key, [Collections.IDictionary] $Fields = @{},
    [switch] $PassThru) {
    Submit-Record $Node @{ class = $Class; key = $Key; revision = 0; fields = $Fields } -PassThru:$PassThru
}

function Remove-Record([object] $Node, [string] $Class, [string[]] $Keys) {
    if (-not $Keys) { return }
    foreach ($batch in [Linq.Enumerable]::Chunk($Keys, $LargestBatch)) {
        Submit-Record $Node @(foreach ($key in $batch) { @{ class = $Class; key = $key; remove = $true } })
    }
}

# $Edit gets the fields, or null if there is no such record, and returns the fields to write, or nothing. It runs again
# if another client has changed the record meanwhile.
function Update-Record([object] $Node, [string] $Class, [string] $Key, [scriptblock] $Edit) {
    Invoke-UntilUncontended {
        $stored = Get-Record $Node $Class $Key
        $edited = & $Edit (${stored}?.fields)
        if ($null -eq $edited) { return }
        Submit-EditedRecord $Node @{ class = $Class; key = $Key; revision = ${stored}?.revision ?? 0; fields = $edited }
    }
}

# The same for several records. $Edit gets the fields of all records by key, and returns { key, fields or remove }.
function Update-RecordSet([object] $Node, [string] $Class, [scriptblock] $Edit) {
    Invoke-UntilUncontended {
        $fields, $revisions = @{}, @{}
        foreach ($one in Get-Record $Node $Class) {
            $fields[$one.key], $revisions[$one.key] = $one.fields, $one.revision
        }
        $batch = @(& $Edit $fields).ForEach({ $_ + @{ class = $Class; revision = $revisions[$_.key] ?? 0 } })
        Submit-EditedRecord $Node $batch
    }
}

# A record that another client has created meanwhile counts as changed, so that the edit runs again.
function Submit-EditedRecord([object] $Node, [hashtable[]] $Changes) {
    try { Submit-Record $Node $Changes }
    catch [ApplicationException] {
        $data = $_.Exception.Data
        if ($data['Id'] -eq 'ERROR_ALREADY_EXISTS' -and
            $Changes.Where({ -not $_.revision -and (Get-Record $Node $_.class $_.key) })) {
            $data['Id'] = 'ERROR_REVISION_MISMATCH'
        }
        throw $_.Exception
    }
}

# Returns the objects that scripts see. A field that is null is left out.
function ConvertFrom-Record([object] $Node, [string] $Class, [hashtable[]] $Records, [string] $KeyName = 'Name') {
    foreach ($record in $Records) {
        $members = [ordered] @{ PSTypeName = "Failsim.$Class"; $KeyName = $record.key }
        foreach ($field in $record.fields.GetEnumerator()) {
            if ($null -ne $field.Value) { $members[$field.Key] = $field.Value }
        }
        $members.PSComputerName = $Node.Name
        [pscustomobject] $members
    }
}

function Get-RecordObject([object] $Node, [string] $Class) {
    ConvertFrom-Record $Node $Class @(Get-Record $Node $Class)
}

# Creates a record of the cmdlet's noun on each computer, and returns its object. $Describe returns the fields for a
# node. It runs again if the class finds that another client has outdated them.
function New-RecordObject([Management.Automation.PSCmdlet] $Cmdlet, [string] $Key, [scriptblock] $Describe) {
    $class = $Cmdlet.MyInvocation.MyCommand.Noun
    Invoke-OnComputer $Cmdlet {
        param([object] $node)
        if (-not (Confirm-Change $Cmdlet $Key)) { return }
        $created = Invoke-UntilUncontended { Add-Record $node $class $Key (& $Describe $node) -PassThru }
        ConvertFrom-Record $node $class $created
    }
}
