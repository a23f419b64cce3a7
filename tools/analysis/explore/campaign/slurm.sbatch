#!/usr/bin/env bash
# A campaign as a Slurm array job; README.md says how to use it.
#
#   sbatch [--array=1-N] tools/analysis/explore/campaign/slurm.sbatch OUT [ARGUMENT OF shard...]
#
# A job that is submitted from the top of a clone uses that clone, which every machine must see at the
# same path. Any other job uses the package, which must be installed on every machine.
#SBATCH --job-name=failsim-explore
#SBATCH --array=1-16
#SBATCH --ntasks=1
#SBATCH --cpus-per-task=2
#SBATCH --output=/dev/null
set -euo pipefail

# Slurm runs a copy of this script, so `shard` is not next to it.
shard=$SLURM_SUBMIT_DIR/tools/analysis/explore/campaign/shard
[[ -x $shard ]] || shard=/usr/share/failsim/campaign/shard
CAMPAIGN_JOBS=${SLURM_CPUS_PER_TASK:-1} exec "$shard" "$@"
