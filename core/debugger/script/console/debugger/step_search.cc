#include "script/console/debugger/step_search.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/strings/ascii.h"
#include "base/text.h"
#include "script/console/debugged_run.h"
#include "trace/event_index.h"

namespace orrery::script {
namespace {

using MatchKind = SearchMatch::Kind;

MatchKind match_kind(trace::EventKind kind) {
  if (kind == trace::EventKind::Message) return MatchKind::Message;
  return kind == trace::EventKind::Fault ? MatchKind::Fault : MatchKind::Step;
}

// Takes the earliest matches of each source, and so the earliest of them all.
class StepSearch {
 public:
  StepSearch(std::string_view query, std::size_t max_matches, std::size_t end)
      : query_(query), max_matches_(max_matches), end_(end) {
    std::ranges::transform(query_, query_.begin(), lower_case);
  }

  // Without a kind, each event has its own.
  void search(const trace::EventList& events, std::optional<MatchKind> of_all = {}) {
    trace::EventList::TextSearch words(events, query_);
    const std::size_t earlier = result_.total;
    for (std::size_t place = 0, count = events.count(end_); place < count; ++place) {
      const trace::TraceEvent event = events.outline(place);
      if (event.kind == trace::EventKind::Request) continue;
      const MatchKind kind = of_all.value_or(match_kind(event.kind));
      if (to_text(kind) != query_ && !words.finds(place)) continue;
      if (++result_.total - earlier <= max_matches_)
        result_.matches.push_back({event.step, event.when, kind, events[place].text});
    }
  }

  void search(const std::vector<ServerLogLine>& lines) {
    const std::size_t earlier = result_.total;
    for (const ServerLogLine& line : lines) {
      if (line.position > end_) return;
      const bool is_panic = line.level == ServerLogLine::Level::Panic;
      SearchMatch match{line.position, line.when, is_panic ? MatchKind::Error : MatchKind::Log,
                        text("n{} {}: {}", line.member, to_text(line.level), line.text)};
      const bool is_found = to_text(match.kind) == query_ ||
                            !std::ranges::search(match.text, query_, {}, lower_case).empty();
      if (is_found && ++result_.total - earlier <= max_matches_)
        result_.matches.push_back(std::move(match));
    }
  }

  SearchResult take_result() {
    std::ranges::stable_sort(result_.matches, {}, &SearchMatch::position);
    result_.matches.resize(std::min(result_.matches.size(), max_matches_));
    return std::move(result_);
  }

 private:
  std::string query_;
  std::size_t max_matches_;
  std::size_t end_;
  SearchResult result_;
};

}  // namespace

std::string_view to_text(SearchMatch::Kind kind) {
  switch (kind) {
    case MatchKind::Step: return "step";
    case MatchKind::Message: return "message";
    case MatchKind::Fault: return "fault";
    case MatchKind::Error: return "error";
    case MatchKind::Log: return "log";
  }
  return {};
}

SearchResult search_steps(const DebuggedRun& run, std::string_view query, std::size_t max_matches,
                          const ProgressCallback& progress) {
  if (query.empty()) return {};
  const sim::Timeline& timeline = run.timeline();
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  trace::EventIndex& index = *run.events();
  ServerLog& log = run.monitor().server_log();
  if (index.follow_to(timeline, length, progress, std::array<narration::RunReader*, 1>{&log}))
    log.follow_to(timeline, length, progress);
  StepSearch search(query, max_matches, std::min(index.steps(), log.steps_on(timeline)));
  search.search(index.events());
  search.search(index.submissions());
  search.search(index.errors(), MatchKind::Error);
  search.search(log.lines_so_far());
  return search.take_result();
}

}  // namespace orrery::script
