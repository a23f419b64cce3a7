#include "tools/cli/vm_table.h"

#include <gtest/gtest.h>

#include "node/model/model.h"

namespace failsim::cli {
namespace {

json::object vm(std::uint64_t state, const std::string& name) {
  return {{"name", "web"},
          {"state", {{"value", 5}, {"name", "Running"}}},
          {"owner_node", "node-1"},
          {"memory_bytes", std::uint64_t{256} << 20},
          {"migration_state", {{"value", state}, {"name", name}}},
          {"assigned_memory_bytes", nullptr},
          {"migration_status", nullptr},
          {"migration_progress", 43},
          {"task", nullptr},
          {"status_information", nullptr},
          {"guest", {{"counter", 7}, {"executing", true}}}};
}

TEST(Listing, ShowsCodesAndUnitsInWords) {
  const auto shown = [](const char* key, std::int64_t number) {
    return plain(with_numbers_in_words(model::find_class("group"), {{key, number}}).at(key));
  };
  EXPECT_EQ(shown("priority", 2000), "Medium");
  EXPECT_EQ(shown("priority", 2500), "2500");
  EXPECT_EQ(shown("default_owner", UINT32_MAX), "not set");
  const auto value = [](const char* name, const char* unit, std::int64_t number) {
    return property_column("value").text({{"name", name}, {"unit", unit}, {"value", number}});
  };
  EXPECT_EQ(value("Priority", "rank", 3000), "3000 (High)");
  EXPECT_EQ(value("SameSubnetDelay", "ms", 250), "250 ms");
  EXPECT_EQ(value("SameSubnetThreshold", "heartbeats", 5), "5");
}

TEST(VmTable, TellsHowFarAMigrationIs) {
  EXPECT_EQ(table_text(vm_columns(), json::array(1, vm(2, "Data Transfer")), {}),
            "NAME  STATE    OWNER NODE  MEMORY   MIGRATION\n"
            "web   Running  node-1      256 MiB  Data Transfer, 43 %\n");
  EXPECT_EQ(vm_phrase(vm(2, "Data Transfer"), ProblemList()),
            "web Running on node-1 (Data Transfer, 43 %)");
}

TEST(VmTable, TellsHowTheNewestEndedIfNotWell) {
  EXPECT_EQ(vm_phrase(vm(4, "Canceled"), ProblemList()), "web Running on node-1 (Canceled)");
  EXPECT_EQ(vm_phrase(vm(0, "No Migration"), ProblemList()), "web Running on node-1");
}

}  // namespace
}  // namespace failsim::cli
