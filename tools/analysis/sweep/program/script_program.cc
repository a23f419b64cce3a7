#include "tools/analysis/sweep/program/script_program.h"

#include <algorithm>
#include <utility>

#include <boost/algorithm/string/join.hpp>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "tools/analysis/sweep/program/answers.h"
#include "tools/analysis/sweep/program/script_worker.h"
#include "tools/analysis/sweep/program/supervision.h"
#include "tools/base/draft.h"
#include "tools/base/errors.h"

namespace failsim::cli::sweep {
namespace {

class ScriptCopy : public RunningCopy {
 public:
  ScriptCopy(const Options& options, JsonSocket& socket, pid_t root)
      : is_strict_(options.script->is_strict), answers_(options), socket_(socket), root_(root) {
    socket_.send({{"run", true}});
  }

  pid_t root() const override { return root_; }
  std::vector<int> descriptors() const override { return {socket_.descriptor()}; }

  void read(ProgramEnd& end) override {
    while (!is_over_ && end.stopped == StopReason::kNone && end.output.size() <= kMostOutputBytes) {
      std::optional<json::object> message = socket_.take();
      if (!message) return;
      handle(ScriptWorker::checked(std::move(*message)), end);
    }
  }

  void kill() override {
    if (!is_over_) socket_.send({{"stop", true}});
    while (!is_over_) is_over_ = is_last(ScriptWorker::checked(socket_.receive()));
  }

 private:
  static bool is_last(const json::object& message) {
    return message.contains("exit") || message.contains("stopped");
  }

  void handle(const json::object& message, ProgramEnd& end) {
    is_over_ = is_last(message);
    if (message.contains("output")) {
      end.output += plain(message.at("output"));
      if (message.contains("booted")) end.continued_on.push_back(plain(message.at("booted")));
    } else if (message.contains("prompt")) {
      answer(message, end);
    } else {
      note_end(message, end);
    }
  }

  void answer(const json::object& message, ProgramEnd& end) {
    const std::string prompt = plain(message.at("prompt"));
    const std::optional<std::string> text =
        answers_.take(prompt, message.at("is_secret").as_bool());
    if (text && !message.at("is_stuck").as_bool()) {
      end.answers.insert(*text);
      return socket_.send({{"answer", *text}});
    }
    end.stopped = StopReason::kPrompt;
    end.prompt = prompt;
  }

  void note_end(const json::object& message, ProgramEnd& end) const {
    const auto texts = [&message](const char* key) {
      std::vector<std::string> all;
      for (const json::value& text : message.at(key).as_array()) all.push_back(plain(text));
      return all;
    };
    if (message.contains("exit")) {
      end.exit = message.at("exit").to_number<int>();
    } else {
      end.stopped = static_cast<StopReason>(message.at("stopped").to_number<int>());
      end.stop_detail = plain(message.at("detail"));
    }
    end.errors = texts("errors");
    end.warnings = texts("warnings");
    const std::vector<std::string> lacking = texts("not_simulated");
    if (!is_strict_ || lacking.empty()) return;
    end.output += "failsim does not simulate the " + boost::join(lacking, ", the ") +
                  ", and --strict was given.\n";
    end.exit = kExitFailed;
    end.stopped = StopReason::kNone;
    end.stop_detail.clear();
  }

  const bool is_strict_;
  Answers answers_;
  JsonSocket& socket_;
  const pid_t root_;
  bool is_over_ = false;
};

class ScriptProgram : public Program {
 public:
  ScriptProgram(const Options& options, const ClusterDirectory& directory)
      : options_(options),
        folder_(directory.path()),
        worker_(std::in_place, options, folder_, true) {
    prepare(0, false);  // PowerShell starts while the cluster is set up.
  }

  std::vector<ProgramEnd> run(RunClock& clock, const ProgramStart& start) override {
    if (!worker_) worker_.emplace(options_, folder_, true);
    try {
      prepare_copies(start);
    } catch (const Failure&) {
      // The worker may have died, and the script's files with it. Any other error happens again.
      if (start.keeps_files) throw;
      worker_.emplace(options_, folder_, true);
      prepare_copies(start);
    }
    return supervise(
        [this](std::size_t copy) {
          return std::make_unique<ScriptCopy>(options_, worker_->socket(copy), roots_.at(copy));
        },
        clock, start, *options_.secrets);
  }

 private:
  // The first copy restores the files, so the second one of the previous run must be at rest.
  void prepare_copies(const ProgramStart& start) {
    for (std::size_t copy = std::max(start.copies, std::exchange(last_copies_, start.copies));
         copy-- > 0;) {
      prepare(copy, start.keeps_files);
      await_ready(copy);
    }
  }

  // An exception may have abandoned the previous run, so it is stopped first.
  void prepare(std::size_t copy, bool keeps_files) {
    worker_->socket(copy).send({{"stop", true}});
    worker_->socket(copy).send({{"prepare", ++preparations_}, {"keeps_files", keeps_files}});
  }

  void await_ready(std::size_t copy) {
    json::object message;
    while (message["ready"] != preparations_)
      message = ScriptWorker::checked(worker_->socket(copy).receive());
    roots_.at(copy) = message.at("pid").to_number<pid_t>();
  }

  const Options& options_;
  const fs::path folder_;
  std::optional<ScriptWorker> worker_;
  std::array<pid_t, 2> roots_ = {};
  std::size_t last_copies_ = 0;
  std::int64_t preparations_ = 0;
};

void check_script_file(const fs::path& file) {
  const std::string name = "The script \"" + as_one_line(file.string()) + "\"";
  check_readable_file(name, file);
  const fs::path own_name = fs::canonical(file).filename();
  if (failsim::folded(own_name.extension().string()) != ".ps1")
    fail_usage(name + " is not a .ps1 file.", "Give any other program after --, without --script.");
  if (own_name.string().find_first_of("<>:\"\\|?*") != std::string::npos ||
      as_one_line(own_name.string()) != own_name)
    fail_usage(name + " has a name that Windows does not allow.", "Rename the file.");
}

}  // namespace

void check_readable_file(const std::string& name, const fs::path& file) {
  std::error_code absent;
  if (!fs::exists(file, absent)) fail_usage(name + " does not exist.", "");
  if (!fs::is_regular_file(file) || ::access(file.c_str(), R_OK) != 0)
    fail_usage(name + " is not a readable file.", "");
}

void check_script(const Options& options) {
  check_script_file(options.script->file);
  const fs::path folder = fs::temp_directory_path() / ("failsim-script-" + random_hex(8));
  make_directories(folder);
  const DraftGuard remover(folder);
  const ScriptWorker trial(options, folder, false);
}

std::unique_ptr<Program> make_script_program(const Options& options,
                                             const ClusterDirectory& directory) {
  return std::make_unique<ScriptProgram>(options, directory);
}

}  // namespace failsim::cli::sweep
