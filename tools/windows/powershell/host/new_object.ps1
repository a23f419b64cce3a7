# On Linux, New-Object has no -ComObject, and the classes of files take no Windows path. Only a statement that uses one
# of these gets a replacement.

$FileClasses = '\bIO\.(DirectoryInfo|FileInfo|FileStream|StreamReader|StreamWriter)\b'

# A file or a folder keeps the path that it was given as its FullName.
function New-FileObject([Collections.IDictionary] $Parameters) {
    $path = $Parameters.ArgumentList[0]
    $Parameters.ArgumentList = , [Failsim.Paths]::ToLinux($path) + @($Parameters.ArgumentList | Select-Object -Skip 1)
    $object = Microsoft.PowerShell.Utility\New-Object @Parameters
    $object -is [IO.FileSystemInfo] ? (Add-Member -InputObject $object GivenPath $path -PassThru) : $object
}

Add-CommandHook -Commands New-Object {
    param([Management.Automation.CommandLookupEventArgs] $lookup)
    $statement = Get-CallingStatement
    if ($statement -notmatch "\s-com|$FileClasses") { return }  # This only saves the parsing.
    $tokens = $null
    $null = [Management.Automation.Language.Parser]::ParseInput($statement, [ref] $tokens, [ref] $null)
    $usesCom = $tokens.Where({
            $_.Kind -eq 'Parameter' -and 'ComObject'.StartsWith($_.ParameterName, 'OrdinalIgnoreCase')
        })
    if (-not $usesCom -and $statement -notmatch $FileClasses) { return }
    $lookup.CommandScriptBlock = {
        [CmdletBinding()]
        param([string] $TypeName, [object[]] $ArgumentList, [Collections.IDictionary] $Property, [string] $ComObject,
            [switch] $Strict)
        if ($TypeName -match $FileClasses -and
            $ArgumentList -and $ArgumentList[0] -is [string] -and $ArgumentList[0] -match '^C:') {
            return New-FileObject $PSBoundParameters
        }
        if (-not $ComObject) { return Microsoft.PowerShell.Utility\New-Object @PSBoundParameters }
        if ($mock = Find-Mock $ComObject) { return & $mock }
        if ($ComObject -eq 'Schedule.Service') { return New-TaskService }
        Add-MissingCall class $ComObject
        $PSCmdlet.ThrowTerminatingError([Management.Automation.ErrorRecord]::new(
                [NotSupportedException] "The COM class '$ComObject' is not simulated.", 'NoCOMClassIdentified',
                'ResourceUnavailable', $ComObject))
    }
}
