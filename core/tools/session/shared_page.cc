#include "session/shared_page.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/strings/markup.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/branch_summary.h"
#include "narration/key_and_entry_format.h"
#include "script/console/violation_log.h"
#include "script/language/text/command_tokens.h"
#include "script/language/text/duration.h"
#include "script/requests/recorded_requests.h"
#include "script/runs/run_file.h"
#include "script/runs/run_in_html.h"
#include "script/runs/saved_run.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"
#include "why/why_job.h"

namespace orrery::course {
namespace {

using std::string_view_literals::operator""sv;

constexpr std::size_t kMaxSentences = 2000;
constexpr std::size_t kMaxInvariants = 50;

// Of a page that goes wherever its reader takes it.
constexpr std::string_view kGoOn =
    "<h2>Continue this run</h2>\n<p>The run is embedded in this page. Save the page, and open it "
    "in Orrery: <code>orrery console PAGE.html</code></p>\n";

constexpr std::string_view kPageStyle =
    "body{font:16px/1.5 sans-serif;max-width:60em;margin:2em auto;padding:0 1em;color:#222;"
    "background:#fff}pre{background:#f4f4f4;padding:.6em;overflow-x:auto}"
    "ol{list-style:none;padding:0}li{margin:.1em 0}time{color:#666;display:inline-block;"
    "min-width:9em;font-variant-numeric:tabular-nums}.typed{font-family:monospace;font-weight:bold;"
    "margin-top:.7em;white-space:pre-wrap}.broken{color:#a40000}svg{width:100%;height:auto}"
    "svg text{font:11px sans-serif}";

// A member in one condition, from one position of the run to another.
struct Span {
  std::uint32_t member = 0;
  std::size_t from = 0;
  std::size_t to = 0;
  std::string description;
  std::string_view colour;
};

std::pair<std::string, std::string_view> condition_of(const server::Member& member) {
  if (!member.up())
    return {std::string(server::to_text(invariants::visible_status(member))), "#c9c9c9"};
  const raft::Raft& raft = member.running().raft;
  switch (raft.role()) {
    case raft::RoleName::Leader: return {text("leader of term {}", raft.term().value()), "#8fc79a"};
    case raft::RoleName::Candidate:
    case raft::RoleName::PreCandidate: return {"candidate", "#f0c36d"};
    case raft::RoleName::Follower: break;
  }
  return {"follower", "#cfe0f1"};
}

std::vector<Span> spans_of(const sim::Timeline& timeline) {
  std::vector<Span> out;
  std::map<std::uint32_t, std::size_t> open;  // maps each member to its index in `out`
  sim::World world(timeline.config());
  for (std::size_t at = 0;; ++at) {
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      auto [description, colour] = condition_of(world.member(no));
      const auto known = open.find(no);
      if (known != open.end()) out[known->second].to = at;
      if (known != open.end() && out[known->second].description == description) continue;
      open[no] = out.size();
      out.push_back({.member = no,
                     .from = at,
                     .to = at,
                     .description = std::move(description),
                     .colour = colour});
    }
    if (at == timeline.position() || !world.perform(timeline.action_before(at + 1))) return out;
  }
}

// Draws one row per member, and below them the steps that violated an invariant.
std::string picture_of(const sim::Timeline& timeline, const std::vector<std::size_t>& broken) {
  constexpr std::size_t kWidth = 940;
  constexpr std::size_t kRow = 30;
  const std::vector<Span> spans = spans_of(timeline);
  const std::size_t steps = std::max<std::size_t>(timeline.position(), 1);
  const auto place = [&](std::size_t at) { return 30 + at * (kWidth - 40) / steps; };
  const std::size_t rows = timeline.world().member_count();
  std::string out = text(
      "<svg viewBox=\"0 0 {} {}\" role=\"img\" aria-label=\"Each member's state at each step\">\n",
      kWidth, rows * kRow + 30);
  for (const Span& one : spans) {
    const std::size_t top = (one.member - 1) * kRow + 4;
    const std::size_t width = std::max<std::size_t>(place(one.to) - place(one.from), 1);
    out += text(
        "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"22\" fill=\"{}\"><title>n{} {}, "
        "steps {} to {}</title></rect>\n",
        place(one.from), top, width, one.colour, one.member, html_text(one.description), one.from,
        one.to);
    if (width < 7 * one.description.size()) continue;
    out += text("<text x=\"{}\" y=\"{}\">{}</text>\n", place(one.from) + 4, top + 15,
                html_text(one.description));
  }
  for (std::size_t no = 1; no <= rows; ++no) {
    out += text("<text x=\"4\" y=\"{}\">n{}</text>\n", (no - 1) * kRow + 19, no);
  }
  for (const std::size_t at : broken) {
    out += text(
        "<rect x=\"{}\" y=\"0\" width=\"2\" height=\"{}\" fill=\"#a40000\"><title>an invariant is "
        "violated at step {}</title></rect>\n",
        place(at), rows * kRow, at);
  }
  return out + text(
                   "<text x=\"30\" y=\"{}\">step 0</text><text x=\"{}\" y=\"{}\" "
                   "text-anchor=\"end\">step {}</text>\n</svg>\n",
                   rows * kRow + 18, kWidth - 10, rows * kRow + 18, timeline.position());
}

std::string story_of(const script::SavedRun& run, const sim::Timeline& timeline) {
  const std::vector<narration::NarratedStep> narrated =
      narration::last_narrated_steps(timeline, kMaxSentences);
  std::string out = "<ol>\n";
  auto next = narrated.begin();
  const auto narrate_until = [&](std::size_t position) {
    for (; next != narrated.end() && next->position <= position; ++next) {
      out += text("<li><time>{} {}</time> {}</li>\n", next->position,
                  script::clock_text(next->when), html_text(next->telling.sentence.text));
      for (const narration::Sentence& one : next->telling.more) {
        out += text("<li><time></time> {}</li>\n", html_text(one.text));
      }
    }
  };
  std::size_t position = 0;
  for (const script::RecordedCommand& command : run.commands) {
    out += text("<li class=\"typed\">{}</li>\n", html_text(command.text));
    for (const script::RecordedAction& action : command.actions) position += action.times;
    narrate_until(position);
  }
  return out + "</ol>\n";
}

// Omits addresses and the settings specific to serving external clients, which do not help a reader.
bool is_for_readers(const script::Setting& one) {
  return !is_one_of(one.name, {"place", "model", "stock-details", "guards-renewals", "asks-fewer",
                               "believes-log", "reopens-streams", "drops-ended-lanes",
                               "confirms-renewals", "others-outside", "link-latency", "link-jitter",
                               "call-latency", "fsync-latency", "watch-progress-notify-interval"});
}

std::string settings_text(const script::SavedRun& run) {
  std::string out;
  for (const script::Setting& one : run.configuration) {
    if (!is_for_readers(one)) continue;
    out += text("{}{} {}", out.empty() ? "" : ", ", one.name, one.value);
  }
  return html_text(out);
}

bool is_remark(const script::RecordedCommand& command) {
  return command.text.starts_with("# ");
}

// The remarks saved with the run, for findings that no invariant covers.
std::string remarks_in(const script::SavedRun& run) {
  std::string out;
  for (const script::RecordedCommand& one : run.commands) {
    if (is_remark(one))
      out += text("<li class=\"broken\">{}</li>\n", html_text(one.text.substr(2)));
  }
  return out.empty() ? "<p>All invariants hold.</p>\n" : "<ul>\n" + out + "</ul>\n";
}

std::string invariants_of(const script::Report& report, const Violations& all) {
  std::string out = "<ul>\n";
  std::size_t shown = 0;
  for (const Violation& one : all) {
    if (shown == kMaxInvariants) break;
    const std::string step =
        shown < report.steps.size() ? text(" (step {})", report.steps[shown].position) : "";
    out += text("<li class=\"broken\"><b>{}</b>{}: {}</li>\n", html_text(one.invariant), step,
                html_text(one.sentence));
    ++shown;
  }
  if (all.size() > shown) out += text("<li>and {} more</li>\n", all.size() - shown);
  return out + "</ul>\n";
}

// Why? puts commands in backticks, which its panel shows as quotes.
std::string sentence_html(std::string sentence) {
  std::ranges::replace(sentence, '`', '"');
  return html_text(sentence);
}

// Why? about the run's violation; empty if there is none.
std::string why_section(const sim::Timeline& timeline) {
  const auto explained = explain::explain_run(timeline);
  if (!explained) return {};
  const explain::WhyAnswer& answer = *explained;
  std::string out = text("<h2>{}</h2>\n<p>{}</p>\n<ol>\n", sentence_html(answer.question.text),
                         sentence_html(answer.sentence));
  for (const explain::WhyLink& link : answer.links) {
    out += text("<li><b>{}</b>, step {}: {}", explain::to_text(link.role), link.step,
                sentence_html(link.sentence));
    if (link.role == explain::LinkRole::FaultyLine) {
      out +=
          text(" <code>{}:{} {}</code>", html_text(link.file), link.line, html_text(link.values));
    }
    out +=
        link.is_tested() ? text(" <i>Tested. {}</i></li>\n", sentence_html(link.test)) : "</li>\n";
  }
  out += "</ol>\n";
  for (const std::string& note : answer.notes) out += text("<p>{}</p>\n", sentence_html(note));
  return out;
}

// All but the run itself. `level`: of its headlines.
std::string describe_run(const script::SavedRun& run, const sim::Timeline& timeline, int level,
                         std::string_view why = {}) {
  script::ViolationLog ledger;
  const Violations all = ledger.violations(timeline);
  const script::Report report = ledger.report(timeline, false);
  std::vector<std::size_t> broken;
  for (const script::Finding& one : report.steps) {
    if (broken.empty() || broken.back() != one.position) broken.push_back(one.position);
  }
  std::string script;
  for (const script::RecordedCommand& command : run.commands) script += command.text + "\n";
  const auto headline = [&](std::string_view title) {
    return text("<h{0}>{1}</h{0}>\n", level, title);
  };
  std::string out =
      text("<p>A run of an etcd cluster in Orrery {}: {} steps, {} of virtual time; {}.</p>\n",
           html_text(run.release), timeline.position(), script::clock_text(timeline.world().now()),
           settings_text(run));
  out += headline("Violated invariants");
  out += all.empty() ? remarks_in(run) : invariants_of(report, all);
  out += why;
  out += headline("The members") + picture_of(timeline, broken);
  out += headline("What happened") + story_of(run, timeline);
  return out + headline("What was typed") + "<pre>" + html_text(script) + "</pre>\n";
}

std::string page_text(const SharedRun& shared, const script::SavedRun& run) {
  const sim::Timeline& timeline = shared.timeline();
  return shared.texts().narration + describe_run(run, timeline, 2, why_section(timeline)) +
         std::string(kGoOn);
}

// "12 keys with their values, /a/b among them, and 2 users"
std::string in_store(const sim::World& world) {
  const rpc::RangeRequest all{.key = Blob("\0"sv), .range_end = Blob("\0"sv), .limit = 1};
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const auto found = memory->store.range(memory->backend, all);
    if (!found || found->kvs.empty()) continue;
    const std::string example = excerpt(found->kvs[0].key.view());
    const std::string keys =
        found->count == 1 ? text("the key {} with its value", example)
                          : text("{} keys with their values, {} among them", found->count, example);
    const std::size_t users = memory->auth.users().size();
    return users == 0 ? keys : text("{}, and {}", keys, count_text(users, "user"));
  }
  return "keys and values";
}

// False = the page has no such words.
bool replace_once(std::string& page, std::string_view title, std::string_view by) {
  const std::size_t at = page.find(title);
  if (at == std::string::npos) return false;
  page.replace(at, title.size(), by);
  return true;
}

std::string_view data_origin_text(bool has_disk, bool has_external_clients) {
  if (!has_external_clients) return "an opened data directory";
  if (!has_disk) return "external clients";
  return "an opened data directory and from external clients";
}

}  // namespace

std::string whole_page(const std::string& title, const std::string& body,
                       std::string_view more_style) {
  return text(
      "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
      "<meta name=\"viewport\" content=\"width=device-width\"><title>{0}</title>\n"
      "<style>{1}{2}</style></head><body>\n<h1>{0}</h1>\n{3}</body></html>\n",
      html_text(title), kPageStyle, more_style, body);
}

std::string run_html(const SharedRun& shared, int level) {
  return describe_run(shared.saved(), shared.timeline(), level);
}

std::string shared_page(const SharedRun& shared) {
  const script::SavedRun run = shared.saved();
  return whole_page(shared.texts().title,
                    page_text(shared, run) + script::embed_run(script::to_text(run)));
}

Result<std::string> living_page(std::string_view shell, const SharedRun& shared, std::size_t at) {
  const script::SavedRun run = shared.saved();
  const std::string& title = shared.texts().title;
  const std::string section =
      text("<section id=\"shared\"{}>\n<h1>{}</h1>\n{}</section>\n",
           opening_attributes(at, shared.marks()), html_text(title), page_text(shared, run));
  std::string page(shell);
  const bool is_shell =
      replace_once(page, "<title>A cluster</title>", text("<title>{}</title>", html_text(title))) &&
      replace_once(page, "<!-- shared -->", section + script::embed_run(script::to_text(run)));
  if (!is_shell) {
    return fail(Errc::InvalidArgument,
                "this HTML file is not Orrery's web app, so a run cannot be embedded in it; run "
                "the script `labs/page` to build the web app");
  }
  return page;
}

std::size_t moment_that_matters(const sim::Timeline& timeline) {
  const script::Report report = script::ViolationLog().report(timeline, false);
  if (!report.steps.empty()) return report.steps[0].position;
  std::size_t position = 0;
  for (const script::RecordedCommand& command : script::record(timeline).commands) {
    if (is_remark(command) && position < timeline.position()) return position + 1;
    for (const script::RecordedAction& action : command.actions) position += action.times;
  }
  return timeline.position();
}

std::string data_within(const sim::Timeline& timeline) {
  bool has_disk = false;
  bool has_external_clients = false;
  for (std::size_t at = 1; at <= timeline.position(); ++at) {
    const sim::Action& action = timeline.action_before(at);
    has_disk = has_disk || holds_alternative<sim::Install>(action);
    const bool is_external_client =
        script::is_recorded_request(action) ||
        sim::submitted<client::ExternalClientCommand>(action) != nullptr;
    has_external_clients =
        has_external_clients || is_external_client || holds_alternative<sim::Arrive>(action);
  }
  if (!has_disk && !has_external_clients) return {};
  const std::string_view whence = data_origin_text(has_disk, has_external_clients);
  return text("This run contains data from {1}: {0}. Anyone who gets the page can read this data.",
              in_store(timeline.world()), whence);
}

}  // namespace orrery::course
