#include "cluster/state/file_index.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/hardware/hardware.h"
#include "cluster/state/volumes.h"

namespace failsim {
namespace {

using IndexEdge = std::pair<std::string, std::string>;

std::vector<IndexEdge> index_edges(const pb::Vm& vm) {
  std::vector<IndexEdge> edges = {{volume_of(vm), vm.name()}};
  if (vm.has_storage_move()) edges.emplace_back(vm.storage_move().to(), vm.name());
  return edges;
}

std::vector<IndexEdge> index_edges(const pb::Hardware& hardware) {
  std::vector<IndexEdge> edges;
  const pb::VmSettings& settings = hardware.settings();
  if (!settings.path().empty())
    edges.emplace_back(folded(as_folder(settings.path())), hardware.vm());
  for (const pb::Drive& drive : settings.drives()) {
    if (!drive.path().empty()) edges.emplace_back(folded(drive.path()), hardware.vm());
  }
  return edges;
}

std::vector<IndexEdge> index_edges(const pb::Disk& disk) {
  if (disk.parent().empty()) return {};
  return {IndexEdge(folded(disk.parent()), folded(disk.path()))};
}

template <typename Row>
void replace_edges(SharedMap<IndexEdge>& edges, const Row* former, const Row* row) {
  if (former != nullptr) {
    for (const IndexEdge& edge : index_edges(*former)) edges.erase(edge);
  }
  if (row != nullptr) {
    for (const IndexEdge& edge : index_edges(*row)) edges.put(edge);
  }
}

// Returns the ends of the edges from `start`, or from every path in it if it is a folder.
std::vector<std::string> edges_from(const SharedMap<IndexEdge>& edges, const std::string& start) {
  std::vector<std::string> ends;
  for (auto edge = edges.lower_bound({start, ""}); edge != edges.end(); ++edge) {
    const auto& [from, to] = edge->first;
    if (start.ends_with('\\') ? !from.starts_with(start) : from != start) break;
    ends.push_back(to);
  }
  return ends;
}

}  // namespace

std::string as_folder(std::string path) {
  std::ranges::replace(path, '/', '\\');
  if (!path.ends_with('\\')) path += '\\';
  return path;
}

void FileIndex::update_vm(const pb::Vm* former, const pb::Vm* row) {
  const bool is_same = former != nullptr && row != nullptr && former->volume() == row->volume() &&
                       former->storage_move().to() == row->storage_move().to();
  if (!is_same) replace_edges(own_volumes_, former, row);
}

void FileIndex::update_hardware(const pb::Hardware* former, const pb::Hardware* row) {
  replace_edges(users_, former, row);
}

void FileIndex::update_disk(const pb::Disk* former, const pb::Disk* row) {
  replace_edges(children_, former, row);
}

void FileIndex::add_users(std::vector<std::string> paths, std::set<std::string>& vms) const {
  std::set<std::string> seen;
  while (!paths.empty()) {
    const auto [path, is_new] = seen.insert(std::move(paths.back()));
    paths.pop_back();
    if (!is_new) continue;
    for (std::string& vm : edges_from(users_, *path)) vms.insert(std::move(vm));
    for (std::string& child : edges_from(children_, *path)) paths.push_back(std::move(child));
  }
}

std::set<std::string> FileIndex::vms_using(const std::string& path) const {
  std::set<std::string> vms;
  add_users({folded(path)}, vms);
  return vms;
}

std::set<std::string> FileIndex::vms_on(const std::string& volume) const {
  const std::vector<std::string> own = edges_from(own_volumes_, volume);
  std::set<std::string> vms(own.begin(), own.end());
  add_users({folded(as_folder(volume_folder(volume)))}, vms);
  return vms;
}

}  // namespace failsim
