# Makes and enters a bare Debian system, for tools/on-debian and tests/shipped. Source it after lib.sh.
# Everything here needs root.
# shellcheck shell=bash

debian_cache=${FAILSIM_DEBIAN:-${root:?}/build/debian}

# unpack_debian RELEASE TREE: puts a minimal system of that release into the directory TREE. debootstrap
# runs only the first time. Packages come from DEBIAN_MIRROR, or else from debootstrap's default mirror.
unpack_debian() {
  local release=$1 tree=$2
  local archive=$debian_cache/$release.tar
  mkdir -p "$debian_cache" "$tree"
  if [[ -f $archive ]]; then
    tar -C "$tree" --numeric-owner -xf "$archive"
  else
    command -v debootstrap >/dev/null || die "debootstrap is missing; run: apt-get install debootstrap"
    say "${0##*/}: running debootstrap for $release"
    quietly "debootstrap-$release" debootstrap --variant=minbase "$release" "$tree" \
      ${DEBIAN_MIRROR:+"$DEBIAN_MIRROR"}
    rm "$tree"/var/cache/apt/archives/*.deb
    tar -C "$tree" --numeric-owner -cf "$archive.$$" .
    mv "$archive.$$" "$archive"
  fi
  # apt reaches its mirror as it does on this machine, and the packages that it installs start no service.
  cp -r /etc/apt/apt.conf.d/. "$tree/etc/apt/apt.conf.d/"
  cp /etc/resolv.conf /etc/hosts "$tree/etc/"
  printf '#!/bin/sh\nexit 101\n' >"$tree/usr/sbin/policy-rc.d"
  chmod 755 "$tree" "$tree/usr/sbin/policy-rc.d"
}

# in_debian TREE [NAME=VALUE...] COMMAND...: runs the command in the tree, with none of the caller's
# environment. Its mounts and the processes that it leaves end with it.
in_debian() {
  # The tree becomes the root of the mount namespace: the kernel denies user namespaces to a process
  # in a plain chroot, and bubblewrap needs them.
  unshare --mount --pid --kill-child bash -euo pipefail -c '
    tree=$1; shift
    mount --bind "$tree" "$tree"
    mount -t proc proc "$tree/proc"
    mount --rbind /dev "$tree/dev"
    mount --rbind /sys "$tree/sys"
    mount -t tmpfs tmpfs "$tree/tmp"
    cd "$tree"
    mount --move . /
    exec chroot . env -i HOME=/root LANG=C.UTF-8 PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"' in_debian "$@"
}

# install_in_debian TREE PACKAGE...: installs packages into the tree, without those that they recommend.
install_in_debian() {
  quietly "install-in-${1##*/}" in_debian "$1" DEBIAN_FRONTEND=noninteractive sh -c \
    'apt-get update && apt-get install --yes --no-install-recommends -o Dpkg::Options::=--force-unsafe-io "$@"' \
    sh "${@:2}"
}
