// Takes any text as a journal entry, and as the value of each property that is a view of records.
#include "cluster/base/unicode.h"
#include "node/model/records/field_value.h"
#include "node/model/records/property_views.h"
#include "tests/fuzz/target.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace failsim;
  using namespace failsim::records;
  const auto survives_journal = [](const RecordSet& set) {
    RecordSet copy;
    return copy.replay(set.encode_all()) && copy.revision() == set.revision();
  };
  const std::string text(data, data + size);
  if (RecordSet set; set.replay(text)) require(survives_journal(set));
  // No property can have such a value.
  if (!characters_in(text) || text.find('\0') != text.npos) return 0;
  for (const PropertyView& view : kPropertyViews) {
    RecordSet set;
    write_view(set, view, split_at(';', text));
    require(survives_journal(set));
    const Entries shown = read_view(set, view);
    write_view(set, view, shown);
    require(read_view(set, view) == shown);
    write_view(set, view, {});
    require(read_view(set, view).empty());
  }
  return 0;
}
