# For the scripts that run tests with PowerShell.
# shellcheck shell=bash

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1
export DOTNET_GENERATE_ASPNET_CERTIFICATE=false POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off
# The tests run too briefly to earn back what .NET spends on optimising code and on frequent garbage collections.
export DOTNET_TieredCompilation=0 DOTNET_JITMinOpts=1 DOTNET_GCgen0size=0x4000000

# install_powershell FOLDER: puts PowerShell and Pester there, and their paths into `pwsh` and `pester`.
# Fails, and says so, on a machine without .NET; ends the script if they cannot be installed.
#
# conda-forge's build is preferred. It is compiled ahead of time, so it starts faster than the .NET tool.
install_powershell() {
  local folder install version=7.6.10 conda_version=7.6.6 pester_version=6.2.0
  folder=$(realpath -m "$1")
  if ! command -v dotnet >/dev/null || [[ $(dotnet --list-sdks) != *10.0.* ]]; then
    echo "Skipped: what runs in PowerShell needs the .NET 10 SDK (dotnet)."
    return 1
  fi
  if command -v micromamba >/dev/null; then
    pwsh=$folder/conda/$conda_version/powershell/pwsh
    install=(micromamba create --yes --quiet --root-prefix "$folder/conda" --prefix "${pwsh%/*/*}" --override-channels
      --channel conda-forge "powershell=$conda_version")
  else
    pwsh=$folder/powershell/$version/pwsh
    install=(dotnet tool install PowerShell --version "$version" --tool-path "${pwsh%/*}")
  fi
  pester=$folder/pester/$pester_version/tools/Pester.psd1
  mkdir -p "$folder"
  (
    flock 9  # tests run side by side
    [[ -x $pwsh ]] || "${install[@]}" 9>&- || exit
    [[ -f $pester ]] || dotnet package download "Pester@$pester_version" --output "$folder" --verbosity minimal 9>&-
  ) 9>"$folder/lock" || exit
}
