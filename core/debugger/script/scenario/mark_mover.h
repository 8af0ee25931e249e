// Carries the marks of one branch through an edit. Each goes to where its fact happens now, with its framing and with
// the words that Orrery wrote for it. A mark whose fact is gone stays below its line and says so.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "script/scenario/mark_ties.h"

namespace orrery::scenario {

// One branch before and after an edit. The cursors of the timelines may be on any branch.
struct EditedBranch {
  sim::BranchId no;
  const sim::Timeline& old_timeline;
  const UserLines& old_lines;
  const sim::Timeline& timeline;
  const UserLines& lines;
  std::size_t common;  // the steps that the edit has left alone
};

class MarkMover {
 public:
  // The records of the two runs must outlive it, as must the edit's lines.
  MarkMover(const EditedBranch& edit, trace::FactRecord& old_record, trace::FactRecord& record);

  // `written_at` is the position at which the mark's own line stands now, if the user sees that line.
  script::TimelineMark moved(const script::TimelineMark& mark,
                             std::optional<std::size_t> written_at);
  MarkedBranch& edited() { return now_; }

 private:
  script::TimelineMark with_caption_of_title(script::TimelineMark mark);
  script::TimelineMark tied_for_edited(const script::TimelineMark& mark);
  std::optional<std::string> corrected(const std::string& old_moment, const std::string& moment);
  bool keeps_lines_until(std::size_t position) const;
  std::string lost_words(const script::TimelineMark& mark);
  bool names_the_same(const script::TimelineMark& old, const script::TimelineMark& mark);
  void reword(const script::TimelineMark& old, script::TimelineMark& mark);

  const UserLines& old_lines_;  // not state
  const UserLines& lines_;      // not state
  MarkedBranch old_;
  MarkedBranch now_;
  std::size_t common_;
};

}  // namespace orrery::scenario
