# For the scripts that run tests with PowerShell.
# shellcheck shell=bash

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1
export DOTNET_GENERATE_ASPNET_CERTIFICATE=false POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off
# The tests run too briefly to earn back what .NET spends on optimising code and on frequent garbage collections.
export DOTNET_TieredCompilation=0 DOTNET_JITMinOpts=1 DOTNET_GCgen0size=0x4000000

# These functions fail, and say so, on a machine that has no installer. They end the script if an installer fails.

# install_powershell FOLDER: puts PowerShell there as `failsim powershell install` does, and its path into `pwsh`.
install_powershell() {
  local status=0
  pwsh=$("$(dirname "${BASH_SOURCE[0]}")/../../tools/windows/install-powershell" "$1") || status=$?
  if ((status == 69)); then
    echo "Skipped: PowerShell needs micromamba or the .NET 11 SDK, as for 'failsim powershell install'."
    return 1
  fi
  ((status == 0)) || exit "$status"
  if [[ -d ${pwsh%/*}/dotnet-root ]]; then export DOTNET_ROOT=${pwsh%/*}/dotnet-root; fi
}

# install_pester FOLDER: puts Pester there, and the path of its manifest into `pester`.
install_pester() {
  local folder version=6.2.0
  folder=$(realpath -m "$1")
  if ! command -v dotnet >/dev/null || [[ $(dotnet --list-sdks) != *11.0.* ]]; then
    echo "Skipped: Pester needs the .NET 11 SDK (dotnet)."
    return 1
  fi
  pester=$folder/pester/$version/tools/Pester.psd1
  mkdir -p "$folder"
  (
    flock 9  # tests run side by side
    [[ -f $pester ]] || dotnet package download "Pester@$version" --output "$folder" --verbosity minimal 9>&-
  ) 9>"$folder/lock" || exit
}
