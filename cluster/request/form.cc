#include "cluster/request/form.h"

#include <algorithm>

namespace failsim::request {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;

// downtime_limit_ns is told in milliseconds.
std::string json_name(const FieldDescriptor& field, const pb::ArgumentOptions& said) {
  if (!said.json().empty()) return said.json();
  std::string name = field.name();
  if (name.ends_with("_ns")) name.replace(name.size() - 2, 2, "ms");
  return name;
}

// Those of messages within the message are arguments of the request, too.
void add_arguments(const Descriptor& message, std::vector<const FieldDescriptor*> path,
                   Form& form) {
  for (int i = 0; i < message.field_count(); ++i) {
    const FieldDescriptor& field = *message.field(i);
    path.push_back(&field);
    const pb::ArgumentOptions& said = field.options().GetExtension(pb::argument);
    if (field.message_type() != nullptr) {
      add_arguments(*field.message_type(), path, form);
    } else if (!said.name().empty()) {
      std::vector<Argument>& place = said.name().starts_with("--") ? form.options : form.words;
      const bool is_next_part = !place.empty() && place.back().name() == said.name();
      if (!is_next_part) place.push_back({said, {}});
      place.back().fields.push_back({json_name(field, said), path});
    }
    path.pop_back();
  }
}

std::vector<Form> read_forms() {
  std::vector<Form> forms;
  const Descriptor& request = *pb::Request::descriptor();
  for (int i = 0; i < request.field_count(); ++i) {
    const Descriptor* message = request.field(i)->message_type();
    if (message == nullptr || !message->options().HasExtension(pb::asked)) continue;
    Form form;
    form.asked = message->options().GetExtension(pb::asked);
    add_arguments(*message, {request.field(i)}, form);
    forms.push_back(std::move(form));
  }
  return forms;
}

}  // namespace

std::string word_of(const EnumDescriptor& type, int position) {
  const std::string& first = type.value(0)->name();
  std::size_t shared = first.size();
  for (int i = 1; i < type.value_count(); ++i) {
    const std::string& name = type.value(i)->name();
    const auto [end, other] = std::mismatch(first.begin(), first.end(), name.begin(), name.end());
    shared = std::min(shared, static_cast<std::size_t>(end - first.begin()));
  }
  const std::size_t prefix = first.rfind('_', shared - 1) + 1;
  std::string word = type.value(position)->name().substr(prefix);
  for (char& c : word) {
    if (c == '_') c = '-';
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return word;
}

bool Argument::is_flag() const {
  return fields.empty() ? said.takes() == pb::TAKES_NOTHING
                        : fields.front().descriptor().type() == FieldDescriptor::TYPE_BOOL;
}

std::vector<std::string> Argument::choices() const {
  std::vector<std::string> choices;
  const EnumDescriptor* type = fields.empty() ? nullptr : fields.front().descriptor().enum_type();
  for (int i = 0; type != nullptr && i < type->value_count(); ++i) {
    choices.push_back(word_of(*type, i));
  }
  return choices;
}

const std::vector<Form>& forms() {
  static const std::vector<Form> kForms = read_forms();
  return kForms;
}

const Form* find_form(std::string_view verb) {
  const auto found = std::find_if(forms().begin(), forms().end(),
                                  [verb](const Form& form) { return form.verb() == verb; });
  return found == forms().end() ? nullptr : &*found;
}

const Form* form_of(const pb::Request& request) {
  const auto is_of = [&request](const Form& form) {
    const Argument& any = form.words.empty() ? form.options.front() : form.words.front();
    return any.fields.front().path.front()->number() == request.body_case();
  };
  const auto found = std::find_if(forms().begin(), forms().end(), is_of);
  return found == forms().end() ? nullptr : &*found;
}

}  // namespace failsim::request
