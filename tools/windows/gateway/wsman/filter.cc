#include "tools/windows/gateway/wsman/filter.h"

#include <algorithm>
#include <cctype>

#include "cluster/base/units.h"
#include "node/model/wql.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

constexpr std::string_view kWqlDialect = "http://schemas.microsoft.com/wbem/wsman/1/WQL";
constexpr std::string_view kCqlDialect = "http://schemas.dmtf.org/wbem/cql/1/dsp0202.pdf";
constexpr std::string_view kSelectorDialect =
    "http://schemas.dmtf.org/wbem/wsman/1/wsman/SelectorFilter";
constexpr std::string_view kAssociationDialect =
    "http://schemas.dmtf.org/wbem/wsman/1/cimbinding/associationFilter";

// A name becomes part of the query, so it must not be able to change its structure.
std::string checked_name(std::string_view name, const Fault::Kind& kind) {
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  if (name.empty() || !std::ranges::all_of(name, is_allowed)) {
    throw Fault{kind, "\"" + shortened(name) + "\" is not the name of a class or property."};
  }
  return std::string(name);
}

// Joins one comparison for each key. A key that is a reference contributes the keys of its target.
std::string key_comparisons(const Properties& selectors, std::string_view separator,
                            const std::string& prefix = "") {
  std::string text;
  for (const Property& key : selectors) {
    if (key.name == kNamespaceSelector) continue;
    const std::string name = prefix + checked_name(key.name, Fault::kInvalidSelectors);
    const std::string part = key.kind == Property::Kind::kReference
                                 ? key_comparisons(key.parts, separator, name + ".")
                                 : name + "=" + model::quoted_constant(key.text);
    if (!text.empty() && !part.empty()) text += separator;
    text += part;
  }
  return text;
}

// DSP0227 defines AssociatedInstances and AssociationInstances.
std::string query_of_association(const Element& filter) {
  const bool wants_links = filter.has("AssociationInstances");
  const Properties parts =
      properties_in(filter[wants_links ? "AssociationInstances" : "AssociatedInstances"]);
  const auto source = std::ranges::find(parts, "Object", &Property::name);
  if (source == parts.end() || source->kind != Property::Kind::kReference) {
    throw Fault{Fault::kInvalidFilter, "The association filter has no reference in Object."};
  }
  const std::string keys = key_comparisons(source->parts, ",");
  const std::string path =
      checked_name(source->text.substr(source->text.rfind('/') + 1), Fault::kInvalidFilter) +
      (keys.empty() ? "=@" : "." + keys);
  constexpr std::pair<const char*, const char*> kClauses[] = {
      {"AssociationClassName", "AssocClass"},
      {"ResultClassName", "ResultClass"},
      {"ResultRole", "ResultRole"},
      {"Role", "Role"}};
  std::string clauses;
  for (const auto& [element, keyword] : kClauses) {
    const std::string value(trimmed(text_of(parts, element)));
    if (value.empty()) continue;
    clauses += std::string(" ") + keyword + " = " + checked_name(value, Fault::kInvalidFilter);
  }
  return (wants_links ? "REFERENCES OF {" : "ASSOCIATORS OF {") + path + "}" +
         (clauses.empty() ? "" : " WHERE" + clauses);
}

}  // namespace

std::string query_of_selectors(const std::string& class_name, const Properties& selectors) {
  if (class_name == "*") {
    throw Fault{Fault::kInvalidFilter, "The resource URI can end in * only if there is a query."};
  }
  const std::string condition = key_comparisons(selectors, " AND ");
  return "SELECT * FROM " + checked_name(class_name, Fault::kNotFound) +
         (condition.empty() ? "" : " WHERE " + condition);
}

std::optional<std::string> query_of_filter(const std::string& class_name, const Element& filter) {
  const std::string dialect = filter.attribute("Dialect");
  if (is_same_word(dialect, kWqlDialect) || is_same_word(dialect, kCqlDialect)) return filter.text;
  if (is_same_word(dialect, kAssociationDialect)) return query_of_association(filter);
  if (!is_same_word(dialect, kSelectorDialect)) return std::nullopt;
  return query_of_selectors(class_name, selectors_in(filter["SelectorSet"]));
}

}  // namespace failsim::remote
