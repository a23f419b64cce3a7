// The command `volume`, which manages Cluster Shared Volumes.
#include "cluster/base/units.h"
#include "node/model/classes.h"
#include "tools/cli/listing.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

bool is_pooled(const json::object& volume) {
  return !is_null_in(volume, "health");
}

std::string state_of_volume(const json::object& volume) {
  std::string state = enum_name_in(volume, "state");
  if (flag_in(volume, "is_offline")) return state + ", taken offline";
  if (!is_pooled(volume)) return state;
  state += ", " + plain(volume.at("health"));
  const json::value& percent = volume.at("repair_percent");
  return percent.is_null() ? state : state + " (" + plain(percent) + " % repaired)";
}

std::string space_of_volume(const json::object& volume) {
  std::string used = show_size(number_in(volume, "used_bytes"));
  if (is_null_in(volume, "size_bytes")) return used;
  return used + " of " + show_size(number_in(volume, "size_bytes"));
}

std::string speed_of_volume(const json::object& volume) {
  if (is_null_in(volume, "bytes_per_second")) return "any";
  return show_rate(number_in(volume, "bytes_per_second"));
}

Columns volume_columns(Column vms) {
  return {"name",
          {"state", "", state_of_volume},
          "owner_node",
          {"used_bytes", "", space_of_volume},
          {"bytes_per_second", "speed", speed_of_volume},
          std::move(vms)};
}

int show_volume(Context& context, const Arguments& arguments) {
  const json::object volume =
      context.client().get("/v1/volumes/" + percent_encoded(arguments.text("NAME"))).as_object();
  Columns columns = volume_columns(names_column("vms", "VMs"));
  if (is_pooled(volume))
    columns.insert(columns.end(), {Column("resiliency"), Column("missing_copies")});
  print_with_problems(context, columns, "volume", volume);
  if (context.json()) return 0;
  context.output().line("");
  context.output().table_of(array_in(volume, "nodes"), {"name", "state", "reaches_disk"});
  return 0;
}

}  // namespace

std::vector<Verb> volume_verbs() {
  return {
      {"volume",
       "Manage Cluster Shared Volumes (CSV), which store the files of VMs",
       {},
       "  failsim volume add fast\n  failsim property set volume/fast Speed 500\n",
       nullptr},
      list_verb("volume list", "List the Cluster Shared Volumes",
                {.columns = volume_columns(count_column("vms")),
                 .if_none = "There are no volumes.",
                 .type = &model::kVolume,
                 .state_key = "state",
                 .node_keys = {"owner_node"},
                 .shows_problems = true},
                rows_at("/v1/volumes")),
      {"volume show",
       "Show a volume and its state on each node",
       {positional("NAME", "The name of the volume")},
       "  failsim volume show Volume1\n",
       show_volume},
      task_verb("volume add", "Add a Cluster Shared Volume", " was added.", "fast"),
      task_verb("volume remove",
                "Remove a volume that contains no VMs. The default volume, `Volume1`, is reset to "
                "its defaults instead of being removed",
                " was removed.", "fast"),
      task_verb("volume move",
                "Move a volume to another coordinator node; the volume is briefly Paused",
                " has moved.", "fast --to node-2"),
      task_verb(
          "volume offline",
          "Take a volume offline. The VMs on the volume pause until the volume is online again",
          " is offline.", "fast"),
      task_verb("volume rename", "Rename a volume, and its folder in the paths of disks",
                " was renamed.", "fast --to ssd"),
      task_verb("volume online", "Bring a volume online", " is coming online.", "fast"),
  };
}

}  // namespace failsim::cli
