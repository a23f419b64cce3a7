// Conditions read every property of the object model, and agree with the HTTP API about its value.
#include "tools/scenario/model_field.h"

#include <gtest/gtest.h>

#include "node/api/model_json.h"
#include "tests/node/model/optional_parts.h"
#include "tests/tools/backend/simulation/story.h"
#include "tools/base/json.h"
#include "tools/scenario/condition.h"
#include "tools/scenario/run/view.h"
#include "tools/scenario/virtual/virtual_observer.h"

namespace failsim::scenario {
namespace {

std::optional<std::string> field_in_json(const Field& field, const boost::json::object& row) {
  if (field.property == nullptr) return "true";
  const std::string_view key = field.property->names.json;
  const model::Kind kind = field.property->type.kind;
  model::Value value = cli::text_in(row, key);
  if (kind == model::Kind::kFlag) value = cli::flag_in(row, key);
  if (kind == model::Kind::kEnum) value = cli::enum_value_in(row, key);
  if (is_integer(kind)) value = cli::number_in(row, key);
  return canonical_text(field, cli::is_null_in(row, key) ? model::Value() : value);
}

class ModelFields : public sim::Story {};

TEST_F(ModelFields, HaveTheSameValueInASimulationAndInJson) {
  begin();
  run_vm("web", 1);
  for (const pb::Request& request : requests_for_optional_parts(state(), "web")) ask(request);
  wait_for_task(migrate("web", 2).task());
  const VirtualObserver cluster(world());
  const View view(cluster);
  const Look look = view.values();
  const model::Snapshot snapshot{*cluster.state()};
  std::size_t compared = 0;
  for (const Field& field : fields()) {
    if (field.of == nullptr) continue;
    const model::Object object = field.of->list(snapshot).at(0);
    const std::string subject(field.subject);
    const std::string key = subject == "migration" ? "web" : object.key;
    const std::string operand = (subject == "cluster" ? subject : subject_text(subject, key)) +
                                "." + std::string(field.name);
    const boost::json::object row = node::json_of(object);
    const std::optional<std::string> value = field_in_json(field, row);
    EXPECT_EQ(look(subject, subject == "cluster" ? "" : key, std::string(field.name)), value)
        << operand;
    if (!value) continue;
    const auto condition = parse_condition(operand + " == '" + *value + "'");
    ASSERT_TRUE(condition) << operand << ": " << condition.error().message;
    EXPECT_TRUE(holds(condition.value(), look)) << operand;
    ++compared;
  }
  EXPECT_GT(compared, 100u);
}

TEST(ModelFieldNames, ComeFromTheObjectModel) {
  EXPECT_TRUE(parse_condition("vm(web).owner == node-1"));
  EXPECT_TRUE(parse_condition("vm(web).owner_node == node-1"));
  EXPECT_TRUE(parse_condition("vm(web).owner_node == group(web).owner"));
  EXPECT_FALSE(parse_condition("volume(fast).state == Running"));
}

}  // namespace
}  // namespace failsim::scenario
