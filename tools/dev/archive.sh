# Turns an installation that was built with conda-forge's toolchain into one that runs from any folder and needs only
# glibc. tools/package sources this after lib.sh.
# shellcheck shell=bash

# make_relocatable PREFIX
make_relocatable() {
  local prefix=$1 file package
  for file in "$prefix"/bin/* "$prefix"/libexec/failsim/*; do
    # The libraries among these are preloaded into the user's programs, and must bring no other library into them.
    if [[ $file != *.so ]]; then _bundle_dependencies "$prefix" "$file"; fi
  done
  # Removing a run path leaves its text in the file, but replacing it does not.
  patchelf --set-rpath / "$prefix"/libexec/failsim/*.so
  patchelf --remove-rpath "$prefix"/libexec/failsim/*.so
  # These are compiled into the programs.
  for package in cli11 libboost-headers; do _copy_licences "$prefix" "${toolchain:?}/conda-meta/$package"-[0-9]*.json; done
  # The unit names /usr/bin/failsim.
  rm -r "$prefix/lib/systemd"
  cp "${root:?}/LICENSE" "$prefix"
  {
    printf '# failsim\n\nThe manual begins at share/doc/failsim/README.md.\n\n'
    awk '/^## / { wanted = /^## (From the archive|Optional features)$/ } wanted' "$root/docs/how-to/install.md" |
      sed 's/^```sh .*/```sh/'
  } >"$prefix/README.md"
}

# _bundle_dependencies PREFIX FILE: copies the libraries that the file needs, except glibc's, and points it to them.
_bundle_dependencies() {
  local prefix=$1 file=$2 library needed
  needed=$(patchelf --print-needed "$file")
  for library in $needed; do
    if [[ -f $toolchain/lib/$library && ! -f $prefix/lib/failsim/$library ]]; then _bundle "$prefix" "$library"; fi
  done
  # Unlike DT_RUNPATH, DT_RPATH takes precedence over the user's LD_LIBRARY_PATH.
  patchelf --force-rpath --set-rpath "\$ORIGIN/$(realpath -m --relative-to="${file%/*}" "$prefix/lib/failsim")" "$file"
}

# _bundle PREFIX LIBRARY
_bundle() {
  local prefix=$1 library=$2 copy=$1/lib/failsim/$2 record
  install -D -m 644 "$toolchain/lib/$library" "$copy"
  strip --strip-unneeded "$copy"
  # OpenSSL and GSSAPI load settings and plugins from below the folder in which they were installed. On another machine,
  # anybody might own that folder. The same number of slashes turns it into the root, where GSSAPI finds /etc/gss.
  python3 - "$copy" "$toolchain" <<'END'
import os, pathlib, sys
library, folder = pathlib.Path(sys.argv[1]), os.fsencode(sys.argv[2])
library.write_bytes(library.read_bytes().replace(folder, b"/" * len(folder)))
END
  record=$(grep -lF "\"lib/$library\"" "$toolchain"/conda-meta/*.json)
  _copy_licences "$prefix" "$record"
  _bundle_dependencies "$prefix" "$copy"
}

# _copy_licences PREFIX RECORD: notes the licence of the package that has this file in conda-meta, and copies its texts.
_copy_licences() {
  local record=$2 folder package texts
  folder=$1/share/doc/failsim/licences/$(basename "$record" .json)
  package=$(grep -oP '"extracted_package_dir": "\K[^"]+' "$record")
  [[ -d $package ]] || die "the package cache has lost ${package##*/}; delete build/toolchain and try again."
  mkdir -p "$folder"
  grep -oP '"license": "\K[^"]+' "$record" >"$folder/SPDX"
  for texts in "$package"/{info,share}/licenses; do
    if [[ -d $texts ]]; then cp -r "$texts/." "$folder"; fi
  done
}
