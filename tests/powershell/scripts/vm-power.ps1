# Through the states of a VM.
$states = foreach ($command in 'Suspend-VM', 'Resume-VM', 'Save-VM', 'Start-VM') {
    (& $command -Name web -Passthru).State
}
$states += (Restart-VM web -Force -Passthru).State, (Stop-VM -VMName web -Passthru).State
"$states"
'web' | Stop-VM

<# prints
Paused Running Saved Running Running Off
'web' is Off already.
#>
