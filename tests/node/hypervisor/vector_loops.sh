#!/usr/bin/env bash
# vector_loops.sh PROGRAM IS_SANITIZED: checks that the loops which fill and verify guest pages have AVX2 variants in the
# program, and that these use the 256-bit registers.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/../../skips/needs.sh"

[[ $(uname -m) == x86_64 ]] || skip "Only x86-64 has AVX2."
(($2 == 0)) || skip "A sanitized build is not vectorised."
needs objdump

program=$1
symbols=$(objdump --syms "$program")
for loop in fill_words has_words; do
  symbol=$(grep -m1 -oE "_Z\w*$loop\w*\.avx2\S*" <<<"$symbols") || { echo "$loop has no AVX2 variant."; exit 1; }
  code=$(objdump "--disassemble=$symbol" "$program")
  [[ $code == *%ymm* ]] || { echo "The AVX2 variant of $loop is not vectorised."; exit 1; }
done
