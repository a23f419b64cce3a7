#include <algorithm>
#include <charconv>
#include <concepts>
#include <limits>
#include <optional>
#include <utility>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>
#include <google/protobuf/util/json_util.h>

#include "tools/check/fact_form.h"
#include "tools/check/history.h"

namespace failsim::history {
namespace {

namespace json = boost::json;

// The first field that is missing or wrong is remembered; the fact is of no use then.
class Reading {
 public:
  Reading(const json::object& object, std::map<std::uint64_t, RowPtr<pb::EventRecord>>& events)
      : object_(object), events_(events) {}

  const std::string& wrong() const { return wrong_; }

  template <typename Value>
  void field(std::string_view key, Value& value, const Field& how = {}) {
    const json::value* found = object_.if_contains(key);
    if (found == nullptr) return require(how.is_optional, key);
    if constexpr (std::same_as<Value, std::uint64_t>) {
      if (how.is_hex) return require(read_hex(*found, value), key);
    }
    require(read(*found, value), key);
  }
  void field(std::string_view, RowPtr<pb::EventRecord>& event, const Field&) {
    const auto number = required<std::uint64_t>("number");
    if (const json::value* record = object_.if_contains("record")) {
      require(read(*record, event), "record");
      events_.emplace(number, event);
      return;
    }
    require(events_.contains(number), "record");
    if (wrong_.empty()) event = events_.at(number);
  }
  void position(pb::LogStart& position) {
    position.set_index(required<std::uint64_t>("index"));
    position.set_term(required<std::uint64_t>("term"));
    position.set_checksum(required<std::uint32_t>("checksum"));
  }
  template <typename Value>
  Value required(std::string_view key) {
    Value value = {};
    field(key, value);
    return value;
  }

 private:
  void require(bool is_valid, std::string_view key) {
    if (!is_valid && wrong_.empty()) wrong_ = key;
  }

  // Each of these returns false if the JSON has another type or is out of range.
  static bool read_hex(const json::value& from, std::uint64_t& value) {
    const json::string* digits = from.if_string();
    if (digits == nullptr) return false;
    const auto [end, error] = std::from_chars(digits->begin(), digits->end(), value, 16);
    return error == std::errc() && end == digits->end();
  }
  static bool read(const json::value& from, bool& value) {
    value = from == true;
    return from.is_bool();
  }
  template <std::integral Number>
  static bool read(const json::value& from, Number& value) {
    if (from.is_double()) return false;
    boost::system::error_code failed;
    value = from.to_number<Number>(failed);
    return !failed;
  }
  static bool read(const json::value& from, std::string& value) {
    if (from.is_string()) value = std::string_view(from.get_string());
    return from.is_string();
  }
  static bool read(const json::value& from, google::protobuf::Message& row) {
    return google::protobuf::util::JsonStringToMessage(json::serialize(from), &row).ok();
  }
  template <typename Row>
  static bool read(const json::value& from, RowPtr<Row>& value) {
    const auto row = std::make_shared<Row>();
    value = row;
    return read(from, *row);
  }
  template <typename Enum>
    requires std::is_enum_v<Enum>
  static bool read(const json::value& from, Enum& value) {
    std::string word;
    const auto words = words_of(value);
    const auto found = read(from, word) ? std::ranges::find(words, word) : words.end();
    if (found != words.end()) value = static_cast<Enum>(found - words.begin());
    return found != words.end();
  }
  template <typename Item>
  bool read(const json::value& from, std::vector<Item>& items) {
    return from.is_array() && std::ranges::all_of(from.get_array(), [&](const json::value& item) {
             return this->read_item(item, items.emplace_back());
           });
  }
  template <typename Item>
  bool read_item(const json::value& from, Item& item) {
    if constexpr (std::integral<Item> || std::same_as<Item, std::string>) {
      return read(from, item);
    } else {
      if (!from.is_object()) return false;
      Reading inner(from.get_object(), events_);
      if constexpr (std::same_as<Item, RowPtr<pb::Vm>>) {
        inner.field("vm", item);
      } else {
        for_each_field(inner, item);
      }
      return inner.wrong().empty();
    }
  }

  const json::object& object_;
  std::map<std::uint64_t, RowPtr<pb::EventRecord>>& events_;
  std::string wrong_;
};

// Returns a fact without content for each name of a kind.
std::map<std::string_view, Fact> blank_facts() {
  std::map<std::string_view, Fact> facts;
  boost::mp11::mp_for_each<boost::mp11::mp_rename<Fact, boost::mp11::mp_list>>(
      [&facts](const auto& blank) { facts.emplace(kind_name(blank), blank); });
  return facts;
}

// ---- A file, line by line -----------------------------------------------------------------------

class Reader {
 public:
  Reader(std::istream& in, Sink& sink) : in_(in), sink_(sink) {}

  Result<HistoryEnd> read() {
    std::string line;
    while (std::getline(in_, line)) {
      ++line_number_;
      const bool is_whole = !in_.eof();  // a line without its end was cut off
      const std::optional<Error> error = take_line(line, is_whole);
      if (error) return *error;
    }
    if (line_number_ == 0 || !has_header_) {
      return Error{Code::kInvalidParameter, "The history is empty.",
                   "Give the history.jsonl of a run, or the directory of the run."};
    }
    return std::move(end_);
  }

 private:
  std::optional<Error> take_line(const std::string& line, bool is_whole) {
    boost::system::error_code failed;
    const json::value value = json::parse(line, failed);
    if (failed || !value.is_object()) {
      if (!is_whole && has_header_) {
        end_.is_torn = true;
        return std::nullopt;
      }
      return wrong("is not a JSON object");
    }
    if (has_header_) return take_fact(value.get_object());
    return take_header(value.get_object());
  }

  std::optional<Error> take_header(const json::object& object) {
    const json::value* version = object.if_contains(kHistoryKey);
    if (version == nullptr || !version->is_number()) {
      return Error{Code::kInvalidParameter,
                   "This is not a history file: its first line does not contain '" +
                       std::string(kHistoryKey) + "'.",
                   "Give the history.jsonl of a run, or the directory of the run."};
    }
    if (version->to_number<std::uint64_t>(failed_) != kHistoryVersion || failed_) {
      return Error{Code::kInvalidData,
                   "This history has version " + json::serialize(*version) +
                       ", and this failsim reads version " + std::to_string(kHistoryVersion) + ".",
                   "Check it with the failsim that wrote it."};
    }
    Reading reading(object, events_);
    reading.field("title", end_.run.title);
    reading.field("replay", end_.run.replay);
    reading.field("world", end_.run.world);
    if (!reading.wrong().empty()) return wrong("has no '" + reading.wrong() + "'");
    has_header_ = true;
    return std::nullopt;
  }

  std::optional<Error> take_fact(const json::object& object) {
    Reading reading(object, events_);
    const auto time = reading.required<Time>("time_ns");
    const auto kind = reading.required<std::string>("kind");
    if (!reading.wrong().empty()) return wrong("has no '" + reading.wrong() + "'");
    if (time < last_time_) return wrong("is earlier than the line before it");
    last_time_ = time;
    const auto blank = blanks_.find(kind);
    if (blank == blanks_.end()) return wrong("has the unknown kind '" + kind + "'");
    Fact fact = blank->second;
    std::visit([&reading](auto& one) { for_each_field(reading, one); }, fact);
    // In a history that has no length of leases, they last as long as the detection time.
    auto* detection = std::get_if<DetectionTime>(&fact);
    if (detection != nullptr && !object.contains("lease_ns")) detection->lease = detection->length;
    if (!reading.wrong().empty()) {
      return wrong("is a '" + kind + "' without a valid '" + reading.wrong() + "'");
    }
    ++end_.facts;
    sink_.take(time, fact);
    return std::nullopt;
  }

  Error wrong(const std::string& what) const {
    return Error{Code::kInvalidData,
                 "Line " + std::to_string(line_number_) + " of the history " + what + ".",
                 "The file was damaged or edited: take it from the run again."};
  }

  std::istream& in_;
  Sink& sink_;
  const std::map<std::string_view, Fact> blanks_ = blank_facts();
  std::uint64_t line_number_ = 0;
  bool has_header_ = false;
  Time last_time_ = std::numeric_limits<Time>::min();
  boost::system::error_code failed_;
  std::map<std::uint64_t, RowPtr<pb::EventRecord>> events_;
  HistoryEnd end_;
};

}  // namespace

Result<HistoryEnd> read_history(std::istream& in, Sink& sink) {
  return Reader(in, sink).read();
}

}  // namespace failsim::history
