// The gate through which a run leaves Orrery. A page, a link, a report, a picture, a slide, a broadcast and an export
// are all made from a SharedRun, which holds a prepared copy and keeps nothing of the original.
//
// The copy has one branch, with the cursor where it was. It has stand-ins for passwords, hashes and tokens, and nothing
// that the user has deleted. A real cluster's keys, values and names have pseudonyms, unless the user asks for them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "session/file_session.h"

namespace orrery::course {

enum class SharedData : std::uint8_t {
  Simulated,  // a run that has any real data gets pseudonyms throughout
  None,
  All,
};

// The texts that go out with a run, and so are prepared with it.
struct SharedTexts {
  std::string title = {};
  std::string question = {};                     // the words after `why`
  std::string narration = {};                    // HTML (script_narration.h)
  std::vector<script::RecordedProbe> view = {};  // what the debugger's window shows
};

struct Sharing {
  SharedData data = SharedData::Simulated;
  SharedTexts texts = {};
  ProgressCallback progress = {};
};

class SharedRun {
 public:
  // Prepares the current branch. An error is a sentence that says what cannot be replaced.
  static Result<SharedRun> of(const FileSession& run, const Sharing& how = {});
  static Result<SharedRun> of(const sim::Timeline& run, const Sharing& how = {});
  // The current branch, and then each other one that has marks of its own. No mark is in two of them.
  static Result<std::vector<SharedRun>> of_marked_branches(const FileSession& run,
                                                           const Sharing& how = {});

  const FileSession& session() const { return session_; }
  const sim::Timeline& timeline() const { return session_.interpreter().timeline(); }
  // In time order.
  std::vector<script::TimelineMark> marks() const { return session_.interpreter().marks().all(); }
  const SharedTexts& texts() const { return texts_; }

  bool has_pseudonyms() const { return has_pseudonyms_; }
  // Whether a view of the copy can differ from the same view of the original.
  bool has_replacements() const { return has_pseudonyms_ || has_stand_ins_; }
  // How to write a file of it. One that has a real cluster's data is only for its owner to read.
  platform::FileWriteOptions write_options() const;
  // Sentences about the marks that it leaves out. Empty if there are none.
  std::string left_out() const;

  // The steps and the marks.
  script::SavedRun saved() const;
  // The text of a saved run, which also has the scenario, breakpoints, pins and the view.
  Result<std::string> saved_text() const;
  // A script that has been played, and has given the same run. One that starts a program is not played.
  Result<std::string> script(const ProgressCallback& progress = {}) const;

 private:
  SharedRun() = default;
  // `marks` are on the current branch of `run`.
  static Result<SharedRun> with_marks(const FileSession& run,
                                      std::vector<script::TimelineMark> marks, const Sharing& how);

  FileSession session_;
  SharedTexts texts_;
  bool has_pseudonyms_ = false;
  bool has_stand_ins_ = false;
  std::size_t marks_elsewhere_ = 0;
  std::size_t lost_marks_ = 0;
};

// For the user who has shared a run with pseudonyms.
inline constexpr const char* kPseudonymNotice =
    "The run has data from outside the simulator, so its keys, values and names were replaced with "
    "pseudonyms.";

}  // namespace orrery::course
