# Scripts import this module for Get-WindowsFeature and Install-WindowsFeature, which the module Failsim has.
Import-Module "$PSScriptRoot/../Failsim" -Global -Verbose:$false -ErrorAction Stop
