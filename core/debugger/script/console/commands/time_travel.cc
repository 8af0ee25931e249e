// Implements the commands that move along the timeline and between branches. Moving changes nothing, and acting in
// the past starts a new branch.
#include <array>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/debugger/mark_parts.h"
#include "script/console/debugger/notable_steps.h"
#include "script/console/interpreter.h"
#include "script/runs/edited_replay.h"
#include "trace/fact_identity.h"

namespace orrery::script {

namespace {

std::size_t length_of_branch(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()].length();
}

Result<void> back_notable(Interpreter& on, std::uint64_t count) {
  for (std::uint64_t i = 0; i < count && on.timeline().position() > 0; ++i) {
    if (auto gone = back_to_notable(on); !gone) return gone;
  }
  return {};
}

Result<void> back(Interpreter& on, const Arguments& arguments) {
  const std::uint64_t count = arguments.count("N", 1);
  if (arguments.has("notable")) return back_notable(on, count);
  const std::size_t position = on.timeline().position();
  if (count > position) {
    return fail(Errc::InvalidState,
                text("there are only {} steps before the current one", position));
  }
  return on.go_to(position - count);
}

Result<void> forward(Interpreter& on, const Arguments& arguments) {
  const std::uint64_t count = arguments.count("N", 1);
  const std::size_t position = on.timeline().position();
  const std::size_t left = length_of_branch(on.timeline()) - position;
  if (count > left) {
    return fail(
        Errc::InvalidState,
        text("there are only {} recorded steps after the current one; `step` runs new ones", left));
  }
  return on.go_to(position + count);
}

Result<void> jump(Interpreter& on, const Arguments& arguments) {
  if (arguments.has("COUNT")) return on.go_to(arguments.count("COUNT", 0));
  return find_mark(on, arguments.text("NAME")).and_then([&](const TimelineMark& mark) {
    if (!mark.warning().empty()) on.note(mark.warning());
    return on.go_to(mark.branch, mark.position);
  });
}

Result<void> check_mark(const Arguments& arguments) {
  for (const char* flag : {"--fact", "--at", "--from"}) {
    const Capture* given = arguments.find(flag);
    if (given == nullptr || trace::parse_fact_id(given->text, "^0")) continue;
    return fail_at(given->place,
                   text("expected a fact such as \"holds-value(n1 ^0.1)\", `begin` or `end` after "
                        "{}, found {}",
                        flag, excerpt(given->text)));
  }
  return {};
}

Result<void> mark(Interpreter& on, const Arguments& arguments) {
  const sim::Timeline& timeline = on.timeline();
  if (arguments.count("--back", 0) > timeline.position()) {
    return fail(Errc::InvalidState,
                text("there are only {} steps before the current one", timeline.position()));
  }
  TimelineMark made =
      mark_of(arguments, timeline.branches()[timeline.branch()].name, timeline.position());
  if (made.name.empty()) made.name = on.marks().unused_name();
  if (const TimelineMark* old = on.marks().find(made.name))
    made = made_again(*old, std::move(made));
  if (arguments.text("--caption") == "show") hide_caption(made.screen, false);
  on.marks().put(made);
  // A fact is known by its line, so the scenario finds that step, and reports it.
  if (!made.lost.empty() || !names_facts(made.screen))
    on.note(text("{} is step {}", made.name, made.position));
  return {};
}

void list_marks(Interpreter& on) {
  if (on.marks().empty()) on.print("there are no marks; `mark` makes one");
  for (const TimelineMark& one : on.marks().all()) {
    on.print(text("{}: step {} of {}{}", one.name, one.position, one.branch,
                  one.title.empty() ? "" : ", " + word_text(one.title)));
    if (!one.warning().empty()) on.print("  " + one.warning());
  }
}

// A mark whose fact is gone goes on saying so, because its slide would otherwise show something else in silence.
void accept_edits(Interpreter& on) {
  for (TimelineMark one : on.marks().all()) {
    one.changed.clear();
    on.marks().put(one);
    if (!one.lost.empty())
      on.note(text("{} must still be moved or deleted. {}", one.name, one.loss()));
  }
}

Result<void> marks(Interpreter& on, const Arguments& arguments) {
  if (arguments.has("accept")) return accept_edits(on), Result<void>();
  if (!arguments.has("NAME")) return list_marks(on), Result<void>();
  auto mark = find_mark(on, arguments.text("NAME"));
  if (!mark) return fail(mark.error());
  if (arguments.has("delete")) return on.marks().erase(mark->name), Result<void>();
  if (arguments.has("--title")) mark->title = arguments.text("--title");
  if (arguments.has("--note")) mark->note = arguments.text("--note");
  if (arguments.has("--view")) mark->screen.view = arguments.text("--view");
  if (!has_automatic_title(*mark)) set_part(mark->screen.about, "titled", std::nullopt);
  if (arguments.has("--caption")) {
    hide_caption(mark->screen, arguments.text("--caption") == "hide");
  } else {
    // The user has looked at the mark since the edit.
    mark->changed.clear();
    give_up_fact(*mark);
  }
  on.marks().put(*mark);
  return {};
}

Result<void> branch(Interpreter& on, const Arguments& arguments) {
  return on.start_branch(arguments.text("NAME"));
}

Result<void> switch_branch(Interpreter& on, const Arguments& arguments) {
  return on.switch_to(arguments.text("NAME"));
}

Result<void> branches(Interpreter& on, const Arguments& /*none*/) {
  const auto& all = on.timeline().branches();
  for (sim::BranchId no = 0; no < all.size(); ++no) {
    const sim::Branch& one = all[no];
    const std::string origin =
        one.parent == no ? "" : text(", from {} at step {}", all[one.parent].name, one.fork);
    on.print(text("{} {}: {} steps{}", no == on.timeline().branch() ? "*" : " ", one.name,
                  one.length(), origin));
  }
  return {};
}

Result<void> rerun(Interpreter& on, const Arguments& /*none*/) {
  const auto replay = replay_edited(on, on.progress_callback());
  if (!replay) return fail(replay.error());
  on.say_prose(Piece::Wording::Free, report_of(*replay, on.timeline().config().program));
  return {};
}

constexpr std::array kMarkFlags{
    FlagRow{"title", '\0', "TEXT", "", "the title of its slide"},
    FlagRow{"note", '\0', "TEXT", "", "the text beside its picture"},
    FlagRow{"view", '\0', "NAME", "", "the view that shows it, such as revisions"},
    FlagRow{"caption", '\0', "", "show hide", "whether its slide has the headline"},
    FlagRow{"member", '\0', "MEMBER", "", "the member that the view shows"},
    FlagRow{"back", '\0', "COUNT", "", "mark the moment this many steps ago"},
    FlagRow{"since", '\0', "COUNT", "", "highlight what this many steps have changed"},
    FlagRow{"fact", '\0', "TEXT", "", "written by the debugger: the fact that it marks"},
    FlagRow{"at", '\0', "TEXT", "", "written by the debugger: the moment that it shows"},
    FlagRow{"from", '\0', "TEXT", "", "written by the debugger: where its highlights begin"},
    FlagRow{"show", '\0', "TEXT", "", "written by the debugger: the selection, filter and zoom"},
    FlagRow{"headline", '\0', "TEXT", "", "written by the debugger: a headline of its own"},
    FlagRow{"about", '\0', "TEXT", "", "written by the debugger: what the headline points at"},
    FlagRow{"changed", '\0', "TEXT", "", "written by an edit: what it has changed"},
    FlagRow{"lost", '\0', "TEXT", "", "written by an edit: the event that no longer happens"},
};

constexpr std::array kTimeCommands{
    CommandRow{.name = "back",
               .move = CursorMove::Step,
               .usage = "[notable] [N]",
               .help = "undoes the last N steps, or goes back by N notable events (see `step`)",
               .example = "back 3",
               .default_arguments = "1",
               .act = back},
    CommandRow{.name = "forward",
               .move = CursorMove::Step,
               .usage = "[N]",
               .help = "redoes N steps that `back` undid",
               .example = "forward 3",
               .default_arguments = "1",
               .act = forward},
    CommandRow{.name = "jump",
               .move = CursorMove::Travel,
               .usage = "(COUNT | NAME)",
               .help = "goes to a step, given by its number or by a name set with `mark`",
               .example = "jump 120",
               .act = jump},
    CommandRow{.name = "mark",
               .usage = "[TITLE...]",
               .flags = kMarkFlags,
               .help = "marks the current step, for `jump` and for a lecture. One word is its "
                       "name, and several are its title. A name that is taken moves its mark here",
               .example = "mark before-election",
               .act = mark,
               .check = check_mark},
    CommandRow{.name = "marks",
               .usage = "[accept | edit NAME | delete NAME]",
               .flags = std::span(kMarkFlags).first(4),
               .help = "lists the marks in time order, changes one, or deletes it. `accept` "
                       "removes the notices of edits from all",
               .example = "marks edit m1 --title \"n2 wins the election\"",
               .act = marks},
    CommandRow{.name = "branch",
               .usage = "[NAME]",
               .help = "starts a new branch of the timeline at the current step",
               .example = "branch what-if",
               .act = branch},
    CommandRow{.name = "switch",
               .move = CursorMove::Travel,
               .usage = "NAME",
               .help = "switches to another branch of the timeline",
               .example = "switch main",
               .act = switch_branch},
    CommandRow{.name = "branches",
               .traits = {Trait::Inspects},
               .help = "lists the branches of the timeline",
               .example = "branches",
               .act = branches},
    CommandRow{.name = "rerun",
               .traits = {Trait::Replays},
               .help = "replays this branch's faults and schedule against your edited program, as "
                       "a new branch, or against your edited C++ function, as a new run",
               .example = "rerun",
               .act = rerun},
};

}  // namespace

std::span<const CommandRow> time_commands() {
  return kTimeCommands;
}

}  // namespace orrery::script
