# Where the compiler and the libraries come from: from apt, or from conda-forge into build/toolchain. lib.sh sources this.
# shellcheck shell=bash

toolchain=${root:?}/build/toolchain
conda_target=$(uname -m)-conda-linux-gnu

# Succeeds if FAILSIM_TOOLCHAIN asks for conda-forge, or if tools/setup has chosen it for this clone.
uses_conda_forge() {
  case ${FAILSIM_TOOLCHAIN:-} in
    conda-forge) true ;;
    apt) false ;;
    '') [[ -f $toolchain/chosen ]] ;;
    *) die "FAILSIM_TOOLCHAIN is \"$FAILSIM_TOOLCHAIN\", but must be apt or conda-forge." ;;
  esac
}

# Prints the path of micromamba. Its installer does not change the PATH of a shell that is already running.
find_micromamba() { type -P micromamba || type -P "${MAMBA_EXE:-${HOME:-}/.local/bin/micromamba}"; }

say_how_to_get_micromamba() {
  say "micromamba is a single program that needs no root. To install it, run"
  say '    bash <(curl -L https://micro.mamba.pm/install.sh)'
  say "or see https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html"
}

# Installs the packages of tools/conda-forge.yml, unless they are there.
install_conda_forge() {
  local packages micromamba list=$root/build/toolchain.yml
  packages=$(sed -e 's/ *#.*//' -e '/^$/d' "$root/tools/conda-forge.yml")
  [[ $(uname -m) == x86_64 ]] || packages=${packages//linux-64/linux-$(uname -m)}
  # The installed files contain their own path, so a clone that was moved needs them again.
  packages+=$'\n'"# $toolchain"
  [[ ! -f $toolchain/installed || $(<"$toolchain/installed") != "$packages" ]] || return 0
  if ! micromamba=$(find_micromamba); then
    say "${0##*/}: micromamba is missing. It gets the compiler and the libraries from conda-forge."
    say_how_to_get_micromamba
    exit 1
  fi
  say "${0##*/}: installing tools/conda-forge.yml into build/toolchain (a download of 330 MB, and 2 GB on disk)"
  rm -rf "$toolchain"
  mkdir -p "$root/build"
  echo "$packages" >"$list"
  quietly setup-conda-forge "$micromamba" create --yes --root-prefix "$root/build/conda/cache" --prefix "$toolchain" \
    --override-channels --channel conda-forge --file "$list"
  # Clang splits its configuration at spaces, which the path of the clone may contain.
  echo "--sysroot=<CFGDIR>/../$conda_target/sysroot" >"$toolchain/bin/$conda_target.cfg"
  # conda-forge has no NTLM plugin, so its GSSAPI library uses the system's.
  mkdir -p "$toolchain/etc"
  ln -s /etc/gss "$toolchain/etc/gss"
  mv "$list" "$toolchain/installed"
}

# Makes the rest of the script, and the tests that it runs, use what tools/setup has installed.
activate_toolchain() {
  uses_conda_forge || return 0
  PATH=$toolchain/bin:$toolchain/$conda_target/bin:$PATH
}
