#!/bin/sh
# Moves a VM, and fails if the migration fails.
set -e
failsim migrate web --to HV03
echo "web is on HV03."
