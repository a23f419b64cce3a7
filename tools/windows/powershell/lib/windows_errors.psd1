# Declares the error records of Windows, which windows_errors.ps1 applies.
# In a phrase, {0} is the name of the cmdlet's object.
@{
    FailoverClusters = @{
        # The classes of the other cmdlets follow from their names.
        Classes  = @{
            'Get-ClusterNode'      = 'Microsoft.FailoverClusters.PowerShell.GetNodeCommand'
            'Get-ClusterParameter' = 'Microsoft.FailoverClusters.PowerShell.GetParameterCommand'
            'Get-ClusterResource'  = 'Microsoft.FailoverClusters.PowerShell.GetResourceCommand'
        }
        Openings = @{
            'Move-ClusterGroup'              = "An error occurred while moving the clustered role '{0}'."
            'Move-ClusterVirtualMachineRole' = "An error occurred while moving the clustered role '{0}'."
            'Start-ClusterGroup'             = "An error occurred while bringing the clustered role '{0}' online."
            'Stop-ClusterGroup'              = "An error occurred while taking the clustered role '{0}' offline."
            'Start-ClusterResource'          = "An error occurred while attempting to bring the resource '{0}' online."
            'Stop-ClusterResource'           = "An error occurred while attempting to take the resource '{0}' offline."
            'Suspend-ClusterNode'            = "An error occurred pausing node '{0}'."
            'Resume-ClusterNode'             = "An error occurred resuming node '{0}'."
        }
        # The key is the ID of the refusal, and Text is that of the Win32 error. An error with an Id happens before the
        # operation, so it lacks the cmdlet's opening. Detail is printed, but is not part of the exception's message.
        Errors   = @{
            ClusterNotFound = @{
                Id = 'ClusterRpcConnection'; Category = 'ConnectionError'; HResult = 0x800706BA
                Opening = 'Check the spelling of the cluster name.'; Text = 'The RPC server is unavailable'
            }
            ClusterEndpointNotRegistered = @{
                Id = 'ClusterEndpointNotRegistered'; Category = 'ConnectionError'; HResult = 0x800706D9
                Detail = 'There are no more endpoints available from the endpoint mapper'
            }
            ERROR_GROUP_NOT_FOUND = @{ Id = 'ClusterObjectNotFound'; Category = 'ObjectNotFound' }
            ERROR_RESOURCE_NOT_FOUND = @{ Id = 'ClusterObjectNotFound'; Category = 'ObjectNotFound' }
            ERROR_CLUSTER_NODE_NOT_FOUND = @{ Id = 'ClusterObjectNotFound'; Category = 'ObjectNotFound' }
            ERROR_ACCESS_DENIED = @{ Text = 'Access is denied' }
            ERROR_CLUSTER_NODE_NOT_PAUSED = @{ Text = 'The cluster node is not paused' }
            ERROR_CLUSTER_SPACE_DEGRADED = @{ Text = 'A clustered space is in a degraded condition' }
            ERROR_HOST_NODE_NOT_AVAILABLE = @{ Text = 'A cluster node is not available for this operation' }
            ERROR_HOST_NODE_NOT_GROUP_OWNER = @{
                Text = 'The operation failed because either the specified cluster node is not the owner of the group,',
                'or the node is not a possible owner of the group'
            }
            ERROR_INVALID_STATE = @{
                Text = 'The group or resource is not in the correct state to perform the requested operation'
            }
            ERROR_NO_SYSTEM_RESOURCES = @{
                Text = 'Insufficient system resources exist to complete the requested service'
            }
        }
    }

    'Hyper-V' = @{
        Classes  = @{
            'Convert-VHD'  = 'Microsoft.Vhd.PowerShell.Cmdlets.ConvertVhd'
            'Dismount-VHD' = 'Microsoft.Vhd.PowerShell.Cmdlets.DismountVhd'
            'Get-VHD'      = 'Microsoft.Vhd.PowerShell.Cmdlets.GetVHD'
            'Merge-VHD'    = 'Microsoft.Vhd.PowerShell.Cmdlets.MergeVhd'
            'Mount-VHD'    = 'Microsoft.Vhd.PowerShell.Cmdlets.MountVhd'
            'New-VHD'      = 'Microsoft.Vhd.PowerShell.Cmdlets.NewVhd'
            'Optimize-VHD' = 'Microsoft.Vhd.PowerShell.Cmdlets.OptimizeVhd'
            'Resize-VHD'   = 'Microsoft.Vhd.PowerShell.Cmdlets.ResizeVhd'
            'Test-VHD'     = 'Microsoft.Vhd.PowerShell.Cmdlets.TestVhd'
        }
        Openings = @{
            'Checkpoint-VM'  = "Checkpoint operation for '{0}' failed."
            'Move-VM'        = "Virtual machine migration operation for '{0}' failed at migration source."
            'Move-VMStorage' = "Storage migration for virtual machine '{0}' failed."
            'New-VHD'        = 'Failed to create the virtual hard disk.'
            'Restart-VM'     = "'{0}' failed to change state."
            'Resume-VM'      = "'{0}' failed to change state."
            'Save-VM'        = "'{0}' failed to change state."
            'Start-VM'       = "'{0}' failed to start."
            'Stop-VM'        = "'{0}' failed to change state."
            'Suspend-VM'     = "'{0}' failed to change state."
        }
        # The first error whose pattern For matches the ID of the refusal applies.
        Errors   = @(
            @{ Id = 'AccessDenied'; Category = 'PermissionDenied'; For = 'ERROR_ACCESS_DENIED' }
            @{ Id = 'InvalidParameter'; Category = 'InvalidArgument'; For = 'ERROR_INVALID_(PARAMETER|DATA)' }
            @{
                Id = 'InvalidState'; Category = 'InvalidOperation'; For = 'InvalidState|ERROR_INVALID_STATE|VM_E_.*'
                Text = 'The operation cannot be performed while the object is in its current state.'
            }
            @{
                Id = 'ObjectInUse'; Category = 'ResourceBusy'; For = 'ObjectInUse|ERROR_SHARING_VIOLATION|ERROR_BUSY'
                Text = 'The operation cannot be performed while the object is in use.'
            }
            @{ Id = 'ObjectNotFound'; Category = 'ObjectNotFound'; For = 'ERROR_.*NOT_FOUND' }
            @{
                Id = 'OutOfMemory'; Category = 'FromStdErr'; For = 'ERROR_NO_SYSTEM_RESOURCES'; HResult = 0x8007000E
                Text = 'Not enough memory in the system to start the virtual machine {0}.'
            }
            @{ Id = 'Timeout'; Category = 'OperationTimeout'; For = 'ERROR_TIMEOUT' }
            @{ Id = 'OperationFailed'; Category = 'NotSpecified'; For = 'ERROR_.*|TaskEnded' }
        )
    }
}
