#include "cluster/fault/kind.h"

#include <algorithm>
#include <array>
#include <iterator>

#include "cluster/base/layout.h"
#include "cluster/base/time.h"
#include "cluster/base/units.h"
#include "cluster/fault/describe.h"
#include "cluster/migration/bandwidth.h"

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

constexpr Parameter required(std::string_view name, Unit unit, std::int64_t minimum,
                             std::int64_t maximum, std::string_view help) {
  return Parameter{name, unit, minimum, maximum, std::nullopt, {}, help};
}
constexpr Parameter optional(std::string_view name, Unit unit, std::int64_t minimum,
                             std::int64_t maximum, std::int64_t fallback, std::string_view help) {
  return Parameter{name, unit, minimum, maximum, fallback, {}, help};
}
constexpr Parameter choice(std::string_view name, std::span<const std::string_view> words,
                           std::string_view help, std::optional<std::int64_t> fallback = 0) {
  return Parameter{name, Unit::kChoice, 0, std::ssize(words) - 1, fallback, words, help};
}

// The fault begins and ends again and again.
constexpr Parameter every(Duration shortest, Duration longest, Duration usual) {
  return optional(
      "every", Unit::kDuration, shortest, longest, usual,
      "the time between repetitions of the fault. The fault is active for half of that time");
}

constexpr std::array<std::string_view, 4> kClasses = {"all", "heartbeat", "control", "data"};
constexpr Parameter kTraffic =
    choice("class", kClasses,
           "the class of traffic that is affected, where `data` means migration traffic");
constexpr std::array<std::string_view, 2> kEvidences = {"reported", "silent"};
constexpr Parameter kEvidence =
    choice("evidence", kEvidences,
           "whether the supervisor reports the death of the process to the other nodes");

constexpr std::span<const Parameter> kNone;
constexpr std::array kEnd = {kEvidence};
constexpr Parameter kOneNetwork = optional("network", Unit::kCount, 0, kLastNetwork, 0,
                                           "the network to cut, or 0 for all networks");
constexpr std::array kCut = {kTraffic, kOneNetwork};
constexpr Parameter kOnNetwork =
    optional("network", Unit::kCount, 0, kLastNetwork, 0,
             "the network whose traffic is affected, or 0 for all networks");
constexpr std::array kOfClass = {kTraffic};
constexpr Parameter kAtLeast =
    required("min", Unit::kDuration, 0, kMinute, "the minimum added delay");
constexpr Parameter kAtMost =
    optional("max", Unit::kDuration, 0, kMinute, 0,
             "the maximum added delay (a value below `min` is treated as `min`)");
constexpr std::array kSlow = {kAtLeast, kAtMost};
constexpr std::array kDelay = {kAtLeast, kAtMost, kTraffic, kOnNetwork};
constexpr std::array kShare = {
    required("share", Unit::kPerMille, 1, 1000, "the percentage of messages that are affected"),
    kTraffic};
constexpr std::array kReorder = {
    required("share", Unit::kPerMille, 1, 1000, "the percentage of heartbeats that are affected"),
    optional("window", Unit::kDuration, kMillisecond, kMinute, 500 * kMillisecond,
             "the maximum delay of a reordered heartbeat")};
constexpr std::array kRate = {
    required("rate", Unit::kRate, std::int64_t{kLeastBandwidth}, kTi, "the bandwidth limit"),
    kTraffic, kOnNetwork};
constexpr std::array kFlap = {every(2 * kMillisecond, kMinute, kSecond), kTraffic, kOneNetwork};
constexpr std::array kCrashes = {every(20 * kMillisecond, 10 * kMinute, 2 * kSecond), kEvidence};
constexpr std::array kStutter = {every(20 * kMillisecond, 10 * kMinute, kSecond)};
constexpr std::array kSlowStop = {required("by", Unit::kDuration, kMillisecond, 10 * kMinute,
                                           "how much longer the process takes to exit")};
constexpr std::array kSlowBoot = {
    required("by", Unit::kDuration, kMillisecond, kHour * 24, "how much longer a boot takes")};
constexpr Parameter kBy = required("by", Unit::kSignedDuration, -kMaximumDuration, kMaximumDuration,
                                   "how far the wall clock jumps");
constexpr std::array kJump = {kBy};
constexpr std::array kStrobe = {kBy, every(2 * kMillisecond, kMinute, kSecond)};
constexpr std::array<std::string_view, 2> kDirections = {"fast", "slow"};
constexpr std::array kDrift = {
    required("ppm", Unit::kCount, 1, 100'000, "the drift in parts per million"),
    choice("direction", kDirections, "the direction of the drift")};
constexpr std::array kLate = {
    required("by", Unit::kDuration, kMillisecond, kMinute, "how late timers fire")};
constexpr std::array kStall = {
    optional("stall", Unit::kDuration, kMillisecond, 10 * kMinute, 0,
             "the length of the stall, or 0 for the whole duration of the fault")};
constexpr std::array<std::string_view, 3> kDiskErrors = {"EIO", "ENOSPC", "EROFS"};
constexpr std::array kDiskError = {
    choice("error", kDiskErrors, "the error that writes return"),
    optional("after", Unit::kSize, 0, kTi, 0,
             "the number of bytes that are written before the failures start")};
constexpr std::array<std::string_view, 2> kParts = {"log", "table"};
constexpr std::array kFlip = {
    choice("part", kParts,
           "the part of the database to corrupt, either its write-ahead log or a table file"),
    kEvidence};
constexpr std::array kRestore = {optional("age", Unit::kCount, 1, 8, 1,
                                          "which earlier copy of the database to restore, given as "
                                          "the number of node starts to go back"),
                                 kEvidence};
constexpr std::array<std::string_view, 4> kSteps = {"prepare", "start", "save", "resume"};
constexpr std::array kRefusal = {
    choice("step", kSteps, "the guest operation that fails once", std::nullopt)};
constexpr std::array kDirty = {required("rate", Unit::kRate, 0, kTi, "the new dirty rate")};
constexpr std::array kSync = {optional("sync", Unit::kCount, 1, 1'000'000'000, 1,
                                       "which sync it is, counted from the injection")};
constexpr std::array kPressure = {
    required("bytes", Unit::kSize, kMi, kTi, "the amount of memory to take from the node")};
constexpr std::array kTerms = {required(
    "terms", Unit::kTerms, 0, 0,
    "the action to perform when a migration reaches the named point, for example `1*kill`")};
constexpr std::array kScript = {
    optional("error", Unit::kCount, 0, UINT32_MAX, 0,
             "the error code to return. With the value 0, the request is performed normally"),
    optional("delay", Unit::kDuration, 0, kMinute, 0, "how long the response is delayed"),
    optional("skip", Unit::kCount, 0, 1'000'000, 0,
             "the number of requests that are handled normally before the fault takes effect"),
    optional("count", Unit::kCount, 0, 1'000'000, 0,
             "the number of requests to affect, or 0 for all")};

// ---- The table ----------------------------------------------------------------------------------

constexpr std::string_view kStarted = "The process is restarted.";
constexpr std::string_view kLinkWhole = "The link works normally again.";
constexpr std::string_view kLetGo = "Delayed messages are delivered immediately, in order.";
constexpr bool kLasts = true;
constexpr bool kStrikes = false;

constexpr std::array kKinds = {
    // process
    Kind{"kill", "process", Place::kNode, Effect::kKill, kEnd, kByLauncher, Costs::kProcess,
         kStrikes, kStarted,
         "Kills the node process with SIGKILL. Data that the process had not yet passed to the "
         "kernel is lost."},
    Kind{"power-off", "process", Place::kNode, Effect::kPowerOff, kEnd, kByLauncher,
         Costs::kProcess, kStrikes, kStarted,
         "Cuts the machine's power. The process dies, and unsynced writes are lost."},
    Kind{"crash-loop", "process", Place::kNode, Effect::kKill, kCrashes, kByLauncher, Costs::kVote,
         kLasts, kStarted, "Kills and restarts the node process repeatedly."},
    Kind{"terminate", "process", Place::kNode, Effect::kTerminate, kNone, kByLauncher,
         Costs::kProcess, kStrikes, kStarted,
         "Sends SIGTERM. The node stops its guests and notifies the other nodes that it is "
         "leaving. The node is not drained, so its VMs restart on other nodes."},
    Kind{"freeze", "process", Place::kNode, Effect::kFreeze, kNone, kByLauncher, Costs::kVote,
         kLasts, "The process resumes.",
         "Sends SIGSTOP. The node does nothing, but its connections stay open."},
    Kind{"stutter", "process", Place::kNode, Effect::kFreeze, kStutter, kByLauncher, Costs::kVote,
         kLasts, "The process resumes.",
         "Freezes and resumes the node repeatedly, as if the node were a virtual machine on an "
         "overloaded host."},
    Kind{"grey", "process", Place::kNode, Effect::kGrey, kNone, kByNode, Costs::kVote, kLasts,
         "The event loop resumes.",
         "Causes a grey failure. The node keeps sending heartbeats, but its other messages are "
         "held back. The node's disk stalls, and its clients get no response."},
    Kind{"slow-stop", "process", Place::kNode, Effect::kStopSlowly, kSlowStop, kByNode,
         Costs::kNothing, kLasts, "The node exits without delay again.",
         "Delays the exit of a node that is asked to stop. The node stops its guests and announces "
         "that it is leaving, but its process lingers."},
    Kind{"no-descriptors", "process", Place::kNode, Effect::kOpenNothing, kNone, kByLauncher,
         Costs::kNothing, kLasts,
         "The node can open files and connections again, and is restarted if it has exited.",
         "Exhausts the node's file descriptors. The node cannot open or accept connections for "
         "clients or migrations. On real processes, existing connections stay open. In simulation, "
         "existing migration connections break."},
    Kind{"version-skew", "process", Place::kNode, Effect::kOtherVersion, kNone, kByNode,
         Costs::kVote, kLasts, "The node uses the common protocol version again.",
         "Makes the node use a different protocol version, as after an incomplete upgrade. The "
         "node and its peers reject each other's messages and report the mismatch."},
    Kind{"reboot-slow", "process", Place::kNode, Effect::kBootSlowly, kSlowBoot, kByLauncher,
         Costs::kNothing, kLasts, "Later restarts take their usual time.",
         "Lengthens each restart or boot that begins while the fault is active, as the "
         "installation of updates does."},
    Kind{"reboot-hang", "process", Place::kNode, Effect::kHangBoot, kNone, kByLauncher,
         Costs::kNothing, kLasts, "The boot continues.",
         "Keeps a computer that restarts or boots from returning. It does not answer ping."},
    Kind{"shutdown-hang", "process", Place::kNode, Effect::kHangShutdown, kNone, kByLauncher,
         Costs::kNothing, kLasts, "The shutdown continues.",
         "Makes a shutdown hang after the Cluster service has stopped. The node is Down, and the "
         "computer still answers."},
    Kind{"service-crash", "process", Place::kNode, Effect::kCrashService, kEnd, kByLauncher,
         Costs::kVote, kStrikes, "The Cluster service is started again.",
         "Crashes the Cluster service, which ends the node's clustered VMs. The computer and its "
         "unclustered VMs keep running."},
    Kind{"service-no-start", "process", Place::kNode, Effect::kBlockService, kNone, kByLauncher,
         Costs::kNothing, kLasts, "A service that should have started by itself starts.",
         "Keeps the Cluster service from starting. After a restart, the computer answers, but its "
         "node stays Down."},
    // network
    Kind{"link-cut", "network", Place::kLink, Effect::kCut, kCut, kOrFiltered, Costs::kNothing,
         kLasts, kLinkWhole,
         "Drops all traffic in the given direction of the link. Connections over the link break."},
    Kind{"link-flap", "network", Place::kLink, Effect::kCut, kFlap, kOrFiltered, Costs::kNothing,
         kLasts, kLinkWhole, "Cuts and restores the link repeatedly, like a loose cable."},
    Kind{"isolate", "network", Place::kNode, Effect::kCut, kCut, kOrFiltered, Costs::kVote, kLasts,
         kLinkWhole,
         "Cuts the nodes off from all other nodes in both directions. The isolated nodes can still "
         "reach each other."},
    Kind{"link-hold", "network", Place::kLink, Effect::kHold, kOfClass, kByNode, Costs::kNothing,
         kLasts, kLetGo, "Holds all messages in transit without breaking any connection."},
    Kind{"link-delay", "network", Place::kLink, Effect::kDelay, kDelay, kOrNetem, Costs::kNothing,
         kLasts, kLetGo, "Delays every message by a uniformly distributed random time."},
    Kind{"link-loss", "network", Place::kLink, Effect::kLoss, kShare, kOrFiltered, Costs::kNothing,
         kLasts, kLinkWhole,
         "Drops heartbeats and the packets of guest programs. A TCP stream loses no data, but is "
         "delayed by retransmission."},
    Kind{"link-duplicate", "network", Place::kLink, Effect::kDuplicate, kShare, kByNode,
         Costs::kNothing, kLasts, kLinkWhole,
         "Delivers heartbeats and the packets of guest programs twice. TCP streams are not affected."},
    Kind{"link-reorder", "network", Place::kLink, Effect::kReorder, kReorder, kOrNetem,
         Costs::kNothing, kLasts, kLetGo, "Delivers heartbeats and the packets of guest programs out of order."},
    Kind{"link-corrupt", "network", Place::kLink, Effect::kCorrupt, kShare, kOrNetem,
         Costs::kNothing, kLasts, kLinkWhole,
         "Flips one bit in a message. The checksum of the message must detect the flipped bit."},
    Kind{"link-rate", "network", Place::kLink, Effect::kRate, kRate, kOrQueued, Costs::kNothing,
         kLasts, kLetGo,
         "Limits the bandwidth on the link, for each class of traffic and for each guest program."},
    Kind{"link-reset", "network", Place::kLink, Effect::kReset, kOfClass, kByNode, Costs::kNothing,
         kStrikes, kNothingToUndo, "Resets the nodes' connections over the link once."},
    Kind{"api-cut", "network", Place::kNode, Effect::kCutClients, kNone, kByNode,
         Costs::kNothing, kLasts, "Clients can reach the node again.",
         "Makes the node's API unreachable for clients. The node still processes the requests that "
         "it has accepted."},
    // clock
    Kind{"clock-jump", "clock", Place::kNode, Effect::kJumpClock, kJump,
         no("a real node reads the wall clock only at startup, so it would not notice"),
         Costs::kNothing, kLasts, "The wall clock returns to the correct time.",
         "Steps the node's wall clock. A node reads the wall clock only at startup, and uses the "
         "value only for timestamps. Leases must not be affected."},
    Kind{"clock-strobe", "clock", Place::kNode, Effect::kJumpClock, kStrobe,
         no("a real node reads the wall clock only at startup, so it would not notice"),
         Costs::kNothing, kLasts, "The wall clock returns to the correct time.",
         "Steps the node's wall clock back and forth repeatedly."},
    Kind{"clock-drift", "clock", Place::kNode, Effect::kDriftClock, kDrift, kByNode,
         Costs::kNothing, kLasts,
         "The clock runs at the correct rate again, but keeps the accumulated offset.",
         "Makes the node's monotonic clock run fast or slow. Leases tolerate a clock rate "
         "difference of 1000 ppm between two nodes. If the clock rates differ by more than 1000 "
         "ppm, failsim reports that the cluster's assumption about clocks was violated."},
    Kind{"timer-late", "clock", Place::kNode, Effect::kDelayTimers, kLate, kByNode, Costs::kNothing,
         kLasts, "Timers fire on time again.",
         "Makes the node's timers fire late, as on a CPU-starved host."},
    // disk
    Kind{"disk-stall", "disk", Place::kNode, Effect::kStall, kStall, kByNode, Costs::kVote, kLasts,
         "Writes resume.", "Stalls all writes to the node's disk."},
    Kind{"disk-slow", "disk", Place::kNode, Effect::kSlowSyncs, kSlow, kByNode, Costs::kNothing,
         kLasts, "Syncs take their usual time again.", "Slows down every sync of the node's disk."},
    Kind{"disk-fail", "disk", Place::kNode, Effect::kFailWrites, kDiskError, kByBoth, Costs::kVote,
         kLasts, "The disk accepts writes again, and the process is restarted if it has exited.",
         "Makes writes to the node's disk fail. The node stops taking part in the cluster, and its "
         "process exits when its lease expires."},
    Kind{"disk-lie", "disk", Place::kNode, Effect::kLieAboutSyncs, kNone, kByLauncher, Costs::kVote,
         kLasts,
         "Syncs are durable again. If other nodes detected that the node lost writes, failsim "
         "restores the lost writes and restarts the node.",
         "Makes the disk acknowledge syncs without performing them, so that a power failure loses "
         "recently acknowledged writes. Other nodes that detect the lost writes must ignore the "
         "faulty node. The faulty node then stops."},
    Kind{"disk-replace", "disk", Place::kNode, Effect::kReplaceStore, kEnd, kByLauncher,
         Costs::kVote, kLasts, "The original disk is put back, and the process is restarted.",
         "Cuts the machine's power and replaces the machine's disk with an empty disk. The new "
         "disk has a different database ID. A node that starts from the empty disk has no vote."},
    Kind{"disk-tear", "disk", Place::kNode, Effect::kTearStore, kEnd, kByLauncher, Costs::kProcess,
         kStrikes, kStarted,
         "Kills the process in the middle of a write, leaving a partial record after the last "
         "complete one. When the database is next opened, the partial record is discarded, and no "
         "other data is lost."},
    Kind{"disk-flip", "disk", Place::kNode, Effect::kFlipBit, kFlip, kByLauncher, Costs::kProcess,
         kLasts, "The bit is flipped back, and the process is started if it is not running.",
         "Kills the process, flips a bit in its database, and restarts the process. The node must "
         "reject the corrupt database with an error message. The node must neither vote nor serve "
         "clients."},
    Kind{
        "disk-restore", "disk", Place::kNode, Effect::kRestoreStore, kRestore, kByLauncher,
        Costs::kVote, kLasts, "The latest database is put back, and the process is restarted.",
        "Cuts the machine's power and replaces its database with an older copy. The node therefore "
        "forgets its recent Raft votes and the log entries that it recently acknowledged. The "
        "other nodes must ignore the restored node. The restored node then stops."},
    Kind{"disk-swap", "disk", Place::kNode, Effect::kSwapStores, kEnd, kByLauncher, Costs::kProcess,
         kLasts, "Each node gets its own database back, and the processes are restarted.",
         "Kills the processes of the selected nodes, and gives each node the database of the next "
         "selected node. The nodes must refuse to start, so that no node assumes another node's "
         "identity."},
    // the shared volume
    Kind{"volume-stall", "volume", Place::kVolume, Effect::kStall, kStall, kByLauncher,
         Costs::kNothing, kLasts, "The volume responds again.",
         "Stalls all requests to the Cluster Shared Volume."},
    Kind{"volume-slow", "volume", Place::kVolume, Effect::kDelay, kSlow, kByNode, Costs::kNothing,
         kLasts, "The volume responds at its usual speed again.",
         "Slows down every request to the Cluster Shared Volume."},
    Kind{"volume-restart", "volume", Place::kVolume, Effect::kKill, kNone, kByLauncher,
         Costs::kNothing, kStrikes, kNothingToUndo,
         "Kills and restarts the process that serves the Cluster Shared Volume."},
    Kind{"volume-fail", "volume", Place::kVolume, Effect::kFailWrites, kNone, kByNode,
         Costs::kNothing, kLasts, "The volume accepts writes again.",
         "Makes every write to the Cluster Shared Volume fail."},
    // guests
    Kind{"guest-fail", "guest", Place::kNode, Effect::kFailStep, kRefusal, kByNode, Costs::kNothing,
         kLasts, "The guest operation succeeds again.",
         "Makes one guest operation on the node fail with a host error. The parameter `step` "
         "selects the operation."},
    Kind{"guest-crash", "guest", Place::kGuest, Effect::kCrashGuest, kNone, kByNode,
         Costs::kNothing, kStrikes, kNothingToUndo,
         "Crashes the guest, as a stop error (blue screen) does."},
    Kind{"crash-at-sync", "guest", Place::kGuest, Effect::kCrashAtSync, kSync, kByNode,
         Costs::kNothing, kLasts, "No later sync crashes the guest.",
         "Crashes the guest once, just before a sync of its program takes effect. The program may "
         "start after the injection."},
    Kind{"guest-dirty", "guest", Place::kGuest, Effect::kDirtyRate, kDirty, kByNode,
         Costs::kNothing, kLasts, "The guest writes at its configured rate again.",
         "Changes the rate at which the guest dirties its memory."},
    Kind{"forget-page", "guest", Place::kNode, Effect::kForgetPage, kNone, kByNode, Costs::kNothing,
         kLasts, "The next migration loses no page.",
         "Makes the next migration from the node skip one dirty page. Page verification must "
         "detect the missing page."},
    Kind{"memory-pressure", "guest", Place::kNode, Effect::kTakeMemory, kPressure, kByNode,
         Costs::kNothing, kLasts, "The memory is free again.",
         "Takes memory away from the node, as another process on the host would."},
    // named points
    Kind{"failpoint", "point", Place::kPoint, Effect::kArm, kTerms, kByLauncher, Costs::kNothing,
         kLasts, "The failpoint is removed.",
         "Performs an action when a migration reaches the named point. The parameter `terms` "
         "specifies the action."},
    Kind{"answer", "point", Place::kPoint, Effect::kArm, kScript, kByLauncher, Costs::kNothing,
         kLasts,
         "Requests are handled normally again. A response that is already being delayed still "
         "waits for its full delay.",
         "Rejects or delays requests for one operation of the HTTP API."},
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
