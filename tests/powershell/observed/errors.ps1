# The error records of cmdlets. A case without a source here has it in migration.ps1, cmdlets.ps1 or storage_spaces.ps1.

Context 'Errors on a cluster whose first two nodes are nearly full' -Tag Quick {
    BeforeAll {
        Start-Case --profile 2016 --node-memory 8GiB
        Add-RunningVM web node-1
        Add-RunningVM mail node-1 5GiB
        Add-RunningVM db node-2 5GiB
        Invoke-Step vm create spare --modelled --memory 5GiB --owner node-1
        Set-ClusterOwnerNode -Resource 'Virtual Machine Configuration web' -Owners node-1, node-2
        Invoke-Step fault inject link-cut 'node-1<->node-2' class=data --for 1h
    }

    Context 'C02 The target of a live migration lacks memory' {
        It 'has the code 0x800705AA' -Tag Error {
            (Get-ErrorPart { Move-ClusterVirtualMachineRole mail node-2 }).Code | Should -Be '0x800705AA'
        }
    }

    Context 'C04 A live migration has no connection to its target' {
        It 'has the code of a socket error, as its event does' -Tag Error {
            $code = (Get-ErrorPart { Move-ClusterVirtualMachineRole web node-2 }).Code
            $code | Should -BeIn '0x8007274C', '0x8007274D', '0x80072746'
            (Get-WinEvent -FilterHashtable @{ LogName = '*'; Id = 21502 } -MaxEvents 1).Message | Should -Match $code
        }
    }

    Context 'C05 Move-ClusterVirtualMachineRole fails' {
        It 'only points to the event log' -Tag Error {
            $parts = Get-ErrorPart { Move-ClusterVirtualMachineRole web node-2 }
            $parts.Message | Should -BeLike '*event log*'
            $parts.Message | Should -Not -BeLike '*connection*'
            $parts.Cause | Should -BeLike 'ERROR_OPERATION_ABORTED: *connection*'
        }
    }

    Context 'C06 The target is no possible owner of the configuration resource' {
        It 'has the code 0x80071398' -Tag Error {
            (Get-ErrorPart { Move-ClusterVirtualMachineRole web node-3 }).Code | Should -Be '0x80071398'
        }
    }

    # Sources: the lab notebook of technologytoolbox.com, and Microsoft Q&A 66454. There, credentials were the cause.
    Context 'C08 Move-VM cannot connect' {
        BeforeAll { $parts = Get-ErrorPart { Move-VM web node-2 } }
        It 'blames the source' -Tag Error { $parts.Message | Should -BeLike '*failed at migration source*' }
        It 'names the ID of the VM' -Tag Error { $parts.Message | Should -BeLike "*machine ID $((Get-VM web).Id))*" }
        It 'names the code' -Tag Error { $parts.Message | Should -BeLike '*(0x800727??)*' }
    }

    Context 'C11 A migration is canceled while none is under way' {
        It 'has the code of ERROR_INVALID_STATE' -Tag Error {
            (Get-ErrorPart { Move-ClusterVirtualMachineRole db -Cancel }).Code | Should -Be '0x8007139F'
        }
    }

    Context 'C19 A role is moved to a node that is no possible owner' {
        BeforeAll { $parts = Get-ErrorPart { Move-ClusterGroup web -Node node-3 } }
        It '<Part> is <Like>' -Tag Error -ForEach @(
            @{ Part = 'Exception'; Like = 'ClusterCmdletException' }
            @{ Part = 'Category'; Like = 'NotSpecified' }
            @{ Part = 'ID'; Like = 'Move-ClusterGroup' }
            @{ Part = 'Class'; Like = 'Microsoft.FailoverClusters.PowerShell.MoveClusterGroupCommand' }
            @{ Part = 'Message'; Like = "An error occurred while moving the clustered role 'web'.*owner of the group" }
        ) { $parts[$Part] | Should -BeLikeExactly $Like }
    }

    # Source: issue 148 of dsccommunity/FailoverClusterDsc.
    Context 'C20 -Cluster names a cluster that does not answer' {
        BeforeAll { $parts = Get-ErrorPart { Get-ClusterResource -Cluster elsewhere } }
        It '<Part> is <Like>' -Tag Error -ForEach @(
            @{ Part = 'Exception'; Like = 'ClusterCmdletException' }
            @{ Part = 'Category'; Like = 'ConnectionError' }
            @{ Part = 'ID'; Like = 'ClusterRpcConnection' }
            @{ Part = 'Class'; Like = 'Microsoft.FailoverClusters.PowerShell.GetResourceCommand' }
            @{ Part = 'Message'; Like = '*The RPC server is unavailable' }
        ) { $parts[$Part] | Should -BeLikeExactly $Like }
    }

    Context 'C22 Roles and VMs are looked up' {
        It 'fails for <Block>' -Tag Error -ForEach @(
            @{ Block = { Get-ClusterGroup -VMId (New-Guid) }; Like = 'ClusterCmdlet* PSArgument *.GetClusterGroupC*' }
            @{ Block = { Get-ClusterGroup none }; Like = 'ClusterCmdlet* ClusterObjectNotFound *.GetClusterGroupC*' }
            @{ Block = { Get-VM -Id (New-Guid) }; Like = 'VirtualizationException ObjectNotFound *.GetVM' }
        ) { (Get-ErrorPart $Block)['Exception', 'ID', 'Class'] -join ' ' | Should -BeLikeExactly $Like }
        It 'fails to bind a malformed GUID' -Tag Error, Different {
            (Get-ErrorPart { Get-ClusterGroup -VMId 12-34 }).ID | Should -Be ParameterArgumentTransformationError
        }
    }

    # Sources: two published error records of single hosts.
    Context 'C23 Start-VM lacks memory' {
        BeforeAll { $parts = Get-ErrorPart { Start-VM spare } }
        It '<Part> is <Like>' -Tag Error -ForEach @(
            @{ Part = 'Exception'; Like = 'VirtualizationException' }
            @{ Part = 'Category'; Like = 'FromStdErr' }
            @{ Part = 'ID'; Like = 'OutOfMemory' }
            @{ Part = 'Class'; Like = 'Microsoft.HyperV.PowerShell.Commands.StartVM' }
            @{ Part = 'Code'; Like = '0x8007000E' }
            @{ Part = 'Message'; Like = '*Not enough memory in the system*' }
        ) { $parts[$Part] | Should -BeLikeExactly $Like }
    }

    # Source: a published console transcript of April 2025.
    Context 'C24 Get-ClusterParameter gets no object' {
        BeforeAll { $parts = Get-ErrorPart { Get-ClusterParameter } }
        It '<Part> is <Like>' -Tag Error -ForEach @(
            @{ Part = 'Exception'; Like = 'ClusterCmdletException' }
            @{ Part = 'Category'; Like = 'InvalidArgument' }
            @{ Part = 'ID'; Like = 'PSArgument' }
            @{ Part = 'Class'; Like = 'Microsoft.FailoverClusters.PowerShell.GetParameterCommand' }
            @{ Part = 'Message'; Like = 'No cluster object was specified.' }
        ) { $parts[$Part] | Should -BeLikeExactly $Like }
    }

    Context 'The ID of Windows' {
        It 'replaces the cause of <Block>, which the recommendation keeps' -ForEach @(
            @{ Block = { Resume-ClusterNode }; Ids = 'ERROR_CLUSTER_NODE_NOT_PAUSED', 'Resume-ClusterNode' }
            @{ Block = { Save-VM spare }; Ids = 'VM_E_VM_NOT_RUNNING', 'InvalidState' }
            @{ Block = { Get-Cluster elsewhere }; Ids = 'ClusterNotFound', 'ClusterRpcConnection' }
        ) {
            $parts = Get-ErrorPart $Block
            $parts.Cause.Split(':')[0], $parts.ID | Should -BeExactly $Ids
        }
    }

    # The real computers were in no cluster. This one has lost quorum.
    Context 'C21 The Cluster service does not run on this computer' {
        BeforeAll {
            'node-2', 'node-3' | ForEach-Object { Invoke-Step node kill $_ }
            Invoke-Step time run 1m
            $parts = Get-ErrorPart { Get-ClusterGroup }
        }
        It '<Part> is <Like>' -Tag Error -ForEach @(
            @{ Part = 'Exception'; Like = 'ClusterCmdletException' }
            @{ Part = 'Category'; Like = 'ConnectionError' }
            @{ Part = 'ID'; Like = 'ClusterEndpointNotRegistered' }
            @{ Part = 'Message'; Like = 'The cluster service is not running.*' }
            @{ Part = 'Message'; Like = '*There are no more endpoints available from the endpoint mapper' }
        ) { $parts[$Part] | Should -BeLikeExactly $Like }
        It 'has the class <Class>' -Tag Error -ForEach @(
            @{ Block = { Get-ClusterNode }; Class = 'GetNodeCommand' }
            @{ Block = { Get-Cluster }; Class = 'GetClusterCommand' }
            @{ Block = { Remove-ClusterNode node-3 -Force }; Class = 'RemoveClusterNodeCommand' }
            @{ Block = { Set-ClusterQuorum -NoWitness }; Class = 'SetClusterQuorumCommand' }
            @{ Block = { Add-ClusterSharedVolume 'Cluster Disk 3' }; Class = 'AddClusterSharedVolumeCommand' }
        ) { (Get-ErrorPart $Block).Class | Should -BeExactly "Microsoft.FailoverClusters.PowerShell.$Class" }
        It 'writes one error if another cluster is named' {
            Get-ClusterNode -Cluster elsewhere -ErrorAction SilentlyContinue -ErrorVariable failures
            $failures | Should -HaveCount 1
            $failures[0].FullyQualifiedErrorId | Should -BeLike 'ClusterRpcConnection,*'
        }
    }
}

Context 'Errors while a virtual disk is degraded' {
    BeforeAll {
        Start-Case --profile 2025 --nodes 4 --s2d
        Invoke-Step node kill node-4
        Assert-Condition 'volume(Volume1).health == Degraded' -Within 1m
    }
    Context 'C17 Storage maintenance begins' {
        It 'is unsafe' -Tag Error {
            { Get-StorageScaleUnit node-2 | Enable-StorageMaintenanceMode } |
                Should -Throw 'Currently unsafe to perform the operation*'
        }
    }
    Context 'C18 A drain is refused' {
        It 'names the operation first' -Tag Error {
            { Suspend-ClusterNode node-2 -Drain } | Should -Throw "An error occurred pausing node 'node-2'.`r`n*"
        }
    }
}
