#include "cluster/fault/kind.h"

#include <algorithm>
#include <array>

#include "cluster/fault/describe.h"
#include "cluster/layout.h"
#include "cluster/migration/bandwidth.h"
#include "cluster/time.h"
#include "cluster/units.h"

namespace failsim::fault {
namespace {

constexpr std::int64_t kMinute = 60 * kSecond;
constexpr std::int64_t kMi = std::int64_t{1} << 20;
constexpr std::int64_t kTi = std::int64_t{1} << 40;

// ---- Who performs a fault in a cluster of processes
// ----------------------------------------------

constexpr Support kByNode{true, {}, true};
constexpr Support kByLauncher{true, {}, false, true};
constexpr Support kByBoth{true, {}, true, true};
constexpr Support kOrFiltered{true, {}, true, false, OnPackets::kFilter};
constexpr Support kOrQueued{true, {}, true, false, OnPackets::kQueue};
// Not link-duplicate: a netem that doubles packets tolerates no other netem beside it. What a
// stream has twice it throws away, and heartbeats the processes double as well.
constexpr Support kOrNetem{true, {}, true, false, OnPackets::kNetem};
constexpr Support no(std::string_view reason) {
  return Support{false, reason};
}

// ---- Parameters that several kinds share --------------------------------------------------------

constexpr std::array<std::string_view, 4> kClasses = {"all", "heartbeat", "control", "data"};
constexpr Parameter kTraffic{"class",
                             Unit::kChoice,
                             0,
                             3,
                             0,
                             kClasses,
                             "the traffic that is hit; data is that of migrations"};
constexpr std::array<std::string_view, 2> kEvidences = {"reported", "silent"};
constexpr Parameter kEvidence{"evidence",
                              Unit::kChoice,
                              0,
                              1,
                              0,
                              kEvidences,
                              "whether the launcher tells the cluster that it reaped the process"};

constexpr Parameter required(std::string_view name, Unit unit, std::int64_t minimum,
                             std::int64_t maximum, std::string_view help) {
  return Parameter{name, unit, minimum, maximum, std::nullopt, {}, help};
}
constexpr Parameter optional(std::string_view name, Unit unit, std::int64_t minimum,
                             std::int64_t maximum, std::int64_t fallback, std::string_view help) {
  return Parameter{name, unit, minimum, maximum, fallback, {}, help};
}

// The fault begins and ends again and again.
constexpr Parameter every(Duration shortest, Duration longest, Duration usual) {
  return optional("every", Unit::kDuration, shortest, longest, usual,
                  "how often it begins; it lasts half of that time");
}

constexpr std::span<const Parameter> kNone;
constexpr std::array kEnd = {kEvidence};
constexpr Parameter kOneNetwork =
    optional("network", Unit::kCount, 0, kLastNetwork, 0, "the only network that is cut; all if 0");
constexpr std::array kCut = {kTraffic, kOneNetwork};
constexpr std::array kOfClass = {kTraffic};
constexpr Parameter kAtLeast =
    required("min", Unit::kDuration, 0, kMinute, "how much longer it takes at least");
constexpr Parameter kAtMost = optional("max", Unit::kDuration, 0, kMinute, 0,
                                       "how much longer at most; the least if smaller");
constexpr std::array kSlow = {kAtLeast, kAtMost};
constexpr std::array kDelay = {kAtLeast, kAtMost, kTraffic};
constexpr std::array kShare = {
    required("share", Unit::kPerMille, 1, 1000, "how many of the messages"), kTraffic};
constexpr std::array kReorder = {
    required("share", Unit::kPerMille, 1, 1000, "how many of the heartbeats"),
    optional("window", Unit::kDuration, kMillisecond, kMinute, 500 * kMillisecond,
             "how much later they arrive at most")};
constexpr std::array kRate = {
    required("rate", Unit::kRate, std::int64_t{kLeastBandwidth}, kTi, "what passes in a second"),
    Parameter{"class", Unit::kChoice, 0, 3, 3, kClasses, "the traffic that is slowed"}};
constexpr std::array kFlap = {every(2 * kMillisecond, kMinute, kSecond), kTraffic, kOneNetwork};
constexpr std::array kCrashes = {every(20 * kMillisecond, 10 * kMinute, 2 * kSecond), kEvidence};
constexpr std::array kStutter = {every(20 * kMillisecond, 10 * kMinute, kSecond)};
constexpr std::array kSlowStop = {
    required("by", Unit::kDuration, kMillisecond, 10 * kMinute, "how much longer its end takes")};
constexpr Parameter kBy = required("by", Unit::kSignedDuration, -kMaximumDuration, kMaximumDuration,
                                   "how far the wall clock jumps");
constexpr std::array kJump = {kBy};
constexpr std::array kStrobe = {kBy, every(2 * kMillisecond, kMinute, kSecond)};
constexpr std::array<std::string_view, 2> kDirections = {"fast", "slow"};
constexpr std::array kDrift = {
    required("ppm", Unit::kCount, 1, 100'000, "how much faster, in millionths"),
    Parameter{"direction", Unit::kChoice, 0, 1, 0, kDirections,
              "whether the clock runs fast or slow"}};
constexpr std::array kLate = {
    required("by", Unit::kDuration, kMillisecond, kMinute, "how late timers fire")};
constexpr std::array kStall = {optional("stall", Unit::kDuration, kMillisecond, 10 * kMinute, 0,
                                        "how long it stands still; the whole lease if 0")};
constexpr std::array<std::string_view, 3> kDiskErrors = {"EIO", "ENOSPC", "EROFS"};
constexpr std::array kDiskError = {
    Parameter{"error", Unit::kChoice, 0, 2, 0, kDiskErrors, "what the writes fail with"},
    optional("after", Unit::kSize, 0, kTi, 0, "the bytes that still succeed")};
constexpr std::array<std::string_view, 2> kParts = {"log", "table"};
constexpr std::array kFlip = {
    Parameter{"part", Unit::kChoice, 0, 1, 0, kParts,
              "where: in what was written last, or in what has been settled into tables"},
    kEvidence};
constexpr std::array kRestore = {
    optional("age", Unit::kCount, 1, 8, 1,
             "which copy: the one made before so many starts of the node"),
    kEvidence};
constexpr std::array<std::string_view, 4> kSteps = {"prepare", "start", "save", "resume"};
constexpr std::array kRefusal = {
    Parameter{"step", Unit::kChoice, 0, 3, std::nullopt, kSteps, "the step that fails, once"}};
constexpr std::array kDirty = {
    required("rate", Unit::kRate, 0, kTi, "the new rate of distinct page writes")};
constexpr std::array kPressure = {
    required("bytes", Unit::kSize, kMi, kTi, "memory of the node that is taken away")};
constexpr std::array kTerms = {Parameter{
    "terms", Unit::kTerms, 0, 0, std::nullopt, {}, "what happens there, for example 1*kill"}};
constexpr std::array kScript = {
    optional("error", Unit::kCount, 0, UINT32_MAX, 0,
             "the code that the request is refused with; it is performed if 0"),
    optional("delay", Unit::kDuration, 0, kMinute, 0, "how long the answer is held back"),
    optional("skip", Unit::kCount, 0, 1'000'000, 0, "how many requests are spared first"),
    optional("count", Unit::kCount, 0, 1'000'000, 0, "how many are hit then; all if 0")};

// ---- The table ----------------------------------------------------------------------------------

constexpr std::string_view kStarted = "The process is started again.";
constexpr std::string_view kLinkWhole = "The link is whole again.";
constexpr std::string_view kLetGo = "What waits is delivered at once, in order.";
constexpr bool kLasts = true;
constexpr bool kStrikes = false;

constexpr std::array kKinds = {
    // process
    Kind{"kill", "process", Place::kNode, Effect::kKill, kEnd, kByLauncher, Costs::kProcess,
         kStrikes, kStarted,
         "kill -9 of the node process; what it had not handed to the disk is lost."},
    Kind{"power-off", "process", Place::kNode, Effect::kPowerOff, kEnd,
         no("a process cannot lose what the kernel has already taken"), Costs::kProcess, kStrikes,
         kStarted,
         "The machine loses its power: the process dies and what was not synced is lost."},
    Kind{"crash-loop", "process", Place::kNode, Effect::kKill, kCrashes, kByLauncher, Costs::kVote,
         kLasts, kStarted, "The node process is killed and started, again and again."},
    Kind{"terminate", "process", Place::kNode, Effect::kTerminate, kNone, kByLauncher,
         Costs::kProcess, kStrikes, kStarted,
         "SIGTERM: the node stops its guests and says farewell."},
    Kind{"freeze", "process", Place::kNode, Effect::kFreeze, kNone, kByLauncher, Costs::kVote,
         kLasts, "The process continues.",
         "SIGSTOP: the node does nothing at all, its connections stay open."},
    Kind{"stutter", "process", Place::kNode, Effect::kFreeze, kStutter, kByLauncher, Costs::kVote,
         kLasts, "The process continues.",
         "The node stops and goes on, again and again, as a virtual machine does on a host that is "
         "overloaded or takes snapshots of it."},
    Kind{"grey", "process", Place::kNode, Effect::kGrey, kNone,
         no("the heartbeats of a process leave from the loop that hangs"), Costs::kVote, kLasts,
         "The loop goes on.",
         "Grey failure: heartbeats go on while the node's other messages wait, its disk stands "
         "still and its clients get no answer."},
    Kind{"slow-stop", "process", Place::kNode, Effect::kStopSlowly, kSlowStop, kByNode,
         Costs::kNothing, kLasts, "It ends in time again.",
         "A node that is asked to stop takes its time: its guests are stopped and its farewell is "
         "said, and its process is still there."},
    Kind{"no-descriptors", "process", Place::kNode, Effect::kOpenNothing, kNone, kByLauncher,
         Costs::kNothing, kLasts,
         "It opens files and connections again; it is started if it has ended.",
         "The node has no file descriptor left: no client and no migration can connect to it or "
         "from it. Of processes what is open stays open; in the virtual world the connections of "
         "migrations break."},
    Kind{"version-skew", "process", Place::kNode, Effect::kOtherVersion, kNone, kByNode,
         Costs::kVote, kLasts, "It speaks as the others do.",
         "The node speaks another version of the protocol than the others, as after an upgrade "
         "that was only half done: both sides refuse what they hear, and say so."},
    // network
    Kind{"link-cut", "network", Place::kLink, Effect::kCut, kCut, kOrFiltered, Costs::kNothing,
         kLasts, kLinkWhole,
         "Nothing passes this direction of the link; connections over it break."},
    Kind{"link-flap", "network", Place::kLink, Effect::kCut, kFlap,
         no("a node process cuts a link from one time to another, and knows no timetable"),
         Costs::kNothing, kLasts, kLinkWhole,
         "The link is cut and whole again, in turn, as with a loose plug."},
    Kind{"isolate", "network", Place::kNode, Effect::kCut, kCut, kOrFiltered, Costs::kVote, kLasts,
         kLinkWhole,
         "The nodes are cut off from all others, both ways; among themselves they talk."},
    Kind{"link-hold", "network", Place::kLink, Effect::kHold, kOfClass, kByNode, Costs::kNothing,
         kLasts, kLetGo, "What is sent waits on the way, and no connection breaks."},
    Kind{"link-delay", "network", Place::kLink, Effect::kDelay, kDelay, kOrNetem, Costs::kNothing,
         kLasts, kLetGo, "Every message takes longer, by a time drawn uniformly."},
    Kind{"link-loss", "network", Place::kLink, Effect::kLoss, kShare, kOrFiltered, Costs::kNothing,
         kLasts, kLinkWhole,
         "Heartbeats are lost; a stream loses nothing, but is late by a retransmission."},
    Kind{"link-duplicate", "network", Place::kLink, Effect::kDuplicate, kShare, kByNode,
         Costs::kNothing, kLasts, kLinkWhole, "Heartbeats arrive twice; streams are not affected."},
    Kind{"link-reorder", "network", Place::kLink, Effect::kReorder, kReorder, kOrNetem,
         Costs::kNothing, kLasts, kLetGo, "Heartbeats are overtaken by later ones."},
    Kind{"link-corrupt", "network", Place::kLink, Effect::kCorrupt, kShare, kOrNetem,
         Costs::kNothing, kLasts, kLinkWhole,
         "A bit of the message is flipped; the checksum has to catch it."},
    Kind{"link-rate", "network", Place::kLink, Effect::kRate, kRate, kOrQueued, Costs::kNothing,
         kLasts, kLetGo,
         "No more than so many bytes a second of a class pass, over all connections together."},
    Kind{"link-reset", "network", Place::kLink, Effect::kReset, kOfClass, kByNode, Costs::kNothing,
         kStrikes, kNothingToUndo, "Connections over this link are reset, once."},
    Kind{"api-cut", "network", Place::kNode, Effect::kCutClients, kNone,
         no("the interface that is cut is the one through which the fault would be healed"),
         Costs::kNothing, kLasts, "Clients reach the node again.",
         "No client reaches the interface of the node; what it has taken it goes on with."},
    // clock
    Kind{"clock-jump", "clock", Place::kNode, Effect::kJumpClock, kJump,
         no("a node process reads the wall clock only when it starts, so it cannot notice"),
         Costs::kNothing, kLasts, "The wall clock jumps back to the true time.",
         "The wall clock of the node jumps; a process reads it once, at its start, to date what it "
         "does, and leases must not notice."},
    Kind{"clock-strobe", "clock", Place::kNode, Effect::kJumpClock, kStrobe,
         no("a node process reads the wall clock only when it starts, so it cannot notice"),
         Costs::kNothing, kLasts, "The wall clock shows the true time again.",
         "The wall clock of the node jumps there and back, again and again."},
    Kind{"clock-drift", "clock", Place::kNode, Effect::kDriftClock, kDrift, kByNode,
         Costs::kNothing, kLasts, "The clock runs at its true rate again; what it gained stays.",
         "The monotone clock of the node runs too fast or too slow; where two nodes are further "
         "apart than leases allow, 1000 ppm, an assumption is broken, and reported as such."},
    Kind{"timer-late", "clock", Place::kNode, Effect::kDelayTimers, kLate, kByNode, Costs::kNothing,
         kLasts, "Timers fire in time again.",
         "Timers of the node fire late, as on a host that is starved."},
    // disk
    Kind{"disk-stall", "disk", Place::kNode, Effect::kStall, kStall, kByNode, Costs::kVote, kLasts,
         "Writes go on.", "The disk of the node writes nothing for a while."},
    Kind{"disk-slow", "disk", Place::kNode, Effect::kSlowSyncs, kSlow, kByNode, Costs::kNothing,
         kLasts, "Syncs take their usual time again.",
         "Every sync of the node's disk takes longer."},
    Kind{"disk-fail", "disk", Place::kNode, Effect::kFailWrites, kDiskError, kByBoth, Costs::kVote,
         kLasts, "The disk accepts writes again, and the process is started again if it ended.",
         "Writes to the node's disk fail: its part ends, and the process after its lease."},
    Kind{"disk-lie", "disk", Place::kNode, Effect::kLieAboutSyncs, kNone,
         no("what a process has written the kernel keeps, synced or not, when the process dies"),
         Costs::kVote, kLasts,
         "Syncs are true again; of a node that was found out the store with all it had "
         "acknowledged comes back, and it is started.",
         "The disk says that it has synced what it has not: when the machine loses its power, some "
         "of what was acknowledged last is gone. Who has heard more of the node than its store "
         "holds must not listen to it, and it stops."},
    Kind{"disk-replace", "disk", Place::kNode, Effect::kReplaceStore, kEnd,
         no("the launcher formats the store of a node once, when the cluster is created"),
         Costs::kVote, kLasts, "The old disk comes back; the process is started again.",
         "The machine loses its power and the node's disk is replaced by an empty one, formatted "
         "with another store id: what starts on it has no vote."},
    Kind{"disk-tear", "disk", Place::kNode, Effect::kTearStore, kEnd, kByLauncher, Costs::kProcess,
         kStrikes, kStarted,
         "The process dies in the middle of a write: behind the last whole record the disk holds a "
         "part of the next one. It is cut off when the store is opened, and nothing else is lost."},
    Kind{"disk-flip", "disk", Place::kNode, Effect::kFlipBit, kFlip, kByLauncher, Costs::kProcess,
         kLasts, "The bit is flipped back, and the process is started if it does not run.",
         "The process dies and a bit flips in its store: it is started, and must refuse the store "
         "with a sentence; it neither votes nor serves."},
    Kind{"disk-restore", "disk", Place::kNode, Effect::kRestoreStore, kRestore,
         no("nobody keeps copies of a node's directory"), Costs::kVote, kLasts,
         "The newest store comes back; the process is started again.",
         "The machine loses its power, and its store is an older copy of itself: what starts on it "
         "does not know what it has promised. The others must not listen to it, and it stops."},
    Kind{"disk-swap", "disk", Place::kNode, Effect::kSwapStores, kEnd, kByLauncher, Costs::kProcess,
         kLasts, "Each node has its own store again; the processes are started.",
         "The processes die and each finds the store of the next one in its place: they must "
         "refuse to start, lest a node speaks under the name of another."},
    // the shared volume
    Kind{"volume-stall", "volume", Place::kVolume, Effect::kStall, kStall, kByLauncher,
         Costs::kNothing, kLasts, "The volume answers again.",
         "The shared volume answers nothing for a while."},
    Kind{"volume-slow", "volume", Place::kVolume, Effect::kDelay, kSlow, kByNode, Costs::kNothing,
         kLasts, "The volume takes its usual time again.",
         "Every request to the shared volume takes longer."},
    Kind{"volume-restart", "volume", Place::kVolume, Effect::kKill, kNone, kByLauncher,
         Costs::kNothing, kStrikes, kNothingToUndo,
         "The process of the shared volume is killed and started again."},
    Kind{"volume-fail", "volume", Place::kVolume, Effect::kFailWrites, kNone, kByNode,
         Costs::kNothing, kLasts, "The volume accepts writes again.",
         "The shared volume refuses every write."},
    // guests
    Kind{"guest-fail", "guest", Place::kNode, Effect::kFailStep, kRefusal, kByNode, Costs::kNothing,
         kLasts, "The step succeeds again.",
         "The next such step of a guest on the node fails, with a reason of the host."},
    Kind{"guest-crash", "guest", Place::kGuest, Effect::kCrashGuest, kNone, kByNode,
         Costs::kNothing, kStrikes, kNothingToUndo,
         "The guest stops by itself, as after a stop error."},
    Kind{"guest-dirty", "guest", Place::kGuest, Effect::kDirtyRate, kDirty, kByNode,
         Costs::kNothing, kLasts, "The guest writes at its configured rate again.",
         "The guest dirties its memory at another rate."},
    Kind{"forget-page", "guest", Place::kNode, Effect::kForgetPage, kNone, kByNode, Costs::kNothing,
         kLasts, "The next migration loses nothing.",
         "The sender of the next migration from the node loses one dirty page: the check of the "
         "pages has to notice."},
    Kind{"memory-pressure", "guest", Place::kNode, Effect::kTakeMemory, kPressure, kByNode,
         Costs::kNothing, kLasts, "The memory is free again.",
         "Memory of the node is taken by somebody else."},
    // named points
    Kind{"failpoint", "point", Place::kPoint, Effect::kArm, kTerms, kByLauncher, Costs::kNothing,
         kLasts, "The point is disarmed.",
         "What the terms say happens when a migration passes the named point."},
    Kind{"answer", "point", Place::kPoint, Effect::kArm, kScript, kByLauncher, Costs::kNothing,
         kLasts, "Requests are answered as usual; an answer that is held back keeps its time.",
         "Requests for an operation of the HTTP interface are refused, or answered late.",
         no("its clients ask the members themselves, without an HTTP interface")},
};

}  // namespace

std::span<const Kind> kinds() {
  return kKinds;
}

const Kind* find_kind(std::string_view name) {
  const auto found = std::find_if(kKinds.begin(), kKinds.end(),
                                  [name](const Kind& kind) { return kind.name == name; });
  return found == kKinds.end() ? nullptr : &*found;
}

const Parameter* find_parameter(const Kind& kind, std::string_view name) {
  const auto found =
      std::find_if(kind.parameters.begin(), kind.parameters.end(),
                   [name](const Parameter& parameter) { return parameter.name == name; });
  return found == kind.parameters.end() ? nullptr : &*found;
}

}  // namespace failsim::fault
