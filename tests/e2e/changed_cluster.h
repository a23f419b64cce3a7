// A test cluster in which everything that a client can write has been changed.
//
// The changes are generated from the declarations of the classes, properties, settings and
// requests. The test fails if one of these cannot be changed, so a new declaration cannot be
// forgotten.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/property/property_table.h"
#include "tests/e2e/running_cluster.h"

namespace failsim::test {

// Maps "CLASS[OBJECT].PROPERTY" to the JSON of the value.
using ModelValues = std::map<std::string, std::string>;

class ChangedCluster : public ClusterTest {
 protected:
  void SetUp() override;

  // Reads every object of the model with its stored properties, but not the values that tick.
  ModelValues read_model();
  // Returns a line for each difference. An exception is "CLASS" or "CLASS.PROPERTY".
  static std::string differences(const ModelValues& expected, const ModelValues& found,
                                 const std::set<std::string>& exceptions);

  ModelValues new_cluster_;
  std::string new_export_;
  ModelValues changed_;

 private:
  void perform(const std::string& command);
  void change_options(const std::string& verb);
  void change_passive_settings();
  void change_records();
  void change_property(const PropertySpec& spec);
  void expect_everything_changed();

  std::vector<std::string> performed_;
  std::set<std::string> typed_resources_;
};

}  // namespace failsim::test
