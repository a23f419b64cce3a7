# Conditions of WQL: comparisons and LIKE, joined by AND and OR, without parentheses.

$Comparisons = @{
    '='  = { $args[0] -eq $args[1] }; '<>' = { $args[0] -ne $args[1] }; '!=' = { $args[0] -ne $args[1] }
    '<'  = { $args[0] -lt $args[1] }; '<=' = { $args[0] -le $args[1] }
    '>'  = { $args[0] -gt $args[1] }; '>=' = { $args[0] -ge $args[1] }
    like = { $args[0] -like ($args[1] -replace '[*?`]', '`$0').Replace('%', '*').Replace('_', '?') }
}

# One { IsOr, Name, Compare, Value } for each comparison.
function ConvertFrom-Condition([string] $Text) {
    $literal = '''(\\.|[^''\\])*''|"(\\.|[^"\\])*"|-?\d{1,18}|true|false'
    $term = "\s*(?<name>\w+)\b\s*(?<operator>$($Comparisons.Keys -join '|'))\s*(?<value>$literal)\s*"
    $parsed = [regex]::Match($Text, "(?i)^(?<joint>)$term((?<joint>and|or)\b$term)*$")
    if (-not $parsed.Success) {
        throw (New-Refusal InvalidQuery InvalidArgument "Only comparisons joined by AND and OR are simulated, not: $Text")
    }
    foreach ($index in 0..($parsed.Groups['name'].Captures.Count - 1)) {
        $joint, $name, $operator, $word = ('joint', 'name', 'operator', 'value').ForEach({
                $parsed.Groups[$_].Captures[$index].Value })
        $value = switch -Regex ($word) {
            '^[''"]' { $word.Substring(1, $word.Length - 2) -replace '\\(.)', '$1' }
            '^[tf]' { $word -eq 'true' }
            default { [long] $word }
        }
        @{ IsOr = $joint -eq 'or'; Name = $name; Compare = $Comparisons[$operator]; Value = $value }
    }
}

function Get-Field([Collections.IDictionary] $Instance, [string] $Name) {
    if (-not $Instance.Contains($Name)) { throw (New-Refusal InvalidQuery InvalidArgument "The class has no property '$Name'.") }
    , $Instance[$Name]
}

function Test-Condition([Collections.IDictionary] $Instance, [hashtable[]] $Terms) {
    $held, $holds = $false, $true
    foreach ($term in $Terms) {
        if ($term.IsOr) { $held, $holds = ($held -or $holds), $true }
        $holds = (& $term.Compare (Get-Field $Instance $term.Name) $term.Value) -and $holds
    }
    $held -or $holds
}
