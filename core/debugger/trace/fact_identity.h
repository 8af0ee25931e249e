// Gives a step's fact the identity by which it is found again in another run of the same lines, or of edited ones. It
// has no step, revision, index or source position, because an edit or a new release changes those, and none of the
// user's keys or values, so it can be shown to anyone.
//
//   holds-value(n2 4.1)#2@5    in line 5, the second time that n2 applies the first request of line 4
//
// The subject has the members at which the fact happens, and the watch and the request that it is about. A request is
// named by its line, so an edit cannot make the identity lead into another one. "4.c2-3" is the third request that
// c2's programs began by themselves during line 4.
//
// Scripts store these texts, so the kinds of the sentence tables must keep their names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "narration/fact.h"
#include "trace/fact_record.h"

namespace orrery::trace {

// A line of the scenario that has taken steps. Its label is a number.
struct LabeledSteps {
  std::string label;
  std::size_t begin = 0;
  std::size_t end = 0;
};

class LastingFacts {
 public:
  // The record saves a replay if it has seen the same steps before, and must outlive this object.
  // requires: the lines cover the timeline's current branch in order
  LastingFacts(sim::Timeline timeline, std::vector<LabeledSteps> lines, FactRecord& record);

  // requires: the branch has the step
  narration::FactId identify(std::size_t step);
  // The step that has this fact, up to the position `until`. A request can outlast its line, so a fact about one is
  // also found in another line, if it happens only once.
  std::optional<std::size_t> find(const narration::FactId& id, std::size_t until = SIZE_MAX);

  // The steps of the fact's line that have its kind and its subject.
  std::vector<std::size_t> occurrences(const narration::FactId& id);
  const std::vector<LabeledSteps>& lines() const { return lines_; }
  // The index of the line that has taken the step. requires: there is one
  std::size_t line_of(std::size_t step) const;
  // Null if no line has the label.
  const LabeledSteps* line_labeled(std::string_view label) const;
  sim::Timeline& timeline() { return timeline_; }
  // It has seen at least the steps up to this position.
  const FactRecord& record_until(std::size_t position);
  // "4.1", or nothing for 0. requires: the record has seen the request begin
  const std::string& name_of(RequestNumber no) const { return names_.at(no); }

 private:
  std::vector<std::size_t> steps_with(const narration::FactId& id, std::size_t begin,
                                      std::size_t end);
  std::string subject_with(const RecordedFact& fact, RequestNumber request) const;

  sim::Timeline timeline_;
  std::vector<LabeledSteps> lines_;
  FactRecord* record_;  // not state
  bool is_record_checked_ = false;
  std::vector<std::string> names_{""};           // by the request's number
  std::map<std::string, std::uint32_t> counts_;  // of the names that begin like this
};

std::string to_text(const narration::FactId& id);
// The kind is a view of `text`. A text without a line gets the label `own_line`.
std::optional<narration::FactId> parse_fact_id(std::string_view text, std::string_view own_line);
// Replaces each label of a line in an identity's text, or in a request's name. A label may begin with '^'.
std::string with_line_labels(std::string_view text,
                             const std::function<std::string(std::string_view)>& label_for);

}  // namespace orrery::trace
