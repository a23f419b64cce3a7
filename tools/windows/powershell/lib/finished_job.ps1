# Returns the job for -AsJob. The work is done before the cmdlet returns, so the job only holds its output.
param([Management.Automation.PSCmdlet] $Cmdlet, [object[]] $Results)

[NoRunspaceAffinity()]
class FinishedJob : Management.Automation.Job {
    hidden [string] $Place

    FinishedJob([string] $command, [string] $place, [object[]] $results) : base($command) {
        $this.Place = $place
        foreach ($result in $results) {
            if ($result -is [Management.Automation.ErrorRecord]) { $this.Error.Add($result) }
            else { $this.Output.Add($result) }
        }
        $this.SetJobState($this.Error.Count ? 'Failed' : 'Completed')
    }
    [string] get_Location() { return $this.Place }
    [string] get_StatusMessage() { return '' }
    [bool] get_HasMoreData() { return $this.Output.Count + $this.Error.Count -gt 0 }
    [void] StopJob() { }
}

$places = foreach ($one in $Cmdlet.MyInvocation.BoundParameters['ComputerName'] ?? $env:COMPUTERNAME) {
    $one -is [Failsim.Session] ? $one.ComputerName : "$one"
}
$job = [FinishedJob]::new($Cmdlet.MyInvocation.MyCommand.Name, $places -join ',', $Results)
$Cmdlet.JobRepository.Add($job)
$job
