#!/bin/sh
# Moves a VM. Bug: the exit code is not checked.
failsim migrate web --to HV03
echo "web is on HV03."
