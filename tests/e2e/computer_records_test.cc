// The records of computers in a running cluster. model_round_trip_test.cc covers the reset, the
// snapshot and the export of every class.
#include <future>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "node/model/records/description.h"
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class RecordsOfComputers : public RunningCluster {
 protected:
  static std::string path(const std::string& node) { return "/v1/computers/" + node + "/records"; }
  static json::object batch(const records::Change& change) {
    json::object one = {
        {"class", change.type->name}, {"key", change.key}, {"fields", change.fields}};
    if (change.revision) one["revision"] = *change.revision;
    return {{"changes", json::array(1, one)}};
  }
  void add_feature(const std::string& node, const std::string& name) {
    client().write("POST", path(node),
                   batch({records::find_record_class("AddedFeature"), name, {}, 0}));
  }
  std::string features(const std::string& node) {
    return cli::plain(object("property get node/" + node + " Features").at("value"));
  }
  Outcome query(const std::string& node, const std::string& text) {
    return run(std::vector<std::string>{"object", "query", text, "--node", node});
  }
  json::value record_of(const records::Change& change) {
    return client()
        .get(path("node-3") + "/" + std::string(change.type->name) +
             "?key=" + cli::percent_encoded(change.key))
        .at(0);
  }
  // Sends the changes of node-3 through node-1 and node-2. Returns how many were accepted.
  int send_at_once(const records::Change& first, const records::Change& second) {
    const auto send = [this, limit = client().limit()](NodeId through,
                                                       const records::Change& change) {
      cli::Client own(cluster(), description(), limit);
      return own.ask(through, "POST", path("node-3"), json::serialize(batch(change)), limit)
                         .status == 200
                 ? 1
                 : 0;
    };
    std::future<int> other = std::async(std::launch::async, send, 1, first);
    const int accepted = send(2, second);
    return accepted + other.get();
  }
};

TEST_F(RecordsOfComputers, TwoClientsChangeEveryClassAtOnceAndLoseNothing) {
  for (const records::RecordClass* type : records::record_classes()) {
    SCOPED_TRACE(type->name);
    records::Change first = example_change(*type, 1);
    records::Change second = example_change(*type, 2);
    if (second.key == first.key) second.fields.clear();  // It must keep the fields of the first.
    ASSERT_EQ(send_at_once(first, second), 2);
    for (const records::Change& change : {first, second}) {
      const json::value stored = record_of(change);
      for (const auto& [name, value] : change.fields)
        EXPECT_EQ(stored.at("fields").at(name), value);
    }
    first.revision = record_of(first).at("revision").to_number<std::uint64_t>();
    EXPECT_EQ(send_at_once(first, first), 1);
  }
}

TEST_F(RecordsOfComputers, NeedOnlyThatTheComputerIsOn) {
  object("property set node/node-3 Features DHCP");
  client().set_request_id("test:1");
  add_feature("node-3", "DNS");
  object("wait property(node/node-3/Features).value==\"DHCP;DNS\"");
  for (const std::string node : {"node-3", "node-2", "node-1"}) object("node kill " + node);
  object("node start node-3 --no-wait");
  ASSERT_TRUE(poll_until_true(
      [this] { return query("node-3", "SELECT * FROM MSFT_NetAdapter").exit == 0; }));

  client().set_request_id("test:1");
  add_feature("node-3", "DNS");  // It is a repeat, so the record that exists is no conflict.
  EXPECT_THROW(add_feature("node-3", "DNS"), cli::Failure);
  add_feature("node-3", "BitLocker");
  EXPECT_EQ(features("node-3"), "DHCP;DNS;BitLocker");
  EXPECT_EQ(json::parse(query("node-3", "SELECT Name FROM Win32_ServerFeature WHERE ID = 13").out)
                .at(0)
                .at("Name"),
            "DNS Server");
  EXPECT_EQ(query("node-3", "SELECT * FROM MSCluster_Node").exit, kExitNoQuorum);
  EXPECT_EQ(query("node-2", "SELECT * FROM Win32_OperatingSystem").exit,
            exit_code(Code::kNodeDown));
  EXPECT_THROW(add_feature("node-2", "DNS"), cli::Failure);
}

TEST_F(RecordsOfComputers, AreInABackupButDoNotPassToTheSuccessorOfANode) {
  const std::string backup = base_ / "backup";
  add_feature("node-3", "DNS");
  object("backup " + backup);
  add_feature("node-3", "DHCP");
  add_feature("node-2", "DHCP");
  object("restore " + backup);
  EXPECT_EQ(features("node-3"), "DNS");
  EXPECT_EQ(features("node-2"), "");
  for (const json::value& node : array("node list"))
    EXPECT_EQ(enum_name_in(node.as_object(), "state"), "Up") << node;
  object("node evict node-3");
  object("node add node-3");
  EXPECT_EQ(features("node-3"), "");
}

}  // namespace

}  // namespace failsim::test
