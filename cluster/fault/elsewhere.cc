#include "cluster/fault/elsewhere.h"

#include <array>

namespace failsim::fault {
namespace {

constexpr std::array kElsewhere = {
    // nodes
    Elsewhere{"Nodes", "power off, power cycle", "power-off node-1 for=10s", ""},
    Elsewhere{"Nodes", "drain, shut down",
              "failsim node pause node-1 --drain\nfailsim node stop node-1",
              "these are commands, not faults. In a scenario, run them with `do`"},
    Elsewhere{"Nodes", "freeze and thaw, pause", "freeze node-1 for=5s", ""},
    Elsewhere{"Nodes",
              "short pauses of a node, such as CPU steal time or a VM stun during a snapshot",
              "stutter node-1 every=800ms", ""},
    Elsewhere{"Nodes", "a node that reboots with an empty database or a replaced disk",
              "disk-replace node-1", ""},
    Elsewhere{"Nodes", "restored backup, snapshot rolled back", "disk-restore node-1 age=2", ""},
    Elsewhere{"Nodes", "a cloned node, or two nodes with the same name", "disk-swap node-1,node-2",
              "a node refuses to start with another node's database. Two processes cannot use the "
              "same node address"},
    Elsewhere{"Nodes", "slow node", "timer-late node-1 by=200ms\ndisk-slow node-1 min=50ms", ""},
    Elsewhere{"Nodes", "memory pressure", "memory-pressure node-1 bytes=1GiB", ""},
    Elsewhere{"Nodes", "flapping node, crash loop", "crash-loop node-1 every=4s", ""},
    Elsewhere{"Nodes", "simultaneous or correlated failures of several nodes",
              "kill node-1,node-2\nkill minority\nisolate minority-third",
              "you can also inject several faults at the same time"},
    Elsewhere{"Nodes", "cold start, blackout", "power-off all for=5s", ""},
    Elsewhere{"Nodes", "protocol version mismatch", "version-skew node-1", ""},
    Elsewhere{"Nodes", "evict, rejoin", "",
              "use the commands `failsim node evict` and `failsim node add`"},
    Elsewhere{"Nodes", "witness failure", "kill share-witness", ""},
    Elsewhere{"Nodes", "site failure", "kill site-2", ""},
    Elsewhere{"Nodes", "network adapter failure", "isolate node-1 network=2", ""},
    // processes
    Elsewhere{"Processes", "kill -9 at any time", "kill one", ""},
    Elsewhere{
        "Processes",
        "killing a process just before or after a disk write, a message or an acknowledgement",
        "failpoint source.move.after-persist terms=1*kill", ""},
    Elsewhere{"Processes", "SIGSTOP, SIGTERM", "freeze node-1\nterminate node-1", ""},
    Elsewhere{"Processes", "hung thread, grey failure", "grey node-1\ndisk-stall node-1", ""},
    Elsewhere{"Processes", "file descriptor exhaustion", "no-descriptors node-1", ""},
    Elsewhere{"Processes", "slow close, slow shutdown", "slow-stop node-1 by=20s\nterminate node-1",
              ""},
    Elsewhere{"Processes", "a reboot that is slow or never ends",
              "reboot-slow node-1 by=10m\nreboot-hang node-1\nshutdown-hang node-1", ""},
    Elsewhere{"Processes", "a service that crashes or does not start",
              "service-crash node-1\nservice-no-start node-1", ""},
    // network
    Elsewhere{"Network", "partition (single node, halves, ring or bridge)",
              "isolate one\nlink-cut minority<->majority\nlink-cut node-1<->node-2", ""},
    Elsewhere{"Network", "asymmetric (one-way) partition", "link-cut node-1->node-2", ""},
    Elsewhere{"Network", "partial partition, affecting one class of traffic",
              "link-cut node-1<->node-2 class=data\nlink-cut leader->all class=heartbeat", ""},
    Elsewhere{"Network", "delay, jitter, latency", "link-delay node-1->all min=5ms max=50ms", ""},
    Elsewhere{"Network", "lost, duplicated, reordered or replayed messages",
              "link-loss all->all share=5%\nlink-duplicate all->all share=5%\n"
              "link-reorder all->all share=20% window=3s",
              "these faults affect heartbeats and guest programs, but can only delay a TCP stream"},
    Elsewhere{"Network", "corruption, truncation", "link-corrupt node-1->node-2 share=1%", ""},
    Elsewhere{"Network", "bandwidth, rate", "link-rate node-1->node-2 rate=1MiB/s", ""},
    Elsewhere{"Network", "clog, hold, half-open connection", "link-hold node-1->node-2 for=5s", ""},
    Elsewhere{"Network", "connection reset", "link-reset node-1->node-2", ""},
    Elsewhere{"Network", "flapping interface", "link-flap node-1<->all every=2s", ""},
    Elsewhere{"Network", "slow or unreachable node API", "api-cut node-1", ""},
    Elsewhere{"Network", "MTU black hole", "link-cut node-1->node-2 class=data",
              "the simulation has no MTU, so this fault cuts migration traffic, which is the only "
              "traffic with large frames"},
    Elsewhere{"Network", "DNS failure", "", "nodes connect by address, not by name"},
    // clocks
    Elsewhere{"Clocks", "jump, bump, skew", "clock-jump node-1 by=-300s", ""},
    Elsewhere{"Clocks", "strobe", "clock-strobe node-1 by=30s every=500ms", ""},
    Elsewhere{"Clocks", "drift", "clock-drift node-1 ppm=500 direction=slow", ""},
    Elsewhere{"Clocks", "starved timers", "timer-late node-1 by=2s", ""},
    // disks
    Elsewhere{"Disks",
              "write errors (`EIO`, `ENOSPC` or `EROFS`), or a disk that fills up after a given "
              "number of bytes",
              "disk-fail node-1 error=ENOSPC after=1MiB", ""},
    Elsewhere{"Disks", "latency, stall", "disk-slow node-1 min=10ms max=80ms\ndisk-stall node-1",
              ""},
    Elsewhere{"Disks", "unsynced data lost", "power-off node-1", ""},
    Elsewhere{"Disks", "torn write, truncated tail", "disk-tear node-1", ""},
    Elsewhere{"Disks", "disk corruption, such as a flipped bit, a misdirected write or a lost file",
              "disk-flip node-1 part=log\ndisk-flip node-1 part=table",
              "the node rejects its database if any part of the database is damaged"},
    Elsewhere{"Disks", "fsync that does not persist", "disk-lie node-1\npower-off node-1",
              "inject these faults on only a minority of the nodes, because the cluster relies on "
              "a working `fsync` on a majority of the nodes"},
    Elsewhere{"Disks", "disks swapped between nodes", "disk-swap node-1,node-2", ""},
    Elsewhere{
        "Disks", "a shared disk that is slow, offline, or unreachable from one node",
        "volume-slow min=50ms\nvolume-stall for=5s\nvolume-fail for=5s\nlink-cut node-1<->volume",
        ""},
    Elsewhere{"Disks", "lost reservation, two writers", "",
              "the Cluster Shared Volume accepts a VM's writes only from the VM's newest owner. To "
              "test that earlier owners are fenced, use `volume-restart` or `isolate`"},
    // guests
    Elsewhere{"Guests", "a guest that dirties memory faster than the network can copy it",
              "guest-dirty web rate=10GiB/s", ""},
    Elsewhere{"Guests", "crash, stop error", "guest-crash web", ""},
    Elsewhere{"Guests", "loss of unsynced writes at a chosen sync", "crash-at-sync web sync=3", ""},
    Elsewhere{"Guests", "page lost in transit", "forget-page node-1", ""},
    Elsewhere{"Guests", "insufficient memory on the target node",
              "guest-fail node-2 step=prepare\nmemory-pressure node-2 bytes=4GiB", ""},
    Elsewhere{"Guests", "saved state cannot be written", "guest-fail node-1 step=save", ""},
    Elsewhere{"Guests", "image cannot be resumed", "guest-fail node-2 step=resume", ""},
    Elsewhere{"Guests", "hung guest", "",
              "run `failsim guest hang web`, and set the property `CheckHeartbeat` so that the "
              "cluster detects the hang"},
    // operators
    Elsewhere{"Operators", "canceling a migration (including a repeated or late cancel request)",
              "failsim migrate cancel web",
              "to cancel a migration at an exact step, inject a `failpoint` fault with the action "
              "`cancel`"},
    Elsewhere{"Operators", "wrong node stopped, rolling reboot", "failsim node stop node-2", ""},
    Elsewhere{"Operators", "settings changed in flight",
              "failsim property set cluster SameSubnetDelay 2000", ""},
    Elsewhere{"Operators",
              "migrating a VM that is already migrating, or migrating a VM to a node that is "
              "unknown or down",
              "failsim migrate web --to node-2",
              "the cluster rejects such a request without creating a job. A migration to the "
              "current owner node succeeds and does nothing"},
    Elsewhere{"Operators", "a management API call that fails or responds slowly",
              "answer migrate error=21502 skip=2 count=1\nanswer listVms delay=2s", ""},
    Elsewhere{
        "Operators",
        "a client that repeats a request, or sends a request to a node that is not the leader", "",
        "failsim's own clients already send such requests in normal operation, in simulations and "
        "in scenarios"},
};

}  // namespace

std::span<const Elsewhere> called_elsewhere() {
  return kElsewhere;
}

}  // namespace failsim::fault
