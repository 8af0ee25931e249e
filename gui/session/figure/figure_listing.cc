#include "gui/session/figure/figure_listing.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "debugger/source/bug_helpers.h"
#include "debugger/source/source_lookup.h"
#include "gui/session/figure/listing_request.h"
#include "gui/session/figure/listing_values.h"
#include "script/console/debugger/line_session.h"

namespace orrery::gui {
namespace {

constexpr std::array<std::pair<std::string_view, int>, 10> kLabOfExercise{{
    {"vote.cc", 3},
    {"repair.cc", 4},
    {"commit.cc", 5},
    {"catch_up.cc", 9},
    {"search.cc", 10},
    {"survivors.cc", 13},
    {"countdown.cc", 14},
    {"restore_index.cc", 17},
    {"save_index.cc", 18},
    {"allows.cc", 30},
}};

// In each overload of the function, the statement that has the text, or else the heading.
Result<std::vector<debugger::SourceSite>> sites_of_request(const ListingRequest& request) {
  const auto named = debugger::find_place(request.file.empty() ? request.function : request.file);
  if (!named) return fail(named.error());
  const debugger::SourceFile& file = *named->file;
  const std::string of_class = text("::{}", request.function);
  std::vector<debugger::SourceSite> out;
  for (const debugger::SourceFunction& function : file.functions()) {
    if (function.name != request.function && !function.name.ends_with(of_class)) continue;
    for (unsigned line = function.first_line; line <= function.last_line; ++line) {
      const std::string_view code = file.line(line).substr(0, file.line(line).find("//"));
      const auto site = file.site_at(line);
      if (site && code.contains(request.text)) out.push_back(*site);
      if (request.text.empty()) break;
    }
  }
  if (!out.empty()) return out;
  return fail(Errc::NotFound, text("{} has no function {} with the text {}", file.path(),
                                   request.function, quoted(request.text)));
}

// How many different lines of the function around the site an action runs.
std::size_t lines_run_by(const sim::World& world, const sim::Action& action,
                         const debugger::SourceSite& site) {
  const debugger::LineTrace trace(debugger::trace_step(world, action, debugger::kLinesOnly),
                                  nullptr);
  const debugger::SourceFile* file = debugger::source_file(site.file);
  std::set<unsigned> lines;
  for (debugger::StopIndex stop = 0; stop < trace.stops().size(); ++stop) {
    const debugger::SourcePlace place = trace.place_of(stop);
    if (place.file == file && file->function_at(place.line) == file->function_at(site.first_line))
      lines.insert(place.line);
  }
  return lines.size();
}

// One of the steps after `from` in which the trigger fires, or 0.
std::size_t step_that_runs(const sim::Timeline& timeline, std::size_t from,
                           const script::Trigger& trigger, ListingRequest::Call call) {
  std::pair<std::size_t, std::size_t> best;  // its lines, and the step
  sim::World world = sim::Timeline(timeline).world_at(from);
  for (std::size_t at = from + 1; at <= timeline.position(); ++at) {
    const sim::Action action = timeline.action_before(at);
    const bool may_match = trigger.member == 0 || trigger.member == debugger::acting_member(action);
    if (may_match && debugger::step_matches(trigger.line(), world, action)) {
      if (call == ListingRequest::Call::First) return at;
      const bool counts = call == ListingRequest::Call::Longest;
      best = std::max(best, {counts ? lines_run_by(world, action, trigger.site) : 0, at});
    }
    if (!world.perform(action)) break;
  }
  return best.second;
}

// Cuts one listing out of the function around a line.
class ListingCutter {
 public:
  // Step 0 stands for a function without probes.
  ListingCutter(const script::Interpreter& run, debugger::SourcePlace place, std::size_t step,
                const ListingRequest& request)
      : request_(request),
        function_(*place.file->function_at(place.line)),
        debugger_(script::step_to_debug(run, step)),
        out_{.place = place, .function = function_.name, .step = step} {
    move_to_line();
    marks_ = debugger_.marks_in(*place.file);
    const std::uint32_t member = debugger_.trace().step().member;
    if (step != 0) out_.where = member == 0 ? "in the client" : text("on n{}", member);
    behavior_ = sim::Timeline(run.timeline())
                    .world_at(step == 0 ? run.timeline().position() : step)
                    .member(std::max(member, 1U))
                    .behavior();
  }

  const server::Behavior& behavior() const { return behavior_; }

  Result<FigureListing> as_it_ran(const FigureLine& line) {
    constexpr std::size_t kReach = 4;
    server::Behavior with_rules = behavior_;
    with_rules.omitted_rules = {};
    if (auto chosen = choose(with_rules, behavior_, line); !chosen) return fail(chosen.error());
    const std::size_t lit = deciding_index();
    std::string& note = chosen_[lit];
    if (!request_.note.empty()) note = request_.note;
    if (auto filled = fill_notes(line.source); !filled) return fail(filled.error());
    if (line.choices.empty() && request_.note.empty()) {
      choose_around(lit, kReach);
      out_.solved_lab = lab_solved_by(function_.name);
      if (debugger_.cursor()) note = default_note(debugger_, *debugger_.cursor());
    }
    label_edits(Edit::Removed, "switched off");
    label_edits(Edit::Added, "instead");
    add_rows(Look::Struck, Look::Faulty, all_[lit].first_line);
    // With a rule switched off, its line is the one that decides.
    const auto struck = std::ranges::find(all_, Edit::Removed, &plain_code::Statement::edit);
    if (struck != all_.end() && struck->first_line != 0) out_.place.line = struck->first_line;
    return out_;
  }

  Result<FigureListing> with_fix(server::Bug bug, const FigureLine& line) {
    behavior_.bugs = {};  // the run may need a second bug, whose code would only distract
    const server::Behavior fixed = behavior_;
    behavior_.bugs.set(bug, true);
    if (auto chosen = choose(behavior_, fixed, line); !chosen) return fail(chosen.error());
    if (auto filled = fill_notes(line.source); !filled) return fail(filled.error());
    for (std::size_t at = 0; at < all_.size() && line.choices.empty(); ++at) {
      if (all_[at].edit != Edit::Kept) choose_around(at, 1);
    }
    if (chosen_.empty()) choose_around(deciding_index(), 1);
    label_edits(Edit::Removed, "the bug");
    label_edits(Edit::Added, "the fix");
    add_rows(Look::Faulty, Look::Fixed, std::nullopt);
    return out_;
  }

 private:
  using Edit = plain_code::Statement::Edit;
  using Look = ListedStatement::Look;

  // A heading stands for the last statement of its call, or for the first if the reader is to step through it.
  void move_to_line() {
    const debugger::LineTrace& trace = debugger_.trace();
    std::optional<debugger::StopIndex> found;
    for (debugger::StopIndex stop = 0; stop < trace.stops().size(); ++stop) {
      if (trace.place_of(stop) == out_.place) found = stop;
      if (found && request_.call == ListingRequest::Call::First) break;
    }
    if (!found) return;
    if (out_.place.line == function_.first_line) {
      const std::vector<debugger::StopIndex>& stops =
          trace.calls()[trace.stops()[*found].call].stops;
      found = request_.call == ListingRequest::Call::Longest && stops.size() > 1 ? stops[1]
                                                                                 : stops.back();
      out_.place = trace.place_of(*found);
    }
    debugger_.move_to(*found);
  }

  Result<void> choose(const server::Behavior& before, const server::Behavior& after,
                      const FigureLine& line) {
    all_ = plain_code::compared(out_.place.file->lines(), function_.first_line, before, after);
    // Folding hides a function that only serves the debugger.
    if (all_.empty()) all_.push_back({.code = "// ..."});
    return choose_statements(all_, line.choices).transform([&](const auto& chosen) {
      chosen_ = chosen;
    });
  }

  // If the line is folded away, what is left of its statement stands for it, or else the one before.
  std::size_t deciding_index() const {
    std::size_t best = 0;
    for (std::size_t at = 0; at < all_.size(); ++at) {
      if (all_[at].first_line <= out_.place.line && all_[at].first_line > all_[best].first_line)
        best = at;
    }
    const auto* source = out_.place.file->statement_at(out_.place.line);
    if (source == nullptr || all_[best].first_line >= source->first_line || best + 1 == all_.size())
      return best;
    const unsigned next = all_[best + 1].first_line;
    return next != 0 && next <= source->last_line ? best + 1 : best;
  }

  void choose_around(std::size_t middle, std::size_t reach) {
    chosen_.try_emplace(middle);
    for (std::size_t at = std::max(middle, reach + 1) - reach;
         at <= middle + reach && at < all_.size(); ++at) {
      if (!all_[at].code.starts_with('}')) chosen_.try_emplace(at);
    }
  }

  std::vector<debugger::StopIndex> stops_of(const plain_code::Statement& statement) const {
    std::vector<debugger::StopIndex> out;
    for (const auto& [line, shown] : marks_.ran) {
      if (statement.has_line(line) && !marks_.skipped.contains(statement.first_line))
        out.push_back(shown.stop);
    }
    return out;
  }

  // A statement that did not run has no values, so it loses a note that asks for some.
  Result<void> fill_notes(const script::SourceLine& line) {
    for (auto& [at, note] : chosen_) {
      const std::vector<debugger::StopIndex> stops = stops_of(all_[at]);
      if (stops.empty() && note.contains('{')) note.clear();
      const auto filled = filled_note(note, debugger_, stops);
      if (!filled) {
        return script::fail_at({line.file, line.number, 1}, filled.error().detail,
                               filled.error().code);
      }
      note = *filled;
    }
    return {};
  }

  // Labels the first chosen statement with this edit. If none is chosen, they all are.
  void label_edits(Edit edit, std::string_view label) {
    const auto has_edit = [&](const auto& one) { return all_[one.first].edit == edit; };
    const bool is_missing = std::ranges::none_of(chosen_, has_edit);
    for (std::size_t at = 0; at < all_.size() && is_missing; ++at) {
      if (all_[at].edit == edit) chosen_.try_emplace(at);
    }
    const auto first = std::ranges::find_if(chosen_, has_edit);
    if (first != chosen_.end())
      first->second = text("{}{}{}", label, first->second.empty() ? "" : ": ", first->second);
  }

  void add_rows(Look removed, Look added, std::optional<unsigned> lit_line) {
    for (plain_code::Statement& one : annotated_excerpt(all_, chosen_)) {
      Look look = one.first_line == lit_line ? Look::Lit : Look::Plain;
      if (one.edit != Edit::Kept) look = one.edit == Edit::Removed ? removed : added;
      const bool has_run =
          look != Look::Struck && look != Look::Fixed && one.code != "}" && !stops_of(one).empty();
      out_.rows.push_back({std::move(one), look, has_run});
    }
  }

  const ListingRequest& request_;
  const debugger::SourceFunction& function_;
  debugger::LineDebugger debugger_;
  FigureListing out_;
  debugger::FileMarks marks_;
  server::Behavior behavior_;
  plain_code::Statements all_;
  ChosenStatements chosen_;
};

// The bug's page has the longer ones.
void add_short_helper(const debugger::SourcePlace& place, const server::Behavior& behavior,
                      std::vector<FigureListing>& out) {
  constexpr std::size_t kLongestBody = 3;
  FigureListing helper{.place = place, .function = place.file->function_at(place.line)->name};
  for (plain_code::Statement& one :
       plain_code::statements_of(place.file->lines(), place.line, behavior)) {
    if (one.depth == 0) continue;
    --one.depth;
    one.comment.clear();
    helper.rows.push_back({std::move(one)});
  }
  const bool is_new = std::ranges::count(out, helper.function, &FigureListing::function) == 0;
  if (is_new && !helper.rows.empty() && helper.rows.size() <= kLongestBody)
    out.push_back(std::move(helper));
}

// The lines of the member's functions that test the bug's switch; only of one function, if it is named.
std::vector<debugger::SourcePlace> lines_of_bug(std::string_view bug, std::string_view function) {
  std::string test = "has_bug(Bug::";
  for (const std::string_view word : split_fields(bug, "_"))
    test += text("{}{}", static_cast<char>(std::toupper(word.front())), word.substr(1));
  test += ')';
  std::vector<debugger::SourcePlace> out;
  for (const debugger::EmbeddedSource& source : debugger::embedded_sources()) {
    const std::string_view path = source.path;
    if (path.contains("/compat/") || !std::string_view(source.text).contains(test)) continue;
    const debugger::SourceFile* file = debugger::source_file(path);
    for (unsigned line = 1; line <= file->lines().size(); ++line) {
      if (!file->line(line).contains(test)) continue;
      const debugger::SourceFunction* around = file->function_at(line);
      if (around != nullptr && around->name.ends_with(function)) out.push_back({file, line});
    }
  }
  return out;
}

// A line that tests the bug, and the last step that ran it, preferably with a true outcome. The step is 0 if the line
// has no probe.
std::optional<std::pair<debugger::SourcePlace, std::size_t>> strike_of(
    const script::Interpreter& run, const std::vector<debugger::SourcePlace>& places,
    std::uint32_t member) {
  for (const std::optional<bool> outcome : {std::optional(true), std::optional<bool>()}) {
    for (const debugger::SourcePlace& place : places) {
      const auto site = place.file->site_at(place.line);
      if (!site) continue;
      const script::Trigger trigger{
          .kind = script::Trigger::Kind::Line, .member = member, .site = *site, .outcome = outcome};
      if (const std::size_t step =
              step_that_runs(run.timeline(), 0, trigger, ListingRequest::Call::Last);
          step != 0)
        return std::pair(place, step);
    }
  }
  for (const debugger::SourcePlace& place : places) {
    if (!place.file->site_at(place.line)) return std::pair(place, std::size_t{0});
  }
  return std::nullopt;
}

}  // namespace

int lab_solved_by(std::string_view function) {
  for (const debugger::ExerciseFunction& one : debugger::exercise_functions()) {
    for (const auto& [file, lab] : kLabOfExercise) {
      if (one.name == function && one.student_file == file) return lab;
    }
  }
  return 0;
}

Result<FigureListing> find_listing(const script::Interpreter& run, std::size_t from,
                                   const FigureLine& code) {
  const script::TextPlace where{code.source.file, code.source.number, 1};
  const auto request = parse_listing_request(code.source.text);
  const auto sites = request.and_then(sites_of_request);
  if (!sites) return script::fail_at(where, sites.error().detail, sites.error().code);
  for (const debugger::SourceSite& site : *sites) {
    const script::Trigger trigger{
        .kind = script::Trigger::Kind::Line, .member = request->member, .site = site};
    const std::size_t step = step_that_runs(run.timeline(), from, trigger, request->call);
    if (step == 0) continue;
    const debugger::SourceFile* file = debugger::source_file(site.file);
    const auto* statement = site.is_guard ? file->statement_at(site.first_line) : nullptr;
    const unsigned line = statement == nullptr ? site.first_line : statement->first_line;
    return ListingCutter(run, {file, line}, step, *request).as_it_ran(code);
  }
  return script::fail_at(where,
                         text("{} in {} did not run in this block",
                              debugger::to_text(sites->front()), request->function),
                         Errc::NotFound);
}

Result<std::vector<FigureListing>> find_bug_listings(const script::Interpreter& run,
                                                     const FigureLine& bug) {
  const script::TextPlace where{bug.source.file, bug.source.number, 1};
  const std::string_view line = trimmed(bug.source.text);
  const std::string_view name = split_fields(line).front();
  const auto request = parse_listing_request(line.substr(name.size()));
  if (!request || !request->note.empty() || !request->text.empty())
    return script::fail_at(where, "expected `bug NAME [FUNCTION] [on MEMBER]`");
  const auto row = std::ranges::find(server::bug_table(), name, &server::BugRow::name);
  const auto strike = row == server::bug_table().end()
                          ? std::nullopt
                          : strike_of(run, lines_of_bug(name, request->function), request->member);
  if (!strike) return script::fail_at(where, text("{} has not struck yet", name), Errc::NotFound);
  const auto& [place, step] = *strike;
  const auto site = place.file->site_at(place.line);
  ListingCutter cutter(run, {place.file, site ? site->first_line : place.line}, step, *request);
  const auto listing = cutter.with_fix(row->bug, bug);
  if (!listing) return fail(listing.error());
  std::vector<FigureListing> out{*listing};
  for (const ListedStatement& one : listing->rows) {
    if (one.look != ListedStatement::Look::Faulty) continue;
    for (const debugger::SourcePlace& helper :
         debugger::bug_helpers_in(one.statement.code, *place.file))
      add_short_helper(helper, cutter.behavior(), out);
  }
  return out;
}

}  // namespace orrery::gui
