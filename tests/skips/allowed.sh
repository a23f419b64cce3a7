# Compares skips with the list of those that CI accepts.
# shellcheck shell=bash

# unlisted_skips LIST PART: prints the lines "Skipped [TEST]: REASON" of stdin that the list does not allow in the part.
unlisted_skips() {
  local rules skip part test reason
  rules=$(sed -E '/^(#|$)/d; s/ \| /\t/g' "$1") || return
  while IFS= read -r skip; do
    while IFS=$'\t' read -r part test reason; do
      # shellcheck disable=SC2053  # The fields are patterns.
      if [[ $2 == $part && $skip == Skipped\ \[$test\]:\ $reason ]]; then continue 2; fi
    done <<<"$rules"
    printf '%s\n' "$skip"
  done
}
