#include "script/scenario/recording_lines.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "proto/rpc/methods.h"
#include "script/console/release_options.h"
#include "script/console/show/world_terms.h"
#include "script/language/text/duration.h"
#include "script/requests/recorded_requests.h"
#include "script/requests/result_references.h"
#include "script/scenario/recording/renewal_series.h"
#include "script/scenario/recording/request_spelling.h"
#include "script/scenario/recording/result_control.h"
#include "sim/world_lookups.h"

namespace orrery::scenario {
namespace {

// The comment stays above the lines when the user changes them.
constexpr std::string_view kVerdictOpening = "Before any edit, these lines give";
constexpr std::string_view kDiffersMark = "# differs";
constexpr std::string_view kLeftOutMark = "# left out";
// A request that changes nothing can be missing without harm to the others.
constexpr std::string_view kLeftOutReadMark = "# left out, and only a read";

// Round numbers are easier to read, so each of these is tried only if the one before it misses a result.
enum class Precision : std::uint8_t { Milliseconds, ExactWaits, ExactRenewals };

Nanos rounded_up(std::int64_t time, Nanos unit) {
  return Nanos((time + unit.value() - 1) / unit.value() * unit.value());
}

bool only_reads(const RecordedAttempt& attempt) {
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&attempt.request);
  return attempt.watch || holds_alternative<rpc::RangeRequest>(attempt.request) ||
         get_if<rpc::HashRequest>(maintenance) != nullptr ||
         get_if<rpc::SnapshotRequest>(maintenance) != nullptr;
}

// Nothing if the default will do. The deadline of an attempt that failed must come before the client's next attempt.
std::optional<Nanos> timeout_for(const RecordedAttempt& attempt, Nanos end_of_run) {
  constexpr int kGrpcUnavailable = 14;
  const auto& [error, response] = attempt.result;
  const std::int64_t took = attempt.ended.value_or(end_of_run + 1).value() - attempt.sent.value();
  if (!response && !error) return rounded_up(std::max<std::int64_t>(took, 1), millis(1));
  if (error && grpc_code(error->code) == kGrpcUnavailable)
    return rounded_up(took, millis(1)) + millis(10).value();
  if (took < seconds(4).value()) return std::nullopt;
  return rounded_up(took, seconds(1)) + seconds(5).value();
}

struct WrittenLines {
  UserLines lines;
  std::size_t results = 0;
  std::size_t differing = 0;
  std::size_t left_out = 0;
};

class RecordingWriter {
 public:
  RecordingWriter(const ClientRecording& recording, const sim::WorldConfig& config,
                  Precision precision)
      : recording_(recording),
        precision_(precision),
        series_(renewal_series_of(recording, precision != Precision::ExactRenewals)),
        places_(recording.attempts.size()),
        player_(config, LinePlayer::Use::Trial) {
    for (const RenewalSeries& one : series_) {
      for (const std::size_t attempt : one.attempts) places_[attempt].series = &one;
    }
    for (const RecordedAttempt& one : recording.attempts) ++unsent_[one.client];
  }

  Result<WrittenLines> write(const std::string& cluster, const ProgressCallback& progress) {
    progress_ = {[&](std::uint64_t, std::uint64_t) {
      return progress.lasts(next_, recording_.events.size());
    }};
    add(cluster);
    add_if_done_by("settle", recording_.events.front().time);
    for (; next_ < recording_.events.size() && !is_stopped_; ++next_)
      take(recording_.events[next_]);
    if (is_stopped_) return fail(Errc::Budget);
    compare_results();
    return std::move(out_);
  }

 private:
  using Kind = RecordingEvent::Kind;
  struct Place {
    const RenewalSeries* series = nullptr;
    std::optional<std::size_t> line = {};
    std::uint64_t call = 0;  // its number at its simulated client
    bool is_in_background = false;
  };

  // ---- Writing

  bool add(const std::string& line) {
    auto parsed = parse_line(line);
    if (!parsed) return false;
    is_stopped_ = is_stopped_ || !player_.play(*parsed, progress_);
    out_.lines.push_back(*std::move(parsed));
    return true;
  }

  bool add_if_done_by(const std::string& line, Nanos time) {
    LinePlayer before = player_;
    add(line);
    if (player_.world().now() <= time && out_.lines.back().error.empty()) return true;
    player_ = std::move(before);
    out_.lines.pop_back();
    return false;
  }

  // A short gap needs no line, unless the cluster did something in it. The next wait makes up for it.
  void wait_for(const RecordingEvent& event) {
    constexpr Nanos kNotableGap = millis(5);
    const sim::World& world = player_.world();
    const std::int64_t now = world.now().value();
    const std::int64_t moment = script::kRecordedMoment.value();
    const bool is_busy =
        event.follows_steps && world.next_due() && *world.next_due() <= Nanos(now + moment);
    std::int64_t wait = event.time.value() - now;
    if (precision_ == Precision::Milliseconds) {
      const std::int64_t least = event.last_timer.value() - now;
      wait -= wait % millis(1).value();
      if (least > 0) wait = std::max(wait, rounded_up(least + moment, millis(1)).value());
      if (least <= 0 && !is_busy && wait < kNotableGap.value()) return;
    }
    if (wait > 0) {
      add(text("run {} --exact", script::duration_text(Nanos(wait))));
    } else if (is_busy) {
      add("run " + script::duration_text(script::kRecordedMoment));
    }
  }

  bool has_own_line(std::size_t attempt) const {
    const RenewalSeries* series = places_[attempt].series;
    return !recording_.attempts[attempt].is_repeated &&
           (series == nullptr || series->attempts.front() == attempt);
  }

  // Whether the attempt that is sent now has its result before anything else needs a line.
  bool ends_first(std::size_t attempt) const {
    for (std::size_t i = next_ + 1; i < recording_.events.size(); ++i) {
      const RecordingEvent& event = recording_.events[i];
      if (event.kind == Kind::Result && event.attempt == attempt) return true;
      if (event.kind == Kind::Line || event.kind == Kind::OfWatch ||
          (event.kind == Kind::Send && has_own_line(event.attempt)))
        return false;
    }
    return false;
  }

  std::string flags_of(const RenewalSeries& series) const {
    const std::size_t count = series.attempts.size();
    if (count == 1 && !series.is_endless) return " --once";
    return " --every=" + script::duration_text(series.interval) +
           (series.is_endless ? "" : text(" --times={}", count));
  }

  std::optional<Nanos> timeout_of(std::size_t attempt) const {
    const RenewalSeries* series = places_[attempt].series;
    const Nanos end = recording_.events.back().time;
    std::optional<Nanos> out = timeout_for(recording_.attempts[attempt], end);
    if (series == nullptr) return out;
    for (const std::size_t one : series->attempts) {
      const auto own = timeout_for(recording_.attempts[one], end);
      out = recording_.attempts[one].result.response ? std::max(out, own) : std::min(out, own);
    }
    // The renewal that the program could not send must not wait for the member's restart.
    return series->ends_at_stopped_member && !out ? millis(100) : out;
  }

  std::string line_of(std::size_t index) const {
    const RecordedAttempt& attempt = recording_.attempts[index];
    std::string out = attempt.command;
    if (attempt.is_referred_to)
      out.insert(out.starts_with("txn ") ? 3 : out.size(), " --name=" + attempt.name);
    if (places_[index].series != nullptr) out += flags_of(*places_[index].series);
    out += text(" --via=n{}", attempt.via);
    if (!attempt.user.empty()) out += " --user=" + attempt.user;
    if (const auto timeout = attempt.watch ? std::nullopt : timeout_of(index))
      out += " --command-timeout=" + script::duration_text(*timeout);
    return text("as c{}: {} --recorded{}", attempt.client, out,
                places_[index].is_in_background ? " &" : "");
  }

  void leave_out(const RecordedAttempt& attempt, const std::string& reason) {
    const rpc::Method* method = rpc::method_of(attempt.request);
    const std::string_view path = attempt.watch || method == nullptr ? "Watch" : method->path;
    add(text("{}: c{} sent {} to n{}, but {}",
             only_reads(attempt) ? kLeftOutReadMark : kLeftOutMark, attempt.client,
             path.substr(path.rfind('/') + 1), attempt.via, reason));
    ++out_.left_out;
  }

  void send(const RecordingEvent& event) {
    const RecordedAttempt& attempt = recording_.attempts[event.attempt];
    Place& place = places_[event.attempt];
    --unsent_[attempt.client];
    if (!attempt.watch) ++open_[attempt.client];
    if (!attempt.is_repeated) ++out_.results;
    if (!has_own_line(event.attempt)) return;
    if (!attempt.left_out.empty()) return leave_out(attempt, attempt.left_out);
    wait_for(event);
    const client::Client* client = sim::find_client(player_.world(), attempt.client);
    place.call = client == nullptr ? 1 : client->next_call();
    place.is_in_background = !ends_first(event.attempt);
    if (!add(line_of(event.attempt))) return leave_out(attempt, "no line sends such a request");
    place.line = out_.lines.size() - 1;
  }

  // What follows a response must follow it in an experiment too, however long it takes there.
  void await(const RecordingEvent& event) {
    const RecordedAttempt& attempt = recording_.attempts[event.attempt];
    const Place& place = places_[event.attempt];
    if (attempt.watch || --open_[attempt.client] > 0) return;
    if (place.is_in_background && place.line && place.series == nullptr &&
        (unsent_[attempt.client] > 0 || attempt.is_referred_to))
      add(text("until c{}.calls == 0", attempt.client));
  }

  void take(const RecordingEvent& event) {
    if (event.kind == Kind::Send) send(event);
    if (event.kind == Kind::Result) await(event);
    if (event.kind == Kind::Line) {
      wait_for(event);
      if (!event.line.empty()) add(event.line);
    }
    if (event.kind != Kind::OfWatch || !places_[event.attempt].line) return;
    wait_for(event);
    const RecordedAttempt& watch = recording_.attempts[event.attempt];
    const std::string line = std::string(event.line).replace(event.line.find("{}"), 2, watch.name);
    // `cancel` waits for the member's reply, which a real client does not.
    if (!add_if_done_by(line, player_.world().now() + millis(1).value()))
      add(text("perform c{} {}", watch.client, line));
  }

  // ---- The control

  const client::Call* call_of(std::size_t attempt) const {
    const client::Client* client =
        sim::find_client(player_.world(), recording_.attempts[attempt].client);
    const Place& place = places_[attempt];
    if (client == nullptr || !place.line || !out_.lines[*place.line].error.empty()) return nullptr;
    return client->calls().find(place.call);
  }

  script::ForeignIds played_ids() const {
    script::ForeignIds out;
    const sim::World& world = player_.world();
    for (std::uint32_t no = 1; no <= world.config().members; ++no)
      out.add(world.member(no).id().value(), text("n{}", no));
    for (std::size_t i = 0; i < places_.size(); ++i) {
      const client::Call* call = recording_.attempts[i].name.empty() ? nullptr : call_of(i);
      if (call != nullptr && call->answer && !call->answer->error)
        out.add(script::new_id_in(call->answer->response), recording_.attempts[i].name);
    }
    return out;
  }

  // One for each of the attempts that the line stands for.
  std::vector<std::string> differences_of(std::size_t first, const ComparedIds& ids) const {
    const RecordedAttempt& attempt = recording_.attempts[first];
    if (attempt.watch) {
      return {
          difference_of(attempt, *script::find_watch(player_.world(), attempt.name).watch, ids)};
    }
    const client::Call* call = call_of(first);
    const RenewalSeries* series = places_[first].series;
    if (series == nullptr) return {difference_of(attempt, first_attempt_of(*call), ids)};
    const auto& calls = sim::find_client(player_.world(), attempt.client)->calls();
    auto next = calls.lower_bound(places_[first].call);
    std::vector<std::string> out;
    for (const std::size_t one : series->attempts) {
      while (next != calls.end() && next->second.request != call->request) ++next;
      const bool is_sent = next != calls.end();
      out.push_back(difference_of(recording_.attempts[one],
                                  is_sent ? first_attempt_of(next->second) : AttemptResult(), ids));
      if (is_sent) ++next;
    }
    return out;
  }

  void compare_results() {
    const script::ForeignIds played = played_ids();
    std::map<std::size_t, std::string> remarks;  // by line
    for (std::size_t i = 0; i < out_.lines.size(); ++i) {
      if (!out_.lines[i].error.empty() && out_.lines[i].begin == out_.lines[i].end)
        remarks[i] = "this line cannot run: " + out_.lines[i].error;
    }
    out_.differing = remarks.size();
    for (std::size_t i = 0; i < places_.size(); ++i) {
      if (!places_[i].line || remarks.contains(*places_[i].line)) continue;
      out_.lines[*places_[i].line].error.clear();
      for (std::string& one : differences_of(i, {recording_.ids, played})) {
        if (one.empty()) continue;
        ++out_.differing;
        remarks.try_emplace(*places_[i].line, std::move(one));
      }
    }
    UserLines lines;
    for (std::size_t i = 0; i < out_.lines.size(); ++i) {
      lines.push_back({.text = std::move(out_.lines[i].text), .kind = out_.lines[i].kind});
      if (!remarks.contains(i)) continue;
      lines.push_back(
          {.text = text("{}: {}", kDiffersMark, remarks[i].substr(0, remarks[i].find('\n'))),
           .kind = UserLine::Kind::Comment});
    }
    out_.lines = std::move(lines);
  }

  const ClientRecording& recording_;  // not state
  Precision precision_;
  std::vector<RenewalSeries> series_;
  std::vector<Place> places_;                    // of each attempt
  std::map<std::uint32_t, std::size_t> unsent_;  // attempts, by client
  std::map<std::uint32_t, std::size_t> open_;    // likewise
  LinePlayer player_;
  ProgressCallback progress_;
  std::size_t next_ = 0;  // the event that is being written
  bool is_stopped_ = false;
  WrittenLines out_;
};

std::string verdict_on(const WrittenLines& written) {
  const std::string all = count_text(written.results, "recorded result");
  const std::size_t missed = std::min(written.differing + written.left_out, written.results);
  if (missed == 0) {
    return text("{} every result of the recording, which has {}.", kVerdictOpening,
                written.results);
  }
  return text("{} {} of {}. A comment marks each line that differs or is left out.",
              kVerdictOpening, written.results - missed, all);
}

Result<WrittenLines> lines_of_recording(const sim::Timeline& timeline,
                                        const ProgressCallback& progress) {
  const std::string cluster = script::cluster_line(timeline.config());
  const auto config = config_of(cluster, server::kServerModel);
  auto recording = config.and_then([&](const auto&) { return read_recording(timeline, progress); });
  if (!recording) return fail(recording.error());
  spell_requests(*recording);
  std::optional<WrittenLines> best;
  for (const Precision precision :
       {Precision::Milliseconds, Precision::ExactWaits, Precision::ExactRenewals}) {
    auto written = RecordingWriter(*recording, *config, precision).write(cluster, progress);
    if (!written) return written;
    if (!best || written->differing < best->differing) best = *std::move(written);
    if (best->differing == 0) break;
  }
  return *std::move(best);
}

}  // namespace

Result<std::string> convert_recording(EditableScenario& scenario, script::Interpreter& run,
                                      const ProgressCallback& progress) {
  auto written = lines_of_recording(run.timeline(), progress);
  if (!written && written.error().code == Errc::Budget)
    return fail(Errc::Budget, "turning the recording into lines was stopped");
  if (!written) return fail(written.error());
  const std::string verdict = verdict_on(*written);
  written->lines.insert(written->lines.begin(),
                        {.text = "# " + verdict, .kind = UserLine::Kind::Comment});
  return scenario.open(run, std::move(written->lines), progress, SIZE_MAX).transform([&](bool) {
    return verdict;
  });
}

bool has_recorded_requests(const UserLines& lines) {
  return std::ranges::any_of(lines, script::is_recorded_line, &UserLine::text);
}

std::string_view mark_of_difference(std::string_view line) {
  const std::string_view mark = line.substr(0, line.find(':'));
  if (mark == kDiffersMark) return kDiffersMark;
  return mark == kLeftOutMark ? kLeftOutMark : std::string_view();
}

bool is_comment_on_recording(const UserLine& line) {
  return line.text.starts_with(text("# {}", kVerdictOpening)) ||
         line.text.starts_with(kLeftOutReadMark) || !mark_of_difference(line.text).empty();
}

std::vector<std::string> caveats_of(const UserLines& lines, std::size_t step) {
  if (!has_recorded_requests(lines)) return {};
  std::vector<std::string> out{std::string(kProgramMayDiffer)};
  const auto first = std::ranges::find_if(
      lines, [](const UserLine& line) { return !mark_of_difference(line.text).empty(); });
  if (first == lines.end() || first == lines.begin() || std::prev(first)->begin >= step) return out;
  out.push_back(
      text("For the program, this answer is untested: the lines stop following its "
           "recording at line {}.",
           labels_of(lines)[static_cast<std::size_t>(first - lines.begin())]));
  return out;
}

}  // namespace orrery::scenario
