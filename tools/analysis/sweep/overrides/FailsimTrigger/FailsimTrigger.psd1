# This is no usable module. When PowerShell does not know a command, it evaluates the manifests on PSModulePath. The
# call below then loads the neighbouring module, and thereby FailsimRun, before the first command can go missing. No
# profile is needed, so this works in every process, job and runspace. The invalid version keeps PowerShell from caching
# the result.
@{ ModuleVersion = Join-Path not cached }
