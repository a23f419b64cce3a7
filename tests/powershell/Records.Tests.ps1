# Calls every generated cmdlet with the example of its record class, so that a new class needs no test of its own.
BeforeDiscovery {
    $generated = (Get-Command -Module Failsim -Type Function).Where({ $_.ScriptBlock.File -like '*/generated/*' })
    $cases = $generated.ForEach({ @{ Command = $_ } })
}

Describe 'Records' {
    BeforeAll {
        $ErrorActionPreference = 'Stop'
        $lab = "$env:XDG_STATE_HOME/failsim/lab"
        $first = (Get-Content "$lab/endpoints.json" | ConvertFrom-Json).nodes[0]
        function Invoke-Http([string] $Path, [hashtable] $Change) {
            $options = $Change ? @{ Method = 'POST'; Body = ConvertTo-Json @{ changes = @($Change) } -Depth 5 } : @{}
            (Invoke-WebRequest "http://$($first.address):$($first.api_port)/v1/$Path" @options -NoProxy `
                -ContentType application/json -Headers @{ Authorization = "Bearer $(Get-Content "$lab/token")" }).
                Content | ConvertFrom-Json -AsHashtable
        }
        $classes = (Invoke-Http model).ForEach({ $_['record'] }) -ne $null

        # Returns parameter -> field, for the filters or the values of a cmdlet.
        function Get-Mapping([Management.Automation.FunctionInfo] $Command, [int] $Index) {
            $isTable = { param([object] $part) $part -is [Management.Automation.Language.HashtableAst] }
            @($Command.ScriptBlock.Ast.FindAll($isTable, $true))[$Index].SafeGetValue()
        }

        function Get-OtherValue([hashtable] $Field, [object] $Value) {
            $Field['choices'] ? @($Field.choices -ne $Value)[0] : $Value -is [bool] ? -not $Value :
                $Value -is [long] ? $Value -bxor 1 : '7'
        }
    }

    It '<Command> acts on the records of the named node' -ForEach $cases {
        $class = $classes.Where({ $_.name -eq $Command.Noun })[0]
        $filters, $values = (Get-Mapping $Command 0), (Get-Mapping $Command 1)
        $target, $record = 'computers/node-2/records', @{ class = $class.name; key = $class.example.key }
        $example = $class.example.fields.Clone()
        if ($Command.Verb -in 'Enable', 'Disable') {
            $example.Enabled = ($Command.Verb -eq 'Disable') -as $class.fields.Enabled.default.GetType()
        }
        $expected = (Invoke-Http $target ($record + @{ fields = $example })).records[0].fields
        $arguments = @{ CimSession = 'node-2' }
        foreach ($name in $filters.ContainsKey($class.key) ? $class.key : $filters.Keys) {
            $arguments[$name] = $expected[$filters[$name]] ?? $record.key
        }
        foreach ($name in $values.Keys) {
            $field = $values[$name]
            if ($Command.Verb -eq 'Set') { $expected[$field] = Get-OtherValue $class.fields[$field] $expected[$field] }
            if ("$($expected[$field])") { $arguments[$name] = $expected[$field] }
        }
        if ($Command.Definition -match '-KeyFrom (\w+)') {
            $null = Invoke-Http $target ($record + @{ remove = $true })
            $record.key = ($arguments[$Matches[1]] ??= $record.key)
        }
        if ($Command.Verb -in 'Enable', 'Disable') { $expected.Enabled = $Command.Verb -eq 'Enable' }

        $output = & $Command @arguments
        $stored = Invoke-Http "$target/$($class.name)?key=$([uri]::EscapeDataString($record.key))"
        $null = Invoke-Http $target ($record + @{ remove = $true })

        if ($Command.Verb -eq 'Remove') { return $stored | Should -BeNullOrEmpty }
        foreach ($field in @($expected.Keys).Where({ $null -ne $expected[$_] })) {
            "$($stored.fields[$field])" | Should -BeExactly "$($expected[$field])" -Because $field
            if ($Command.Verb -in 'Get', 'New') { $output.$field | Should -Be $expected[$field] -Because $field }
        }
    }

    It 'shows the objects that an older release has written as text' {
        $group = [guid]::NewGuid()
        $entries = 'NetFirewallRule/a%2Fb/DisplayName=%22old%22', 'NetFirewallRule/a%2Fb/LocalPort=%5B%2280%22%5D',
            'NetFirewallProfile/Public/Enabled=false', 'ExclusionPath/C%3A%5CVMs/Enabled=true',
            'credssp-client/%2A/Enabled=true', "VMGroup/$group/Label=%22tier%22",
            "VMGroupMember-$group/$((Get-VM old -ComputerName node-3).Id)/IsMember=true"
        $null = Invoke-Failsim property set node/node-3 HostObjects ($entries -join ';')
        (Get-NetFirewallRule a/b -CimSession node-3).LocalPort | Should -Be 80
        (Get-NetFirewallProfile -CimSession node-3).Enabled | Should -Be $true, $true, $false
        (Get-MpPreference -CimSession node-3).ExclusionPath | Should -Be 'C:\VMs'
        (Invoke-Command node-3 { Get-WSManCredSSP })[0] | Should -BeLike '*wsman/[*]'
        (Get-VMGroup tier -ComputerName node-3).VMMembers.Name | Should -Be old
    }

    It 'gives the port mappings of two clients different numbers' {
        $null = New-NetNat shared
        $null = 1000, 2000 | ForEach-Object -Parallel {
            foreach ($port in $_..($_ + 9)) {
                Add-NetNatStaticMapping shared -Protocol TCP -ExternalIPAddress 0.0.0.0 -ExternalPort $port `
                    -InternalIPAddress 10.0.0.2
            }
        }
        (Get-NetNatStaticMapping shared).StaticMappingID | Should -Be (0..19)
        Remove-NetNat shared
    }
}
