// Collects the statements of the headline, and those implied by the narration so far.
#include <algorithm>
#include <array>
#include <map>

#include "tests/gui/scene/glance.h"

namespace orrery::scene {
namespace {

// What is so of the first member that the sentence names, once it was told.
struct Headline {
  const char* kind;
  const char* of;
  const char* value;  // "{last}" = the last entry that it names
};

constexpr std::array kHeadlines{
    Headline{"leads", "leads", "yes"},
    Headline{"two-lead", "leads", "yes"},
    Headline{"deposed", "leads", "no"},
    Headline{"lost-majority", "leads", "no"},
    Headline{"stands", "leads", "no"},
    Headline{"asks-first", "leads", "no"},
    Headline{"crash-loses", "up", "no"},
    Headline{"crash-keeps-log", "up", "no"},
    Headline{"crashes", "up", "no"},
    Headline{"panics", "up", "no"},
    Headline{"removed", "up", "no"},
    Headline{"cannot-start", "up", "no"},
    Headline{"gets-disk", "up", "no"},
    Headline{"starts-again", "up", "yes"},
    Headline{"starts-as", "up", "yes"},
    Headline{"joins", "up", "yes"},
    Headline{"leader-takes", "last", "{last}"},
    Headline{"leader-takes-many", "last", "{last}"},
    Headline{"follower-takes", "last", "{last}"},
    Headline{"learns-commit", "commit", "{last}"},
    Headline{"committed-own", "commit", "{last}"},
};

void collect_entries(const narration::Sentence& one, const std::string& member,
                     Statements& statements) {
  const bool are_on_disk = one.kind == "entries-on-disk";
  if (!are_on_disk && one.kind != "committed") return;
  for (Index at = one.about.first_entry; at <= one.about.last_entry; ++at) {
    // Of a long log the pictures show the end.
    const std::string of =
        text("{} entry {} {}", member, at.value(), are_on_disk ? "on disk" : "committed");
    if (!statements.value(of).empty()) statements.say("story", of, true);
  }
}

void collect_sentence(const narration::Sentence& one, Statements& statements) {
  if (one.about.members.empty()) return;
  const std::string member = text("n{}", one.about.members.front());
  for (const Headline& row : kHeadlines) {
    if (one.kind != row.kind) continue;
    const std::string value = row.value == std::string_view("{last}")
                                  ? std::to_string(one.about.last_entry.value())
                                  : std::string(row.value);
    statements.say("story", text("{} {}", member, row.of), value);
  }
  collect_entries(one, member, statements);
  const std::string revision = part(one.text, " at revision ", ".");
  if (one.kind.starts_with("holds-")) statements.say("story", member + " revision", revision);
  if (one.kind == "cut" || one.kind == "mended") {
    const auto& ends = one.about.members;
    if (ends.size() == 2) {
      statements.say("story", text("n{}->n{} open", ends[0], ends[1]), one.kind == "mended");
    }
  }
}

struct Standing {
  std::string is_up;
  std::string leads = "no";
};

void collect_landmark(const narration::Landmark& mark, std::map<std::string, Standing>& members) {
  constexpr std::array<std::string_view, 7> kEnds{"crash-loses", "crash-keeps-log", "crashes",
                                                  "panics",      "removed",         "gets-disk",
                                                  "cannot-start"};
  constexpr std::array<std::string_view, 5> kBegins{"starts-again", "starts-forced", "starts-as",
                                                    "starts-with-defects", "joins"};
  const auto is_one_of = [&](const auto& kinds) {
    return std::ranges::find(kinds, mark.kind) != kinds.end();
  };
  const std::string member = mark.text.substr(0, mark.text.find(' '));
  if (is_one_of(kEnds)) members[member] = {.is_up = "no"};
  if (is_one_of(kBegins)) members[member] = {.is_up = "yes"};
  if (mark.kind == "leads" || mark.kind == "two-lead") members[member].leads = "yes";
  if (mark.kind == "deposed" || mark.kind == "lost-majority") members[member].leads = "no";
}

}  // namespace

void collect_branch_summary(const narration::BranchSummary& branch_summary,
                            Statements& statements) {
  std::vector<narration::Landmark> marks = branch_summary.faults();
  marks.insert(marks.end(), branch_summary.landmarks().begin(), branch_summary.landmarks().end());
  std::ranges::stable_sort(marks, {}, &narration::Landmark::position);
  std::map<std::string, Standing> members;
  for (std::uint32_t no = 1; !statements.value(text("n{} up", no)).empty(); ++no)
    members[text("n{}", no)];
  for (const narration::Landmark& mark : marks) collect_landmark(mark, members);
  for (const auto& [member, standing] : members) {
    statements.say("chronicle", member + " up", standing.is_up);
    if (statements.value(member + " up") == "yes")
      statements.say("chronicle", member + " leads", standing.leads);
  }
  for (const narration::Bar& bar : branch_summary.calls()) {
    const std::string of = text("c{} call {} waits", bar.client, bar.call);
    if (!statements.value(of).empty()) statements.say("chronicle", of, bar.to == 0);
  }
}

void collect_narration(const narration::StepNarration& telling, Statements& statements) {
  collect_sentence(telling.sentence, statements);
  for (const narration::Sentence& one : telling.more) collect_sentence(one, statements);
}

}  // namespace orrery::scene
