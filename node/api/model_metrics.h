// Writes the metrics that the classes of the object model declare.
#pragma once

#include "node/api/exposition.h"
#include "node/model/model.h"

namespace failsim::node {

// Adds failsim's own metrics and those of windows_exporter's collector `mscluster`.
void add_model_metrics(const model::Snapshot& snapshot, Exposition& out);

}  // namespace failsim::node
