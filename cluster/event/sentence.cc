#include "cluster/event/sentence.h"

#include <algorithm>
#include <cassert>

#include "cluster/base/units.h"
#include "cluster/event/event_record.h"
#include "cluster/event/sentence_table.h"

namespace failsim {
namespace {

class SentenceWriter {
 public:
  SentenceWriter(const pb::EventRecord& event, std::string_view node)
      : event_(event), node_(node) {}

  std::string write() const {
    for (const SentenceRow& row : sentence_rows()) {
      if (row.kind.text != event_.kind()) continue;
      if (row.field.empty() || compared(row.field) == fill(row.value)) {
        return fill(row.pattern);
      }
    }
    return "An event of the unknown kind " + event_.kind() + " occurred for " + object(false);
  }

 private:
  using Field = pb::EventRecord::Field;

  std::string compared(std::string_view name) const {
    return name == "reason_code" ? std::string(row_of(reason_code(event_)).name)
                                 : field_text(field(name));
  }

  // The inserted values are never searched for placeholders, because they contain users' text.
  std::string fill(std::string_view pattern) const {
    std::string text;
    for (std::size_t open = pattern.find('{'); open < pattern.size(); open = pattern.find('{')) {
      const std::size_t close = pattern.find('}', open);
      assert(close != std::string_view::npos);
      text.append(pattern.substr(0, open));
      text.append(value_of(pattern.substr(open + 1, close - open - 1)));
      pattern.remove_prefix(close + 1);
    }
    return text.append(pattern);
  }

  std::string value_of(std::string_view placeholder) const {
    if (placeholder == "Object" || placeholder == "object") return object(placeholder == "Object");
    if (placeholder == "node") return std::string(node_.empty() ? "an unknown node" : node_);
    const std::size_t bar = placeholder.find('|');
    const Field& found = field(placeholder.substr(0, bar));
    return bar < placeholder.size() ? formatted(found, placeholder.substr(bar + 1))
                                    : field_text(found);
  }

  const Field& field(std::string_view name) const {
    for (const Field& one : event_.fields()) {
      if (one.name() == name) return one;
    }
    return Field::default_instance();
  }

  std::string object(bool is_first) const {
    const std::size_t slash = event_.object().find('/');
    std::string text = "the cluster";
    if (slash != std::string::npos) {
      std::string kind = event_.object().substr(0, slash);
      std::string name = quoted(event_.object().substr(slash + 1));
      if (kind == "node") return name;
      std::ranges::replace(kind, '_', ' ');
      text = (kind == "vm" ? "VM" : kind) + " " + name;
    }
    if (is_first && text[0] >= 'a' && text[0] <= 'z') {
      text[0] = static_cast<char>(text[0] - 'a' + 'A');
    }
    return text;
  }

  std::string formatted(const Field& value, std::string_view format) const {
    const std::uint64_t number = value.number();
    if (format == "cause")
      return cause(value.name() == "reason" ? reason_of(event_) : in_words(value.text()));
    if (format == "name") return quoted(value.text());
    if (format == "brief") return brief(value.text());
    if (format == "size") return show_size(number);
    if (format == "s") return show_duration_ms(number * 1000);
    if (format == "ms") return show_duration_ms(number);
    if (format == "earlier")
      return number == 0 ? "" : " " + show_duration_ms(number) + " before this event";
    if (format == "us") return number < 1000 ? "less than 1 ms" : show_duration_ms(number / 1000);
    // Any other format is the plural of what the number counts.
    assert(format.ends_with('s'));
    if (number == 1) format.remove_suffix(1);
    return std::to_string(number) + " " + std::string(format);
  }

  static std::string quoted(const std::string& name) {
    return name.find(' ') == std::string::npos ? name : "'" + name + "'";
  }

  // A reason that is a sentence with a colon of its own stays a separate sentence.
  static std::string cause(const Why& why) {
    const std::string reason = stored_text(why);
    if (reason.empty()) return "";
    const std::string clause = reason_clause(why);
    const bool is_separate = clause.find(": ") != std::string::npos && reason[0] >= 'A' &&
                             reason[0] <= 'Z' && reason.substr(1).starts_with(clause.substr(1));
    return is_separate ? ". " + reason.substr(0, clause.size()) : ": " + clause;
  }

  static std::string brief(const std::string& value) {
    constexpr std::size_t kLongestValue = 100;
    if (value.starts_with("{\"") || value.starts_with("[{")) return "a new JSON value";
    return quoted(value.size() > kLongestValue ? shortened(value) : value);
  }

  const pb::EventRecord& event_;
  std::string_view node_;
};

}  // namespace

std::string sentence_of(const pb::EventRecord& event, std::string_view node) {
  std::string text = SentenceWriter(event, node).write();
  if (!text.ends_with('.')) text += '.';
  return text;
}

}  // namespace failsim
