# Events as XML, and the XPath queries of Get-WinEvent.

$EventXmlns = 'http://schemas.microsoft.com/win/2004/08/events/event'

# Returns the content of the element Event. $Time is the text of its time.
function Format-EventXml([psobject] $Record, [string] $Time) {
    $escape = {
        param([object] $value)
        [Security.SecurityElement]::Escape("$value") -replace '[\p{Cc}-[\t\r\n]]', '?'
    }
    $data = foreach ($property in $Record.Properties) { "<Data>$(& $escape $property.Value)</Data>" }
    "<System><Provider Name='$(& $escape $Record.ProviderName)'/><EventID>$($Record.Id)</EventID>" +
    "<Level>$($Record.Level)</Level><TimeCreated SystemTime='$Time'/>" +
    "<EventRecordID>$($Record.RecordId)</EventRecordID><Channel>$(& $escape $Record.LogName)</Channel>" +
    "<Computer>$(& $escape $Record.MachineName)</Computer></System><EventData>$(-join $data)</EventData>"
}

$EventToXml = [psscriptmethod]::new('ToXml', {
        "<Event xmlns='$EventXmlns'>$(Format-EventXml $this $this.TimeCreated.ToUniversalTime().ToString('o'))</Event>"
    })

# Windows compares times, but plain XPath only numbers. Each time therefore becomes its milliseconds since 1970.
function Select-EventByXPath([object] $Node, [object[]] $Records, [string] $XPath) {
    if (($XPath -replace '"[^"]*"|''[^'']*''') -match 'Data\s*\[\s*@Name|\b(UserData|Keywords|Task|Security)\b') {
        $reason = "The events have nothing that '$($Matches[0])' could select."
        throw (New-Lack parameter 'Get-WinEvent -FilterXPath' $reason)
    }
    try {
        $numeric = $XPath -replace 'timediff\(\s*@SystemTime\s*\)', {
            "($((Get-NodeTime $Node -ForEvents).ToUnixTimeMilliseconds()) - @SystemTime)"
        } -replace '(?<=@SystemTime\s*[<>=!]+\s*)(["''])(.*?)\1', {
            $moment = [DateTimeOffset]::Parse($_.Groups[2].Value, [cultureinfo]::InvariantCulture, 'AssumeUniversal')
            $moment.ToUnixTimeMilliseconds()
        }
        $query = [Xml.XPath.XPathExpression]::Compile("boolean($numeric)")
        foreach ($record in $Records) {
            $milliseconds = ([DateTimeOffset] $record.TimeCreated).ToUnixTimeMilliseconds()
            $xml = [xml] "<Event>$(Format-EventXml $record $milliseconds)</Event>"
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
