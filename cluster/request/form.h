// The requests that people can make of a cluster, as cluster/proto/command.proto declares them.
//
// The command line, the HTTP interface, scenarios and recordings all read the same forms. One more
// option of `migrate` is a field of MigrationParameters and the code that obeys it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/proto/argument_options.pb.h"
#include "cluster/proto/command.pb.h"

namespace failsim::request {

// VERIFY_BEFORE_RESUME is said "before-resume": what all names of its enumeration begin with is
// left out.
std::string word_of(const google::protobuf::EnumDescriptor& type, int position);
template <typename Enumeration>
std::string word_of(Enumeration value) {
  return word_of(*google::protobuf::GetEnumDescriptor<Enumeration>(), static_cast<int>(value));
}

// A field of a request.
struct Field {
  std::string json;  // its name over HTTP
  // From the request down to the field.
  std::vector<const google::protobuf::FieldDescriptor*> path;

  const google::protobuf::FieldDescriptor& descriptor() const { return *path.back(); }
  // An optional field distinguishes 0 and the empty text from a value that was not given.
  bool is_optional() const { return descriptor().has_optional_keyword(); }
};

struct Argument {
  pb::ArgumentOptions said;
  // One, or several that take the parts of "20,10,99" in turn; none where no field is meant.
  std::vector<Field> fields;
  // The placeholder that the help shows for the value of an option without a field: "NODES".
  std::string placeholder = {};

  const std::string& name() const { return said.name(); }
  bool is_flag() const;
  // The words of an enumeration, by their numbers; none of anything else.
  std::vector<std::string> choices() const;
};

struct Form {
  pb::Asked asked;
  std::vector<Argument> words;  // in their order
  std::vector<Argument> options;

  const std::string& verb() const { return asked.verb(); }
};

const std::vector<Form>& forms();
// Null if no form has this verb.
const Form* find_form(std::string_view verb);
// Null if nobody can say this request.
const Form* form_of(const pb::Request& request);

}  // namespace failsim::request
