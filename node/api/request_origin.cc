#include "node/api/request_origin.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "node/api/arguments.h"

namespace failsim::node {

std::optional<RequestOrigin> parse_request_origin(std::string_view text) {
  if (text.size() > kLongestOrigin) return std::nullopt;
  // HTTP drops the spaces at the end of a header, so a missing name counts as empty.
  const auto take_word = [&text] {
    std::string word(text.substr(0, text.find(' ')));
    text.remove_prefix(std::min(word.size() + 1, text.size()));
    return word;
  };
  const std::optional<std::uint64_t> line = parse_number(take_word(), kMost32);
  const std::string cmdlet = take_word();
  const std::optional<Target> names = parse_target("/v1?c=" + cmdlet + "&s=" + take_word());
  if (!line || !names || !text.empty()) return std::nullopt;
  return RequestOrigin{as_one_line(names->query.at("s")), static_cast<std::uint32_t>(*line),
                       as_one_line(names->query.at("c"))};
}

}  // namespace failsim::node
