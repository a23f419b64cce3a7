#include "tools/windows/gateway/script/script_folder.h"

#include "cluster/base/unicode.h"
#include "tools/backend/client/directory.h"
#include "tools/base/errors.h"
#include "tools/base/file_text.h"

namespace failsim::remote {
namespace {

bool is_made_by_failsim(const cli::fs::path& folder) {
  const auto has = [](const cli::fs::path& file) {
    std::error_code absent;
    return cli::fs::exists(file, absent);
  };
  const cli::ClusterDirectory cluster(folder);
  return (has(cluster.cluster_file()) && has(cluster.token_file())) ||
         (has(folder / "sweep.json") && has(folder / "junit.xml"));
}

void decode_scripts(FileTree& tree, const cli::fs::path& path, const std::string& encoding) {
  for (FileTree& entry : tree.entries) decode_scripts(entry, path / entry.name, encoding);
  if (tree.kind != FileTree::Kind::kFile || !scenario::is_script_name(tree.name)) return;
  scenario::DecodedText decoded = scenario::decode_script(tree.content, encoding);
  if (decoded.problem)
    cli::fail_usage(scenario::to_line(as_one_line(path.string()), *decoded.problem), "");
  tree.content = std::move(decoded.text);
}

}  // namespace

FileTree read_script_folder(const cli::fs::path& folder, const cli::fs::path& reports,
                            const std::string& encoding) {
  FileTree tree = read_tree(folder, kScriptFolderLimits, [&reports](const cli::fs::path& path) {
    return path == reports || path.filename() == ".git" || is_made_by_failsim(path);
  });
  tree.name = kScriptFolder;
  decode_scripts(tree, folder, encoding);
  return tree;
}

}  // namespace failsim::remote
