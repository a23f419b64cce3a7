// The page is written as plain files (page/) and embedded at build time; here its data is put in.
// Everything is a row of numbers: names are told once, times are nanoseconds.
#include "node/incident/page.h"

#include <map>
#include <string>

#include <boost/json/serialize.hpp>
#include <boost/json/value_from.hpp>

#include "tools/check/judge.h"
#include "tools/check/report/account.h"
#include "tools/check/report/page_files.h"

namespace failsim::history {
namespace {

// A message that never arrived.
constexpr std::int64_t kLost = -1;

// Indexes of names that are told once.
class Names {
 public:
  std::int64_t index(const std::string& name) {
    if (name.empty()) return -1;
    const auto [found, added] = indexes_.emplace(name, names_.size());
    if (added) names_.emplace_back(name);
    return static_cast<std::int64_t>(found->second);
  }
  const boost::json::array& all() const { return names_; }

 private:
  std::map<std::string, std::size_t> indexes_;
  boost::json::array names_;
};

// The data is written row by row, because a run may have millions of messages.
class PageData {
 public:
  explicit PageData(const Account& account) : account_(account), timeline_(account.timeline) {
    for (const std::string& vm : timeline_.vms()) vms_.index(vm);
  }

  std::string text() {
    add("title", account_.run.title);
    add("replay", account_.run.replay);
    add("world", account_.run.world);
    add_json("options", account_.options.empty() ? "{}" : account_.options);
    add("scenario", account_.scenario);
    add_json("account", account_.incidents.empty() ? "null" : account_.incidents);
    add("end", timeline_.end());
    add("nodes", timeline_.nodes());
    add("names", timeline_.names().own_nodes());
    add_rules();
    add_spans();
    add_migrations();
    add_messages_and_moments();
    add("vms", vms_.all());
    add("types", types_.all());
    return text_ + "}";
  }

 private:
  using Row = boost::json::array;

  void add_json(std::string_view key, std::string_view json) {
    text_.append(text_.empty() ? "{\"" : ",\"").append(key).append("\":").append(json);
  }
  void add(std::string_view key, const auto& value) {
    add_json(key, boost::json::serialize(boost::json::value_from(value)));
  }
  void add_rows(std::string_view key, const auto& items, const auto& row_of) {
    add_json(key, "[");
    for (const auto& item : items) {
      if (text_.back() != '[') text_ += ',';
      text_ += boost::json::serialize(row_of(item));
    }
    text_ += ']';
  }

  void add_rules() {
    add_rows("rules", rules(), [this](const Rule& rule) {
      const auto times = account_.evaluations.find(std::string(rule.label));
      return Row{rule.label, rule.text, times == account_.evaluations.end() ? 0 : times->second};
    });
    add_rows("violations", account_.violations, [](const invariants::Violation& violation) {
      return Row{violation.at, violation.label, violation.text};
    });
  }

  void add_spans() {
    add_rows("processes", timeline_.processes(), [](const Timeline::ProcessSpan& process) {
      return Row{process.node, process.is_frozen ? 1 : 0, process.span.from, process.span.to};
    });
    add_rows("leaders", timeline_.leaders(), [](const Timeline::LeaderSpan& leader) {
      return Row{leader.node, leader.term, leader.span.from, leader.span.to};
    });
    add_rows("owners", timeline_.owners(), [this](const Timeline::OwnerSpan& owner) {
      return Row{vms_.index(owner.vm), owner.node, to_string(owner.epoch), owner.span.from,
                 owner.span.to};
    });
    add_rows("executions", timeline_.executions(), [this](const Timeline::ExecutionSpan& guest) {
      return Row{vms_.index(guest.vm), guest.node, guest.span.from, guest.span.to};
    });
    add_rows("faults", timeline_.faults(), [](const Timeline::FaultSpan& fault) {
      return Row{fault.id, fault.text, boost::json::value_from(fault.nodes), fault.span.from,
                 fault.span.to};
    });
  }

  void add_migrations() {
    add_rows("phases", timeline_.phases(), [this](const Timeline::PhaseSpan& phase) {
      const auto found = timeline_.migrations().find(phase.job);
      const auto ends = found == timeline_.migrations().end() ? Timeline::Ends() : found->second;
      return Row{vms_.index(phase.vm), phase.job,  ends.source,     ends.target,
                 phase.phase,          phase.next, phase.span.from, phase.span.to};
    });
    add_rows("rounds", timeline_.rounds(), [this](const std::pair<Time, RoundEnded>& ended) {
      const auto& [at, round] = ended;
      return Row{vms_.index(round.vm), round.job,        round.round, at,
                 round.bytes_sent,     round.dirty_bytes};
    });
  }

  void add_messages_and_moments() {
    add_rows("messages", timeline_.messages(), [this](const Timeline::Message& message) {
      const auto& [sent, span] = message;
      const Time arrival = span.to == kNever ? kLost : span.to;
      return Row{
          types_.index(sent.type), sent.from, sent.to, span.from, arrival, sent.term, sent.index};
    });
    add_rows("moments", timeline_.moments(), [this](const Timeline::Moment& moment) {
      const auto type = static_cast<int>(moment.type);
      return Row{moment.at, type, moment.node, vms_.index(moment.vm), moment.text, moment.event};
    });
  }

  const Account& account_;
  const Timeline& timeline_;
  std::string text_;
  Names vms_;
  Names types_;
};

}  // namespace

std::string page_of(const Account& account) {
  return incident::fill_page(kPageHtml, account.run.title, PageData(account).text(),
                             {{"style", kPageStyle}, {"script", kPageScript}});
}

}  // namespace failsim::history
