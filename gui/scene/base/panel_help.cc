#include "gui/scene/base/panel_help.h"

#include <algorithm>
#include <array>

#include "gui/scene/base/utf8_text.h"

namespace orrery::scene {
namespace {

struct PartRow {
  const char* name;
  const char* words;
};

constexpr std::array kParts{
    PartRow{
        "invitations",
        "Three ways in: a lab that leads you, a cluster to play with, and what you or others have "
        "saved."},
    PartRow{"election",
            "A cluster that elects its leader, again and again. It is a real one, in slow motion."},
    PartRow{"labs",
            "All labs. The bars below a name are its parts, green when done. Type a lab's "
            "number to open it."},
    PartRow{"ways", "For who has a defect to find, or a program to try."},
    PartRow{"symptoms",
            "Six questions about a cluster of yours, and the defects of etcd's that fit your "
            "answers. Each plays at a click."},
    PartRow{"tools",
            "The crank. Step lets the next thing happen that one would tell, Back takes it back. "
            "Right of it are the three views, and the search."},
    PartRow{"stage",
            "The stage. A circle is a member, its colour its term; the ring is the time left until "
            "it asks for votes. Its log stands beside it. Pills on the links are messages. Click "
            "anything to see what can be done with it."},
    PartRow{
        "story-line",
        "What has just happened, and why it matters. \"Why?\" lists the steps that led there, and "
        "how it would be without a crash or a cut."},
    PartRow{"landmarks",
            "The story so far: who was elected, calls from question to answer, faults below. Drag "
            "along it to go to any time."},
    PartRow{"inside-bar", "One member's inside, in the stage's place. Escape leads back."},
    PartRow{"guide",
            "The lab: its current part, one question at a time. Below it what is in your "
            "hand."},
    PartRow{
        "history",
        "What clients asked of some store, from call to answer, a lane each. What fits no order "
        "is framed and says why. Enter goes to the next one."},
    PartRow{
        "parted",
        "The logs of the members that you have opened, side by side. On the red ground lies what "
        "they don't have in common."},
    PartRow{"cluster", "All members with their counts, their links, and what is on its way."},
    PartRow{"raft-logs",
            "Each member's log, rows aligned by index: what they agree on, and what not yet."},
    PartRow{"revisions", "Keys down, revisions across: every version that one member's store has."},
    PartRow{"watchers", "Who watches, and in which of three groups: up to date, behind, aside."},
    PartRow{"interval-tree", "The ranges that watchers want, as the tree in which they are found."},
    PartRow{"key-index", "Every key of one member with its lives, each a box of revisions."},
    PartRow{"frames", "One member's connections: streams, windows, and frames on their way."},
    PartRow{"old-watch", "etcd v2's ring of events, and who polls it."},
    PartRow{"members", "The members' figures side by side, what differs marked; below, over time."},
    PartRow{"leases", "Leases by the time they have left, with their keys."},
    PartRow{"auth", "Users, roles, and the ranges of keys that they come to."},
    PartRow{"clients", "Every call from question to answer, client by client."},
    PartRow{"evidence", "Who has which promised write, and what settles each hypothesis."},
    PartRow{"disk", "The files of one member's disk: what is synced, and what a crash may take."},
    PartRow{"pages", "The store's file, page by page, beside the batch that is not yet in it."},
    PartRow{"partition", "Who can send to whom. Drag over cells to cut; with Shift both ways."},
    PartRow{"programs", "What your own program heard as a member, and what it answered."},
    PartRow{"timeline", "Every step in the lane of whoever took it. Drag to go to any of them."},
    PartRow{"next-steps", "All that may happen now. Enter performs the chosen one."},
    PartRow{"console", "Every act is a line here, whoever caused it. Type help for all commands."},
    PartRow{"lab", "The lab's words, questions and text."},
    PartRow{"inspector", "The chosen thing as a tree and as bytes, and why the last step went so."},
    PartRow{"source", "The lines of the program that decided the last step."},
    PartRow{"breakpoints",
            "Continue, Reverse continue and Play stop at these. The number counts hits."},
    PartRow{
        "pinned",
        "Expressions that are evaluated at every step. Double-click one to go to its last change."},
    PartRow{"server-log",
            "What etcd would have logged on this member. Double-click a line to go to its step."},
    PartRow{"checks", "A light for each promise that etcd makes."},
};

}  // namespace

std::string_view part_words(std::string_view name) {
  const auto found =
      std::ranges::find_if(kParts, [&](const PartRow& part) { return name == part.name; });
  return found == kParts.end() ? std::string_view() : found->words;
}

}  // namespace orrery::scene
