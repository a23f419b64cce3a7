#include <filesystem>
#include <sstream>

#include <gmock/gmock.h>

#include "tests/file_content.h"
#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/base/json.h"

namespace failsim::whatif {
namespace {

std::vector<std::string> when(const std::string& title, const std::string& text) {
  const Answer answer = answer_for(text);
  std::vector<std::string> lines;
  for (const Outcome& outcome : answer.as_it_is.outcomes) {
    if (title_of(outcome.of) != title) continue;
    for (const GroupOutcome& affected : outcome.groups) {
      const Cells cells = cells_of(affected, answer.as_it_is.names);
      lines.push_back(cells[0] + " " + cells[1] + " " + cells[3] + " " + cells[4] + " " +
                      affected.rule);
    }
  }
  return lines;
}

// Anew with: failsim whatif NAME.yaml > NAME.txt
TEST(Whatif, SaysOfEachExampleWhatStandsBesideItAndItsAdviceMakesADifference) {
  int examples = 0;
  for (const auto& entry :
       std::filesystem::directory_iterator(FAILSIM_SOURCE_DIR "/tools/analysis/whatif/clusters")) {
    std::filesystem::path path = entry.path();
    if (path.extension() != ".yaml") continue;
    ++examples;
    // The command gives the newest profile to a file that names none.
    const std::string text = content_of(path.string()) + "realistic: true\n";
    EXPECT_EQ(as_text(answer_for(text)), content_of(path.replace_extension(".txt").string()));
    const std::size_t begin = text.find('"', text.find("# Try:")) + 1;
    const Answer advised =
        answer_for(text, {.changes = {text.substr(begin, text.find('"', begin) - begin)}});
    EXPECT_NE(as_text(advised).find("WITH THE CHANGE"), std::string::npos) << path;
  }
  EXPECT_EQ(examples, 6);
}

TEST(Whatif, AVmOfAHigherPriorityTakesTheRoomOfAnother) {
  const std::string text = three_nodes(
      "vms: {big: {owner: A, memory: 8GiB, Priority: 3000}, low: {owner: B, memory: 6GiB, "
      "Priority: 1000}, usual: {owner: C, memory: 6GiB}}");
  EXPECT_EQ(when("A is lost", text),
            (std::vector<std::string>{"big restarts B 10 s ", "low down - - Priority"}));
}

TEST(Whatif, ListsAVmThatIsSavedForAnotherAndRestoredOnItsNode) {
  const std::string text =
      "failsim-cluster: 1\nprofile: 2025\nnodes: {A: {memory: 64GiB}, B: {memory: 32GiB}, C: "
      "{memory: 32GiB},\n"
      "  D: {memory: 64GiB}}\n"
      "vms: {a1: {owner: A, memory: 4GiB}, a2: {owner: A, memory: 32GiB, Priority: 1000},\n"
      "  a3: {owner: A, memory: 24GiB, Priority: 3000}, b: {owner: B, memory: 18GiB},\n"
      "  c: {owner: C, memory: 28GiB, Priority: 3000}, d1: {owner: D, memory: 24GiB, Priority: "
      "0},\n"
      "  d2: {owner: D, memory: 24GiB, Priority: 0}, d3: {owner: D, memory: 12GiB}}";
  EXPECT_THAT(when("A is lost", text), testing::Contains(testing::StartsWith("d1 restarts D ")));
}

TEST(Whatif, TheTimeHasDetectionIsolationAndResources) {
  const std::string text = three_nodes(
      "settings: {ResiliencyDefaultPeriod: 30}\n"
      "vms: {web: {owner: A, memory: 1GiB}}\n"
      "groups: {store: {owner: A, resources: {disk: {OnlineTime: 20000}}}}");
  EXPECT_EQ(when("A is lost", text),
            (std::vector<std::string>{"store restarts B 30 s ", "web restarts C 40 s "}));
}

TEST(Whatif, AVmTakesItsBootTimeAndNeedsItsVolume) {
  const std::string text = three_nodes(
      "volumes: {Local: {UnreachableFrom: [B, C]}}\n"
      "vms: {slow: {owner: A, memory: 1GiB, BootTime: 1200000},\n"
      "      tied: {owner: B, memory: 1GiB, volume: Local}}");
  EXPECT_EQ(when("A is lost", text),
            (std::vector<std::string>{"slow restarts C 20 min 10 s ", "tied down - - volume"}));
}

TEST(Whatif, NamesWhatKeepsAGroupDown) {
  const std::string text = three_nodes(
      "vms: {once: {owner: A, memory: 1GiB, FailoverThreshold: 0}}\n"
      "groups: {g: {owner: A, resources: {r: {FailingNodes: [B, C], RestartAction: 0}}}}");
  EXPECT_EQ(when("A is lost", text),
            (std::vector<std::string>{"g down - - resources", "once down - - FailoverThreshold"}));
}

TEST(Whatif, EndsAlthoughAResourceFailsForEver) {
  const std::string text = three_nodes(
      "groups: {g: {owner: A, PossibleOwners: [A, B, C], resources: {r: {FailingNodes: [B, C], "
      "RestartDelay: 0}}}}");
  EXPECT_EQ(when("A is lost", text), std::vector<std::string>{"g down - - resources"});
}

TEST(Whatif, AChangeIsRefusedAsTheClusterWouldRefuseIt) {
  const ClusterFile file = cluster_of(three_nodes("vms: {web: {owner: A, memory: 4GiB}}"));
  const auto refusal = [&file](const std::string& change) {
    return Forecast(file.state, file.names).change(change).value_or(Error()).message;
  };
  EXPECT_EQ(refusal("node/a memory 4GiB"), "");
  EXPECT_EQ(refusal("node/A memory 3GiB"), "The node has 4 GiB in use.");
  EXPECT_EQ(refusal("group/www Priority 1000"), "There is no group called 'www'.");
  EXPECT_EQ(refusal("group/web PossibleOwners D"), "There is no node \"D\".");
  EXPECT_EQ(refusal("group/web Priority"), "This is not OBJECT NAME VALUE.");
  EXPECT_EQ(refusal("vm/web memory +7GiB"), "A has only 6 GiB free.");
  EXPECT_EQ(refusal("add node/b"), "The name is taken, or is not valid.");
  EXPECT_EQ(refusal("add node/"), "The name is taken, or is not valid.");
  EXPECT_EQ(refusal("add network/"), "The name is taken, or is not valid.");
  EXPECT_EQ(refusal("add vm/db"), "The VM needs its memory.");
  EXPECT_EQ(refusal("remove"), "This is not OBJECT NAME VALUE.");
}

TEST(Whatif, NamesStayTextOnThePageAndInJson) {
  const Answer answer = answer_for(
      "failsim-cluster: 1\nwitness: disk\nnodes: {'<b>\"&': {memory: 1GiB}, B: {memory: 1GiB}}\n"
      "vms: {web: {owner: B, memory: 1GiB}}",
      {.changes = {"cluster witness none"}});
  EXPECT_EQ(as_page(answer).find("<b>\"&"), std::string::npos);
  EXPECT_NE(as_page(answer).find("&#60;b&#62;&#34;&#38; is lost"), std::string::npos);
  std::ostringstream out;
  write_json(answer, out);
  const boost::json::value of_b = cli::parse_json(out.str()).value_or(nullptr).at("cases").at(1);
  EXPECT_EQ(of_b.at("groups").at(0).at("owner_node"), "<b>\"&");
  EXPECT_EQ(of_b.at("verdict"), "fine");
  EXPECT_EQ(of_b.at("changed").at("verdict"), "no-quorum");
}

}  // namespace
}  // namespace failsim::whatif
