# Sets up Podman with a storage of its own, and builds the images without a registry. Source it after lib.sh.
# shellcheck shell=bash

release_number=$(. /etc/os-release && echo "$VERSION_ID")
mkdir "${work:?}"/{bin,podman}
export CONTAINERS_CONF=$work/podman/containers.conf CONTAINERS_STORAGE_CONF=$work/podman/storage.conf
export DISABLE_HC_SYSTEMD=true  # The tests run the health checks themselves, without systemd timers.
cat >"$CONTAINERS_CONF" <<CONF
[containers]
# Podman's defaults exceed the hard limits of some machines.
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
log_driver = "k8s-file"
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
lock_type = "file"
pull_policy = "never"
runtime = "runc"
tmp_dir = "$work/podman/tmp"
[network]
network_backend = "netavark"
network_config_dir = "$work/podman/networks"
CONF
cat >"$CONTAINERS_STORAGE_CONF" <<CONF
[storage]
driver = "overlay"
graphroot = "$work/podman/storage"
runroot = "$work/podman/run"
CONF

# The manual says `docker`, which is Podman here.
cat >"$work/bin/docker" <<SCRIPT
#!/usr/bin/env bash
case \$1 in
  build) exec podman build --isolation chroot --pull-never --format docker \\
    --build-arg RELEASE=$release_number "\${@:2}" ;;
  compose) DOCKER_HOST=unix://$work/podman/socket exec docker-compose "\${@:2}" ;;
  *) exec podman "\$@" ;;
esac
SCRIPT
chmod +x "$work/bin/docker"
PATH=$work/bin:$PATH

remove_containers() { offline podman rm --all --force --volumes --time 10 >/dev/null; }
clean_ups+=(remove_containers)

# import_image TREE NAME: makes an image of the directory, and deletes the directory.
import_image() {
  tar -C "$1" --numeric-owner -cf "$1.tar" .
  podman import --quiet --change ENV=PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    "$1.tar" "$2" >/dev/null
  rm -r "$1" "$1.tar"
}

# prepare_build: makes $work/clone look like a clone after tools/package, and replaces Debian's image
# by a system from debootstrap.
prepare_build() {
  copy_package "$work/clone/build/release"
  install -D -t "$work/clone/cmake" "${root:?}/cmake/Containerfile"
  unpack_debian "${release:?}" "$work/debian"
  import_image "$work/debian" "docker.io/library/debian:$release_number"
}
