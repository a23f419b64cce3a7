// The small phrases from which an account's sentences are made.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/time.h"

namespace failsim::incident {

inline constexpr std::size_t kNamesShown = 3;

// Returns a text such as "35 ms", "20.1 s" or "4 min 21 s".
std::string span_text(Duration span);
// Returns "1 VM" or "25 VMs".
std::string counted(std::size_t count, std::string_view noun);
// Returns "a, b and c", or a count such as "25 VMs" if there are more than three names.
std::string named_or_counted(const std::vector<std::string>& names, std::string_view noun);
// Returns "a, b, c and 22 more".
std::string first_few(const std::vector<std::string>& names);
// Makes a sentence such as "It needs 4 GiB." fit this number of objects.
std::string said_of(std::size_t count, const std::string& sentence);

}  // namespace failsim::incident
