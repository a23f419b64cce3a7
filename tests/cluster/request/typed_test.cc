// What is typed becomes the request, and the request is typed again: for every request there is.
#include "cluster/request/typed.h"

#include <gtest/gtest.h>

#include "cluster/migration/precopy.h"
#include "tests/cluster/request/drawn.h"

namespace failsim::request {
namespace {

const Names kNames = {node_named, [](const std::string&) { return TaskId{7}; }};

std::string number(TaskId task) {
  return std::to_string(task);
}

TEST(Requests, SurviveBeingTypedAgain) {
  Random random(1);
  ASSERT_GE(forms().size(), 5u);
  for (const Form& form : forms()) {
    for (int i = 0; i < 200; ++i) {
      const auto request = request_of(form, draw(form, random), kNames);
      ASSERT_TRUE(request.ok()) << request.error().message;
      const auto again = request_of(form, typed_of(form, request.value(), number), kNames);
      ASSERT_TRUE(again.ok()) << again.error().message;
      EXPECT_EQ(again.value().SerializeAsString(), request.value().SerializeAsString())
          << request.value().DebugString() << again.value().DebugString();
    }
  }
}

TEST(Requests, HaveADefaultThatIsAValue) {
  for (const Form& form : forms()) {
    for (const Argument& option : form.options) {
      EXPECT_FALSE(option.said.help().empty()) << option.name();
      if (option.said.usual().empty()) continue;
      EXPECT_EQ(value_refused(option, option.said.usual()), std::nullopt) << option.name();
    }
  }
}

TEST(Requests, TakeAsManyPartsAsTheyHaveFields) {
  const Form& migrate = *find_form("migrate");
  const auto throttle = [&](const std::string& text) {
    return request_of(migrate, {"migrate", {"web"}, {{"--to", "node-2"}, {"--throttle", text}}},
                      kNames);
  };
  EXPECT_EQ(throttle("20,10,99").value().migrate().parameters().throttle_most_percent(), 99u);
  EXPECT_EQ(throttle("20%").value().migrate().parameters().throttle_first_percent(), 20u);
  EXPECT_EQ(throttle("20,10,99,1").error().code, Code::kInvalidParameter);
  EXPECT_EQ(throttle("20,100").error().code, Code::kInvalidParameter);
  EXPECT_EQ(throttle("20,,99").error().code, Code::kInvalidParameter);
}

TEST(Requests, NameTheArgumentThatIsWrong) {
  const Form& migrate = *find_form("migrate");
  const auto refused = [&](const char* option, const char* text) {
    const auto request =
        request_of(migrate, {"migrate", {"web"}, {{"--to", "node-2"}, {option, text}}}, kNames);
    return request.ok() ? "" : request.error().message + " " + request.error().next;
  };
  EXPECT_EQ(refused("--bandwidth", "1KiB/s"),
            "--bandwidth: 1KiB/s is too small. Give at least 64KiB/s.");
  EXPECT_EQ(refused("--compression", "zst"),
            "--compression: \"zst\" is not a valid choice. Did you mean \"zstd\"?");
  EXPECT_EQ(refused("--max-downtime", "2s"), "");
}

// The number of connections stands in the declaration as a number.
TEST(Requests, AskForAsManyStreamsAsThereMayBe) {
  const auto& options = find_form("migrate")->options;
  const auto streams = std::find_if(options.begin(), options.end(), [](const Argument& option) {
    return option.name() == "--streams";
  });
  ASSERT_NE(streams, options.end());
  EXPECT_EQ(streams->said.most(), kStreamsMax);
}

TEST(Requests, AnUnknownTargetIsTheClustersAffairAndAnUnknownOwnerIsNot) {
  const auto migrate =
      request_of(*find_form("migrate"), {"migrate", {"web"}, {{"--to", "n9"}}}, kNames);
  EXPECT_EQ(migrate.value().migrate().target_name(), "n9");
  EXPECT_EQ(migrate.value().migrate().target(), kNoNode);
  const auto create =
      request_of(*find_form("vm create"), {"vm create", {"web"}, {{"--owner", "n9"}}}, kNames);
  EXPECT_EQ(create.error().code, Code::kNodeNotFound);
}

}  // namespace
}  // namespace failsim::request
