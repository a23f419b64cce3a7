// Conditions read every property of the object model, and agree with the HTTP API about its value.
#include "tools/scenario/model_field.h"

#include <gtest/gtest.h>

#include "node/api/model_json.h"
#include "tests/node/model/optional_parts.h"
#include "tests/tools/backend/simulation/story.h"
#include "tools/scenario/condition.h"
#include "tools/scenario/processes/process_sight.h"
#include "tools/scenario/virtual/view.h"

namespace failsim::scenario {
namespace {

class ModelFields : public sim::Story {};

TEST_F(ModelFields, HaveTheSameValueInASimulationAndInJson) {
  begin();
  run_vm("web", 1);
  for (const pb::Request& request : requests_for_optional_parts(state(), "web")) ask(request);
  wait_for_task(migrate("web", 2).task());
  const View view(world(), Version::k2);
  const Look look = [&view](const auto& subject, const auto& object, const auto& field) {
    return view.look(subject, object, field);
  };
  const model::Snapshot snapshot{*view.state()};
  std::size_t compared = 0;
  for (const Field& field : fields()) {
    if (field.of == nullptr) continue;
    const model::Object object = field.of->list(snapshot).at(0);
    const std::string subject(field.subject);
    const std::string key = subject == "migration" ? "web" : object.key;
    const std::string operand = (subject == "cluster" ? subject : subject_text(subject, key)) +
                                "." + std::string(field.name);
    const boost::json::object row = node::json_of(object);
    const std::optional<std::string> value = cli::field_in_row(field, &row);
    EXPECT_EQ(look(subject, subject == "cluster" ? "" : key, std::string(field.name)), value)
        << operand;
    if (!value) continue;
    const auto condition = parse_condition(operand + " == '" + *value + "'", nullptr, Version::k2);
    ASSERT_TRUE(condition) << operand << ": " << condition.error().message;
    EXPECT_TRUE(holds(condition.value(), look)) << operand;
    ++compared;
  }
  EXPECT_GT(compared, 100u);
}

TEST(ModelFieldNames, ThatAreNewNeedVersion2) {
  EXPECT_TRUE(parse_condition("vm(web).owner == node-1"));
  EXPECT_FALSE(parse_condition("vm(web).owner_node == node-1"));
  EXPECT_TRUE(parse_condition("vm(web).owner_node == group(web).owner", nullptr, Version::k2));
  EXPECT_FALSE(parse_condition("volume(fast).state == Running", nullptr, Version::k2));
}

}  // namespace
}  // namespace failsim::scenario
