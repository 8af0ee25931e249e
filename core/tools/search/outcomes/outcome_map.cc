#include "search/outcomes/outcome_map.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "narration/invariant_text.h"
#include "script/language/text/duration.h"
#include "search/outcomes/map_report.h"
#include "trace/result/result_comparison.h"

namespace orrery::outcomes {
namespace {

using ClientKind = result::ClientResult::Kind;

// A row is first tried at so many even intervals, so that its whole width shows early.
constexpr std::size_t kCoarseIntervals = 8;
constexpr std::size_t kCoarseCells = kCoarseIntervals + 1;

// The running followers to which no client has turned. A fault in one mostly ends as it does in another.
std::vector<FaultTarget> plain_followers(const sim::World& at_end, std::uint32_t leader) {
  std::set<std::uint32_t> special{leader};
  for (const auto& [no, client] : at_end.clients()) {
    for (const auto& [number, call] : client->calls()) special.insert(call.via);
    for (const auto& [number, watch] : client->watches()) special.insert(watch.via);
  }
  std::vector<FaultTarget> out;
  for (std::uint32_t no = 1; leader != 0 && no <= at_end.member_count(); ++no) {
    if (at_end.member(no).up() && !special.contains(no))
      out.push_back({server::member_address(no)});
  }
  return out;
}

// `untried` is the number of columns between two that have been tried.
bool is_coarse_gap(std::size_t untried, std::size_t columns) {
  return untried * kCoarseIntervals > columns;
}

LineOutcome failure_outcome(const result::ClientResult& result) {
  switch (result.effect) {
    case trace::WriteEffect::None: return {CellVerdict::Fails, "fails"};
    case trace::WriteEffect::Never: return {CellVerdict::Fails, "fails, with no effect"};
    case trace::WriteEffect::Taken: return {CellVerdict::TakesEffect, "fails, but takes effect"};
    case trace::WriteEffect::Possible:
      return {CellVerdict::Open, "fails, and may still take effect"};
  }
  return {};
}

LineOutcome client_outcome(const scenario::LineResult& now, const scenario::LineResult& usual) {
  const result::ClientResult& client = now.client;
  if (client.kind == ClientKind::None && now.is_bad) return {CellVerdict::Open, "cannot run"};
  if (client.kind == ClientKind::Failed) return failure_outcome(client);
  if (client.kind == ClientKind::Waiting) return {CellVerdict::Open, client.text};
  if (client.is_bad()) return {CellVerdict::Surprising, to_text(client)};
  const result::ResultChange change = compare(usual, now);
  if (change == result::ResultChange::Different) return {CellVerdict::Different, now.text};
  return change == result::ResultChange::Later
             ? LineOutcome{CellVerdict::Late, now.text + ", but late"}
             : LineOutcome{CellVerdict::Usual, now.text};
}

// A fault that can end, as opposed to a repair or a change of the cluster such as `join`.
bool is_harmful(const scenario::UserLine& line) {
  if (line.kind == scenario::UserLine::Kind::WaitingFault) return true;
  if (line.kind != scenario::UserLine::Kind::Fault) return false;
  const auto command = command_of(line);
  const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  return plain != nullptr && script::find_fault_row(*plain) != nullptr;
}

std::vector<scenario::LineResult> results_without_faults(const Baseline& baseline) {
  std::vector<scenario::LineResult> out = baseline.unchanged().results;
  scenario::UserLines lines = baseline.lines();
  if (std::ranges::none_of(lines, is_harmful)) return out;
  for (scenario::UserLine& line : lines) {
    if (is_harmful(line)) line.kind = scenario::UserLine::Kind::Comment;
  }
  const auto faultless = Baseline::play(baseline.config(), std::move(lines), {}, {});
  for (std::size_t i = 0; faultless && i < out.size(); ++i) {
    // A line may depend on a fault, as `move-leader` to the old leader does.
    if (!faultless->unchanged().results[i].is_bad) out[i] = faultless->unchanged().results[i];
  }
  return out;
}

// What applies to every line of the trial, if anything does.
std::optional<LineOutcome> trial_outcome(const FaultTrial& trial) {
  if (trial.state == FaultTrial::State::NotPossible)
    return LineOutcome{CellVerdict::NotPossible, "the fault is not possible"};
  if (!trial.broken.empty()) {
    return LineOutcome{CellVerdict::Broken,
                       "breaks " + narration::invariant_text(trial.broken.front().invariant)};
  }
  if (trial.state == FaultTrial::State::Stuck)
    return LineOutcome{CellVerdict::Stuck, "the cluster does not settle"};
  return std::nullopt;
}

// Whether the last band is a narrow untried gap, with this outcome before it too. Until the gap is tried, one band
// covers it.
bool bridges_gap(const std::vector<Band>& bands, const LineOutcome& next, std::size_t columns) {
  if (bands.size() < 2) return false;
  const Band& gap = bands.back();
  return gap.outcome.verdict == CellVerdict::Untried && bands[bands.size() - 2].outcome == next &&
         !is_coarse_gap(gap.last - gap.first + 1, columns);
}

struct FoldedRow {
  std::vector<std::string> targets;
  std::vector<std::string> verbs;
  MapRow row;
};

bool agree(const MapRow& a, const MapRow& b) {
  const auto is_same = [](const Band& x, const Band& y) {
    return x.last == y.last && x.outcome == y.outcome && band_label(x) == band_label(y) &&
           x.outcome.verdict != CellVerdict::Untried;
  };
  return !a.is_fixed && !b.is_fixed && std::ranges::equal(a.bands, b.bands, is_same);
}

// Joins the rows that agree and have the same value of `kept`.
void fold_rows(std::vector<FoldedRow>& rows, std::vector<std::string> FoldedRow::* kept,
               std::vector<std::string> FoldedRow::* joined_part) {
  for (std::size_t i = 0; i < rows.size(); ++i) {
    for (std::size_t j = rows.size() - 1; j > i; --j) {
      const bool has_twin = j + 1 < rows.size() && rows[j + 1].row.is_fixed;
      if (has_twin || rows[i].*kept != rows[j].*kept || !agree(rows[i].row, rows[j].row)) continue;
      std::vector<std::string>& part = rows[i].*joined_part;
      part.insert(part.begin() + 1, (rows[j].*joined_part).begin(), (rows[j].*joined_part).end());
      std::ranges::copy(rows[j].row.faults, std::back_inserter(rows[i].row.faults));
      rows.erase(rows.begin() + static_cast<std::ptrdiff_t>(j));
    }
  }
}

std::string either_of(const std::vector<std::string>& parts) {
  std::string out = parts.front();
  for (std::size_t i = 1; i < parts.size(); ++i)
    out += (i + 1 == parts.size() ? " or " : ", ") + parts[i];
  return out;
}

}  // namespace

LineOutcome outcome_in(const FaultTrial& trial, std::size_t line,
                       const scenario::LineResult& usual) {
  const std::optional<LineOutcome> whole = trial_outcome(trial);
  if (trial.results.empty()) return whole.value_or(LineOutcome());
  LineOutcome own = client_outcome(trial.results[line], usual);
  if (!whole) return own;
  const ClientKind kind = trial.results[line].client.kind;
  const bool shows_breach = kind == ClientKind::MissedEvent || kind == ClientKind::RepeatedEvent ||
                            kind == ClientKind::Stale;
  return whole->verdict == CellVerdict::Broken && shows_breach
             ? LineOutcome{CellVerdict::Broken, own.label}
             : *whole;
}

std::size_t request_near(const scenario::UserLines& lines, std::size_t line) {
  const auto is_request = [&](std::size_t i) {
    if (lines[i].kind != scenario::UserLine::Kind::Request || lines[i].end == lines[i].begin)
      return false;
    // What comes of `cancel w1` or `progress w1` is the result of the watch's own line.
    const auto command = command_of(lines[i]);
    const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
    return plain == nullptr || !plain->arguments.has("WATCH");
  };
  for (std::size_t i = std::min(line, lines.size() - 1); i > 0; --i) {
    if (is_request(i)) return i;
  }
  for (std::size_t i = line; i < lines.size(); ++i) {
    if (is_request(i)) return i;
  }
  return 0;
}

bool CellPlayer::has_fix(const ProgressCallback& progress) {
  if (fixed_) return true;
  sim::WorldConfig config = baseline_.config();
  config.bugs.clear();
  config.omitted_rules.clear();
  if (config == baseline_.config()) return false;
  if (auto fixed = Baseline::play(config, baseline_.lines(), {}, progress))
    fixed_ = *std::move(fixed);
  return fixed_.has_value();
}

CellTrial CellPlayer::play(const MapCell& cell, const ProgressCallback& progress) {
  const CellPlace& place = cell.place;
  if (place.is_fixed && !has_fix(progress)) return {};
  // With the fix, the same event may fall on another step.
  const AddedCommand by_event{place.during, anchored(cell.moment, place.fault)};
  FaultTrial trial = place.is_fixed ? fixed_->try_with({&by_event, 1}, {}, progress)
                                    : baseline_.try_at(cell.moment, place.fault, {}, progress);
  return {trial.state, std::move(trial.results), std::move(trial.broken), trial.steps};
}

OutcomeMap::OutcomeMap(Baseline baseline, std::vector<FaultChoice> choices)
    : player_(std::move(baseline)),
      choices_(std::move(choices)),
      usual_(results_without_faults(player_.baseline())),
      changed_during_(player_.baseline().lines().size()) {}

OutcomeMap::Sheet& OutcomeMap::sheet(std::size_t during) {
  if (const auto known = sheets_.find(during); known != sheets_.end()) return known->second;
  Sheet& out = sheets_[during];
  const std::size_t columns = baseline().moments(during).size();
  const sim::World& world = baseline().world_before(during + 1);
  for (const FaultChoice& choice : choices_) {
    for (FaultTarget& target : targets_of(choice.kind, world)) {
      out.rows.push_back(
          {.fault = {choice, std::move(target)}, .cells = std::vector<Cell>(columns)});
    }
  }
  const std::vector<FaultTarget> followers = plain_followers(
      baseline().player().world(), columns == 0 ? 0 : baseline().moments(during).front().leader);
  for (Row& row : out.rows) {
    if (std::ranges::contains(followers, row.fault.target) && row.fault.target != followers.front())
      row.like = followers.front();
  }
  // A member's rows stand together.
  std::ranges::stable_sort(out.rows, {}, [](const Row& row) {
    const std::uint32_t member = row.fault.target.member();
    return member == 0 ? UINT32_MAX : member;
  });
  return out;
}

std::size_t OutcomeMap::cells(std::size_t during) {
  return sheet(during).rows.size() * baseline().moments(during).size();
}

std::uint32_t OutcomeMap::interned(const LineOutcome& outcome) {
  const auto [known, is_new] = outcome_numbers_.emplace(outcome, outcomes_.size());
  if (is_new) outcomes_.push_back(outcome);
  return known->second;
}

OutcomeMap::Cell OutcomeMap::cell_of(const FaultTrial& trial, bool is_fixed, std::size_t during) {
  const std::optional<LineOutcome> whole = trial_outcome(trial);
  Cell out{.verdict = whole ? whole->verdict : CellVerdict::Usual,
           .outcome = whole ? interned(*whole) : 0};
  for (std::size_t line = 0; line < trial.results.size(); ++line) {
    if (baseline().lines()[line].kind != scenario::UserLine::Kind::Request) continue;
    const LineOutcome outcome = outcome_in(trial, line, usual_[line]);
    if (!is_fixed && compare(baseline().unchanged().results[line], trial.results[line]) ==
                         result::ResultChange::Different)
      changed_during_[line] = std::max(changed_during_[line], during);
    if (outcome == whole.value_or(client_outcome(usual_[line], usual_[line]))) continue;
    out.changes.push_back(
        {static_cast<std::uint32_t>(line), interned(outcome), trial.results[line].client.latency});
  }
  return out;
}

void OutcomeMap::note_breach(const FaultTrial& trial, std::size_t during) {
  if (breach_) return;
  breach_ = {during, request_near(baseline().lines(), during), trial.broken.front()};
  for (std::size_t line = 0; line < trial.results.size(); ++line) {
    const LineOutcome outcome = outcome_in(trial, line, usual_[line]);
    if (outcome.verdict == CellVerdict::Broken && outcome != trial_outcome(trial))
      breach_->subject = line;
  }
}

// The two ends come first. Then a row halves its widest gap: first the coarse gaps, then those in which the outcome
// changes, and then the rest.
std::size_t OutcomeMap::next_column(const Row& row) {
  const std::vector<Cell>& cells = row.cells;
  if (row.tried < 2) return row.tried == 0 ? 0 : cells.size() - 1;
  const auto are_alike = [](const Cell& a, const Cell& b) {
    return a.outcome == b.outcome &&
           std::ranges::equal(a.changes, b.changes, [](const Change& x, const Change& y) {
             return x.line == y.line && x.outcome == y.outcome;
           });
  };
  std::size_t out = 0;
  std::pair<int, std::size_t> best;  // urgency and width
  for (std::size_t left = 0, right = 1; right < cells.size(); ++right) {
    if (cells[right].verdict == CellVerdict::Untried) continue;
    const std::size_t untried = right - left - 1;
    int urgency = are_alike(cells[left], cells[right]) ? 0 : 1;
    if (is_coarse_gap(untried, cells.size())) urgency = 2;
    if (untried > 0 && std::pair(urgency, untried) > best) {
      best = {urgency, untried};
      out = (left + right) / 2;
    }
    left = right;
  }
  return out;
}

// A row that has an estimate waits until the others have been tried coarsely.
OutcomeMap::Row* OutcomeMap::next_row(std::vector<Row>& rows) {
  const auto row = std::ranges::min_element(rows, {}, [](const Row& one) {
    const bool waits = one.like && one.tried < kCoarseCells;
    return std::tuple(one.tried == one.cells.size(), waits ? kCoarseCells - 1 : one.tried, waits,
                      one.tried);
  });
  return row == rows.end() || row->tried == row->cells.size() ? nullptr : &*row;
}

std::vector<MapCell> OutcomeMap::next_cells(std::size_t during, std::size_t count) {
  std::vector<Row> guessed;
  if (count > 1) guessed = sheet(during).rows;
  std::vector<MapCell> out;
  while (Row* row = next_row(count > 1 ? guessed : sheet(during).rows)) {
    const std::size_t column = next_column(*row);
    out.push_back(
        {{during, row->fault, row->is_fixed, column}, baseline().moments(during)[column]});
    if (out.size() >= count) break;
    // The guess is that it ends like the nearest tried cell before it.
    Cell guess{.verdict = CellVerdict::Usual};
    std::size_t left = column;
    while (left > 0 && row->cells[left].verdict == CellVerdict::Untried) --left;
    if (row->tried > 0) guess = row->cells[left];
    row->cells[column] = std::move(guess);
    ++row->tried;
  }
  return out;
}

bool OutcomeMap::advance(std::size_t during, const ProgressCallback& progress) {
  const std::vector<MapCell> next = next_cells(during, 1);
  if (next.empty()) return false;
  CellTrial played = player_.play(next.front(), progress);
  if (played.state == FaultTrial::State::Stopped) return false;
  take(next.front().place, std::move(played), progress);
  return true;
}

void OutcomeMap::take(const CellPlace& place, CellTrial played, const ProgressCallback& progress) {
  const FaultTrial trial{.state = played.state,
                         .results = std::move(played.results),
                         .broken = std::move(played.broken)};
  Sheet& own = sheet(place.during);
  const auto row = own.rows.begin() + (next_row(own.rows) - own.rows.data());
  steps_ += played.steps;
  row->cells[place.column] = cell_of(trial, row->is_fixed, place.during);
  ++row->tried;
  ++own.tried;
  if (trial.state != FaultTrial::State::NotPossible) ++own.runs;
  if (trial.broken.empty() || row->is_fixed) return;
  note_breach(trial, place.during);
  if (std::exchange(row->has_fixed_twin, true) || !player_.has_fix(progress)) return;
  own.rows.insert(
      row + 1,
      {.fault = row->fault, .is_fixed = true, .cells = std::vector<Cell>(row->cells.size())});
}

const OutcomeMap::Row& OutcomeMap::estimate_of(const Row& row, const Sheet& own) {
  const bool has_own = !row.like || row.tried >= std::min(kCoarseCells, row.cells.size());
  const auto other =
      has_own ? own.rows.end()
              : std::ranges::find(own.rows, AddedFault{row.fault.choice, *row.like}, &Row::fault);
  // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): the row is one of the sheet's
  return other == own.rows.end() ? row : *other;
}

std::vector<Band> OutcomeMap::bands_of(const Row& row, std::size_t subject) const {
  const LineOutcome usual = client_outcome(usual_[subject], usual_[subject]);
  std::vector<Band> out;
  for (std::size_t column = 0; column < row.cells.size(); ++column) {
    const Cell& cell = row.cells[column];
    const auto change = std::ranges::find(cell.changes, subject, &Change::line);
    const bool is_changed = change != cell.changes.end();
    const LineOutcome& other = outcomes_[is_changed ? change->outcome : cell.outcome];
    const LineOutcome& outcome = !is_changed && cell.verdict == CellVerdict::Usual ? usual : other;
    const Nanos latency = is_changed ? change->latency : Nanos(0);
    if (bridges_gap(out, outcome, row.cells.size())) out.pop_back();
    if (out.empty() || out.back().outcome != outcome)
      out.push_back({column, column, outcome, latency, latency});
    out.back().last = column;
    out.back().fastest = std::min(out.back().fastest, latency);
    out.back().slowest = std::max(out.back().slowest, latency);
  }
  return out;
}

std::vector<MapRow> OutcomeMap::rows(std::size_t subject, std::size_t during) {
  const std::vector<FaultMoment>& moments = baseline().moments(during);
  if (moments.empty()) return {};
  const FaultTarget leader{server::member_address(moments.front().leader)};
  std::vector<FoldedRow> folded;
  for (const Row& row : sheet(during).rows) {
    const FaultChoice& choice = row.fault.choice;
    std::string target = words_of(row.fault.target);
    if (row.fault.target == leader && leader.member() != 0 && baseline().config().members > 1)
      target += " (leader)";
    std::string verb(row_of(choice.kind).verb);
    if (std::ranges::count(choices_, choice.kind, &FaultChoice::kind) > 1)
      verb += " for " + script::duration_text(choice.duration);
    std::vector<Band> bands = bands_of(estimate_of(row, sheet(during)), subject);
    folded.push_back({{target}, {verb}, {{}, {row.fault}, row.is_fixed, std::move(bands)}});
  }
  fold_rows(folded, &FoldedRow::targets, &FoldedRow::verbs);
  fold_rows(folded, &FoldedRow::verbs, &FoldedRow::targets);
  std::vector<MapRow> out;
  for (FoldedRow& one : folded) {
    one.row.title = one.row.is_fixed ? "the same, with the fix"
                                     : either_of(one.targets) + " " + either_of(one.verbs);
    out.push_back(std::move(one.row));
  }
  return out;
}

}  // namespace orrery::outcomes
