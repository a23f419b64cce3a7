// The story of a group, from events as the interface gives them.
#include "tools/cli/group_history.h"

#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

namespace failsim::cli {
namespace {

TEST(GroupStory, TellsOfTheVmAndOfTheNodeItIsOn) {
  const json::array events = json::parse(R"([
    {"kind":"vm-created","object":"vm/web","node":"node-1","time":"1","message":"web created"},
    {"kind":"vm-created","object":"vm/db","node":"node-2","time":"2","message":"db created"},
    {"kind":"node-state","object":"node/node-2","node":"node-2","time":"3","message":"node-2 Down"},
    {"kind":"node-state","object":"node/node-1","node":"node-1","time":"4","message":"node-1 Down"},
    {"kind":"owner","object":"vm/web","node":"node-3","time":"5","message":"web failed over"},
    {"kind":"vm-state","object":"vm/web","node":"node-3","time":"6","message":"web starting",
     "to":{"value":4,"name":"Turning On"}},
    {"kind":"vm-state","object":"vm/web","node":"node-3","time":"7","message":"web Running",
     "to":{"value":5,"name":"Running"}}])")
                                 .as_array();
  std::string told;
  for (const GroupHistoryLine& line : group_history("web", events))
    told += line.time + " " + line.text + "\n";
  EXPECT_EQ(told, "1 web created\n4 node-1 Down\n5 web failed over\n7 web Running\n");
}

}  // namespace
}  // namespace failsim::cli
