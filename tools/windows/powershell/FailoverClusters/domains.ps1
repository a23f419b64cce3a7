# Fault domains. Racks and chassis can be created at any time, but sites only with the cluster.

$DomainTypes = @{ Rack = 2; Chassis = 3 }

function Get-FaultDomain([hashtable] $Connection) {
    $read = Get-ModelReader $Connection ClusterFaultDomain
    foreach ($row in Invoke-Api $Connection GET objects, fault_domain) {
        [pscustomobject] ((& $read $row) + @{ PSTypeName = 'Microsoft.FailoverClusters.PowerShell.ClusterFaultDomain' })
    }
}

# Runs $Each with the connection and each fault domain that -Name, -Id or -InputObject selects.
function Invoke-OnFaultDomain([Management.Automation.PSCmdlet] $Cmdlet, [scriptblock] $Each) {
    $bound = $Cmdlet.MyInvocation.BoundParameters
    $names = $bound['InputObject'] ? $bound.InputObject.Name : $bound['Name']
    if (-not $names -and -not $bound['Id'] -and $Cmdlet.MyInvocation.MyCommand.Verb -ne 'Get') {
        $refusal = New-Refusal PSArgument InvalidArgument 'Name the fault domain with -Name or -Id, or pipe it in.'
        return Write-Refusal $Cmdlet $refusal
    }
    foreach ($name in $names ?? '*') {
        Invoke-Step $Cmdlet {
            $connection = Get-ClusterConnection $null $bound['Cluster']
            $domains = @(Get-FaultDomain $connection).Where({
                    (-not $bound['Id'] -or $_.Id -in $bound.Id) -and (-not $bound['Type'] -or $_.Type -in $bound.Type)
                })
            if ($bound['Id'] -and -not $domains) {
                throw (New-Refusal ClusterObjectNotFound ObjectNotFound "No fault domain has the ID '$($bound.Id)'.")
            }
            $missing = New-Refusal ClusterObjectNotFound ObjectNotFound "There is no fault domain '$name'."
            foreach ($domain in Select-Named $domains $name $missing) { & $Each $connection $domain }
        } $name
    }
}

function New-SiteRefusal {
    $message = 'Sites and their nodes are fixed when a cluster is created: use failsim up --sites.'
    New-Lack feature 'changing sites' $message
}

function Set-SiteText([hashtable] $Connection, [string] $Name, [Collections.IDictionary] $Changes) {
    if ($Changes.Contains('Parent')) { throw (New-SiteRefusal) }
    $number = 1 + @(@(Get-FaultDomain $Connection).Where({ $_.Type -eq 'Site' }).Name).IndexOf($Name)
    $entries = [ordered] @{}
    foreach ($key in $Changes.Keys) {
        $entries[$key] = $Changes[$key] ? $Changes[$key].Replace('%', '%25').Replace(';', '%3B') : $null
    }
    Set-ListEntry $Connection cluster SiteTexts $entries "$number."
}

# $Changes may have Description, Location and Parent.
function Set-FaultDomain([hashtable] $Connection, [psobject] $Domain, [Collections.IDictionary] $Changes) {
    foreach ($key in @($Changes.Keys)) {
        if ($key -eq 'Parent' ? $Changes[$key] -eq $Domain.ParentName : $Changes[$key] -ceq $Domain.$key) {
            $Changes.Remove($key)
        }
    }
    if (-not $Changes.Count) { return }
    if ($Domain.Type -eq 'Site') { return Set-SiteText $Connection $Domain.Name $Changes }
    if ($Domain.Type -ne 'Node') { return Set-Configuration $Connection "fault_domain/$($Domain.Name)" $Changes }
    if ($Changes.Contains('Parent')) {
        $isOwnSite = $Changes.Parent -eq (Get-PropertyValue $Connection "node/$($Domain.Name)" Site)
        $isOtherSite = -not $isOwnSite -and
            @(Get-FaultDomain $Connection).Where({ $_.Type -eq 'Site' -and $_.Name -eq $Changes.Parent })
        if ($isOtherSite) { throw (New-SiteRefusal) }
        $Changes.Insert(0, 'FaultDomain', $isOwnSite ? '' : $Changes.Parent)
        $Changes.Remove('Parent')
    }
    Set-Configuration $Connection "node/$($Domain.Name)" $Changes
}

function Add-FaultDomain([hashtable] $Connection, [string] $Name, [string] $Type,
    [Collections.IDictionary] $Properties) {
    if (-not $DomainTypes[$Type]) { throw (New-SiteRefusal) }
    New-Configuration $Connection "fault_domain/$Name" ([ordered] @{ DomainType = $DomainTypes[$Type] } + $Properties)
}

$DomainParameters = [ordered] @{ FaultDomain = 'Parent'; Description = 'Description'; Location = 'Location' }

function Get-ClusterFaultDomain {
    # .SYNOPSIS
    # Gets the sites, racks, chassis and nodes of the cluster as fault domains.
    [CmdletBinding()]
    param([Parameter(ValueFromPipelineByPropertyName)] [string[]] $Name,
        [Alias('FaultDomainType')] [ValidateSet('Site', 'Rack', 'Chassis', 'Node')] [string[]] $Type,
        [Alias('CimSession', 'Session')] [psobject] $Cluster, [string[]] $Id, [int] $ThrottleLimit, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnFaultDomain $PSCmdlet { param([hashtable] $connection, [psobject] $domain) $domain }
    }
}

function New-ClusterFaultDomain {
    # .SYNOPSIS
    # Creates a rack or a chassis. Sites can be created only with the cluster, by failsim up --sites.
    [CmdletBinding()]
    param([Parameter(Mandatory)] [string] $Name,
        [Parameter(Mandatory)] [Alias('Type')] [ValidateSet('Site', 'Rack', 'Chassis', 'Node')]
        [string] $FaultDomainType, [Alias('Parent')] [string] $FaultDomain, [string] $Description, [string] $Location,
        [ValidateSet(0)] [uint32] $Flags, [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit,
        [switch] $AsJob)
    if ($AsJob) { return Invoke-AsJob $PSCmdlet }
    Invoke-Step $PSCmdlet {
        $connection = Get-ClusterConnection $null $Cluster
        Add-FaultDomain $connection $Name $FaultDomainType (Get-GivenProperty $PSCmdlet $DomainParameters)
        @(Get-FaultDomain $connection).Where({ $_.Name -eq $Name })
    } $Name
}

function Set-ClusterFaultDomain {
    # .SYNOPSIS
    # Changes the parent, description or location of a fault domain, or renames a rack or a chassis. A node cannot move
    # to another site.
    [CmdletBinding()]
    param([string[]] $Name, [string[]] $Id, [Parameter(ValueFromPipeline)] [psobject[]] $InputObject, [string] $NewName,
        [Alias('Parent')] [string] $FaultDomain, [string] $Description, [string] $Location,
        [ValidateSet(0)] [uint32] $Flags, [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit,
        [switch] $PassThru, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnFaultDomain $PSCmdlet {
            param([hashtable] $connection, [psobject] $domain)
            if ($NewName -and -not $DomainTypes[$domain.Type]) { throw (New-SiteRefusal) }
            Set-FaultDomain $connection $domain (Get-GivenProperty $PSCmdlet $DomainParameters)
            if ($NewName) {
                Invoke-Task $connection POST configuration, "fault_domain/$($domain.Name)", rename @{ to = $NewName }
            }
            if ($PassThru) {
                @(Get-FaultDomain $connection).Where({ $_.Name -eq ($NewName ? $NewName : $domain.Name) })
            }
        }
    }
}

function Remove-ClusterFaultDomain {
    # .SYNOPSIS
    # Removes an empty rack or chassis. Sites cannot be removed.
    [CmdletBinding(SupportsShouldProcess)]
    param([string[]] $Name, [string[]] $Id, [Parameter(ValueFromPipeline)] [psobject[]] $InputObject,
        [ValidateSet(0)] [uint32] $Flags, [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit,
        [switch] $PassThru, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-OnFaultDomain $PSCmdlet {
            param([hashtable] $connection, [psobject] $domain)
            if (-not $DomainTypes[$domain.Type]) { throw (New-SiteRefusal) }
            if ($domain.ChildrenNames) {
                $message = "The fault domain '$($domain.Name)' is not empty."
                throw (New-Refusal ERROR_DIR_NOT_EMPTY InvalidOperation $message)
            }
            if (-not (Confirm-Change $PSCmdlet $domain.Name)) { return }
            Invoke-Task $connection DELETE configuration, "fault_domain/$($domain.Name)"
            if ($PassThru) { $domain }
        }
    }
}

function Add-DomainElement([Xml.Linq.XElement] $Parent, [string] $ParentName, [psobject[]] $Domains) {
    foreach ($domain in $Domains.Where({ $_.ParentName -eq $ParentName })) {
        $element = [Xml.Linq.XElement]::new([Xml.Linq.XName] $domain.Type)
        foreach ($name in 'Name', 'Description', 'Location') { $element.SetAttributeValue($name, $domain.$name) }
        $Parent.Add($element)
        Add-DomainElement $element $domain.Name $Domains
    }
}

function Get-ClusterFaultDomainXML {
    # .SYNOPSIS
    # Returns the tree of fault domains as XML text, which Set-ClusterFaultDomainXML accepts.
    [CmdletBinding()]
    param([ValidateSet(0)] [uint32] $Flags, [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit,
        [switch] $AsJob)
    if ($AsJob) { return Invoke-AsJob $PSCmdlet }
    Invoke-Step $PSCmdlet {
        $topology = [Xml.Linq.XElement]::new([Xml.Linq.XName] 'Topology')
        Add-DomainElement $topology '' @(Get-FaultDomain (Get-ClusterConnection $null $Cluster))
        $topology.ToString()
    }
}

function Set-ClusterFaultDomainXML {
    # .SYNOPSIS
    # Creates and changes fault domains to match an XML topology, but cannot create sites. Fault domains that the XML
    # does not mention stay as they are.
    [CmdletBinding()]
    param([Parameter(Mandatory, ValueFromPipeline)] [string] $XML, [ValidateSet(0)] [uint32] $Flags,
        [Alias('CimSession', 'Session')] [psobject] $Cluster, [int] $ThrottleLimit, [switch] $AsJob)
    process {
        if ($AsJob) { return Invoke-AsJob $PSCmdlet }
        Invoke-Step $PSCmdlet {
            $connection, $document = (Get-ClusterConnection $null $Cluster), ($XML -as [xml])
            if (-not $document) { throw (New-Refusal PSArgument InvalidArgument 'The topology is not valid XML.') }
            $known = @{}
            foreach ($domain in Get-FaultDomain $connection) { $known[$domain.Name] = $domain }
            $entries = foreach ($element in $document.SelectNodes('/*//*')) {
                $entry = @{ Type = $element.LocalName; Name = ''; Changes = [ordered] @{} }
                foreach ($attribute in $element.Attributes) {
                    if ($attribute.LocalName -eq 'Name') { $entry.Name = $attribute.Value }
                    foreach ($key in @('Description', 'Location') -eq $attribute.LocalName) {
                        $entry.Changes[$key] = $attribute.Value
                    }
                }
                $parentName = $element.ParentNode.Attributes.Where({ $_.LocalName -eq 'Name' }).ForEach('Value')
                $entry.Changes.Parent = "$parentName"
                if (-not $known[$entry.Name] -and -not $DomainTypes[$entry.Type]) { throw (New-SiteRefusal) }
                $entry
            }
            foreach ($entry in $entries) {
                if ($known[$entry.Name]) { Set-FaultDomain $connection $known[$entry.Name] $entry.Changes }
                else { Add-FaultDomain $connection $entry.Name $entry.Type $entry.Changes }
            }
        }
    }
}
