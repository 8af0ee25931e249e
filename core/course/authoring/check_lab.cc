#include "course/authoring/check_lab.h"

#include "base/strings/split.h"
#include "base/text.h"
#include "course/authoring/mistake_checks.h"
#include "course/command_tokens.h"
#include "course/grade.h"
#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "course/student_variant.h"
#include "platform/files.h"

namespace orrery::course {

namespace {

constexpr std::size_t kMostWords = 120;  // of a part's text

// Whether the command narrates, asks or checks, which a student would not type.
bool is_told(const script::CommandBody& body) {
  return is_one_of(first_word(script::to_text(body)),
                   {"say", "ask", "reveal", "task", "goal", "aim", "expect", "limit", "blame",
                    "sweep", "vary", "focus"});
}

// The answer as a student would type it, or a wrong answer if `is_right` is false.
std::string answer_to(const script::Ask& ask, bool is_right) {
  if (!ask.sought.empty()) return is_right ? ask.found : "nobody-knows";
  const std::size_t other = ask.right % ask.choices.size() + 1;
  return std::to_string(is_right ? ask.right : other);
}

class Checker {
 public:
  explicit Checker(const Lab& lab) : lab_(lab) {}

  LabReport run() {
    auto course = LabProgress::open(lab_.folder);
    auto play = course ? ScriptPlayer::open(lab_.scenario()) : fail(course.error());
    if (!play) return stopped(play.error());
    commands_ = commands_of(play->script());
    if (commands_.empty()) {
      return stopped({Errc::WrongUse, text("{}: the script has no commands; `orrery lab new NAME` "
                                           "writes a lab to start from",
                                           lab_.scenario())});
    }
    report_.parts = course->parts().size();
    ways_.resize(report_.parts);
    LabRecord key;
    LabRecord idle;
    for (std::size_t part = 0; part < course->parts().size(); ++part) {
      const auto built = solve(*course, part, key, idle);
      if (!built) return stopped(built.error());
    }
    const auto best = grade(*course, key);
    const auto worst = grade(*course, idle);
    if (!best) return stopped(best.error());
    if (!worst) return stopped(worst.error());
    compare(*course, *best, *worst);
    const auto common_mistakes = mistakes_worth_points(*course, ways_);
    if (!common_mistakes) return stopped(common_mistakes.error());
    for (const Mistake& one : *common_mistakes) tell(*course, one);
    // Only `orrery play` shows the lines after the last goal, but they must pass too.
    if (const auto played = play->to_end(); !played)
      report_.mistakes.push_back(played.error().detail);
    look_at_students();
    look_at_text(*course);
    return std::move(report_);
  }

 private:
  LabReport stopped(const Error& error) {
    report_.mistakes.push_back(error.detail);
    return std::move(report_);
  }

  void mistake(const script::TextPlace& place, std::string_view what) {
    report_.mistakes.push_back(script::fail_at(place, what).value().detail);
  }

  const script::TextPlace& place_of(const Part& part) const {
    return commands_[part.turn == 0 ? 0 : part.turn - 1]->place;
  }

  // Records two students: one who types the part's reference solution, and one who answers wrongly and does almost
  // nothing.
  Result<void> solve(LabProgress& course, std::size_t at, LabRecord& key, LabRecord& idle) {
    const Part& part = course.parts()[at];
    key.begin(at);
    idle.begin(at);
    bool asks = false;
    const auto begun = course.begin(at, [&](const LabScene& scene) {
      const auto* ask = get_if<script::Ask>(&scene.outcome.demand);
      if (ask == nullptr) return;
      asks = true;
      if (!ask->is_revealed()) {
        mistake(scene.command.place, "expected `reveal` below this question, before the next one");
        return;
      }
      ways_[at].right.push_back("answer " + answer_to(*ask, true));
      ways_[at].wrong.push_back("answer " + answer_to(*ask, false));
      key.add(ways_[at].right.back());
      idle.add(ways_[at].wrong.back());
      if (ask->sought.empty()) report_.wrong += ask->choices.size() - 1;
    });
    if (!begun) return begun;
    if (part.goals.empty() && part.trials.empty() && !asks) {
      mistake(place_of(part),
              "expected this part to contain a `goal` below its task, or a question");
    }
    for (std::size_t i = part.turn; i < part.end; ++i) {
      if (is_told(commands_[i]->body)) continue;
      ways_[at].operations.push_back(commands_[i]);
      key.add(script::to_text(commands_[i]->body));
    }
    idle.add("step 1");
    return {};
  }

  void compare(const LabProgress& course, const Grade& best, const Grade& worst) {
    report_.points = best.most();
    for (std::size_t i = 0; i < best.parts.size(); ++i) {
      const PartGrade& good = best.parts[i];
      const PartGrade& bad = worst.parts[i];
      const script::TextPlace& place = place_of(course.parts()[i]);
      for (const LostPoint& lost : good.lost) {
        mistake(place, text("part {}: the reference solution loses a point: {}", i + 1, lost.why));
      }
      if (bad.points > 0) {
        mistake(
            place,
            text("part {}: a student who answers wrongly and takes one step gets {} of {} points",
                 i + 1, bad.points, bad.most));
      }
    }
  }

  // Waiting alone must earn nothing. An optional line is left to the author's judgment, since a task can have several
  // solutions.
  void tell(const LabProgress& course, const Mistake& one) {
    if (one.forgotten == nullptr) {
      mistake(
          place_of(course.parts()[one.part]),
          text(
              "part {}: a student who answers wrongly and only lets time pass gets {} of {} points",
              one.part + 1, one.points, one.most));
      return;
    }
    const script::TextPlace& place = one.forgotten->place;
    const std::string what =
        text("part {}: a student who omits this line still gets all points", one.part + 1);
    report_.notes.push_back(script::fail_at(place, what).value().detail);
  }

  void look_at_students() {
    std::string why;
    std::vector<Variation> seen;
    for (const std::string_view student : {"anna", "ben"}) {
      const Variation one = variation_for(lab_.scenario(), student, &why);
      if (one == Variation()) {
        report_.mistakes.push_back(
            "the reference solution passes only with the script's original key names and seed. It "
            "fails in a student's variant, where they differ: " +
            why);
        return;
      }
      seen.push_back(one);
    }
    if (seen.front() == seen.back())
      report_.notes.emplace_back("two students got the same variant of the lab");
  }

  void look_at_text(const LabProgress& course) {
    const auto bytes = platform::read_file(lab_.text());
    if (!bytes) {
      report_.mistakes.push_back(bytes.error().detail);
      return;
    }
    for (std::size_t i = 0; i < course.parts().size(); ++i) {
      const std::size_t words = words_in(joined(course.parts()[i].told, " ")).size();
      if (course.parts()[i].name.empty()) {
        report_.mistakes.push_back(
            text("{}: expected a heading \"## Part {}: NAME\"", lab_.text(), i + 1));
      }
      if (words > kMostWords) {
        report_.notes.push_back(text("{}: part {} has {} words; the recommended maximum is {}",
                                     lab_.text(), i + 1, words, kMostWords));
      }
    }
  }

  const Lab& lab_;
  std::vector<const script::Command*> commands_;
  std::vector<Way> ways_;  // by part
  LabReport report_;
};

}  // namespace

LabReport check_lab(const Lab& lab) {
  return Checker(lab).run();
}

}  // namespace orrery::course
