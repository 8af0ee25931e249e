#include "gui/scene/requests/request_rows.h"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "base/text.h"
#include "gui/scene/actions/client_connections.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/debugger/selection_links.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

constexpr double kRoomyRequestRow = 24;
constexpr double kTightRequestRow = 17;

trace::RequestNumber request_of_entry(const RequestFacts& facts, const Scene& scene,
                                      std::uint64_t index) {
  const server::VolatileState* owner = sim::find_running(scene.now, scene.selected.member);
  const raftpb::Entry* entry =
      entry_at(owner != nullptr ? owner : sim::find_furthest(scene.now), index);
  return entry == nullptr ? 0 : facts.requests().of_entry(Index(index), entry->term);
}

trace::RequestNumber request_of_watcher(const RequestFacts& facts, const Scene& scene) {
  const script::FoundWatch found = find_watch(scene.now, scene.selected);
  if (found.watch == nullptr) return 0;
  const client::Client& client = *sim::find_client(scene.now, found.client);
  for (const trace::TracedRequest& one : facts.requests().all()) {
    if (!one.is_watch || one.is_external || one.client != found.client) continue;
    if (client.watches().find(one.call) == found.watch) return one.no;
  }
  return 0;
}

trace::RequestNumber request_of_lease(const RequestFacts& facts, std::uint64_t id) {
  for (const trace::LeaseHistory& one : std::views::reverse(facts.requests().leases())) {
    const bool is_it = static_cast<std::uint64_t>(one.id.value()) == id;
    if (is_it && one.granted_step <= facts.position()) return one.grant;
  }
  return 0;
}

trace::RequestNumber request_of_ref(const RequestFacts& facts, const Scene& scene) {
  const Ref& ref = scene.selected;
  if (ref.kind == Ref::Kind::Request) return trace::request_number(ref.text);
  if (ref.kind == Ref::Kind::Entry) return request_of_entry(facts, scene, ref.number);
  if (ref.kind == Ref::Kind::Lease) return request_of_lease(facts, ref.number);
  if (ref.kind == Ref::Kind::Watcher) return request_of_watcher(facts, scene);
  if (ref.kind != Ref::Kind::Revision) return 0;
  return facts.requests().of_revision(static_cast<std::int64_t>(ref.number));
}

}  // namespace

trace::RequestNumber selected_request(const RequestFacts& facts, const Scene& scene) {
  const trace::RequestNumber request = request_of_ref(facts, scene);
  return request <= facts.requests().count(facts.position()) ? request : 0;
}

// After one step, it is the request of that step. After a command, it is the newest request that the command sent:
// followers may still be applying an older one, and client programs renew their leases all the time.
trace::RequestNumber latest_request(const RequestFacts& facts, const Scene& scene) {
  const trace::RequestLog& log = facts.requests();
  const auto count = static_cast<trace::RequestNumber>(log.count(facts.position()));
  for (trace::RequestNumber no = count; no > 0 && is_touched_step(scene, log.at(no).first_step);
       --no) {
    if (!log.at(no).is_program) return no;
  }
  const trace::RequestNumber last = facts.index().events().last_request(facts.position());
  return last != 0 ? last : count;
}

trace::RequestNumber shown_request(const RequestFacts& facts, const Scene& scene) {
  const trace::RequestNumber selected = selected_request(facts, scene);
  return selected != 0 ? selected : latest_request(facts, scene);
}

Ref request_ref(const RequestFacts& facts, const Scene& scene, trace::RequestNumber request) {
  if (request == 0) return {};
  const trace::TracedRequest& one = facts.requests().at(request);
  const client::Client* client = sim::find_client(scene.now, one.client);
  if (one.is_watch && !one.is_external && client != nullptr) {
    const client::Watch* watch = client->watches().find(one.call);
    Ref watcher = watch == nullptr ? Ref() : watcher_ref(scene.now, one.client, *watch);
    if (watcher.kind == Ref::Kind::Watcher) return watcher;
  }
  return {.kind = Ref::Kind::Request,
          .number = one.entry_at(facts.position()).value(),
          .text = trace::request_name(request)};
}

bool is_touched_step(const Scene& scene, std::size_t step) {
  const std::uint64_t now = scene.now.steps();
  if (scene.before.steps() > now) return step != 0 && step == now;
  return step > scene.before.steps() && step <= now;
}

std::string elapsed_text(Nanos duration) {
  const double ms = static_cast<double>(duration.value()) / 1e6;
  if (ms >= 999.5) return text("{:.1f} s", ms / 1000);
  return ms >= 9.95 ? text("{:.0f} ms", ms) : text("{:.1f} ms", ms);
}

Color outcome_color(trace::RequestOutcome outcome) {
  switch (outcome) {
    case trace::RequestOutcome::Ok: return Color::Text;
    case trace::RequestOutcome::Waiting: return Color::Accent;
    case trace::RequestOutcome::CompareFailed: return Color::Warn;
    case trace::RequestOutcome::Error:
    case trace::RequestOutcome::TimedOut: break;
  }
  return Color::Bad;
}

std::string single_line(const std::string& text) {
  std::string out = !text.contains("$2") ? text : command_text(text);
  std::ranges::replace_if(out, [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
  return out;
}

Picture draw_indexing(const RequestFacts& facts, const Scene& scene) {
  Canvas canvas(scene);
  canvas.empty_state(
      Rect(Point(), scene.viewport_size), "Tracing the run\u2026",
      text("Step {} of {}", with_commas(facts.index().steps()), with_commas(facts.position())));
  return canvas.finish("");
}

Picture draw_indexing(const RequestFacts& facts, const Scene& scene, bool is_empty_so_far) {
  Picture out = draw_indexing(facts, scene);
  if (!is_empty_so_far) return out;
  out.mark_empty();
  out.subtitle = "none so far";
  return out;
}

Rect RowWindow::band(const Canvas& canvas, std::size_t row) const {
  return {canvas.px(5), top + pitch * static_cast<double>(row - first),
          canvas.width() - canvas.px(10), pitch - 1};
}

double row_pitch(const Canvas& canvas, const Scene& scene, double height, std::size_t count) {
  const double tight = canvas.px(kTightRequestRow);
  if (scene.view.zoom < 0) return tight;
  const double roomy = canvas.px(kRoomyRequestRow);
  if (scene.view.zoom > 0) return roomy + canvas.px(3.0 * scene.view.zoom);
  const double fitting = height / static_cast<double>(std::max<std::size_t>(1, count));
  if (fitting >= tight) return std::min(fitting, roomy);
  return std::max(tight,
                  height / std::max(1.0, std::floor(height / canvas.px(kTightRequestRow + 1))));
}

RowWindow scroll_window(Canvas& canvas, const Scene& scene, const Rect& area, std::size_t count,
                        std::size_t followed) {
  const double pitch = row_pitch(canvas, scene, area.height(), count);
  const auto page = static_cast<std::size_t>(std::max(1.0, area.height() / pitch + 1e-6));
  const std::size_t max_first = count - std::min(count, page);
  // The followed row has a third of the page below it, unless it is on the first page anyway.
  const std::size_t following = followed < page ? 0 : followed + 1 + page / 3 - page;
  const std::size_t first = scene.view.row
                                ? static_cast<std::size_t>(std::min(
                                      *scene.view.row, static_cast<std::int64_t>(max_first)))
                                : std::min(following, max_first);
  canvas.scroll_rows({static_cast<std::int64_t>(first), 0, static_cast<std::int64_t>(max_first),
                      static_cast<std::int64_t>(page)});
  return {first, std::min(count, first + page), area.top(), pitch};
}

Rect cell_of(const Rect& band, double left, double right) {
  return {left, band.top(), std::max(0.0, right - left), band.height()};
}

std::vector<std::string> footer_lines(const Canvas& canvas, const Scene& scene,
                                      const std::string& text, std::size_t max_lines) {
  if (text.empty() || max_lines == 0) return {};
  std::vector<std::string> lines = wrapped(*scene.metrics.measurer, single_line(text), Face::Dense,
                                           std::max(canvas.px(40), canvas.width() - canvas.px(26)));
  for (std::size_t i = max_lines; i < lines.size(); ++i) lines[max_lines - 1] += " " + lines[i];
  lines.resize(std::min(lines.size(), max_lines));
  return lines;
}

}  // namespace orrery::scene
