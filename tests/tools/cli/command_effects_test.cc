// POST /v1/commands accepts whole families of commands, so a new command could be open to remote
// clients although nobody has decided that.
#include <map>
#include <set>

#include <gtest/gtest.h>

#include "cluster/request/form.h"
#include "node/page/commands.h"
#include "tests/tools/program.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// A command with a request has the effect of its route. Every other command must be listed here.
TEST(CommandEffects, OnlyDeclaredCommandsRunOverHttp) {
  const std::map<node::CommandEffect, std::string> declared = {
      {node::CommandEffect::kReads,
       "explain group, explain placement, explain quorum, fault kinds, fault points, "},
      {node::CommandEffect::kAsks,
       "migrate break, migrate list, migrate resume, migrate show, migrate suspend, migrate watch, "
       "property get, property list, property set, vm control, vm discard-saved-state, "
       "vm discard-undo-disks, vm force-shutdown, vm list, vm merge-undo-disks, vm pause, vm "
       "reset, "
       "vm resume, vm save, vm show, vm shutdown, vm start, vm turn-off, "},
      {node::CommandEffect::kBreaks,
       "fault heal, fault inject, node cancel-shutdown, node kill, node restart, node start, "
       "node stop, "}};
  std::set<std::string> paths;
  for (const Verb& verb : all_verbs()) {
    if (request::find_form(verb.path) == nullptr) paths.insert(verb.path);
  }
  std::map<node::CommandEffect, std::string> accepted;
  for (const std::string& path : paths) {
    if (const auto effect = node::effect_of(test::split(path))) accepted[*effect] += path + ", ";
  }
  EXPECT_EQ(accepted, declared);
}

}  // namespace
}  // namespace failsim::cli
