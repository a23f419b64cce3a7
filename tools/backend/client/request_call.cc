#include "tools/backend/client/request_call.h"

#include <cassert>
#include <optional>

#include "cluster/base/time.h"
#include "cluster/request/values.h"
#include "tools/backend/client/http.h"

namespace failsim::cli {
namespace {

// Nothing where the node would take the same without being told.
std::optional<json::value> value_of(const pb::Request& request, const request::Argument& argument,
                                    const request::Field& field) {
  if (field.is_optional() && !is_given(request, field)) return std::nullopt;
  if (field.descriptor().type() == google::protobuf::FieldDescriptor::TYPE_STRING) {
    const std::string text = text_in(request, field);
    return text.empty() && !field.is_optional() ? std::nullopt : std::optional<json::value>(text);
  }
  const std::uint64_t number = number_in(request, field);
  if (argument.is_flag()) return number == 0 ? std::nullopt : std::optional<json::value>(true);
  if (const auto choices = argument.choices(); !choices.empty())
    return json::value(choices[number]);
  if (argument.said.takes() == pb::TAKES_NODE) {
    const std::string node = node_in(request, field);
    return node.empty() ? std::nullopt : std::optional<json::value>(node);
  }
  if (number == 0 && argument.said.usual().empty() && !field.is_optional()) return std::nullopt;
  const bool is_time = argument.said.takes() == pb::TAKES_DURATION;
  return json::value(is_time ? number / kMillisecond : number);
}

std::string word_in(const pb::Request& request, const request::Argument& word) {
  const request::Field& field = word.fields.front();
  if (word.said.takes() == pb::TAKES_TASK) return std::to_string(number_in(request, field));
  if (word.said.takes() == pb::TAKES_NODE) return node_in(request, field);
  return request::text_in(request, field);
}

}  // namespace

ApiCall call_of(const pb::Request& request) {
  const request::Form* form = request::form_of(request);
  assert(form != nullptr);
  ApiCall call{form->asked.method(), form->asked.path(), {}};
  for (const request::Argument& word : form->words) {
    const std::size_t gap = call.target.find("{}");
    if (gap == std::string::npos && word.said.takes() == pb::TAKES_DURATION) {
      call.body[word.fields.front().json] = number_in(request, word.fields.front()) / kMillisecond;
    } else if (gap == std::string::npos) {
      call.body[word.fields.front().json] = word_in(request, word);
    } else {
      call.target.replace(gap, 2, percent_encoded(word_in(request, word)));
    }
  }
  for (const request::Argument& option : form->options) {
    for (const request::Field& field : option.fields) {
      if (auto value = value_of(request, option, field)) call.body[field.json] = std::move(*value);
    }
  }
  return call;
}

}  // namespace failsim::cli
