#include "course/authoring/mistake_checks.h"

#include <algorithm>

#include "course/command_tokens.h"
#include "course/grade.h"
#include "course/lab_record.h"

namespace orrery::course {

namespace {

// Whether the command only inspects or lets time pass, so that omitting it changes nothing.
bool is_idle(const script::Command& command) {
  return is_one_of(first_word(script::to_text(command.body)),
                   {"step", "run", "settle", "until", "print", "show", "why", "get", "watch", "log",
                    "mark", "jump", "back", "again", "always", "quietly"});
}

void add_all(const std::vector<std::string>& lines, LabRecord& to) {
  for (const std::string& one : lines) to.add(one);
}

std::vector<const script::Command*> forgettable(const Way& way) {
  std::vector<const script::Command*> out;
  std::ranges::copy_if(way.operations, std::back_inserter(out),
                       [](const script::Command* one) { return !is_idle(*one); });
  return out;
}

// Returns a record that solves each part but omits its forgettable line number `turn`.
LabRecord record_with_omission(const std::vector<Way>& ways, std::size_t turn) {
  LabRecord record;
  for (std::size_t part = 0; part < ways.size(); ++part) {
    const auto lines = forgettable(ways[part]);
    if (turn >= lines.size()) continue;
    record.begin(part);
    add_all(ways[part].right, record);
    for (const script::Command* one : ways[part].operations) {
      if (one != lines[turn]) record.add(script::to_text(one->body));
    }
  }
  return record;
}

}  // namespace

Result<std::vector<Mistake>> mistakes_worth_points(const LabProgress& course,
                                                   const std::vector<Way>& ways) {
  std::vector<Mistake> out;
  LabRecord waiting;
  std::size_t most = 0;
  for (std::size_t part = 0; part < ways.size(); ++part) {
    waiting.begin(part);
    add_all(ways[part].wrong, waiting);
    waiting.add("settle");
    most = std::max(most, forgettable(ways[part]).size());
  }
  const auto waited = grade(course, waiting);
  if (!waited) return fail(waited.error());
  for (std::size_t part = 0; part < ways.size(); ++part) {
    const PartGrade& one = waited->parts[part];
    if (one.points > 0) out.push_back({.part = part, .points = one.points, .most = one.most});
  }
  // Each round omits one line from every part.
  for (std::size_t turn = 0; turn < most; ++turn) {
    const auto graded = grade(course, record_with_omission(ways, turn));
    if (!graded) return fail(graded.error());
    for (std::size_t part = 0; part < ways.size(); ++part) {
      const auto lines = forgettable(ways[part]);
      const PartGrade& one = graded->parts[part];
      if (turn >= lines.size() || one.most == 0 || one.points < one.most) continue;
      out.push_back(
          {.part = part, .forgotten = lines[turn], .points = one.points, .most = one.most});
    }
  }
  return out;
}

}  // namespace orrery::course
