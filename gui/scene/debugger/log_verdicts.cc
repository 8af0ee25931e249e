#include "gui/scene/debugger/log_verdicts.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/text.h"
#include "gui/scene/comparisons/comparison_text.h"

namespace orrery::scene {
namespace {

// Two values with a sign between them, and what follows. Each side has a long and a short form.
struct LogEquation {
  std::string title;
  std::array<std::string, 2> left;
  std::string sign;
  std::array<std::string, 2> right;
  std::string outcome;
  bool is_bad = false;
};

template <class Value>
std::string sign_between(const Value& left, const Value& right) {
  if (left == right) return "=";
  return left < right ? "<" : ">";
}

std::array<std::string, 2> last_entry_labels(std::uint32_t member, raft::EntryId entry) {
  return {text("n{}: term {}, index {}", member, entry.term.value(), entry.index.value()),
          text("n{}: t{}, {}", member, entry.term.value(), entry.index.value())};
}

LogEquation read_wait_equation(std::uint32_t member, const ReadIndexWait& wait, bool goes_on) {
  return {
      "Linearizable read",
      {text("n{} has applied {}", member, wait.applied.value()),
       text("n{} applied {}", member, wait.applied.value())},
      sign_between(wait.applied, wait.read_index),
      {text("read index {}", wait.read_index.value()), text("index {}", wait.read_index.value())},
      goes_on ? "the read goes on" : "the read waits"};
}

LogEquation consistency_equation(const Comparison& on, const ConsistencyCheck& check) {
  const std::uint64_t index = check.previous.index.value();
  const bool has_entry = check.own_term != Term(0);
  return {"Previous entry",
          {text("n{} has term {} at {}", check.leader, check.previous.term.value(), index),
           text("n{}: t{}", check.leader, check.previous.term.value())},
          check.own_term == check.previous.term ? "=" : "\u2260",
          {has_entry ? text("n{} has term {} at {}", on.member, check.own_term.value(), index)
                     : text("n{} has no entry {}", on.member, index),
           has_entry ? text("n{}: t{}", on.member, check.own_term.value())
                     : text("n{}: none", on.member)},
          text("n{} {}", on.member, on.held ? "appends" : "rejects"),
          !on.held};
}

std::optional<LogEquation> equation_of(const Comparison& on) {
  const std::string vote =
      text("n{} {}", on.member, on.held ? "grants its vote" : "refuses its vote");
  if (const auto* last = on.as<LastEntries>()) {
    const auto order = [](raft::EntryId id) { return std::pair(id.term, id.index); };
    return LogEquation{"Last entries",
                       last_entry_labels(last->candidate, last->theirs),
                       sign_between(order(last->theirs), order(last->own)),
                       last_entry_labels(on.member, last->own),
                       vote,
                       !on.held};
  }
  if (const auto* spent = on.as<SpentVote>()) {
    return LogEquation{
        text("Vote in term {}", spent->term.value()),
        {text("n{} asks for it", spent->candidate), text("n{} asks", spent->candidate)},
        "but",
        {text("n{} {} n{}", on.member, spent->has_voted ? "has voted for" : "follows",
              spent->preferred),
         text("n{} has it", spent->preferred)},
        vote,
        !on.held};
  }
  if (const auto* acks = on.as<ReadConfirmations>()) {
    const std::size_t needed = majority_of(acks->voters);
    return LogEquation{
        "Linearizable read",
        {text("{} of {} confirm that n{} leads", acks->count, acks->voters, on.member),
         text("{} confirm", acks->count)},
        sign_between(acks->count, needed),
        {text("a majority is {}", needed), text("need {}", needed)},
        on.held ? "the read gets its index" : "the read waits"};
  }
  if (const auto* check = on.as<ConsistencyCheck>()) return consistency_equation(on, *check);
  const auto* wait = on.as<ReadIndexWait>();
  return wait == nullptr ? std::nullopt
                         : std::optional(read_wait_equation(on.member, *wait, on.held));
}

// What a client's linearizable read is waiting for, however long ago it began to.
std::optional<LogEquation> equation_of_waiting_read(const LogWindow& window) {
  using Phase = server::ReadLane::Phase;
  for (const LogRow& row : window.rows()) {
    const server::VolatileState* memory = row.log.running();
    if (memory == nullptr || memory->read.round.empty()) continue;
    const server::ReadLane& lane = memory->read;
    const server::HandlerLane* reader = memory->handlers.find(lane.round.front());
    if (reader == nullptr || reader->is_own()) continue;
    if (lane.phase == Phase::WaitApplied && memory->applied < lane.index)
      return read_wait_equation(row.no, {lane.index, memory->applied}, false);
    if (lane.phase != Phase::WaitIndex) continue;
    using Labels = std::array<std::string, 2>;
    return LogEquation{"Linearizable read",
                       {text("c{}'s read on n{}", reader->client.no, row.no), text("n{}", row.no)},
                       "waits for",
                       memory->raft.is_leader()
                           ? Labels{"a majority to confirm that it leads", "a majority"}
                           : Labels{"a read index from the leader", "the leader"},
                       ""};
  }
  return std::nullopt;
}

class LogVerdictPainter {
 public:
  LogVerdictPainter(Canvas& canvas, const Rect& strip, double left, double step)
      : canvas_(canvas), strip_(strip), left_(left), step_(step) {}

  void draw_equation(const LogEquation& one) {
    const Color color = one.is_bad ? Color::Bad : Color::Accent;
    const Face face = is_tall() ? Face::LabelStrong : Face::SmallStrong;
    const auto width_of = [&](const std::string& words) {
      return canvas_.text_width(words, face) + px(words.empty() ? 0 : 16);
    };
    const auto whole = [&](std::size_t form) {
      return width_of(one.left.at(form)) + width_of(one.sign) + width_of(one.right.at(form)) +
             width_of(one.outcome) + px(is_tall() ? 14 : 4);
    };
    const std::size_t form = whole(0) <= strip_.width() ? 0 : 1;
    const double title = std::max(left_ - strip_.left(), width_of(one.title));
    const bool has_title = title + whole(form) <= strip_.width();
    const double high = std::min(strip_.height() - px(3), px(28));
    Rect line(strip_.left(), strip_.centre().y() - high / 2, strip_.width(), high);
    if (has_title) canvas_.write(line, one.title, Color::Text, face);
    line = from_x(line, line.left() + (has_title ? title : 0));
    const auto add = [&](const std::string& words, bool has_box) {
      const Rect at(line.top_left(), Size(width_of(words), high));
      if (words.empty() || at.right() > line.right()) return;
      if (has_box)
        canvas_.outline(at, one.is_bad ? Color::RemovedTint : kTouchedTint, color, 1, false);
      canvas_.write(at, words, has_box ? Color::Text : color, face, Align::Centre);
      line = from_x(line, at.right());
    };
    add(one.left.at(form), true);
    add(one.sign, false);
    add(one.right.at(form), true);
    add(one.outcome, false);
    canvas_.picture().item(
        {.area = strip_,
         .name = text("{}: {} {} {}{}{}", one.title, one.left[0], one.sign, one.right[0],
                      one.outcome.empty() ? "" : "; ", one.outcome)});
  }

  void draw_tally(const LogRow& leader, const LogWindow& window, std::uint64_t subject) {
    const raft::Raft& raft = leader.log.running()->raft;
    std::vector<Index> matches;
    for (const auto& [id, progress] : *raft.progress()) {
      if (!progress.is_learner) matches.push_back(progress.match);
    }
    write_title({text("Copies that n{} counts", leader.no), text("n{} counts", leader.no), ""},
                {text("{} of {} is a majority", majority_of(matches.size()), matches.size()),
                 text("needs {}", majority_of(matches.size())), ""});
    for (std::size_t i = 0; i < window.columns().size(); ++i) {
      const Index index(window.columns()[i]);
      if (index > raft.log().last_index()) break;
      const CommitCount count{.entry = {raft.log().term_or_zero(index), index},
                              .leader_term = raft.term(),
                              .copies = static_cast<std::size_t>(std::ranges::count_if(
                                  matches, [&](Index match) { return match >= index; })),
                              .voters = matches.size()};
      canvas_.picture().begin({.name = text("copies of {}", index.value()), .quiet = true});
      draw_count(Rect(left_ + step_ * static_cast<double>(i), strip_.top(), step_ - px(4),
                      strip_.height()),
                 count, index <= raft.log().committed(), index.value() == subject);
    }
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  bool is_tall() const { return strip_.height() >= px(kTallVerdictStrip) - 1; }
  // The tall strip has three lines.
  Rect line_of(const Rect& at, int line) const {
    return is_tall() ? Rect(at.left(), at.top() + px(3 + 15 * line), at.width(), px(15)) : at;
  }

  void write_fitting(const Rect& at, const std::vector<std::string>& texts, Color color, Face face,
                     Align align) {
    canvas_.write(at, canvas_.fitting(texts, at.width() - 1, face), color, face, align);
  }

  void write_title(const std::vector<std::string>& first, const std::vector<std::string>& second) {
    const Rect at(strip_.top_left(), Point(left_ - px(4), strip_.bottom()));
    write_fitting(line_of(at, 0), first, Color::Text, Face::SmallStrong, Align::Left);
    if (is_tall()) write_fitting(line_of(at, 1), second, Color::Muted, Face::Small, Align::Left);
  }

  void draw_dots(const Rect& at, const CommitCount& count, Color color) {
    const auto voters = static_cast<double>(count.voters);
    const double pitch = std::min(px(13), at.width() / voters);
    for (std::size_t i = 0; i < count.voters; ++i) {
      const Point centre(at.centre().x() + pitch * (static_cast<double>(i) - (voters - 1) / 2),
                         at.centre().y());
      canvas_.picture().circle(centre, pitch * 0.34, i < count.copies ? color : Color::Card, color,
                               1.2);
    }
  }

  // The second half of the rule. An entry of an earlier term is committed only by a later one.
  static std::vector<std::string> term_verdict(const CommitCount& count, bool is_committed) {
    const std::uint64_t term = count.entry.term.value();
    if (count.copies < majority_of(count.voters))
      return {is_committed ? "committed" : "too few", ""};
    if (count.entry.term == count.leader_term) {
      return {text("own term {}: {}", term, is_committed ? "committed" : "enough"),
              text("own term {}", term), "own", ""};
    }
    const std::string differ = text("{} \u2260 {}", term, count.leader_term.value());
    return {text("but term {}: {}", differ, is_committed ? "committed" : "waits"),
            "but term " + differ,
            "term " + differ,
            "t" + differ,
            "old",
            ""};
  }

  // The term matters only once a majority has the entry.
  static std::string term_suffix(const CommitCount& count) {
    if (count.copies < majority_of(count.voters)) return {};
    return count.entry.term == count.leader_term ? ", own term" : ", old term";
  }

  void draw_count(const Rect& at, const CommitCount& count, bool is_committed, bool is_subject) {
    const bool has_majority = count.copies >= majority_of(count.voters);
    const bool is_old = has_majority && count.entry.term != count.leader_term;
    const bool is_settled = is_committed && !is_subject;
    const Color open = is_old ? Color::Bad : Color::Accent;
    const Color ink = is_settled ? Color::Muted : open;
    const Face face = is_settled ? Face::Small : Face::SmallStrong;
    const std::string share = text("{} of {}", count.copies, count.voters);
    const std::string brief = text("{}/{}", count.copies, count.voters);
    const std::vector<std::string> verdict = term_verdict(count, is_committed);
    const bool has_dots = at.width() >= px(8) * static_cast<double>(count.voters);
    if (has_dots && (is_tall() || is_settled))
      draw_dots(line_of(at, 0), count, is_settled ? Color::Frame : open);
    if (is_tall()) {
      write_fitting(line_of(at, 1), {"on " + share, brief, ""}, ink, face, Align::Centre);
      if (!is_settled) write_fitting(line_of(at, 2), verdict, ink, face, Align::Centre);
    } else if (!is_settled || !has_dots) {
      const std::string more = is_settled ? "" : term_suffix(count);
      write_fitting(at, {share + more, brief + more, share, brief, ""}, ink, face, Align::Centre);
    }
    canvas_.picture().item(
        {.area = at,
         .name = text("The leader counts {} copies at index {}{}", share, count.entry.index.value(),
                      is_settled ? "" : "; " + verdict.front())});
  }

  Canvas& canvas_;
  Rect strip_;
  double left_;
  double step_;
};

}  // namespace

void draw_log_verdict(Canvas& canvas, const Scene& scene, const LogWindow& window,
                      const Rect& strip, double left, double step) {
  LogVerdictPainter painter(canvas, strip, left, step);
  canvas.picture().begin({.name = "verdict", .quiet = true});
  canvas.picture().box(Rect(strip.left(), strip.top(), strip.width(), 1), Color::Line);
  const std::optional<LogEquation> equation = scene.comparison != nullptr
                                                  ? equation_of(*scene.comparison)
                                                  : equation_of_waiting_read(window);
  if (equation) return painter.draw_equation(*equation);
  // A deposed leader goes on counting until it hears of the new term.
  const auto* count = compared<CommitCount>(scene);
  const std::uint32_t leader = count != nullptr ? scene.comparison->member : window.leader();
  if (leader == 0) {
    canvas.write(
        strip,
        canvas.fitting({"Without a leader, nobody counts copies.", ""}, strip.width(), Face::Small),
        Color::Muted, Face::Small);
    return;
  }
  painter.draw_tally(window.rows()[leader - 1], window,
                     count == nullptr ? 0 : count->entry.index.value());
}

}  // namespace orrery::scene
