# Objects that scripts configure on a node and read back, although they have no effect. They are stored in the node
# property HostObjects, with their values as JSON.

# $BuiltIn has the properties of the objects that exist before any script has run.
function Get-HostObject([object] $Node, [string] $Kind, [Collections.IDictionary[]] $BuiltIn) {
    $objects = [ordered] @{}
    foreach ($one in $BuiltIn) { $objects[$one.Name] = [ordered] @{} + $one }
    $entries = Get-ListEntry (Get-Origin $Node).Connection "node/$Node" HostObjects "$Kind/"
    foreach ($entry in $entries.GetEnumerator()) {
        $name, $property = $entry.Key.Split('/').ForEach({ [uri]::UnescapeDataString($_) })
        ($objects[$name] ??= [ordered] @{ Name = $name })[$property] =
            ConvertFrom-Json ([uri]::UnescapeDataString($entry.Value)) -NoEnumerate -DateKind String
    }
    foreach ($fields in $objects.get_Values()) {
        [pscustomobject] ($fields + @{ PSComputerName = $Node.Name; PSTypeName = "Failsim.$Kind" })
    }
}

function Get-HostObjectPrefix([string] $Kind, [string] $Name) { "$Kind/$([uri]::EscapeDataString($Name))/" }

function Format-HostValue([object] $Value) { [uri]::EscapeDataString((ConvertTo-Json $Value -Compress)) }

function Set-HostObject([object] $Node, [string] $Kind, [string] $Name, [Collections.IDictionary] $Properties) {
    $encoded = [ordered] @{}
    foreach ($entry in $Properties.GetEnumerator()) { $encoded[$entry.Key] = Format-HostValue $entry.Value }
    Set-ListEntry (Get-Origin $Node).Connection "node/$Node" HostObjects $encoded (Get-HostObjectPrefix $Kind $Name)
}

# Fails if the name is in use. The object called $Replacing is removed in the same write.
function Add-HostObject([object] $Node, [string] $Kind, [string] $Name, [Collections.IDictionary] $Properties,
    [string] $Replacing) {
    $prefix = Get-HostObjectPrefix $Kind $Name
    Update-ListProperty (Get-Origin $Node).Connection "node/$Node" HostObjects {
        param([string[]] $list)
        $kept = @($list -notlike "$(Get-HostObjectPrefix $Kind $Replacing)*")
        if ($kept -like "$prefix*") { throw (New-Refusal ERROR_ALREADY_EXISTS ResourceExists "'$Name' exists.") }
        $kept
        foreach ($entry in $Properties.GetEnumerator()) { "$prefix$($entry.Key)=$(Format-HostValue $entry.Value)" }
    }
}

function Remove-HostObject([object] $Node, [string] $Kind, [string] $Name) {
    Update-ListProperty (Get-Origin $Node).Connection "node/$Node" HostObjects {
        param([string[]] $list)
        $list -notlike "$(Get-HostObjectPrefix $Kind $Name)*"
    }
}

# Creates the object of the cmdlet's noun on each computer, and returns it. $Describe returns its properties for a node.
function New-HostObject([Management.Automation.PSCmdlet] $Cmdlet, [string] $Name, [scriptblock] $Describe) {
    $kind = $Cmdlet.MyInvocation.MyCommand.Noun
    Invoke-OnComputer $Cmdlet {
        param([object] $node)
        $properties = & $Describe $node
        if (-not (Confirm-Change $Cmdlet $Name)) { return }
        Add-HostObject $node $kind $Name $properties
        @(Get-HostObject $node $kind).Where({ $_.Name -eq $Name })
    }
}

# Returns the objects of the cmdlet's noun that match its parameters $By. With $Change, it instead runs that block with
# the node and each object, and handles -WhatIf.
function Invoke-OnHostObject([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Change, [string[]] $By = 'Name',
    [Collections.IDictionary[]] $BuiltIn) {
    $filters = @{}
    foreach ($parameter in $By) { $filters[$parameter] = $parameter }
    Invoke-OnComputer $Cmdlet {
        param([object] $node)
        $stored = @(Get-HostObject $node $Cmdlet.MyInvocation.MyCommand.Noun $BuiltIn)
        foreach ($one in Select-Matching $Cmdlet $stored $filters) {
            if (-not $Change) { $one } elseif (Confirm-Change $Cmdlet $one.Name) { & $Change $node $one }
        }
    }
}
