#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "cluster/property/utf16.h"
#include "cluster/state/vm_files.h"
#include "tests/file_content.h"
#include "tests/fuzz/target.h"
#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/backend/cluster_file/cluster_input.h"
#include "tools/backend/cluster_file/csv_values.h"

namespace failsim::whatif {
namespace {

std::string csv_of_get_vm() {
  return content_of(FAILSIM_SOURCE_DIR "/tests/fuzz/seeds/cluster_file_fuzz/vms.csv");
}

std::string joined_lines(const std::vector<std::string>& lines) {
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  return text;
}

// Returns the cluster as a cluster file from its nodes on, or else the problems.
std::string inventory_of(const std::vector<InputFile>& files,
                         std::uint64_t node_memory = 256 * kGibibyte) {
  const ClusterInput input = read_cluster_input(files, node_memory);
  if (!input.cluster) return joined_lines(input.problems);
  const std::string text = to_cluster_file(input.cluster->state, input.cluster->names);
  return text.substr(text.find("nodes:"));
}

constexpr const char* kInventory = R"(nodes:
  HV01: {memory: 256GiB}
  HV02: {memory: 256GiB}

volumes:
  Silver: {}

vms:
  "Büro": {owner: HV02, memory: 2GiB, state: off}
  dc: {owner: HV01, memory: 2GiB, clustered: false}
  sql: {owner: HV02, memory: 128GiB, volume: Silver}
  web: {owner: HV01, memory: 4GiB, grown-to: 8GiB}
)";

TEST(CsvInventory, IsTheSameHoweverItWasSaved) {
  const std::string text = csv_of_get_vm();
  const std::string of_version_7 = text.substr(text.find('\n') + 1);
  const std::string plain = replaced(of_version_7, "\"Front end,\n\"\"do not stop\"\"\"", "\"\"");
  std::string german = replaced(replaced(plain, "\"", ""), ",", ";");
  german = replaced(replaced(german, "True", "WAHR"), "False", "FALSCH");
  german = replaced(german, "137438953472", "1,37439E+11");
  const std::string in_one_column =
      "\"" + replaced(replaced(plain.substr(0, plain.size() - 1), "\"", "\"\""), "\n", "\";\n\"") +
      "\";\n";
  for (const std::string& saved :
       {text, of_version_7, "\xEF\xBB\xBF" + replaced(text, "\n", "\r\n"),
        utf16le_of_utf8("\xEF\xBB\xBF" + text).take(), german, replaced(german, ";", "\t"),
        "sep=;\n" + german, "Our VMs;;\n;;\n" + german + ";;;\n", in_one_column,
        text + text.substr(0, text.find("\"web\""))}) {
    EXPECT_EQ(inventory_of({{"f", saved}}), kInventory) << saved;
  }
}

TEST(CsvInventory, IsReadInTheEncodingThatIsNamed) {
  const std::vector<std::array<std::string, 3>> names = {
      {"windows-1252", "B\xFCro", "Büro"},
      {"windows-1251", "\xC1\xE0\xE7\xE0", "База"},
      {"shift_jis", "\x95\x5C\x8E\xA6", "表示"}};
  for (const auto& [encoding, bytes, name] : names) {
    const InputFile file{
        "f", "Name,Host,MemoryGB,Path\r\n" + bytes + ",A,1,C:\\ClusterStorage\\Gold\r\n"};
    const ClusterInput input = read_cluster_input({file}, 64 * kGibibyte, {.encoding = encoding});
    ASSERT_EQ(joined_lines(input.problems), "");
    const std::string text = to_cluster_file(input.cluster->state, input.cluster->names);
    EXPECT_NE(text.find("\"" + name + "\": {owner: A, memory: 1GiB}"), text.npos) << text;
    EXPECT_NE(text.find("first-volume: Gold"), text.npos) << text;
    EXPECT_EQ(inventory_of({file}),
              "f:2:1: This line is not valid UTF-8. Save the file as UTF-8.\n");
  }
}

TEST(CsvInventory, ReadsTheNamesThatVmListWrites) {
  const std::string read =
      inventory_of({{"f", "name,state,owner_node,memory_bytes\n'+a,TurnedOff,A,1073741824\n"}});
  EXPECT_TRUE(read.ends_with("  \"+a\": {owner: A, memory: 1GiB, state: off}\n")) << read;
}

TEST(CsvInventory, TakesTheUnitFromTheNameOfTheColumn) {
  for (const char* text :
       {"VM;Host;RAM (GB)\nweb;A;1,125\n", "Name,Host,MemoryGB\nweb,A,1.125\n",
        "Name;Node;Memory MB\nweb;A;1.152\n", "Name,Owner,Memory\nweb,A,\"1,152 MB\"\n"}) {
    EXPECT_NE(inventory_of({{"f", text}}).find("web: {owner: A, memory: 1152MiB}"),
              std::string::npos)
        << text;
  }
}

TEST(CsvInventory, CombinesTheFilesOfVmsNodesAndHostsInAnyOrder) {
  const InputFile nodes{"n",
                        "Cluster,Id,Name,NodeName,NodeWeight,State,BuildNumber\n"
                        "PROD,1,HV01,HV01,1,Up,17763\nPROD,2,HV02,HV02,1,Up,17763\n"
                        "PROD,3,HV03,HV03,0,Paused,17763\n"};
  const InputFile hosts{"h", "ComputerName,Name,MemoryCapacity\nhv02.corp,hv02,5.49756E+11\n"};
  const ClusterInput input =
      read_cluster_input({{"v", csv_of_get_vm()}, nodes, hosts}, 64 * kGibibyte);
  ASSERT_EQ(joined_lines(input.problems), "");
  const std::string text = to_cluster_file(input.cluster->state, input.cluster->names);
  for (const char* line : {"name: PROD\n", "profile: \"2019\"\n", "HV01: {memory: 64GiB,",
                           "HV02: {memory: 512GiB,", "state: paused, NodeWeight: 0}"}) {
    EXPECT_NE(text.find(line), std::string::npos) << line << text;
  }
}

TEST(CsvInventory, WarnsOfWhatItLacksOrChanges) {
  const std::string text =
      "Name,VMId,ComputerName,MemoryAssigned,Path,PreferredOwners\n"
      "M?nchen,1,A,1.72E+10,D:\\VMs,System.String[]\nweb,2,A,1GB,,\nweb,3,B,1GB,,\n";
  const std::string warnings =
      joined_lines(read_cluster_input({{"f", text}}, kMaximumSize).warnings);
  for (const char* part :
       {"f:2:1: The VM \"M?nchen\" is called \"M_nchen\"",
        "f:4:1: The VM \"web\" is called \"web 2\"", "1.72E+10, which is read as 16 GiB",
        "no column IsClustered", "no column MemoryStartup", "not on a Cluster Shared Volume",
        "PreferredOwners is ignored", "lacks the witness", "Nodes without VMs are missing"}) {
    EXPECT_NE(warnings.find(part), std::string::npos) << part << "\n" << warnings;
  }
}

TEST(CsvInventory, WarnsOfANodeThatIsDown) {
  const std::string warnings = joined_lines(
      read_cluster_input({{"f", "Name,State\nA,Up\nB,Paused\nC,Down\n"}}, kGibibyte).warnings);
  EXPECT_TRUE(warnings.starts_with("f:4:1: C is not Up, so every case begins with it Down."))
      << warnings;
}

TEST(CsvInventory, UsesOrReportsEveryColumnThatLooksLikeAState) {
  struct Sheet {
    std::string column, first, second;
    std::uint64_t running_gibibytes;
    std::string warning;
  };
  for (const Sheet& sheet : std::vector<Sheet>{
           {"Status", "Running", "Off", 8, ""},
           {"VM State", "powered on", "Suspended", 8, ""},
           {"Running", "yes", "no", 8, ""},
           {"Status", "Off", "Retired", 40, "f:3:1: Status: \"Retired\" is not a known state"},
           {"Status", "Operating normally", "OK", 48, "f:1:1: The column \"Status\" looks like"},
           {"Remark", "Running", "Stopped", 48, "f:1:1: The column \"Remark\" looks like"},
           {"LockOnDisconnect", "Off", "Off", 48, "Every VM counts as running."},
           {"State,Status", "Running,Running", "Running,Off", 48,
            "\"State\" is read as a VM's state"},
           {"State,Remark", "Running,Running", "Running,Off", 48, "come from the column State."}}) {
    const std::string text =
        "VM,Host,RAM (GB)," + sheet.column + "\na,A,8," + sheet.first + "\nb,A,40," + sheet.second;
    const ClusterInput input = read_cluster_input({{"f", text}}, 64 * kGibibyte);
    EXPECT_EQ(input.cluster.value().state.memory_in_use(1), sheet.running_gibibytes * kGibibyte)
        << text;
    EXPECT_NE(joined_lines(input.warnings).find(sheet.warning), std::string::npos) << text;
  }
  EXPECT_EQ(read_cluster_input({{"f", "Host,RAM GB,Status\nA,8,Up\nB,8,Up\nC,8,Down\n"}})
                .cluster.value()
                .down_nodes,
            std::vector<NodeId>{3});
}

TEST(CsvInventory, ReadsTheTabsOfRvTools) {
  const std::string vms =
      "VM,Powerstate,Template,CPUs,Memory,Disks,Path,Host\nweb,poweredOn,False,2,\"4,096\",1,[gold]"
      " web/web.vmx,h1\ndb,poweredOff,False,4,16384,2,[tin] db/db.vmx,h2\n";
  const InputFile hosts{"h", "Host,in Maintenance Mode,# Memory\nh1,False,65536\nh2,True,32768\n"};
  EXPECT_EQ(inventory_of({{"v", vms}, hosts}, 0), R"(nodes:
  h1: {memory: 64GiB}
  h2: {memory: 32GiB, state: paused}

volumes:
  tin: {}

vms:
  db: {owner: h2, memory: 16GiB, volume: tin, state: off}
  web: {owner: h1, memory: 4GiB}
)");
  EXPECT_EQ(joined_lines(read_cluster_input({{"v", vms}, hosts}).ignored_columns.at(0).titles),
            "Template\nCPUs\nDisks\n");
  EXPECT_TRUE(inventory_of({{"v", "VM,Powerstate,Memory,Host\nweb,on,16,h1\n"}})
                  .starts_with("v:2:1: Memory: \"16\" has no unit"));
}

TEST(CsvInventory, TakesEveryDiskFromAColumnOrFromAFileOfDrives) {
  const std::string drives = R"(VMName,Name,Path
sql,Hard Drive 0,C:\ClusterStorage\Gold\sql\sql.vhdx
SQL,Hard Drive 1,C:\ClusterStorage\Logs\log.vhdx
sql,DVD Drive,D:\setup.iso)";
  const std::string sheet = R"(Name,Host,MemoryGB,Disks,ISO
sql,A,1,C:\ClusterStorage\Gold\os.vhdx; C:\ClusterStorage\Logs\log.vhdx,D:\setup.iso)";
  const InputFile vms{"v", "Name,Host,MemoryGB\nsql,A,1\n"};
  for (const auto& files :
       {std::vector<InputFile>{{"d", drives}, vms}, std::vector{InputFile{"v", sheet}}}) {
    const ClusterState state = read_cluster_input(files, kGibibyte).cluster.value().state;
    EXPECT_EQ(joined_lines(volumes_of(state, *state.vm("sql"))), "Gold\nLogs\n");
    EXPECT_EQ(local_file(state, *state.vm("sql")).value().path, "D:\\setup.iso");
  }
  EXPECT_TRUE(inventory_of({{"d", replaced(drives, "SQL", "web")}, vms})
                  .starts_with("d:3:1: No VM is called \"web\"."));
  const InputFile physical{"d", drives + "\nsql,Hard Drive 2,Disk 3 Bus 0 Lun 1"};
  EXPECT_NE(joined_lines(read_cluster_input({physical, vms}, kGibibyte).warnings)
                .find("d:5:1: The drive \"Disk 3 Bus 0 Lun 1\" is ignored"),
            std::string::npos);
}

TEST(CsvInventory, SplitsRandomListsOfPaths) {
  const std::vector<std::string> roots = {"C:\\", R"(\\server\share\)"};
  const std::vector<std::string> parts = {"Hard Disks\\", "a, b", "x;y", "Büro", "'s"};
  const std::vector<std::string> separators = {";", ", ", " ", "|", "\n"};
  Random random(3);
  const auto any_of = [&random](const auto& all) { return all[random.below(all.size())]; };
  for (int round = 0; round < 200; ++round) {
    std::vector<std::string> paths(random.below(4));
    std::string cell;
    for (std::string& path : paths) {
      path = any_of(roots).append(any_of(parts)).append(any_of(parts)).append(".vhdx");
      cell += path + any_of(separators);
    }
    EXPECT_EQ(paths_in_cell(cell), paths) << cell;
  }
}

TEST(CsvInventory, IsRefusedWithTheLineAndTheCause) {
  const std::vector<std::array<std::string, 3>> mistakes = {
      {"\"4294967296\"", "4096", "f:3:1: MemoryStartup: \"4096\" has no unit"},
      {"\"4294967296\"", "4,5",
       "f:3:1: The number of cells in this row is 14, but the header has 13"},
      {"\"4294967296\"", "4E+09", "f:3:1: MemoryStartup: Excel has rounded this size"},
      {"\"Off\"", "\"Sleeping\"", "f:6:1: state: \"Sleeping\" is not known."},
      {"\"Off\",\"Operating normally\",\"0\"", "Off,,2GB",
       "f:6:1: MemoryAssigned: The VM is off, so"},
      {"\"False\"", "perhaps", "f:7:1: IsClustered: \"perhaps\" is neither True nor False."},
      {"\"04\"", "\"02\"", "f:7:1: The VM \"dc\" is also in line 5 of f."},
      {"\"hv01\"", "", "f:7:1: ComputerName is empty."},
      {"\"hv01\"", "\"hv01", "f:7:1: A quote that opens in this line is not closed."},
      {"office\",\"HV02\"", "office\",\"HV02",
       "f:6:1: A quote that opens in this line is not closed."},
      {"\"ComputerName\"", "Server", "f:2:1: The CSV file has no column ComputerName."},
      {"MemoryMaximum", "MemoryStartup",
       "f:2:1: The CSV file has two columns called MemoryStartup."},
      {"137438953472", "300GB", "f:5:1: HV02 has 262144 MiB of memory free and the VM needs"},
      {"#TYPE", "PK\3\4", "f: This is an Excel workbook"}};
  for (const auto& [from, to, told] : mistakes) {
    const std::string problems = inventory_of({{"f", replaced(csv_of_get_vm(), from, to)}});
    EXPECT_TRUE(problems.starts_with(told)) << told << "\n" << problems;
  }
  EXPECT_TRUE(inventory_of({{"f", csv_of_get_vm()}}, 0)
                  .starts_with("f:3:1: The CSV inventory does not give the memory of HV01. Add an "
                               "option like --node-memory"));
  EXPECT_TRUE(inventory_of({{"v", csv_of_get_vm()}, {"n", "Name,State\nHV01,Up\n"}})
                  .starts_with("v:5:1: owner: There is no node \"HV02\"."));
  EXPECT_TRUE(
      inventory_of({{"f", "Name,Host,MemoryStartup,Cluster\na,A,1GB,PROD\nb,B,1GB,TEST\n"}})
          .starts_with("f:3:1: The name of the cluster is TEST here, but PROD in an earlier row."));
  EXPECT_TRUE(
      inventory_of({{"f", "Rechner;Speicher\na;1\n"}}).starts_with("f:1:1: This looks like a CSV"));
}

TEST(CsvInventory, HoldsForTruncationsAndRandomChanges) {
  const std::string text = csv_of_get_vm();
  const auto feed = [](const std::string& input) {
    const std::vector<std::uint8_t> data(input.begin(), input.end());
    EXPECT_EQ(LLVMFuzzerTestOneInput(data.data(), data.size()), 0);
  };
  for (std::size_t size = 0; size <= text.size(); size += 3) feed(text.substr(0, size));
  constexpr std::string_view kSigns = ",;\t\"\n .E+0:\\\xFC";
  Random random(2);
  for (int round = 0; round < 500; ++round) {
    feed(std::string(text).replace(random.below(text.size()), random.below(12),
                                   kSigns.substr(random.below(kSigns.size()), 1)));
  }
}

}  // namespace
}  // namespace failsim::whatif
