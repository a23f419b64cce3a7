#include "tools/analysis/matrix/disturbance.h"

#include <algorithm>
#include <array>
#include <utility>

#include <boost/algorithm/string/replace.hpp>

namespace failsim::matrix {
namespace {

// These outlast an election and the lease of 3 s that a new leader waits for, so whoever is left
// can decide.
const std::string kDead = " for=6s";
const std::string kCut = " for=6s";
// No lease depends on these faults.
const std::string kShort = " for=3s";
// This and the election that follows it end before a lease expires.
const std::string kBrief = " for=1500ms";
// Longer than the limit of Move: what waits for it is given up.
const std::string kLong = " for=12s";

struct Side {
  std::string name;
  std::string node;  // in orders
  Loss loss;
  Loss brief_loss;
};
const std::array<Side, 3> kSides = {{{"source", "SOURCE", Loss::kSource, Loss::kSourceBriefly},
                                     {"target", "TARGET", Loss::kTarget, Loss::kTargetBriefly},
                                     {"leader", "LEADER", Loss::kLeader, Loss::kLeader}}};

class Table {
 public:
  Table() {
    add_requests();
    add_processes();
    add_links();
    add_resources();
    add_terms();
  }
  const std::vector<Disturbance>& rows() const { return rows_; }

 private:
  void add_requests() {
    for (const auto& [what, ask] :
         {std::pair("cancel", Ask::kCancel), std::pair("job terminate", Ask::kTerminate),
          std::pair("job kill", Ask::kKill), std::pair("job suspend, start", Ask::kSuspend)}) {
      rows_.push_back({what, Loss::kNothing, ask});
    }
    rows_.push_back(
        {"cancel, leader killed", Loss::kLeader, Ask::kCancel, {"kill LEADER" + kDead}});
    rows_.push_back({"cancel, nobody to order it",
                     Loss::kControl,
                     Ask::kCancel,
                     {"link-cut all<->all class=control" + kBrief}});
  }
  void add_processes() {
    for (const Side& side : kSides) {
      add("kill " + side.name, side.loss, "kill " + side.node + kDead);
      add("kill " + side.name + " unseen", side.loss,
          "kill " + side.node + " evidence=silent" + kDead);
      add("power-off " + side.name, side.loss, "power-off " + side.node + kDead);
      // Below the detection time of 750 ms, below the lease of 3 s, and above both.
      add("stop " + side.name + " 500ms", Loss::kMoment, "freeze " + side.node + " for=500ms");
      add("stop " + side.name + " 1s", side.brief_loss, "freeze " + side.node + " for=1s");
      for (const std::string time : {"4s", "10s", "60s"}) {
        add("stop " + side.name + " " + time, side.loss, "freeze " + side.node + " for=" + time);
      }
      add("isolate " + side.name, side.loss, "isolate " + side.node + kCut);
    }
  }
  void add_links() {
    const std::pair<std::string, std::string> ways[] = {{"to target", "SOURCE->TARGET"},
                                                        {"to source", "TARGET->SOURCE"},
                                                        {"both ways", "SOURCE<->TARGET"}};
    for (const auto& [way, links] : ways) {
      const bool is_back = way == "to source";
      add("cut data " + way, is_back ? Loss::kDataLinkBack : Loss::kDataLink,
          "link-cut " + links + " class=data" + kShort);
      add("cut all " + way, is_back ? Loss::kSidesLinkBack : Loss::kSidesLink,
          "link-cut " + links + kCut);
      add("cut control " + way, Loss::kControlLink, "link-cut " + links + " class=control" + kLong);
    }
    add_links_of("source", "SOURCE", Loss::kSourceLeader);
    add_links_of("target", "TARGET", Loss::kTargetLeader);
    add_isolation_of_all("no quorum", Loss::kQuorum, kCut);
    add_isolation_of_all("no quorum briefly", Loss::kQuorumBriefly, kBrief);
  }
  void add_resources() {
    add("no memory", Loss::kMemory, "memory-pressure TARGET bytes=1TiB" + kShort);
    add("volume refuses", Loss::kVolume, "volume-fail" + kLong);
    add("volume stalls", Loss::kVolume, "volume-stall" + kLong);
    add("volume dies", Loss::kVolume, "volume-restart");
    add("volume cut from source", Loss::kVolume, "link-cut SOURCE<->volume" + kLong);
    add("volume cut from target", Loss::kVolume, "link-cut TARGET<->volume" + kLong);
    const std::string full = " error=ENOSPC" + kCut;
    add("disk full at source", Loss::kSourceDisk, "disk-fail SOURCE" + full);
    add("disk full at target", Loss::kTargetDisk, "disk-fail TARGET" + full);
    add("disk full at leader", Loss::kLeader, "disk-fail LEADER" + full);
  }
  void add_terms() {
    add_term("loop hangs here", Loss::kPasser, "1*delay(4s)");
    add_term("message lost here", Loss::kNothing, "1*return(DROP)");
    add_term("disk full here", Loss::kPasserDisk, "1*return(ENOSPC)");
    add_term("no memory here", Loss::kMemory, "1*return(NO_MEMORY)");
  }

  void add(std::string name, Loss loss, std::string order) {
    rows_.push_back({std::move(name), loss, Ask::kNothing, {std::move(order)}});
  }
  void add_term(std::string name, Loss loss, std::string term) {
    rows_.push_back({std::move(name), loss, Ask::kNothing, {}, std::move(term)});
  }
  void add_isolation_of_all(std::string name, Loss loss, const std::string& time) {
    rows_.push_back({std::move(name),
                     loss,
                     Ask::kNothing,
                     {"isolate SOURCE" + time, "isolate TARGET" + time, "isolate THIRD" + time}});
  }
  void add_links_of(const std::string& side, const std::string& node, Loss loss) {
    add("cut leader to " + side, loss, "link-cut LEADER->" + node + kCut);
    add("cut " + side + " to leader", loss, "link-cut " + node + "->LEADER" + kCut);
    add("cut leader and " + side, loss, "link-cut LEADER<->" + node + kCut);
  }

  std::vector<Disturbance> rows_ = {{.name = "nothing"}};
};

}  // namespace

std::string_view name(Loss loss) {
  constexpr std::array<std::string_view, kLosses> kNames = {
      "nothing is lost",
      "a node freezes for less than the detection time",
      "the source freezes for less than its lease",
      "the target freezes for less than its lease",
      "the source is lost",
      "the target is lost",
      "the leader is lost",
      "the data link is lost",
      "the data link from target to source is lost",
      "the control link between source and target is lost",
      "the link between source and target is lost",
      "the link from target to source is lost",
      "the link between leader and source is lost",
      "the link between leader and target is lost",
      "the source's disk fails",
      "the target's disk fails",
      "the target runs out of memory",
      "the Cluster Shared Volume is lost",
      "quorum is lost",
      "quorum is lost for less than a lease",
      "every control link is lost",
      "the node at the point hangs for 4 s",
      "the disk of the node at the point fails"};
  return kNames[static_cast<std::size_t>(loss)];
}

const std::vector<Disturbance>& disturbances() {
  static const Table table;
  return table.rows();
}

const Disturbance* find_disturbance(std::string_view name) {
  const auto found = std::ranges::find(disturbances(), name, &Disturbance::name);
  return found == disturbances().end() ? nullptr : &*found;
}

std::string order_for(const std::string& order, const Sides& sides) {
  std::string text = order;
  boost::replace_all(text, "SOURCE", node_name(sides.source));
  boost::replace_all(text, "TARGET", node_name(sides.target));
  boost::replace_all(text, "LEADER", node_name(sides.leader));
  boost::replace_all(text, "THIRD", node_name(sides.third));
  return text;
}

}  // namespace failsim::matrix
