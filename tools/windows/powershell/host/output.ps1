# What a job has written, as a client expects it of powershell.exe: CRLF, and errors as text or CLIXML.

$LongestPiece = 100000  # characters; as JSON each takes six bytes at most
$ClixmlHead = "#< CLIXML`r`n<Objs Version=`"1.1.0.1`" xmlns=`"http://schemas.microsoft.com/powershell/2004/04`">"

# Until the end, the first half of a line end or of a character waits for the second.
function Read-Written([object] $Text, [bool] $IsLast) {
    [Threading.Monitor]::Enter($Text.Writer)
    try {
        $written = $Text.Kept.ToString()
        if (-not $IsLast -and $written -and $written[-1] -match '[\r\p{Cs}]') {
            $written = $written -replace '[\r\uD800-\uDBFF]\z'
        }
        $null = $Text.Kept.Remove(0, $written.Length)
    }
    finally { [Threading.Monitor]::Exit($Text.Writer) }
    ConvertTo-Plain $written
}

# Without colours, and with CRLF.
function ConvertTo-Plain([string] $Text) { $Text.Replace("`r`n", "`n").Replace("`n", "`r`n") -replace '\e\[[\d;]*m' }

# One element for each line.
function ConvertTo-Element([string] $Stream, [string] $Text) {
    foreach ($line in $Text -split '(?<=\n)(?!\z)') {
        $escaped = $line -replace '_(?=x)|[\p{Cc}\p{Cs}\uFFFE\uFFFF]', { '_x{0:X4}_' -f [int] $_.Value[0] }
        "<S S=`"$Stream`">$($escaped.Replace('&', '&amp;').Replace('<', '&lt;').Replace('>', '&gt;'))</S>"
    }
}

function Send-Piece([scriptblock] $Send, [string] $Stream, [string] $Text) {
    for ($start = 0; $start -lt $Text.Length; $start += $length) {
        $length = [math]::Min($LongestPiece, $Text.Length - $start)
        if ($length -eq $LongestPiece -and [char]::IsHighSurrogate($Text[$start + $length - 1])) { $length-- }
        & $Send @{ $Stream = $Text.Substring($start, $length) }
    }
}

# Calls $Send with each { stdout } and { stderr } that is due. $Progress remembers whether CLIXML has begun.
function Send-Output([object] $Console, [hashtable] $Progress, [scriptblock] $Send, [switch] $IsLast) {
    Send-Piece $Send stdout (Read-Written $Console.Out $IsLast)
    $record = $null
    Send-Piece $Send stderr (Read-Written $Console.Err $IsLast)
    $errors = -join $(while ($Console.Records.TryDequeue([ref] $record)) {
            $text = ConvertTo-Plain $record[1]
            $Console.IsClixml ? (ConvertTo-Element $record[0] $text) : $text
        })
    if ($Console.IsClixml -and $errors -and -not $Progress.HasBegun) {
        $errors, $Progress.HasBegun = "$ClixmlHead$errors", $true
    }
    if ($IsLast -and $Progress.HasBegun) { $errors += '</Objs>' }
    Send-Piece $Send stderr $errors
}
