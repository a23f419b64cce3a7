#include "cluster/fault/elsewhere.h"

#include <array>

namespace failsim::fault {
namespace {

constexpr std::array kElsewhere = {
    // nodes
    Elsewhere{"Nodes", "power off, power cycle", "power-off node-1 for=10s", ""},
    Elsewhere{"Nodes", "drain, shut down", "terminate node-1",
              "`failsim node pause node-1 --drain` drains a node, and `failsim node stop` drains "
              "and stops it"},
    Elsewhere{"Nodes", "freeze and thaw, pause", "freeze node-1 for=5s", ""},
    Elsewhere{"Nodes", "CPU steal time, VM stun during a snapshot", "stutter node-1 every=800ms",
              ""},
    Elsewhere{"Nodes", "reboot with an empty database, replaced disk", "disk-replace node-1", ""},
    Elsewhere{"Nodes", "restored backup, snapshot rolled back", "disk-restore node-1 age=2", ""},
    Elsewhere{"Nodes", "cloned identity, two nodes with the same name", "disk-swap node-1,node-2",
              "a node rejects another node's database, and two processes cannot share one node's "
              "address"},
    Elsewhere{"Nodes", "slow node", "timer-late node-1 by=200ms\ndisk-slow node-1 min=50ms", ""},
    Elsewhere{"Nodes", "memory pressure", "memory-pressure node-1 bytes=1GiB", ""},
    Elsewhere{"Nodes", "flapping node, crash loop", "crash-loop node-1 every=4s", ""},
    Elsewhere{"Nodes", "several at once, correlated failures",
              "kill node-1,node-2\nkill minority\nisolate minority-third",
              "or inject several faults at the same time"},
    Elsewhere{"Nodes", "cold start, blackout", "power-off all for=5s", ""},
    Elsewhere{"Nodes", "protocol version mismatch", "version-skew node-1", ""},
    Elsewhere{"Nodes", "evict, rejoin", "",
              "use the commands `failsim node evict` and `failsim node add`"},
    Elsewhere{"Nodes", "witness failure", "kill share-witness", ""},
    Elsewhere{"Nodes", "site failure", "kill site-2", ""},
    Elsewhere{"Nodes", "network adapter failure", "isolate node-1 network=2", ""},
    // processes
    Elsewhere{"Processes", "kill -9 at any time", "kill one", ""},
    Elsewhere{"Processes", "kill before or after a write, a message, an acknowledgement",
              "failpoint source.move.after-persist terms=1*kill", ""},
    Elsewhere{"Processes", "SIGSTOP, SIGTERM", "freeze node-1\nterminate node-1", ""},
    Elsewhere{"Processes", "hung thread, grey failure", "grey node-1\ndisk-stall node-1", ""},
    Elsewhere{"Processes", "file descriptor exhaustion", "no-descriptors node-1", ""},
    Elsewhere{"Processes", "slow close, slow shutdown", "slow-stop node-1 by=20s\nterminate node-1",
              ""},
    // network
    Elsewhere{"Network", "partition (single node, halves, ring or bridge)",
              "isolate one\nlink-cut minority<->majority\nlink-cut node-1<->node-2", ""},
    Elsewhere{"Network", "asymmetric (one-way) partition", "link-cut node-1->node-2", ""},
    Elsewhere{"Network", "partial partition, affecting one class of traffic",
              "link-cut node-1<->node-2 class=data\nlink-cut leader->all class=heartbeat", ""},
    Elsewhere{"Network", "delay, jitter, latency", "link-delay node-1->all min=5ms max=50ms", ""},
    Elsewhere{"Network", "loss, duplicates, reordering, replay of old messages",
              "link-loss all->all share=5%\nlink-duplicate all->all share=5%\n"
              "link-reorder all->all share=20% window=3s",
              "these faults act on heartbeats; a TCP stream is at most delayed"},
    Elsewhere{"Network", "corruption, truncation", "link-corrupt node-1->node-2 share=1%", ""},
    Elsewhere{"Network", "bandwidth, rate", "link-rate node-1->node-2 rate=1MiB/s", ""},
    Elsewhere{"Network", "clog, hold, half-open connection", "link-hold node-1->node-2 for=5s", ""},
    Elsewhere{"Network", "connection reset", "link-reset node-1->node-2", ""},
    Elsewhere{"Network", "flapping interface", "link-flap node-1<->all every=2s", ""},
    Elsewhere{"Network", "slow or unreachable node API", "api-cut node-1", ""},
    Elsewhere{"Network", "MTU black hole", "link-cut node-1->node-2 class=data",
              "only migrations send large frames, and the simulation has no MTU"},
    Elsewhere{"Network", "DNS failure", "", "nodes connect by address, not by name"},
    // clocks
    Elsewhere{"Clocks", "jump, bump, skew", "clock-jump node-1 by=-300s", ""},
    Elsewhere{"Clocks", "strobe", "clock-strobe node-1 by=30s every=500ms", ""},
    Elsewhere{"Clocks", "drift", "clock-drift node-1 ppm=500 direction=slow", ""},
    Elsewhere{"Clocks", "starved timers", "timer-late node-1 by=2s", ""},
    // disks
    Elsewhere{"Disks", "EIO, ENOSPC, EROFS; disk full after a number of bytes",
              "disk-fail node-1 error=ENOSPC after=1MiB", ""},
    Elsewhere{"Disks", "latency, stall", "disk-slow node-1 min=10ms max=80ms\ndisk-stall node-1",
              ""},
    Elsewhere{"Disks", "unsynced data lost", "power-off node-1", ""},
    Elsewhere{"Disks", "torn write, truncated tail", "disk-tear node-1", ""},
    Elsewhere{"Disks", "bit flip, misdirected write, lost file",
              "disk-flip node-1 part=log\ndisk-flip node-1 part=table",
              "the node rejects its database, whichever part is damaged"},
    Elsewhere{"Disks", "fsync that does not persist", "disk-lie node-1\npower-off node-1",
              "inject these faults on only a minority of the nodes, because a majority must have "
              "durable syncs"},
    Elsewhere{"Disks", "disks swapped between nodes", "disk-swap node-1,node-2", ""},
    Elsewhere{
        "Disks", "shared disk slow, offline, unreachable from one node",
        "volume-slow min=50ms\nvolume-stall for=5s\nvolume-fail for=5s\nlink-cut node-1<->volume",
        ""},
    Elsewhere{"Disks", "lost reservation, two writers", "",
              "the volume accepts writes only from the newest epoch; use `volume-restart` or "
              "`isolate` to test this fencing"},
    // guests
    Elsewhere{"Guests", "dirty rate above the link bandwidth", "guest-dirty web rate=10GiB/s", ""},
    Elsewhere{"Guests", "crash, stop error", "guest-crash web", ""},
    Elsewhere{"Guests", "page lost in transit", "forget-page node-1", ""},
    Elsewhere{"Guests", "insufficient memory on the target node",
              "guest-fail node-2 step=prepare\nmemory-pressure node-2 bytes=4GiB", ""},
    Elsewhere{"Guests", "saved state cannot be written", "guest-fail node-1 step=save", ""},
    Elsewhere{"Guests", "image cannot be resumed", "guest-fail node-2 step=resume", ""},
    Elsewhere{"Guests", "hung guest", "",
              "use the command `failsim guest hang web` with the property CheckHeartbeat"},
    // operators
    Elsewhere{"Operators", "cancel at any point, twice, too late", "failsim migrate cancel web",
              "to cancel at an exact point, use `failpoint` with the term `cancel`"},
    Elsewhere{"Operators", "wrong node stopped, rolling reboot", "failsim node stop node-2", ""},
    Elsewhere{"Operators", "settings changed in flight",
              "failsim property set cluster SameSubnetDelay 2000", ""},
    Elsewhere{"Operators", "two migrations of one VM, or a target node that is unknown or down",
              "failsim migrate web --to node-2",
              "the cluster rejects the request without creating a job; a migration to the current "
              "owner node succeeds and does nothing"},
    Elsewhere{"Operators", "a method that fails or is slow, as in a mock of the management server",
              "answer migrate error=21502 skip=2 count=1\nanswer listVms delay=2s", ""},
    Elsewhere{"Operators", "repeated request, or request to a node that is not the leader", "",
              "failsim's own clients send such requests in normal operation, including in "
              "simulations and scenarios"},
};

}  // namespace

std::span<const Elsewhere> called_elsewhere() {
  return kElsewhere;
}

}  // namespace failsim::fault
