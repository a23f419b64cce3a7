#include "tools/backend/operations/members.h"

#include <chrono>
#include <csignal>
#include <map>

#include "tools/backend/birth.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/control/computers.h"
#include "tools/control/members.h"

namespace failsim::cli {
namespace {

std::map<NodeId, json::object> members_by_id(const json::object& quorum) {
  std::map<NodeId, json::object> members;
  for (const json::object& member : quorum_members_in(quorum)) {
    members[id_of_member(member)] = member;
  }
  return members;
}

// Of a node that has everything that was acknowledged: it has just answered a read. One that is
// behind would have a new node put aside.
json::object agreed_quorum(Client& client) {
  constexpr std::chrono::milliseconds kReadLimit{3'000};
  const auto deadline = client.clock().now() + client.limit();
  while (client.clock().now() < deadline) {
    const NodeId node = client.directory().names().find_node(text_in(quorum_of(client), "seen_by"));
    if (client.ask(node, "/v1/time", kReadLimit).status != 200) {
      client.clock().wait_for_change(std::chrono::milliseconds(10));
      continue;
    }
    const HttpAnswer answer = client.ask(node, "/v1/quorum", kReadLimit);
    const std::optional<json::object> quorum = parse_object(answer.body);
    if (answer.status == 200 && quorum) return *quorum;
  }
  fail(Code::kNoQuorum, "No node can report the current cluster membership.",
       "See what is missing: failsim explain quorum");
}

void put_aside(Client& client, NodeId member) {
  // An evicted node may be ending by itself this moment.
  const auto process = process_of_node(client.directory(), node_name(member));
  if (process && send_signal(*process, SIGKILL)) wait_until_gone(*process, client.limit());
  client.directory().set_evicted(member, true);
  command_supervisor(client.directory(), {{"command", "members-changed"}});
}

}  // namespace

OperationLock lock_members(const ClusterDirectory& directory) {
  return {directory, "members"};
}

void admit_members(Client& client, const std::string& asked_for) {
  const ClusterDirectory& directory = client.directory();
  const OperationLock lock = lock_members(directory);
  // Only the seats tell a client who the members are, and these change one at a time.
  if (!perform(client, control::wait_for_votes)) {
    fail(Code::kTimeout, "The change was accepted, but the quorum votes have not changed yet.",
         "See what is missing: failsim explain quorum");
  }
  const std::vector<NodeId> known = directory.members();
  const std::map<NodeId, json::object> seated = members_by_id(agreed_quorum(client));
  for (const NodeId member : known) {
    if (!seated.contains(member)) put_aside(client, member);
  }
  for (const auto& [member, row] : seated) {
    // The directory of a node that has joined before is never replaced: that would lose its vote.
    const auto generation = static_cast<std::uint32_t>(number_in(row, "generation"));
    if (generation != directory.generation(member) && !flag_in(row, "has_joined")) {
      if (directory.member_named(node_name(member))) put_aside(client, member);
      make_member(directory, member, text_in(row, "name"), generation);
      perform(client, control::start_at_once, member, Start::kAsUsual);
      continue;
    }
    const bool stays_aside =
        directory.is_evicted(member) && !is_witness(member) && !is_member(row, asked_for);
    if (stays_aside || directory.member_named(node_name(member))) continue;
    make_member(directory, member, text_in(row, "name"));
    perform(client, control::start_at_once, member, Start::kAsUsual);
  }
}

}  // namespace failsim::cli
