#include <array>
#include <charconv>
#include <concepts>

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>
#include <google/protobuf/util/json_util.h>

#include "tools/check/fact_form.h"
#include "tools/check/history.h"

namespace failsim::history {
namespace {

std::string row_json(const google::protobuf::Message& row) {
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  std::string text;
  // Rows hold no type that could fail.
  if (!google::protobuf::util::MessageToJsonString(row, &text, options).ok()) return "{}";
  return text;
}

// Appends fields to a JSON object that `out` has opened.
class Writing {
 public:
  Writing(std::string& out, std::map<std::uint64_t, RowPtr<pb::EventRecord>>& events)
      : out_(out), events_(events) {}

  template <typename Value>
  void field(std::string_view key, const Value& value, const Field& how = {}) {
    if (how.is_optional && is_absent(value)) return;
    out_ += out_.back() == '{' ? "\"" : ",\"";
    out_.append(key).append("\":");
    if constexpr (std::same_as<Value, std::uint64_t>) {
      if (how.is_hex) return write(digits(value, 16));
    }
    write(value);
  }
  // In full when it is seen first; a replica that applied the same afterwards names its number.
  void field(std::string_view, const RowPtr<pb::EventRecord>& event, const Field&) {
    field("number", event->number());
    const auto [known, added] = events_.emplace(event->number(), event);
    if (!added && known->second->SerializeAsString() == event->SerializeAsString()) return;
    field("record", *event);
  }
  void position(const pb::LogStart& position) {
    field("index", position.index());
    field("term", position.term());
    field("checksum", position.checksum());
  }

 private:
  template <typename Value>
  static bool is_absent(const Value& value) {
    if constexpr (requires { value.empty(); }) return value.empty();
    if constexpr (std::same_as<Value, bool> || requires { value.get(); }) return !value;
    return false;
  }
  static std::string digits(std::integral auto number, int base) {
    std::array<char, 24> text;
    return {text.data(), std::to_chars(text.data(), text.data() + text.size(), number, base).ptr};
  }

  void write(bool value) { out_ += value ? "true" : "false"; }
  void write(std::integral auto value) { out_ += digits(value, 10); }
  void write(const std::string& value) { append_quoted(out_, value); }
  void write(const google::protobuf::Message& row) { out_ += row_json(row); }
  template <typename Row>
  void write(const RowPtr<Row>& row) {
    write(*row);
  }
  template <typename Enum>
    requires std::is_enum_v<Enum>
  void write(Enum value) {
    append_quoted(out_, words_of(value)[static_cast<std::size_t>(value)]);
  }
  template <typename Item>
  void write(const std::vector<Item>& items) {
    out_ += '[';
    for (const Item& item : items) {
      if (&item != &items.front()) out_ += ',';
      if constexpr (boost::describe::has_describe_members<Item>::value) {
        out_ += '{';
        for_each_field(*this, item);
        out_ += '}';
      } else if constexpr (std::same_as<Item, RowPtr<pb::Vm>>) {
        out_ += "{\"vm\":" + row_json(*item) + '}';
      } else {
        write(item);
      }
    }
    out_ += ']';
  }

  std::string& out_;
  std::map<std::uint64_t, RowPtr<pb::EventRecord>>& events_;
};

}  // namespace

void append_quoted(std::string& out, std::string_view text) {
  out += boost::json::serialize(boost::json::string_view(text));
}

HistoryWriter::HistoryWriter(std::ostream& out, const RunIdentity& run) : out_(out) {
  std::string line = "{\"" + std::string(kHistoryKey) + "\":" + std::to_string(kHistoryVersion);
  Writing writing(line, events_);
  writing.field("title", run.title);
  writing.field("replay", run.replay);
  writing.field("world", run.world);
  out_ << line << "}\n";
}

void HistoryWriter::take(Time now, const Fact& fact) {
  const Sent* sent = std::get_if<Sent>(&fact);
  if (sent != nullptr && sent->type == "heartbeat") {
    left_out_.insert(sent->id);
    return;
  }
  const Received* received = std::get_if<Received>(&fact);
  if (received != nullptr && left_out_.contains(received->id)) return;
  line_ = "{\"time_ns\":" + std::to_string(now) + ",\"kind\":\"";
  Writing writing(line_, events_);
  std::visit(
      [&](const auto& one) {
        line_.append(kind_name(one)).append("\"");
        for_each_field(writing, one);
      },
      fact);
  line_ += "}\n";
  out_ << line_;
}

}  // namespace failsim::history
