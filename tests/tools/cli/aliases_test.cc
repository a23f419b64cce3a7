#include "tools/cli/aliases.h"

#include <gtest/gtest.h>

#include "tests/tools/program.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

std::vector<std::string> expanded(const std::string& words) {
  return expand_aliases(test::split(words));
}

TEST(Aliases, AreReplacedAmongGlobalOptions) {
  EXPECT_EQ(expanded("--dir ls vm -o csv ls"), test::split("--dir ls vm -o csv list"));
  EXPECT_EQ(expanded("-y resource rm disk"), test::split("-y resource remove disk"));
  EXPECT_EQ(expanded("node drain HV01"), test::split("node pause --drain HV01"));
  EXPECT_EQ(expanded("vm move web --to HV02"), test::split("migrate web --to HV02"));
  EXPECT_EQ(expanded("ls -ojson"), test::split("ps --output=json"));
}

TEST(Aliases, LeaveTheNamesOfObjectsAlone) {
  for (const char* words : {"vm start ls", "vm show rm", "migrate ls --to HV02", "migrate -- ls",
                            "migrate ls --to=HV02", "property set web Description -- -ojson"}) {
    EXPECT_EQ(expanded(words), test::split(words));
  }
}

TEST(Aliases, HideNoCommand) {
  for (const Verb& verb : all_verbs()) EXPECT_EQ(expanded(verb.path), test::split(verb.path));
}

}  // namespace
}  // namespace failsim::cli
