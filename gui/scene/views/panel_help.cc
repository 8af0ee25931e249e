#include "gui/scene/views/panel_help.h"

#include <algorithm>
#include <array>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/views/view_registry.h"

namespace orrery::scene {
namespace {

struct PartRow {
  const char* name;
  const char* description;
};

// The parts of the window that are no views. A view has its help in its row.
constexpr std::array kParts{
    PartRow{"start-figure",
            "A live etcd cluster. Click a member to crash it, and drag the slider back to rewind."},
    PartRow{"learn", "Start a guided lab, or play the answer to a common question."},
    PartRow{"bugs", "Open one of etcd's historical bugs at the step where it does its harm."},
    PartRow{"explore", "Open an example cluster, an empty one, or a saved run in the debugger."},
    PartRow{"labs",
            "The labs by track, in teaching order. The bars below a name are its parts, green when "
            "done. Type a lab's "
            "number to open it."},
    PartRow{"bug-story",
            "One of etcd's bugs, with the bug on the left and the fix on the right. The arrow keys "
            "go through its steps."},
    PartRow{"symptoms",
            "Search etcd's bugs by symptom, issue number, release or log text. Click a bug to "
            "replay it."},
    PartRow{"tools",
            "The toolbar. Step runs the next event and Back undoes it. The layouts and the "
            "search box are on the right."},
    PartRow{
        "headline",
        "What the last step did, with a link to the code that did it. \"Why?\" lists its causes."},
    PartRow{"why",
            "The causes of what is selected, or of what the headline says, each tested by a "
            "replay. Click a link to go there."},
    PartRow{"scenario",
            "The commands of this run, each with its result. Type the next one in the last row. "
            "Change, move or delete one, and the later ones play again. A faint result with a "
            "clock comes after the current step."},
    PartRow{"outcomes",
            "What a client gets if one fault strikes at each moment of a request. Click or drag in "
            "a row to try that fault."},
    PartRow{"previews",
            "The Debugger's views, scaled down. A command enlarges the one that it concerns. Click "
            "one to keep it large."},
    PartRow{"landmarks",
            "The timeline: leaders, requests, faults, snapshots, marks and violations. Click one, "
            "or drag along the line."},
    PartRow{"history",
            "A client history, with one row per client. Operations that are not linearizable are "
            "framed and explained. Enter goes to the next violation."},
    PartRow{"report",
            "A report of etcd's robustness tests: leaders, data directories, requests and watch "
            "responses over time. Enter goes to the next violation."},
    PartRow{"parted",
            "The logs of the opened members, side by side. Entries that diverge have a red "
            "background."},
    PartRow{"next-steps", "Every step that can run next. Enter runs the selected one."},
    PartRow{"console", "Every action appears here as a command. Type help to list the commands."},
    PartRow{"lab", "The lab's instructions, questions and text."},
    PartRow{"inspector",
            "The selected item as a tree of fields and as bytes, and the conditions that the code "
            "evaluated in the last step."},
    PartRow{
        "source",
        "The code of the last step, with the values of the lines that ran. Click a line number to "
        "set a breakpoint, or a name for its definition."},
    PartRow{"step-functions", "The calls that the last step made. Click one to go to its code."},
    PartRow{"stack",
            "The calls that lead to the current line, and before them the messages and queues that "
            "caused it. Click a frame to see its line and values."},
    PartRow{"variables",
            "The variables after the current line, or those of your own program on every member. "
            "Click a value to go to its last change."},
    PartRow{"event",
            "The message, timer or request that your program handled in this step, and its reply."},
    PartRow{"goroutines",
            "What each goroutine is waiting for. Click one to see its line. With room, it is the "
            "map of one etcd member."},
    PartRow{"safety-rules",
            "Rules in the code that keep the cluster correct. Switch a rule off to see what "
            "breaks, or click its name to read its code."},
    PartRow{
        "counterexample",
        "A scenario that you can play to see what goes wrong without the selected safety rule."},
    PartRow{"breakpoints",
            "Continue, Reverse continue and Play stop at these breakpoints. The number beside a "
            "breakpoint is its hit count."},
    PartRow{
        "pinned",
        "Expressions that are evaluated at every step. Double-click one to go to its last change."},
    PartRow{"server-log",
            "What etcd would have logged on this member, or what your program printed. "
            "Double-click a line to go to its step."},
    PartRow{"checks", "The status of each invariant."},
};

}  // namespace

std::string_view part_description(std::string_view name) {
  for (const PictureRow& row : picture_rows()) {
    if (name == row.name) return row.help;
  }
  const auto found =
      std::ranges::find_if(kParts, [&](const PartRow& part) { return name == part.name; });
  return found == kParts.end() ? std::string_view() : found->description;
}

}  // namespace orrery::scene
