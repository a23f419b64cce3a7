// A reset, a snapshot and an export forget nothing that a client can write. The exceptions are
// those of docs/reference/reset.md and docs/how-to/whatif.md.
#include "tests/e2e/changed_cluster.h"

namespace failsim::test {
namespace {

// Adds the values that differ for new processes and guests, and those that grow while a guest runs.
std::set<std::string> after_restart(std::set<std::string> exceptions = {}) {
  exceptions.insert({"node.booted", "node.incarnation", "vm.boots", "vm.epoch", "vm.guest",
                     "vm.UndoDiskSize", "volume.used_bytes"});
  return exceptions;
}

TEST_F(ChangedCluster, IsNewAfterAReset) {
  object("reset");
  EXPECT_EQ(differences(new_cluster_, read_model(), {"task"}), "");
  EXPECT_EQ(run_text("export").out, new_export_);
}

TEST_F(ChangedCluster, IsRestoredFromASnapshot) {
  const std::string exported = run_text("export").out;
  object("snapshot save changed");
  object("reset");
  object("reset --to changed");
  EXPECT_EQ(differences(changed_, read_model(), after_restart()), "");
  EXPECT_EQ(run_text("export").out, exported);
}

TEST_F(ChangedCluster, IsImportedFromItsExport) {
  const Outcome exported = run_text("export");
  EXPECT_EQ(exported.err, "");
  cli::replace_file(base_ / "copy.yaml", exported.out);
  object("down");
  object("up --detach --fresh --seed 1 --import " + (base_ / "copy.yaml").string());
  client() = cli::Client(cluster(), description(), client().limit());  // It has a new secret.
  EXPECT_EQ(differences(changed_, read_model(),
                        after_restart({"task", "hardware.created", "vm.MigrationState",
                                       "vm.migration_state", "problem.since"})),
            "");
  EXPECT_EQ(run_text("export").out, exported.out);
}

}  // namespace
}  // namespace failsim::test
