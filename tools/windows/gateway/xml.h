// XML, read by Expat into a small tree, and written as text.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"

namespace failsim::remote {

inline constexpr std::size_t kLongestXmlBytes = 512000;  // MaxEnvelopeSizekb of Windows
inline constexpr std::size_t kDeepestXml = 32;
inline constexpr std::size_t kMostXmlElements = 10000;

// Element names are stored without their prefix. No client sends two elements that differ only in
// namespace, and some copy parts of a response into a request without declaring the prefixes.
struct Element {
  std::string name;
  std::string text;
  std::map<std::string, std::string, std::less<>> attributes;
  std::vector<Element> children;

  // The first child of that name; one without a name or content if there is none.
  const Element& operator[](std::string_view child) const;
  bool has(std::string_view child) const { return !(*this)[child].name.empty(); }
  // Empty if there is none.
  std::string attribute(std::string_view called) const;
};

// UTF-8 or UTF-16. A document type is refused, and with it every entity that one could declare.
Result<Element> parse_xml(std::string_view text);

// Escapes text for use in content or attributes. Characters that XML forbids become '?'.
std::string escaped(std::string_view text);
// "<a:To>TEXT</a:To>", the text escaped.
std::string leaf(std::string_view tag, std::string_view text);
// Like leaf(), but does not escape `xml`. `tag` may include attributes after the name.
std::string around(std::string_view tag, std::string_view xml);

}  // namespace failsim::remote
