// Turns keys and ranges into labels that fit a column and still tell them apart. The prefix that all
// visible keys share is stripped, long labels lose whole directories or else their middle, and labels that would
// then be equal show the place where they differ.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/containers/range_search.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::scene {

struct LabelSpace {
  const TextMeasurer& measurer;
  Face face = Face::MonoDense;
  double width = 0;
};

// Text as it is, and invisible characters and other bytes as escapes such as \x00. Different keys
// give different results.
std::string key_text(BytesView key);
// The start of a value. The dots with which a workload pads its values are left out.
std::string value_label(BytesView value);
// Reads the escapes that key_text() writes, so that a user can type any key.
Bytes parse_key_text(std::string_view text);

// The prefix worth stripping from these keys: it ends at a separator where there is one, never splits
// a character, and is empty if the keys are short anyway. It is shorter than each key.
Bytes shared_prefix(const std::vector<BytesView>& keys);
// The same for ranges.
Bytes shared_prefix(const std::vector<Interval>& ranges);

// "web-7" for a single key, "pods/*" for a prefix, and "[a, m)", "pods/[a, m)" or "[a, end)" for other ranges.
std::string range_label(const Interval& range, BytesView prefix = {});
// The end of a range without the prefix; "end" if there is no upper bound.
std::string range_end_label(BytesView end, BytesView prefix);

std::string elide_middle(std::string_view text, const LabelSpace& space);
// Shortens a value without joining its start to its end, which would read as another value: "replicas=2,pods=4" must
// not become "rep...s=4". If the start is all that fits and `other` has it too, the label shows where they differ.
std::string elide_value(std::string_view value, std::string_view other, const LabelSpace& space);
// One label for each text. Equal texts get equal labels, and different texts different ones.
std::vector<std::string> distinct_labels(const std::vector<std::string>& texts,
                                         const LabelSpace& space);

// Whether a key contains what the user typed into a filter box, whatever the case of its letters.
bool matches_filter(BytesView key, BytesView filter);

}  // namespace orrery::scene
