#include "tests/gui/figure/story_check.h"

#include <algorithm>
#include <cctype>
#include <set>

#include "base/overloaded.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "replay/intervention.h"
#include "session/script_player.h"
#include "why/why_job.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kFewestSteps = 2;
constexpr std::size_t kMostSteps = 6;
constexpr std::size_t kLongestStoryCaption = 260;  // characters

// The start or a step, as the reader sees it.
struct StoryPart {
  std::string label;
  std::string caption;
  std::size_t end = 0;  // in the run with the bug
};

// A caption tells of a fault if it has one of these.
std::string_view words_for_fault(const sim::Action& action) {
  constexpr std::string_view kWaits = "slow stall stuck delay late wait busy pause block held yet";
  const auto of_member =
      Overloaded{[](const sim::StopProcess&) { return "stop restart shut"; },
                 [](const sim::PauseProcess&) { return "pause stall freeze"; },
                 [](const sim::SetWallClock&) { return "clock"; },
                 [](const sim::SetFailpoint&) { return "crash fail slow stall"; },
                 [](const auto&) { return "disk file"; }};
  return visit(
      Overloaded{
          [](const sim::Crash&) -> std::string_view {
            return "crash restart kill power down stop";
          },
          [](const sim::Cut&) -> std::string_view { return "partition cut isolate reach"; },
          [](const sim::Drop&) -> std::string_view { return "lost lose drop"; },
          [](const sim::Duplicate&) -> std::string_view { return "twice duplicate again"; },
          [](const sim::SetClock&) -> std::string_view { return "clock"; },
          [](const sim::Install&) -> std::string_view { return "disk restore"; },
          [](const sim::Submit&) -> std::string_view { return "slow pause stop"; },
          [](const sim::SetSelect&) -> std::string_view { return "first select pick choose"; },
          [&](const sim::MemberFault& one) -> std::string_view {
            return visit(of_member, one.what);
          },
          [&](const auto&) { return kWaits; }},
      action);
}

bool caption_has_any(std::string caption, std::string_view words) {
  for (char& c : caption) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return std::ranges::any_of(split_fields(words), [&](std::string_view word) {
    return caption.find(word) != std::string::npos;
  });
}

std::string faulty_line_of(const explain::WhyAnswer& answer) {
  const auto link =
      std::ranges::find(answer.links, explain::LinkRole::FaultyLine, &explain::WhyLink::role);
  return link == answer.links.end() ? "no line" : text("{}:{}", link->file, link->line);
}

Result<explain::WhyAnswer> answer_about_script(const std::string& script) {
  auto player = course::ScriptPlayer::open(script);
  if (!player) return fail(player.error());
  if (const auto played = player->to_end(); !played) return fail(played.error());
  return explain::explain_run(player->session().interpreter().timeline());
}

class StoryChecker {
 public:
  StoryChecker(Figure opening, const bug_catalog::CatalogEntry& entry)
      : figure_(std::move(opening)), entry_(entry) {
    check_form();
    if (problems_.empty()) play();
    if (!problems_.empty()) return;
    require(compares_with_fix_, "the left run lacks the bug, or the right run has it too");
    // Why? finds a faulty line only behind a violation.
    if (!entry.row->invariant.empty()) check_against_why();
  }

  const std::vector<std::string>& problems() const { return problems_; }

 private:
  void require(bool holds, std::string problem) {
    if (!holds) problems_.push_back(std::move(problem));
  }

  void check_form() {
    const FigureDefinition& story = figure_.definition();
    require(story.sides.size() == 2, "a story has `sides`: with the bug, and with the fix");
    require(story.controls.size() >= kFewestSteps && story.controls.size() <= kMostSteps,
            text("a story has {} to {} steps", kFewestSteps, kMostSteps));
    check_caption(story.start);
    std::set<std::string> labels;
    for (const FigureBlock& block : story.controls) {
      require(block.kind == FigureBlock::Kind::Step, text("{} is not a step", quoted(block.label)));
      require(labels.insert(block.label).second,
              text("two steps are named {}", quoted(block.label)));
      // The step's number stands before its name, and "3 n1 leads" reads as one thing.
      require(std::isupper(static_cast<unsigned char>(block.label.front())) != 0,
              text("{} must begin with a capitalized word", quoted(block.label)));
      check_caption(block);
    }
    if (!problems_.empty()) return;
    const std::vector<FigureLine>& last = story.controls.back().captions.front().assertions;
    for (const std::size_t side : {0U, 1U}) {
      require(std::ranges::count(last, side, &FigureLine::side) > 0,
              "the last step needs a `left:` and a `right:` assertion of what the user saw");
    }
  }

  void check_caption(const FigureBlock& block) {
    const bool is_proven = block.captions.size() == 1 && !block.captions[0].assertions.empty();
    require(is_proven,
            text("{}: a block has one caption, with an assertion", to_text(block.place)));
  }

  void note_part(const std::string& label) {
    compares_with_fix_ = compares_with_fix_ || (has_bug(0) && !has_bug(1));
    parts_.push_back({label, figure_.caption(), figure_.run().timeline().position()});
    require(figure_.caption().size() <= kLongestStoryCaption,
            text("the caption of {} has over {} characters", quoted(label), kLongestStoryCaption));
  }

  void play() {
    note_part("start");
    for (const FigureControl& step : figure_.controls()) {
      if (const auto taken = figure_.use(step.index); !taken)
        return require(false, taken.error().detail);
      note_part(step.label);
    }
  }

  bool has_bug(std::size_t side) const {
    const std::string condition = text("any m: \"{}\" in m.bugs", entry_.row->name);
    return figure_.run(side).holds({"story", 1, condition}).value_or(false);
  }

  void check_against_why() {
    const auto answer = explain::explain_run(figure_.run().timeline());
    if (!answer) return require(false, "with the bug, " + answer.error().detail);
    const auto expected = answer_about_script(entry_.script);
    if (!expected) return require(false, "in the museum's script, " + expected.error().detail);
    require(blames_this_bug(*answer),
            text("Why? blames {}, not {}", quoted(answer->bug), entry_.row->name));
    require(faulty_line_of(*answer) == faulty_line_of(*expected),
            text("Why? blames {} in the story, but {} in the museum's script",
                 faulty_line_of(*answer), faulty_line_of(*expected)));
    check_faults(*answer);
    const auto fixed = explain::explain_run(figure_.run(1).timeline());
    // Some bugs need an older one, which the right run keeps.
    if (fixed && (fixed->bug.empty() || blames_this_bug(*fixed)))
      require(false, "with the fix, an invariant is violated too: " + fixed->sentence);
  }

  // One report can take two switches, either of which is its faulty line.
  bool blames_this_bug(const explain::WhyAnswer& answer) const {
    const auto bugs = server::bug_table();
    const auto blamed = std::ranges::find(bugs, answer.bug, &server::BugRow::name);
    return blamed != bugs.end() && blamed->issue == entry_.row->issue;
  }

  // A fault that the violation can do without may still be needed for the harm, so it is no problem.
  void check_faults(const explain::WhyAnswer& answer) {
    const sim::Timeline& run = figure_.run().timeline();
    for (const explain::Intervention& one :
         explain::interventions_of(run, answer.question.position)) {
      const bool is_cleared =
          std::ranges::count(answer.non_causes, one.step(), &explain::NonCause::step) > 0;
      if (!one.is_fault || is_cleared) continue;
      const StoryPart& part = *std::ranges::lower_bound(parts_, one.step(), {}, &StoryPart::end);
      const std::string_view words = words_for_fault(run.action_before(one.step()));
      require(caption_has_any(part.caption, words),
              text("Why? needs {}, but the caption of {} has none of these words: {}", one.name,
                   quoted(part.label), words));
    }
  }

  Figure figure_;
  const bug_catalog::CatalogEntry& entry_;
  std::vector<StoryPart> parts_;
  bool compares_with_fix_ = false;  // at some step; an upgrade can leave the bug behind
  std::vector<std::string> problems_;
};

}  // namespace

std::vector<std::string> story_problems(const Figure& opening,
                                        const bug_catalog::CatalogEntry& entry) {
  return StoryChecker(opening, entry).problems();
}

}  // namespace orrery::gui
