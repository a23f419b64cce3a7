#include "tools/failsim/http_page.h"

#include "node/api/routes.h"

namespace failsim::cli {
namespace {

constexpr std::string_view kHead = R"page(# The interface of a node: HTTP with JSON

Every node serves it, and any node answers: a write reaches the leader by itself, and a read begun after an
acknowledged write sees it whichever node answers. The command line is a client like any other, and prints
these very objects under `--output json`.

    directory=~/.local/state/failsim/failsim    # of `failsim ps`
    node=http://127.64.0.1:7080                 # the address of a node, of `failsim status`
    api() { curl -sS -H "Authorization: Bearer $(cat "$directory/token")" "$@"; }
    api $node/v1/status

From another machine: `failsim up --listen 0.0.0.0`, the same with `https://` and `--cacert
certificate.pem` ([security](security.md)).

`GET /v1/openapi.json` has all of this as an OpenAPI 3.1 document, with each argument and each field: for
programs that make a client of it. This page is printed by `failsim help --markdown http`, from
`node/api/routes.cc`; tests compare them, and send every line of the table.

| to | type |
|---|---|
)page";

constexpr std::string_view kRules = R"page(
## What holds for all

* The token stands in the file `token` of the cluster's directory; who may do what is told in
  [security](security.md). `Host` has to be a loopback address or `localhost`; an `Origin`, if sent, the very
  address that is asked. How much of everything is taken: [limits](limits.md).
* A list is written beside the event loop, once for all who wait for it, and holds everything that was
  acknowledged before it was asked for. A client that hangs up gives its place back at once.
* HEAD is answered wherever GET is; 405 names the methods of the path in `Allow`.
* A write may carry `Request-Id: CLIENT:SEQUENCE`; the same id again returns the first answer and
  does nothing twice. What was refused with 503 is tried again.
* Errors: `{"error":{"code":5023,"name":"ERROR_INVALID_STATE","message":"...","next":"..."}}`, with the
  HTTP status that [the table of errors](errors.md) gives. Before a request is understood it
  may be refused with 401, 403 (Host or Origin), 405, 408, 413 or 431.
* A connection is kept for the next request, and closed without a word after 10 s of silence.
* Enumerations are shown as `{"value":5,"name":"Running"}`. Sizes are bytes, rates bytes a second,
  durations milliseconds; the unit stands in the name.)page";

constexpr std::string_view kAnswers = R"page(

## The answers

A cancel that finds no leader (cancel-migration, tasks/ID/cancel, the control code CANCEL_MIGRATION,
Terminate and Kill) is answered as soon as the node has known of none for 250 ms: accepted, and not
ordered yet. The answer is 202 with `error` 997, of a state change with `return_value` 4096, too; the
control code answers 200 with `return_value` 997. What becomes of it stands in [the page of migrations](../internals/migration.md#a-cancel-without-a-leader).

Limits left out of a body are those of the command line. Every read but those of status and nodes
waits until the node has applied what was acknowledged before; a long poll does so once, at its
beginning. `result` and `error` of a task are null until it has one; `digest_match` is null until
every page was checked; `epoch` is "RECOVERY.COUNTER".

A fault: `id, node, order, kind, by, undo, remaining_ms`. `order` is its one line, for example
`link-delay node-1->node-2 min=20ms for=30s`; the kinds and their parameters are those of
`failsim fault kinds`, from `cluster/fault/kind.cc`. Faults are the affair of one node: they are posted
to the node that performs them, with nodes named (roles such as `leader` are resolved by
`failsim fault inject`), and neither wait for a quorum nor survive the process. Without `id` the node
chooses one. A cluster that was started with `--no-faults` refuses all of this with 409.

A VM: `name, vm_id, state, waits_for_room, owner_node, boots, epoch, memory_bytes, dirty_bytes_per_second,
working_set_bytes, pattern, fill, modelled, migration_state, migration_progress,
migration_failure_reason, status_information, job_id, guest{counter,boot_id,executing}` - `guest` is read from the owner
at that moment and null when it does not answer. A VM `waits_for_room` that is off because its node is
gone and no other has the memory: it starts by itself when one has. In paths and bodies the name of a VM
is found whatever the case of its letters.

A migration: `job_id, vm, from, to, migration_state, migration_progress, job_state, result, is_complete,
rounds, bytes_sent, bytes_remaining, dirty_bytes_per_second, working_set_bytes, sent_bytes_per_second,
throttle_percent, not_converging, expected_total_ms, expected_downtime_ms, total_ms, downtime_ms,
downtime_limit_ms, max_downtime_ms, downtime_cause, forced_switch, streams, compression,
zero_pages, duplicate_pages, compressed_pages, kept_pages, digest_match, restarted_elsewhere,
rounds_record[{number, bytes_sent, duration_ms, bytes_dirty, sent_bytes_per_second,
dirty_bytes_per_second, throttle_percent, decision}], error`. The record has the newest 64 rounds.
`total_ms` is more than the rounds and the downtime: it begins with Setup, in which the target gets all of
the memory from its kernel. What is expected is of the whole migration, from the first byte to the resume,
and 0 while nothing is known; it is known before the first byte if the guest was watched and the link was
used before. The two rates and the working set are the policy's estimates
at the end of the latest round; `not_converging` is empty, or a sentence that says why the rest will not
fit the downtime limit and what would help. Of the four counts, the first two were sent as a number or
a reference instead of their bytes, the third smaller; the last were not sent, because the target had
kept them since the VM was there.

A job: `instance_id, job_id, vm, job_state, job_status, percent_complete, cancellable,
virtual_system_name, destination_host, migration_type, job_type, time_submitted, start_time,
elapsed_time, time_of_last_state_change, error_code, error_description, error_summary_description,
time_before_removal, delete_on_completion, operational_status, health_state, requests`: the properties
of Msvm_MigrationJob, declared in `job_properties.cc`. Intervals are CIM intervals. `requests` are the
newest 16 RequestStateChange: `requested_state, return_value, time, deadline, outcome`; `outcome` is
empty while one is under way and then a sentence that says what became of it. A job is remembered for at
least five minutes after its end, and as long as 2,000 newer tasks have not pushed it out.

A check: `vm, from, to, is_migratable, return_value, would_wait, failed_checks[]{check, return_value,
message, next}`. `return_value` is of CheckVirtualSystemIsMigratableToHost (0 to 6), of the first check
that fails. `migrate` refuses with the same sentences. `would_wait`: nothing stands against it, and it
would wait for its turn (MaximumParallelMigrations).

A forecast: `vm, from, to, converges, succeeds, post_copy, rounds, bytes_sent, total_ms, downtime_ms,
dirty_bytes_per_second, working_set_bytes, sent_bytes_per_second, throttle_percent, is_watched,
not_converging`. `post_copy`: it would go on at its target before all of its pages are there. The guest is
as its owner has watched it (`is_watched`), or else as configured; the link as the owner's last unlimited
transfer to that node saw it, or the newest unlimited migration between the two nodes found it, or else the
bandwidth limit.

## The stream

`ws://ADDRESS:7080/v1/stream` is a WebSocket, opened with the same `Authorization`. It tells what this node
has applied, and needs no quorum. Each message is a JSON object with `type`, the cluster's `time`, and the
`number` of the newest event that the node has.

| type | has | comes |
|---|---|---|
| `snapshot` | the tables `cluster`, `nodes`, `vms`, `migrations` | first, and when a slow reader reads on |
| `changes` | the rows of those tables that changed; null for one that is gone | within a tenth of a second |
| `events` | `events`: up to 200, as of `/v1/events` | in order, without a gap |
| `missed` | `first` and `last` of events that the cluster keeps no more | in place of them |
| `heartbeat` | nothing else | every second |

Events begin after the snapshot, or with `?since=N` after event N. All nodes have the same numbers: to resume
at any of them, give that of the last event you got. A forced quorum may use numbers again, and ends every
stream. A reader that answers no ping for two minutes is dropped.

A table is an object of rows. `nodes` (without `vms`) and `vms` (`guest` is null) are by name. `migrations`
are by job id: those that are open, and the newest three that ended. `cluster` has `name`, `networks`,
`site_latency_ms`, `leader` if one is known, `quorum`, `stage{world, may_ask, may_break, note}`, and `faults` of
the whole cluster as soon as the node has asked for them. While somebody reads it asks after each event of a
fault, every second while anything is wrong, and else twice a minute. Without processes `stage` also has
`speed_percent` and `at_ms`, which `PUT /v1/playback` sets, and of a recording `length_ms`.

## For the page

`/` is [the dashboard](../how-to/dashboard.md). `POST /v1/keys` with `{"ticket": "..."}` answers a `key` that stands
for the token at this process; a browser gives it to the stream as `?key=`. The first of `/v1/tickets` is
for the node that answers. `GET /v1/scenario` answers the YAML of `failsim scenario record`.

`/v1/commands` runs `failsim` with the words, and answers its `exit`, `output` and `messages`. It takes `vm`,
`migrate`, `property`, `explain`, `fault kinds|points`, and the verbs whose request has a path of its own;
unless the cluster has `--no-faults`, also `fault inject|heal` and `node kill|start|stop`. Eight run at once,
each for two minutes at most. It knows no `Request-Id`.
)page";

// As a person types it; `example` is a target and, behind a space, a body.
std::string curl_line(const node::HttpRoute& route) {
  const std::size_t space = route.example.find(' ');
  const std::string target(route.example.substr(0, space));
  const bool has_body = space != std::string_view::npos;
  const bool is_usual = route.method == (has_body ? "POST" : "GET");
  const bool is_quoted = target.find('?') != std::string::npos;  // which means something to a shell
  std::string line = "api ";
  if (!is_usual) line += "-X " + std::string(route.method) + " ";
  line += is_quoted ? "\"$node" + target + "\"" : "$node" + target;
  if (has_body) line += " -d '" + std::string(route.example.substr(space + 1)) + "'";
  return line;
}

std::string operations_text() {
  std::string text =
      "\n## Operations\n\nThe names of the OpenAPI document, by which a fault "
      "[scripts an answer](faults.md#scripted-answers).\n\n| operation | request |\n|---|---|\n";
  for (const node::HttpRoute& route : node::scriptable_routes()) {
    text += "| `" + std::string(route.operation) + "` | `" + std::string(route.method) + " " +
            std::string(route.path) + "` |\n";
  }
  return text;
}

}  // namespace

std::string http_page() {
  std::string text(kHead);
  for (const node::HttpRoute& route : node::http_routes()) {
    if (route.example.empty()) continue;
    text += "| " + std::string(route.purpose) + " | `" + curl_line(route) + "` |\n";
  }
  return text + std::string(kRules) + std::string(kAnswers) + operations_text();
}

}  // namespace failsim::cli
