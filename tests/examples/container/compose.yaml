# A cluster with WinRM. `docker compose up --detach --wait` returns when the cluster is ready.
# docs/how-to/services.md shows how to build the image, and explains the security options.
services:
  cluster:
    image: ${FAILSIM_IMAGE:-failsim:winrm}
    hostname: cluster  # The certificate is valid for this name and for localhost.
    ports:
      - "127.0.0.1:5986:5986"                 # WinRM
      - "127.0.0.1:7443-7445:7443-7445"       # the HTTP API of each node
    devices:                                  # Only `failsim guest run` needs these.
      - /dev/fuse
      - /dev/net/tun
    security_opt:
      - seccomp=unconfined
      - apparmor=unconfined
      - systempaths=unconfined  # If the engine is Podman, write unmask=ALL instead.
