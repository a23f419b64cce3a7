#include "tools/windows/gateway/script/script_folder.h"

#include "cluster/base/unicode.h"
#include "tools/backend/client/directory.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

constexpr std::uint64_t kAnsiCodePage = 1252;

bool is_made_by_failsim(const cli::fs::path& folder) {
  const auto has = [](const cli::fs::path& file) {
    std::error_code absent;
    return cli::fs::exists(file, absent);
  };
  const cli::ClusterDirectory cluster(folder);
  return (has(cluster.cluster_file()) && has(cluster.token_file())) ||
         (has(folder / "sweep.json") && has(folder / "junit.xml"));
}

// Windows PowerShell reads a script without a byte order mark as ANSI, and PowerShell 7 as UTF-8.
bool is_ansi_script(const FileTree& file) {
  const std::string extension = folded(cli::fs::path(file.name).extension().string());
  if (extension != ".ps1" && extension != ".psm1" && extension != ".psd1") return false;
  for (const char* mark : {"\xFF\xFE", "\xFE\xFF", "\xEF\xBB\xBF"}) {
    if (file.content.starts_with(mark)) return false;
  }
  return file.kind == FileTree::Kind::kFile && !characters_in(file.content);
}

void convert_ansi_scripts(FileTree& tree) {
  if (is_ansi_script(tree)) tree.content = from_code_page(tree.content, kAnsiCodePage);
  for (FileTree& entry : tree.entries) convert_ansi_scripts(entry);
}

}  // namespace

FileTree read_script_folder(const cli::fs::path& folder, const cli::fs::path& reports) {
  FileTree tree = read_tree(folder, kScriptFolderLimits, [&reports](const cli::fs::path& path) {
    return path == reports || path.filename() == ".git" || is_made_by_failsim(path);
  });
  tree.name = kScriptFolder;
  convert_ansi_scripts(tree);
  return tree;
}

}  // namespace failsim::remote
