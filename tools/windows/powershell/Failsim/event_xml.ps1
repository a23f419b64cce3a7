# Events as XML, and the XPath queries of Get-WinEvent.

$EventXmlns = 'http://schemas.microsoft.com/win/2004/08/events/event'
$VmlXmlns = 'http://www.microsoft.com/Windows/Virtualization/Events'

# Maps each record to its entry, because Windows' records have no member for the names of the data.
$EntryOfRecord = [Runtime.CompilerServices.ConditionalWeakTable[object, hashtable]]::new()

function Get-RecordEntry([psobject] $Record) { $EntryOfRecord.GetOrCreateValue($Record) }

function Format-EventData([hashtable] $Entry, [string] $Attribute) {
    if ($Entry.has_user_data) {
        $data = $Entry.data.ForEach({ "<$($_.name)>$(ConvertTo-XmlText $_.value)</$($_.name)>" })
        return "<UserData><VmlEventLog$Attribute>$(-join $data)</VmlEventLog></UserData>"
    }
    # The entries that scripts write have values without names.
    $data = $Entry.data ? $Entry.data.ForEach({ "<Data Name='$($_.name)'>$(ConvertTo-XmlText $_.value)</Data>" }) :
        $Entry.properties.ForEach({ "<Data>$(ConvertTo-XmlText $_)</Data>" })
    "<EventData>$(-join $data)</EventData>"
}

# Windows' queries ignore namespaces and compare times, but plain XPath does neither. With -ForQuery, the XML therefore
# has no namespaces, and its time is in milliseconds since 1970.
function Format-EventXml([psobject] $Record, [switch] $ForQuery) {
    $moment = [DateTimeOffset] $Record.TimeCreated
    $time = $ForQuery ? $moment.ToUnixTimeMilliseconds() : $moment.UtcDateTime.ToString('o')
    $guid = $Record.ProviderId ? " Guid='$($Record.ProviderId.ToString('B').ToUpperInvariant())'" : ''
    -join @(
        $ForQuery ? '<Event>' : "<Event xmlns='$EventXmlns'>"
        "<System><Provider Name='$(ConvertTo-XmlText $Record.ProviderName)'$guid/><EventID>$($Record.Id)</EventID>"
        "<Version>$($Record.Version)</Version><Level>$($Record.Level)</Level><Task>$($Record.Task)</Task>"
        "<Opcode>$($Record.Opcode)</Opcode><Keywords>0x$($Record.Keywords.ToString('x'))</Keywords>"
        "<TimeCreated SystemTime='$time'/><EventRecordID>$($Record.RecordId)</EventRecordID><Correlation/>"
        "<Channel>$(ConvertTo-XmlText $Record.LogName)</Channel>"
        "<Computer>$(ConvertTo-XmlText $Record.MachineName)</Computer>"
        $Record.UserId ? "<Security UserID='$($Record.UserId)'/>" : '<Security/>'
        '</System>'
        Format-EventData (Get-RecordEntry $Record) ($ForQuery ? '' : " xmlns='$VmlXmlns'")
        '</Event>'
    )
}

$EventToXml = [psscriptmethod]::new('ToXml', { Format-EventXml $this })

# XPath has no bit operations, so band() becomes a list of the keywords that have one of the bits.
function Format-KeywordTest([object[]] $Records, [string] $Mask) {
    $bits = $Mask -like '0x*' ? [bigint] [long] $Mask : [bigint]::Parse($Mask)
    $tests = foreach ($keywords in $Records.ForEach({ $_.Keywords }) | Sort-Object -Unique) {
        if (-not ($bits -band [bigint] $keywords).IsZero) { " or Keywords = '0x$($keywords.ToString('x'))'" }
    }
    "(false()$tests)"
}

function Select-EventByXPath([object] $Node, [object[]] $Records, [string] $XPath) {
    try {
        $numeric = $XPath -replace 'timediff\(\s*@SystemTime\s*\)', {
            "($((Get-NodeTime $Node -ForEvents).ToUnixTimeMilliseconds()) - @SystemTime)"
        } -replace '(?<=@SystemTime\s*[<>=!]+\s*)(["''])(.*?)\1', {
            $moment = [DateTimeOffset]::Parse($_.Groups[2].Value, [cultureinfo]::InvariantCulture, 'AssumeUniversal')
            $moment.ToUnixTimeMilliseconds()
        } -replace 'band\(\s*Keywords\s*,\s*(0x[0-9a-f]{1,16}|-?[0-9]+)\s*\)', {
            Format-KeywordTest $Records $_.Groups[1].Value
        } -replace '(?<=@Guid\s*!?=\s*["''])[-{}0-9a-f]+', { $_.Value.ToUpperInvariant() }
        $query = [Xml.XPath.XPathExpression]::Compile("boolean($numeric)")
        foreach ($record in $Records) {
            $xml = [xml] (Format-EventXml $record -ForQuery)
            if ($xml.CreateNavigator().Evaluate($query)) { $record }
        }
    }
    catch [Xml.XPath.XPathException], [FormatException] {
        throw (New-Refusal InvalidQuery InvalidArgument "The query '$XPath' is not valid.")
    }
}

# Returns the records that some Query of the list selects and does not suppress.
function Select-EventByQueryList([object] $Node, [object[]] $Records, [xml] $List) {
    $wanted = [Collections.Generic.HashSet[object]]::new()
    foreach ($query in $List.SelectNodes('//Query')) {
        $found = @{
            Select = [Collections.Generic.HashSet[object]]::new()
            Suppress = [Collections.Generic.HashSet[object]]::new()
        }
        foreach ($part in $query.SelectNodes('Select | Suppress')) {
            $log = ($part.HasAttribute('Path') ? $part : $query).GetAttribute('Path')
            $logRecords = $Records.Where({ $_.LogName -eq $log })
            $found[$part.LocalName].UnionWith(@(Select-EventByXPath $Node $logRecords $part.InnerText))
        }
        $found.Select.ExceptWith($found.Suppress)
        $wanted.UnionWith($found.Select)
    }
    $Records.Where({ $wanted.Contains($_) })
}
