#include "gui/scene/timeline/run_comparison.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

#include "base/text.h"
#include "narration/plain_names.h"
#include "replay/checked_world.h"
#include "replay/client_difference.h"
#include "replay/intervention.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

using RunEvents = std::vector<RunEvent>;

// -- one run

// A command's row has its result, and commits and periodic snapshots follow from the commands.
bool is_part_of_a_command(const narration::Landmark& mark) {
  constexpr auto kPrefixes =
      std::to_array<std::string_view>({"hears-", "gives-up", "loses-call", "watch-lost-past",
                                       "old-watch-", "committed", "snapshot-on-disk"});
  return std::ranges::any_of(kPrefixes, [&](auto prefix) { return mark.kind.starts_with(prefix); });
}

bool is_fault_or_repair(const sim::Action& action) {
  return !holds_alternative<sim::Deliver>(action) && !holds_alternative<sim::RunLane>(action) &&
         !holds_alternative<sim::ClientTimeout>(action) && !holds_alternative<sim::Wait>(action) &&
         !holds_alternative<sim::ClientWake>(action) && !holds_alternative<sim::Reply>(action) &&
         !holds_alternative<sim::Arrive>(action) && !holds_alternative<sim::Submit>(action);
}

// Messages are numbered differently in any two runs.
std::string without_message_number(std::string line) {
  if (const std::size_t at = line.find('#'); at != std::string::npos)
    line.erase(at, line.find_first_not_of("0123456789", at + 1) - at);
  return line;
}

class RunOutline {
 public:
  RunOutline(const ComparedRun& run, std::size_t hidden_until)
      : run_(run), faults_(run.summary.faults()), events_(run.outcomes) {
    for (std::size_t step = 1; step <= run.timeline.position(); ++step) {
      const sim::Action action = run.timeline.action_before(step);
      if (const auto* submit = get_if<sim::Submit>(&action)) add_command(*submit, step);
      if (is_fault_or_repair(action) && step > hidden_until) step = add_fault(action, step);
    }
    for (const narration::Landmark& mark : run.summary.landmarks()) {
      if (is_part_of_a_command(mark)) continue;
      RunEvent& event = add(RunEvent::Kind::Outcome,
                            narration::is_snapshot(mark) ? mark.text : mark.label, mark.position);
      if (mark.kind == "panics") event.invariant = explain::kPanicInvariant;
    }
    std::ranges::stable_sort(events_, {}, &RunEvent::step);
  }

  // An outcome that repeats, such as a lost election, takes one row.
  RunEvents events() const {
    RunEvents out;
    std::size_t times = 1;
    for (const RunEvent& one : events_) {
      if (one.kind == RunEvent::Kind::Outcome && !out.empty() && out.back().key == one.key) {
        out.back().text = text("{}, {} times", one.text, ++times);
        continue;
      }
      out.push_back(one);
      times = 1;
    }
    return out;
  }

 private:
  RunEvent& add(RunEvent::Kind kind, const std::string& words, std::size_t step) {
    return events_.emplace_back(
        RunEvent{.kind = kind, .text = words, .step = step, .result_step = step, .key = words});
  }

  void add_command(const sim::Submit& submit, std::size_t step) {
    const std::string with_ids = explain::short_line(client::line_of(submit.command));
    const std::string line = narration::with_plain_names(with_ids, run_.timeline.world());
    RunEvent& event = add(RunEvent::Kind::Command, text("`{}`", line), step);
    event.key = text("c{} {}", submit.client, with_ids);
    const client::Client* caller = sim::find_client(run_.timeline.world(), submit.client);
    const std::string* name = client::new_watch_name(submit.command);
    const client::Watch* watch =
        caller != nullptr && name != nullptr ? caller->find_watch(*name) : nullptr;
    const std::vector<narration::Bar>& bars = run_.summary.calls();
    const auto bar = std::ranges::lower_bound(bars, step, {}, &narration::Bar::from);
    event.client = submit.client;
    if (watch != nullptr) {
      event.watch = *name;
      event.text = text("watch `{}` {}", *name, explain::result_text(*watch));
    } else if (bar != bars.end() && bar->from == step) {
      add_result(event, *bar, caller == nullptr ? nullptr : caller->calls().find(bar->call));
    }
  }

  // The world does not keep the calls of external clients.
  void add_result(RunEvent& event, const narration::Bar& bar, const client::Call* call) const {
    event.result_step = bar.to != 0 ? bar.to : run_.timeline.position();
    if (call != nullptr) {
      event.call = bar.call;
      event.text += " " + explain::result_text(*call);
      return;
    }
    const char* result = bar.tone == narration::Tone::Lost ? "fails" : "succeeds";
    event.key = bar.label;
    event.text = text("`{}` {}", bar.label, bar.to == 0 ? "gets no response" : result);
  }

  // A partition or a heal is a step for each link. Returns the last step of the fault.
  std::size_t add_fault(const sim::Action& action, std::size_t first) {
    const bool is_cut = holds_alternative<sim::Cut>(action);
    const bool is_heal = holds_alternative<sim::HealLink>(action);
    std::size_t last = first;
    while ((is_cut || is_heal) && last < run_.timeline.position() &&
           run_.timeline.action_before(last + 1).index() == action.index())
      ++last;
    const auto found = std::ranges::lower_bound(faults_, last, {}, &narration::Landmark::position);
    const narration::Landmark* mark =
        found != faults_.end() && found->position == last ? &*found : nullptr;
    std::string words = without_message_number(sim::to_text(action));
    if (is_heal) {
      if (mark == nullptr || mark->kind == "mended-all" || last > first + 1) words = "heal";
    } else if (mark != nullptr && (!is_cut || mark->kind == "cut-off")) {
      words = mark->label;
    } else if (last > first) {
      words += text(" and {} more", last - first);
    }
    const auto* restart = get_if<sim::Restart>(&action);
    const bool panics = restart != nullptr && mark != nullptr && is_panic(*mark, restart->member);
    if (panics) words = text("n{} panics as it restarts", restart->member);
    RunEvent& event = add(RunEvent::Kind::Fault, words, last);
    if (panics) event.invariant = explain::kPanicInvariant;
    return last;
  }

  bool is_panic(const narration::Landmark& mark, std::uint32_t member) const {
    if (mark.kind != "cannot-start") return false;
    const sim::World after = sim::Timeline(run_.timeline).world_at(mark.position);
    return invariants::has_panicked(after.member(member));
  }

  const ComparedRun& run_;
  std::vector<narration::Landmark> faults_;
  RunEvents events_;
};

// -- two runs

// For each event of the first run, the index of its counterpart in the second.
using Counterparts = std::vector<std::optional<std::size_t>>;

// Matches the longest common subsequence from `first` on. Returns false if that would take too long.
bool match_in_order(const RunEvents& own, const RunEvents& other, std::size_t first,
                    Counterparts& out) {
  constexpr std::size_t kMaxCells = 1'000'000;
  const std::size_t rows = own.size() - first + 1;
  const std::size_t columns = other.size() - first + 1;
  if (rows > kMaxCells / columns) return false;
  std::vector<std::uint16_t> table(rows * columns);
  const auto length = [&](std::size_t i, std::size_t j) -> std::uint16_t& {
    return table[(i - first) * columns + j - first];
  };
  for (std::size_t i = own.size(); i-- > first;) {
    for (std::size_t j = other.size(); j-- > first;) {
      length(i, j) = own[i].key == other[j].key
                         ? static_cast<std::uint16_t>(length(i + 1, j + 1) + 1)
                         : std::max(length(i + 1, j), length(i, j + 1));
    }
  }
  for (std::size_t i = first, j = first; i < own.size() && j < other.size();) {
    if (own[i].key == other[j].key) {
      out[i++] = j++;
    } else {
      ++(length(i + 1, j) >= length(i, j + 1) ? i : j);
    }
  }
  return true;
}

std::vector<bool> matched_of(const Counterparts& counterparts, std::size_t count) {
  std::vector<bool> out(count);
  for (const std::optional<std::size_t>& one : counterparts) {
    if (one) out[*one] = true;
  }
  return out;
}

Counterparts counterparts_of(const RunEvents& own, const RunEvents& other) {
  Counterparts out(own.size());
  std::size_t first = 0;
  for (; first < std::min(own.size(), other.size()) && own[first].key == other[first].key; ++first)
    out[first] = first;
  const bool is_aligned = match_in_order(own, other, first, out);
  // Timing alone can move an outcome past a command, which is no difference.
  const std::vector<bool> is_matched = matched_of(out, other.size());
  std::multimap<std::string, std::size_t> left;
  for (std::size_t j = first; j < other.size(); ++j) {
    if (!is_matched[j] && (!is_aligned || other[j].kind == RunEvent::Kind::Outcome))
      left.emplace(other[j].key, j);
  }
  for (std::size_t i = first; i < own.size(); ++i) {
    const auto found = left.lower_bound(own[i].key);
    if (out[i] || found == left.end() || found->first != own[i].key) continue;
    out[i] = found->second;
    left.erase(found);
  }
  return out;
}

// Events without a counterpart share a row if they are of one kind and lie between the same two equal rows.
std::vector<ComparedRow> aligned_rows(const RunEvents& own, const RunEvents& other) {
  const Counterparts counterparts = counterparts_of(own, other);
  const std::vector<bool> is_placed = matched_of(counterparts, other.size());
  std::vector<ComparedRow> out;
  std::size_t open = 0;  // the first row that may still get an event of the second run
  std::size_t next = 0;
  const auto place_until = [&](std::size_t end) {
    for (; next < end; ++next) {
      if (is_placed[next]) continue;
      std::size_t at = open;
      while (at < out.size() && out[at].own.kind != other[next].kind) ++at;
      if (at == out.size()) out.emplace_back();
      out[at].other = other[next];
      open = at + 1;
    }
  };
  for (std::size_t i = 0; i < own.size(); ++i) {
    if (counterparts[i]) place_until(*counterparts[i]);
    out.push_back({own[i], counterparts[i] ? other[*counterparts[i]] : RunEvent()});
    if (counterparts[i]) open = out.size();
  }
  place_until(other.size());
  return out;
}

const client::Client& client_of_event(const ComparedRun& run, const RunEvent& event) {
  return *sim::find_client(run.timeline.world(), event.client);
}

// Two watches can differ far down their lists of events, so their row names the first difference.
void word_watches(ComparedRow& row, const ComparedRun& own, const ComparedRun& other) {
  const client::Client& caller = client_of_event(other, row.other);
  const client::Watch& here = *client_of_event(own, row.own).find_watch(row.own.watch);
  const client::Watch& there = *caller.find_watch(row.other.watch);
  const auto found = explain::compare_watches(here, there);
  if (!found) {
    row.other.text = row.own.text;
    return;
  }
  row.own.text = found->here;
  row.other.text = found->there;
  explain::ClientDifference seen = explain::compare_watches(there, here).value();
  seen.client = row.other.client;
  for (const auto& [number, watch] : caller.watches()) {
    if (watch.name == there.name) seen.watch = number;
  }
  row.other.result_step = explain::step_of(seen, other.timeline, other.timeline.position());
}

// A row tells of a call's result, so it belongs below the faults that struck while the call was under way.
void put_results_below_faults(std::vector<ComparedRow>& rows) {
  for (auto row = rows.end(); row != rows.begin();) {
    --row;
    if (row->own.call == 0 || !row->differs()) continue;
    auto below = row + 1;
    for (auto later = below; later != rows.end() && later->own.step <= row->own.result_step;
         ++later) {
      if (later->own.kind == RunEvent::Kind::Fault) below = later + 1;
    }
    std::rotate(row, row + 1, below);
  }
}

// One missing write shifts the revision of every later response, so only the first such row says so, and only if no
// result differs.
void word_first_revision(std::vector<ComparedRow>& rows, const ComparedRun& own,
                         const ComparedRun& other) {
  const auto seen = explain::first_client_difference(own.timeline.world(), other.timeline.world());
  if (!seen || seen->call == 0) return;
  for (ComparedRow& row : rows) {
    if (row.own.client != seen->client || row.own.call != seen->call) continue;
    if (row.differs() || row.other.call == 0) return;
    const auto found = explain::compare_calls(
        *client_of_event(own, row.own).calls().find(row.own.call),
        *client_of_event(other, row.other).calls().find(row.other.call), own.timeline.world());
    if (!found) return;
    row.own.text = found->here;
    row.other.text = found->there;
  }
}

}  // namespace

std::vector<ComparedRow> compare_runs(const ComparedRun& own, const ComparedRun& other,
                                      std::size_t hidden_until) {
  std::vector<ComparedRow> rows = aligned_rows(RunOutline(own, hidden_until).events(),
                                               RunOutline(other, hidden_until).events());
  for (ComparedRow& row : rows) {
    const bool are_watches = !row.own.watch.empty() && !row.other.watch.empty();
    if (are_watches && row.own.key == row.other.key) word_watches(row, own, other);
  }
  word_first_revision(rows, own, other);
  put_results_below_faults(rows);
  if (const auto end = explain::compare_clusters(own.timeline.world(), other.timeline.world())) {
    const auto at_end = [](const ComparedRun& run, const std::string& clause) {
      const std::size_t step = run.timeline.position();
      return RunEvent{.text = text("{}{}", kAtTheEnd, clause), .step = step, .result_step = step};
    };
    rows.push_back({at_end(own, end->here), at_end(other, end->there)});
  }
  return rows;
}

}  // namespace orrery::scene
