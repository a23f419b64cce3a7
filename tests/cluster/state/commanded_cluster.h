// A SmallCluster that takes requests as they are typed on the command line.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "node/model/classes.h"
#include "tests/cluster/state/small_cluster.h"

namespace failsim {

class CommandedCluster : public SmallCluster {
 protected:
  pb::Request request_of(const std::string& line) const {
    const std::vector<std::string> words = split_shell_words(line).take();
    request::Typed typed{words.at(0) + " " + words.at(1), {words.at(2)}, {}};
    for (std::size_t i = 3; i < words.size(); ++i) {
      const bool has_value = i + 1 < words.size() && !words[i + 1].starts_with("--");
      std::string& value = typed.options[words[i]];
      if (has_value) value = words[++i];
    }
    const request::Names names = {
        [this](const std::string& node) { return state.names().find_node(node); }, nullptr};
    return request::request_of(*request::find_form(typed.verb), typed, names).take();
  }

  void run(const std::string& line) {
    const pb::Reply reply = ask(request_of(line));
    EXPECT_EQ(reply.code(), 0u) << line << ": " << reply.message();
  }

  // Also checks that nothing but the stored replies has changed.
  void expect_refused(const std::string& line, Code code) {
    const std::vector<std::string> before = rows_without_replies();
    const pb::Reply reply = ask(request_of(line));
    EXPECT_EQ(code_name(static_cast<Code>(reply.code())), code_name(code)) << line;
    EXPECT_FALSE(reply.message().empty()) << line;
    EXPECT_TRUE(rows_without_replies() == before) << line;
  }

  // Returns a property of the object model as text, or "missing" if there is no such object.
  std::string shown(const std::string& type, const std::string& key,
                    const std::string& property) const {
    const model::Snapshot snapshot{state};
    const Result<model::Object> object =
        model::find_object(*model::find_class(type), snapshot, key);
    if (!object) return "missing";
    const model::Property& declared = *model::find_property(*object.value().type, property);
    return text_of(model::read(declared, object.value()));
  }

 private:
  static std::string text_of(const model::Value& value) {
    std::string text = value.text;
    for (const model::Value& item : value.items) text += (text.empty() ? "" : ";") + text_of(item);
    return text.empty() && value.number != 0 ? std::to_string(value.number) : text;
  }

  std::vector<std::string> rows_without_replies() const {
    std::vector<std::string> rows;
    for (const RowChange& row : state.rows()) {
      if (!row.key.starts_with("reply/") && row.key != "cluster")
        rows.push_back(row.key + *row.value);
    }
    return rows;
  }
};

}  // namespace failsim
