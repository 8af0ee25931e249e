// Explainer is Why?, What if? and side by side for both front ends: it chooses the question, runs its tests in slices,
// and says what the window shows for the link that the user has chosen. It never changes the run. An action that must
// move the cursor returns the command for that.
//
// A front end passes every view action that starts with "why" to apply(), calls advance() between repaints while
// has_work(), and shows the Why? panel and featured_panels() whenever it is notified.
//   why link N       show link N, counted from 1     why without STEP   What if?, side by side
//   why play, pause  go through the links            why compare NAME   another branch, side by side
//   why tick         the next link, while playing    why view NAME      the view on both sides
//   why cancel, test stop or resume the tests        why uncompare      close side by side
//   why ask          ask about the cursor again      why violation      ask about the violation
//   why failure      open_failure()                  why headline       ask about the headline
//   why words TEXT   ask what the user typed         why reading N      its reading N, counted from 1
//   why draft TEXT   list the questions that fit     why offered N      ask question N of that list
//   why remedy N     remedy N, side by side          why views          open or close the menu of views
//   why outcome      turn to Find an outcome         why details        show or hide the details
//   why story N      the story of another cause      why other N        row N in the other run, side by side
//   why marks        keep the listed events as marks
//   why open N       what led to link N              why back           the answer that it was opened from
// The front end handles `why copy` itself, with report().
//   also in: explainer_actions.cc, explainer_words.cc, saved_view.cc
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/why/why_model.h"
#include "gui/session/status_text.h"
#include "gui/session/worker_threads.h"
#include "script/runs/saved_run.h"
#include "session/shared_run.h"
#include "why/why_job.h"

namespace orrery::gui {

class Controller;
class SideBySide;
class WhyWorker;

inline constexpr std::string_view kWhyPanel = "why";
inline constexpr std::string_view kSideBySidePanel = "compare";

inline bool is_why_action(std::string_view action) {
  return action.starts_with("why ");
}

class Explainer {
 public:
  explicit Explainer(Controller& host);
  ~Explainer();

  // -- Actions
  // Asks about the selected item, or else about what the headline says.
  void open();
  void close();
  // Returns a console command to run, or nothing. Unknown actions change nothing.
  std::string apply(std::string_view action);
  // Asks about the failure of a student's Raft at this step, or its first. Returns the jump to the first mistake,
  // or nothing if the run has no such failure.
  std::string open_failure(std::size_t step = 0);
  // Does one slice of work: asks again if the question is stale, or else tests causes. It leaves those
  // tests to a thread if it can.
  void advance(StartThreads start_threads = nullptr);
  // Returns false if there is no such branch other than the current one.
  bool compare_with(std::string_view branch);
  // Gives the window back to the user's layout, and keeps the answer.
  void stop_featuring();
  // The answer in Markdown, with a script that reproduces the run.
  std::string report();
  // The run as of the question, and that question. requires: there is an answer
  Result<course::SharedRun> share(course::SharedData data);
  // Finds the step at which a client first saw the harm of the branch's first violation. The headline reports the
  // harm there, and Why? asks about it.
  std::optional<std::size_t> find_harm();

  // -- Queries
  bool is_open() const { return is_open_; }
  bool has_work() const;
  // Whether advance() has nothing to do until that thread has finished.
  bool waits_for_thread() const;
  // While the links play, the front end applies "why tick" after this time, which suffices to read the current one.
  int link_millis() const;
  const scene::WhyModel& model() const { return model_; }
  // The first rows of an item's menu. The `look` of each is an action for apply().
  std::vector<scene::Choice> questions_for(const scene::Ref& item) const;
  // The panels that replace the user's layout, for arrange_featured(); usually none.
  const std::vector<std::string>& featured_panels() const { return featured_; }
  // The link that the headline reports, or null.
  const explain::WhyLink* headline_link() const;
  // requires: it is headline_link(), or a link of the model's answer
  narration::Evidence evidence_of(const explain::WhyLink& link) const;
  // The one view that best shows the link. requires: the same
  std::string view_of(const explain::WhyLink& link) const;
  // Whether the user chose the headline's link after they last chose a member.
  bool overrides_selection() const { return is_link_newer_ && headline_link() != nullptr; }
  // Whether the open answer is about a violation, which makes the violation's banner redundant.
  bool explains_violation() const;
  // Adds the answer to the scene of a panel, and the other run if that is the side-by-side panel.
  void complete(scene::Scene& scene, std::string_view panel);

  // -- For the controller
  void follow_cursor();
  // The web app keeps its own selection, and passes it in too.
  void follow_selection(const scene::Ref& item);
  // `rerun` has added a branch. An open answer turns to its failure, or closes if it has none.
  void follow_edit();
  // Another timeline has replaced the one that was explained.
  void reset();
  // The answer and side by side, as lines of a saved run.
  void add_view_lines(std::vector<script::RecordedProbe>& out) const;
  // Takes one such line. It may move the cursor. Returns false if the line does not fit the run.
  bool restore(std::string_view name, std::string_view words);

 private:
  // What a saved run had chosen in its answer, which waits for the tests.
  struct SavedChoice {
    std::size_t link;    // counted from 1; 0 = none
    std::string beside;  // the view, and the other run's switch_command()
  };

  struct OpenedFrom {
    explain::WhyQuestion question;
    CursorPosition at;
  };

  struct Harm {
    CursorPosition at;
    std::size_t length = 0;  // of the branch
    explain::WhyAnswer answer;
  };

  // -- explainer.cc
  Result<void> may_answer() const;
  Result<explain::WhyQuestion> choose_question() const;
  std::optional<std::size_t> violation_step() const;
  Result<explain::WhyQuestion> question_about_violation() const;
  Result<explain::WhyQuestion> question_about_step(std::size_t step) const;
  explain::WhyOptions options() const;
  std::shared_ptr<explain::ScenarioReplays> replays() const;
  void ask(Result<explain::WhyQuestion> question, scene::TypedQuestion typed = {});
  bool is_testing_elsewhere(StartThreads start_threads);
  void stop_testing_elsewhere();
  void drop_job();
  void take_answer();
  void list_links();
  void offer_questions();
  bool is_at_link() const;
  void changed();

  // -- explainer_actions.cc
  std::string show_link(std::size_t index);
  void feature_link(const explain::WhyLink& link);
  std::string play_next_link();
  void open_link(std::size_t index);
  std::string go_back();
  void choose_question_by(std::string_view verb, std::string_view argument);
  std::string what_if(std::size_t step);
  std::string show_other_run(std::size_t row);
  void choose_links(std::string_view verb, std::string_view argument);
  std::string show_remedy(std::size_t index);
  using Replay = std::function<Result<explain::Counterfactual>(const explain::WhatIfOptions&)>;
  std::string show_beside(const Replay& replay);
  void follow_branch();

  // -- explainer_words.cc
  std::size_t position_for_words() const;
  void filter_questions(std::string_view typed);
  void ask_offered(std::size_t index);
  void ask_in_words(std::string_view typed);
  void ask_reading(scene::TypedQuestion question, std::size_t index);

  // -- saved_view.cc
  void show_saved_choice(const SavedChoice& saved);

  Controller& host_;
  bool is_open_ = false;
  scene::WhyModel model_;
  std::vector<explain::WhyLink> chain_;  // the answer's own links
  std::optional<explain::WhyJob> job_;
  std::unique_ptr<WhyWorker> worker_;  // its job replaces job_, which waits meanwhile
  bool plays_lines_ = false;           // the job does
  bool is_stale_ = false;
  // Once the user has clicked into an answer, it stays while they look around. Until then it follows the cursor.
  bool is_held_ = false;
  CursorPosition question_position_;
  std::size_t question_length_ = 0;  // of the branch

  scene::Ref selected_;
  CursorPosition selected_at_;
  bool prefers_headline_ = false;  // to the selection, until that changes
  std::optional<Harm> harm_;
  std::optional<SavedChoice> saved_;
  std::vector<OpenedFrom> opened_from_;  // the answers whose facts the user has opened

  std::optional<std::size_t> link_;  // the last one that the user chose
  bool is_link_newer_ = false;       // than the selection
  std::vector<std::string> featured_;
  std::unique_ptr<SideBySide> other_;
  sim::BranchId branch_ = 0;  // the user's, as `other_` knows it
};

}  // namespace orrery::gui
