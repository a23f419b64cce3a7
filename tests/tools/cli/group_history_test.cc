// The story of a group, from events as the interface gives them.
#include "tools/cli/group_history.h"

#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

namespace failsim::cli {
namespace {

TEST(GroupStory, TellsOfTheVmAndOfTheNodeItIsOn) {
  const json::array events = json::parse(R"([
    {"kind":"vm-created","object":"vm/web","vm":"web","node":"node-1","time":"1",
     "memory_bytes":67108864},
    {"kind":"vm-created","object":"vm/db","vm":"db","node":"node-2","time":"2"},
    {"kind":"node-state","object":"node/node-2","node":"node-2","time":"3",
     "to":{"value":1,"name":"Down"},"reason":"its process is dead"},
    {"kind":"node-state","object":"node/node-1","node":"node-1","time":"4",
     "to":{"value":1,"name":"Down"},"reason":"its process is dead"},
    {"kind":"owner","object":"vm/web","vm":"web","node":"node-3","time":"5",
     "from":"node-1","to":"node-3","reason":"its owner is gone"},
    {"kind":"vm-state","object":"vm/web","vm":"web","node":"node-3","time":"6",
     "to":{"value":4,"name":"Turning On"}},
    {"kind":"vm-state","object":"vm/web","vm":"web","node":"node-3","time":"7",
     "to":{"value":5,"name":"Running"}}])")
                                 .as_array();
  std::string told;
  for (const GroupHistoryLine& line : group_history("web", events))
    told += line.time + " " + line.text + "\n";
  EXPECT_EQ(told,
            "1 VM web was created on node-1 with 64 MiB of memory.\n"
            "4 node-1 is Down: its Cluster service is no longer running.\n"
            "5 VM web failed over from node-1 to node-3: its owner node went Down.\n"
            "7 VM web is Running on node-3.\n");
}

}  // namespace
}  // namespace failsim::cli
