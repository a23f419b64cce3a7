#include "node/api/exposition.h"

namespace failsim::node {

std::string labels(std::initializer_list<std::pair<std::string_view, std::string_view>> pairs) {
  std::string text;
  for (const auto& [name, value] : pairs) {
    text.append(text.empty() ? "" : ",").append(name).append("=\"");
    for (const char c : value) {
      if (c == '\\' || c == '"' || c == '\n') text += '\\';
      text += c == '\n' ? 'n' : c;
    }
    text += '"';
  }
  return text;
}

void Exposition::add(const std::string& name, std::string_view help, std::string_view labelled,
                     const std::string& number) {
  std::string& family = families_[name];
  if (family.empty()) {
    family = "# HELP " + name + " " + std::string(help) + "\n# TYPE " + name +
             (name.ends_with("_total") ? " counter\n" : " gauge\n");
  }
  family += name;
  if (!labelled.empty()) family.append("{").append(labelled).append("}");
  family.append(" ").append(number).append("\n");
}

std::string Exposition::text() const {
  std::string text;
  for (const auto& [name, family] : families_) text += family;
  return text;
}

}  // namespace failsim::node
