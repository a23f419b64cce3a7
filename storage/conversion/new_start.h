// Decides what the stores of an older cluster contain after the conversion. This file is pure.
#pragma once

#include <cstdint>
#include <span>

#include "storage/conversion/directory.h"
#include "storage/store.h"

namespace failsim::conversion {

// Returns the content from which every member starts, or the reason why no copy is authoritative.
// `stores` are all readable ones. If the cluster was converted while an older store was missing,
// the result is a snapshot of the committed state, with which that store can rejoin.
Result<Recovered> content_for_new_start(std::span<const StoreContent> stores,
                                        std::uint64_t volume_epoch,
                                        const DirectoryOptions& options);

// Returns the error for a forced node in a cluster that needs no conversion.
Error nothing_to_force();

}  // namespace failsim::conversion
