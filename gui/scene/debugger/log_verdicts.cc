#include "gui/scene/debugger/log_verdicts.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/text.h"
#include "gui/scene/comparisons/comparison_text.h"
#include "gui/scene/debugger/view_footer.h"

namespace orrery::scene {
namespace {

// Two values with a sign between them, and what follows. Each side has a long and a short form.
struct LogEquation {
  std::string title;
  std::array<std::string, 2> left;
  std::string sign;
  std::array<std::string, 2> right;
  std::string outcome;
  std::array<Term, 2> terms = {};  // of the compared entries, whose colors the two sides have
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
          {check.previous.term, check.own_term}};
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
                       {last->theirs.term, last->own.term}};
  }
  if (const auto* spent = on.as<SpentVote>()) {
    return LogEquation{
        text("Vote in term {}", spent->term.value()),
        {text("n{} asks for it", spent->candidate), text("n{} asks", spent->candidate)},
        "but",
        {text("n{} {} n{}", on.member, spent->has_voted ? "has voted for" : "follows",
              spent->preferred),
         text("n{} has it", spent->preferred)},
        vote};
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
  // Without a snapshot on its way, the leader's count matters more.
  if (const auto* need = on.as<SnapshotNeed>(); need != nullptr && need->snapshot != Index(0)) {
    return LogEquation{"Next entry",
                       {text("n{} needs {}", need->follower, need->needed.value()),
                        text("needs {}", need->needed.value())},
                       "<",
                       {text("n{}'s log starts at {}", need->leader, need->first.value()),
                        text("starts at {}", need->first.value())},
                       "so it gets a snapshot"};
  }
  if (const auto* check = on.as<ConsistencyCheck>()) return consistency_equation(on, *check);
  const auto* wait = on.as<ReadIndexWait>();
  return wait == nullptr ? std::nullopt
                         : std::optional(read_wait_equation(on.member, *wait, on.held));
}

// A read that has no index yet, and that no leader is confirming.
std::optional<LogEquation> equation_of_unanswered_read(const LogWindow& window) {
  for (const LogRow& row : window.rows()) {
    const std::uint32_t client = waiting_reader(row.log.running());
    if (client == 0) continue;
    using Labels = std::array<std::string, 2>;
    return LogEquation{"Linearizable read",
                       {text("c{}'s read on n{}", client, row.no), text("n{}", row.no)},
                       "waits for",
                       row.log.running()->raft.is_leader()
                           ? Labels{"a commit in the leader's own term", "a commit"}
                           : Labels{"a read index from the leader", "the leader"},
                       ""};
  }
  return std::nullopt;
}

// Until a voter answers, there is only the candidate's half of the comparison.
std::optional<LogEquation> equation_of_election(const LogWindow& window) {
  const LogRow* row = leading_candidate(window);
  if (row == nullptr) return std::nullopt;
  const raft::Raft& raft = row->log.running()->raft;
  const raft::EntryId last = raft.log().last_entry();
  return LogEquation{
      "Election",
      {text("n{}'s last entry: term {}, index {}", row->no, last.term.value(), last.index.value()),
       text("n{}'s last entry", row->no)},
      "against",
      {"each voter's last entry", "a voter's"},
      "",
      {last.term, Term(0)}};
}

class LogVerdictPainter {
 public:
  LogVerdictPainter(Canvas& canvas, const Rect& strip, const LogGrid& grid)
      : canvas_(canvas), strip_(strip), grid_(grid) {}

  void draw_equation(const LogEquation& one, Color color) {
    const Face face = is_tall() ? Face::DenseStrong : Face::SmallStrong;
    const auto width_of = [&](const std::string& words) {
      return canvas_.text_width(words, face) + px(words.empty() ? 0 : 16);
    };
    const auto whole = [&](std::size_t form) {
      return width_of(one.left.at(form)) + width_of(one.sign) + width_of(one.right.at(form)) +
             width_of(one.outcome) + px(is_tall() ? 14 : 4);
    };
    const std::size_t form = whole(0) <= strip_.width() ? 0 : 1;
    const double title = width_of(one.title);
    const bool has_title = title + whole(form) <= strip_.width();
    const double spare = std::max(0.0, strip_.width() - whole(form) - (has_title ? title : 0));
    const double high = std::min(strip_.height() - px(3), px(28));
    Rect line(strip_.left() + spare / 2, strip_.centre().y() - high / 2, strip_.width() - spare / 2,
              high);
    if (has_title) canvas_.write(line, one.title, Color::Muted, face);
    line = from_x(line, line.left() + (has_title ? title : 0));
    const auto add = [&](const std::string& words, std::optional<Term> term) {
      const bool has_box = term.has_value();
      const Rect at(line.top_left(), Size(width_of(words), high));
      if (words.empty() || at.right() > line.right()) return;
      if (has_box) {
        canvas_.outline(at, term == Term(0) ? Color::Card : term_color(term->value()), color, 2,
                        false);
      }
      canvas_.write(at, words, has_box ? Color::Text : color, face, Align::Centre);
      line = from_x(line, at.right());
    };
    add(one.left.at(form), one.terms[0]);
    add(one.sign, std::nullopt);
    add(one.right.at(form), one.terms[1]);
    add(one.outcome, std::nullopt);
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
    draw_title(leader.no, matches.size(), matches.size() < raft.progress()->size());
    Rect settled;
    for (std::size_t i = 0; i < window.columns().size(); ++i) {
      const Index index(window.columns()[i]);
      if (index > raft.log().last_index()) break;
      const CommitCount count{.entry = {raft.log().term_or_zero(index), index},
                              .leader_term = raft.term(),
                              .copies = static_cast<std::size_t>(std::ranges::count_if(
                                  matches, [&](Index match) { return match >= index; })),
                              .voters = matches.size()};
      const Rect at(grid_.x_of(i), strip_.top(), grid_.cell_width, strip_.height());
      if (index <= raft.log().committed() && index.value() != subject) {
        settled = settled.united(at);
        continue;
      }
      canvas_.picture().begin({.name = text("copies of {}", index.value()), .quiet = true});
      draw_count(at, count, index <= raft.log().committed());
    }
    if (!settled.is_null()) draw_settled(settled);
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  bool is_tall() const { return strip_.height() >= px(kTallVerdictStrip) - 1; }
  // The tall strip has three lines.
  Rect line_of(const Rect& at, int line) const {
    return is_tall() ? Rect(at.left(), at.top() + px(3 + 14 * line), at.width(), px(14)) : at;
  }

  void write_fitting(const Rect& at, const std::vector<std::string>& texts, Color color, Face face,
                     Align align) {
    canvas_.write(at, canvas_.fitting(texts, at.width() - 1, face), color, face, align);
  }

  // The leader counts acknowledgments, which may lag behind the disks.
  void draw_title(std::uint32_t leader, std::size_t voters, bool has_learner) {
    const Rect at(strip_.top_left(), Point(grid_.left - px(4), strip_.bottom()));
    const std::string title = text("Acknowledged to n{}", leader);
    const std::string majority = text("majority is {}", majority_of(voters));
    canvas_.picture().begin({.name = "tally", .quiet = true});
    canvas_.picture().item({.area = at, .name = text("{}; a {}", title, majority)});
    write_fitting(line_of(at, 0), {title, text("n{} counts", leader), ""}, Color::Text,
                  Face::SmallStrong, Align::Left);
    if (!is_tall()) return;
    write_fitting(line_of(at, 1), {"a " + majority, majority, ""}, Color::Muted, Face::Small,
                  Align::Left);
    if (has_learner) {
      write_fitting(line_of(at, 2), {"learners do not count", "no learners", ""}, Color::Muted,
                    Face::Small, Align::Left);
    }
  }

  // Once an entry is committed, its count decides nothing, and a new leader does not even know it.
  void draw_settled(const Rect& at) {
    canvas_.picture().begin({.name = "settled", .quiet = true});
    write_fitting(at, {"committed", ""}, Color::Muted, Face::Small, Align::Centre);
    canvas_.picture().item({.area = at, .name = "The leader has committed these entries"});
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

  void draw_count(const Rect& at, const CommitCount& count, bool is_committed) {
    const bool has_majority = count.copies >= majority_of(count.voters);
    const Color ink =
        has_majority && count.entry.term != count.leader_term ? Color::Bad : Color::Accent;
    const Face face = Face::SmallStrong;
    const std::string share = text("{} of {}", count.copies, count.voters);
    const std::string brief = text("{}/{}", count.copies, count.voters);
    const std::vector<std::string> verdict = term_verdict(count, is_committed);
    if (is_tall()) {
      draw_dots(line_of(at, 0), count, ink);
      write_fitting(line_of(at, 1), {share, brief, ""}, ink, face, Align::Centre);
      write_fitting(line_of(at, 2), verdict, ink, face, Align::Centre);
    } else {
      const std::string more = term_suffix(count);
      write_fitting(at, {share + more, brief + more, share, brief, ""}, ink, face, Align::Centre);
    }
    canvas_.picture().item({.area = at,
                            .name = text("The leader counts {} copies at index {}; {}", share,
                                         count.entry.index.value(), verdict.front())});
  }

  Canvas& canvas_;
  Rect strip_;
  const LogGrid& grid_;
};

}  // namespace

const LogRow* leading_candidate(const LogWindow& window) {
  if (window.leader() != 0) return nullptr;
  const LogRow* out = nullptr;
  for (const LogRow& row : window.rows()) {
    const server::VolatileState* memory = row.log.running();
    // A member may refuse without a look at the logs.
    if (row.change != nullptr && row.change->as<narration::VoteRefused>() != nullptr)
      return nullptr;
    if (memory == nullptr || memory->raft.role() != raft::RoleName::Candidate) continue;
    if (out == nullptr || memory->raft.term() > out->log.running()->raft.term()) out = &row;
  }
  return out;
}

void draw_log_verdict(Canvas& canvas, const LogWindow& window, const LogGrid& grid,
                      const Rect& strip, const Comparison* fact) {
  LogVerdictPainter painter(canvas, strip, grid);
  canvas.picture().begin({.name = "verdict", .quiet = true});
  canvas.picture().box(Rect(strip.left(), strip.top(), strip.width(), 1), Color::Line);
  std::optional<LogEquation> equation =
      fact != nullptr ? equation_of(*fact) : equation_of_unanswered_read(window);
  if (fact == nullptr && !equation) equation = equation_of_election(window);
  if (equation) {
    return painter.draw_equation(*equation,
                                 fact == nullptr ? Color::Accent : comparison_color(*fact));
  }
  // A deposed leader goes on counting until it hears of the new term.
  const auto* count = fact == nullptr ? nullptr : fact->as<CommitCount>();
  const std::uint32_t leader = count != nullptr ? fact->member : window.leader();
  if (leader == 0) {
    canvas.write(
        strip,
        canvas.fitting({"There is no leader to commit entries.", ""}, strip.width(), Face::Small),
        Color::Muted, Face::Small);
    return;
  }
  painter.draw_tally(window.rows()[leader - 1], window,
                     count == nullptr ? 0 : count->entry.index.value());
}

}  // namespace orrery::scene
