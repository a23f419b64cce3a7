// Which column of a CSV inventory gives a field when several fit.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tools/backend/cluster_file/cluster_input.h"

namespace failsim::whatif {
namespace {

using SheetColumn = std::vector<std::string>;  // the title and two cells
using SheetColumns = std::vector<SheetColumn>;

// Returns the cluster file and the warnings, or else the problems.
std::string reading_of(const std::vector<InputFile>& files,
                       const std::vector<std::string>& choices = {}) {
  const ClusterInput input = read_cluster_input(files, 64 * kGibibyte, {.columns = choices});
  std::string text =
      input.cluster ? to_cluster_file(input.cluster->state, input.cluster->names) : "";
  for (const std::string& line : input.cluster ? input.warnings : input.problems)
    text += line + "\n";
  return text;
}

// Expects the same parts in the reading, whatever the order of the columns is.
void expect_in_any_order(SheetColumns columns, const std::vector<std::string>& parts,
                         const std::vector<std::string>& choices = {},
                         const std::string& nodes = "") {
  std::ranges::sort(columns);
  do {
    std::vector<InputFile> files = {{"f", ""}};
    for (std::size_t row = 0; row < 3; ++row) {
      for (const SheetColumn& column : columns) files[0].bytes += column[row] + ",";
      files[0].bytes.back() = '\n';
    }
    if (!nodes.empty()) files.push_back({"n", nodes});
    const std::string reading = reading_of(files, choices);
    for (const std::string& part : parts)
      ASSERT_NE(reading.find(part), std::string::npos) << part << "\n" << files[0].bytes << reading;
  } while (std::ranges::next_permutation(columns).found);
}

class CsvChoice : public testing::Test {
 protected:
  const SheetColumn vm_ = {"VM", "web", "sql"};
  const SheetColumn host_ = {"Host", "hv1", "hv2"};
  const SheetColumn memory_ = {"MemoryGB", "4", "8"};
  const SheetColumn owner_ = {"Owner", "Sales", "Finance"};
  const std::string sql_ = "sql: {owner: hv2, memory: 8GiB}";
};

TEST_F(CsvChoice, PrefersASpecificNameAndSaysSo) {
  expect_in_any_order({vm_, host_, memory_, owner_},
                      {sql_,
                       "f:1:1: The column \"Host\" is read as a VM's host, instead of \"Owner\", "
                       "whose name can also mean something else. If that is wrong, add --column "
                       "host=Owner."});
  expect_in_any_order({vm_, host_, {"RAM GB", "1", "2"}, {"MemoryStartupGB", "4", "8"}},
                      {sql_, "--column 'memory=RAM GB'"});
  expect_in_any_order({{"Name", "Ann", "Bob"}, vm_, host_, memory_}, {sql_, "vm=Name"});
}

TEST_F(CsvChoice, PrefersTheValuesToTheName) {
  expect_in_any_order({vm_, memory_, {"Owner", "hv1", "hv2"}, {"Host", "www", "db"}},
                      {sql_, "\"Host\", whose values are not in the list of nodes"}, {},
                      "Name,State\nhv1,Up\nhv2,Up\n");
  expect_in_any_order({vm_, memory_, host_, {"ComputerName", "web.corp", "sql.corp"}},
                      {sql_, "\"ComputerName\", which repeats the names of the VMs"});
  expect_in_any_order({vm_, host_, memory_, {"State", "Ohio", "Utah"}, {"Status", "On", "Off"}},
                      {"8GiB, state: off}", "\"State\", whose values do not fit"});
  expect_in_any_order({vm_, host_, memory_, {"MemoryStartup", "", ""}},
                      {sql_, "\"MemoryStartup\", which is empty"});
  expect_in_any_order({vm_, host_, memory_, {"MemoryMB", "4096", "8704"}},
                      {"memory: 8704MiB", "\"MemoryGB\", which is rounded"});
}

TEST_F(CsvChoice, AsksWithoutEvidence) {
  expect_in_any_order({vm_, memory_, host_, {"HostName", "www", "db"}},
                      {"f:1:1: The columns \"Host\" and \"HostName\" differ, and each could be a "
                       "VM's host. Choose one with an option like --column host=Host,"});
  expect_in_any_order({vm_, memory_, owner_, {"Host", "", ""}}, {"like --column host=Host,"});
  expect_in_any_order({vm_, host_, memory_, {"RAM GB", "4", "64"}}, {"--column memory=MemoryGB"});
  expect_in_any_order({vm_, host_, memory_, {"Status", "On", "On"}, {"Power", "On", "Off"}},
                      {"each could be a VM's state"});
  expect_in_any_order({vm_, host_, memory_, {"Clustered", "1", "0"}, {"IsClustered", "1", "1"}},
                      {"--column clustered=IsClustered"});
  expect_in_any_order({{"Host", "a", "b"}, {"Node", "c", "d"}}, {"each could be a node's name"});
  expect_in_any_order({vm_, host_, memory_, {"Priority", "Low", ""}, {"Priority", "High", ""}},
                      {"two columns called Priority"});
}

TEST_F(CsvChoice, NeedsNoChoiceBetweenColumnsThatAgree) {
  const std::string reading = reading_of({{"f",
                                           "VM,Name,Host,Owner,MemoryGB,RAM MB,State,Status\n"
                                           "sql,SQL,hv2,HV2.corp,8,8192,Running,poweredOn\n"}});
  EXPECT_NE(reading.find("memory: 8GiB}"), std::string::npos) << reading;
  EXPECT_EQ(reading.find("f:1:1"), std::string::npos) << reading;
}

TEST_F(CsvChoice, WarnsIfOnlyAVagueColumnGivesTheHost) {
  expect_in_any_order({vm_, memory_, owner_, {"Server", "hv1", "hv2"}},
                      {"\"Owner\" is read as a VM's host. If another column has the host, add"});
}

TEST_F(CsvChoice, ReadsAListOfNodesThatHasOwners) {
  expect_in_any_order({host_, owner_, {"RAM GB", "32", "16"}}, {"hv2: {memory: 16GiB}"});
}

TEST_F(CsvChoice, FollowsTheOption) {
  expect_in_any_order({vm_, host_, memory_, owner_}, {"sql: {owner: Finance,"}, {"host=owner"});
  expect_in_any_order({{"HostName", "web", "sql"}, {"Server", "hv1", "hv2"}, {"Size GB", "4", "8"}},
                      {sql_}, {"vm=HostName", "host=Server", "memory=Size GB"});
  const InputFile file{"f", "VM,Host,MemoryGB\nweb,hv1,4\n"};
  EXPECT_TRUE(reading_of({file}, {"host=Server"}).starts_with("--column: No CSV file of VMs has"));
  EXPECT_TRUE(reading_of({file}, {"node=Host"}).starts_with("--column: No CSV file of nodes has"));
  EXPECT_TRUE(reading_of({file}, {"host=Host", "host=VM"}).starts_with("--column: The field host"));
  for (const char* text : {"Host", "host=", "owner=Host"})
    EXPECT_NE(reading_of({file}, {text}).find("The fields are vm, id, host"), std::string::npos);
}

}  // namespace
}  // namespace failsim::whatif
