// Helpers that turn the text of a valid cluster file into a cluster, or into an answer of whatif.
#pragma once

#include <stdexcept>
#include <string>

#include "tools/analysis/whatif/question.h"
#include "tools/backend/cluster_file/cluster_file.h"

namespace failsim::whatif {

inline ClusterFile cluster_of(const std::string& text) {
  ClusterReading reading = read_cluster_file(text);
  if (!reading.cluster) throw std::runtime_error(scenario::to_line("", reading.problems.front()));
  return std::move(*reading.cluster);
}

inline Result<Answer> result_for(const std::string& text, const Question& question) {
  const ClusterFile file = cluster_of(text);
  return answer_to(question, {file.state, file.names});
}

inline Answer answer_for(const std::string& text, const Question& question = {}) {
  Result<Answer> answer = result_for(text, question);
  if (!answer) throw std::runtime_error(answer.error().message);
  return answer.take();
}

// Three nodes of 10 GiB, and more.
inline std::string three_nodes(const std::string& more) {
  return "failsim-cluster: 1\nnodes: {A: {memory: 10GiB}, B: {memory: 10GiB}, C: {memory: "
         "10GiB}}\n" +
         more;
}

inline std::string replaced(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos;) {
    text.replace(at, from.size(), to);
    at = text.find(from, at + to.size());
  }
  return text;
}

}  // namespace failsim::whatif
