#include "course/gradebook/feedback.h"

#include <optional>
#include <set>
#include <string_view>

#include "base/strings/markup.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/runs/run_file.h"
#include "script/runs/run_in_html.h"
#include "script/runs/saved_run.h"
#include "session/shared_page.h"

namespace orrery::course {

namespace {

constexpr std::string_view kFeedbackStyle =
    "li{white-space:pre-wrap}details li{white-space:normal}"
    "details{white-space:normal;margin:.3em 0 1em}"
    "details[open]{border-left:4px solid #cfe0f1;padding-left:1em}"
    "summary{color:#0072b2;cursor:pointer}"
    "iframe{width:100%;height:85vh;border:1px solid #bbb;border-radius:8px}"
    "iframe:not(.there){position:absolute;visibility:hidden}";

// When the student expands a moment of the run, this script loads the web app into a frame, and sends it the run once
// it reports that it is ready.
// uses: gui/browser/page/beside.js (the other end of these messages)
constexpr std::string_view kFrames = R"(<script>
'use strict';
const whole = document.getElementById('orrery-core');
const plain = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&amp;': '&' };
function bring(moment) {
  const frame = document.createElement('iframe');
  frame.title = 'The cluster';
  const run = moment.querySelector('script').cloneNode(true);
  run.id = 'orrery-run';
  addEventListener('message', ({ data, source }) => {
    if (source !== frame.contentWindow || data?.orrery !== 'ready') return;
    frame.className = 'there';
    source.postMessage({ orrery: 'open', title: document.title, name: 'shared.html',
      text: `<!doctype html>${run.outerHTML}`, at: Number(moment.dataset.at) }, '*');
  });
  if (whole) frame.srcdoc = whole.textContent.replace(/&\w+;/g, (one) => plain[one]);
  else frame.src = 'CORE';
  moment.querySelector('summary').after(frame);
}
for (const moment of document.querySelectorAll('details')) {
  moment.addEventListener('toggle', () => bring(moment), { once: true });
}
</script>
)";

// Embeds the moments of a student's run at which points were lost, each only once.
class Moments {
 public:
  Moments(const LabProgress& course, const LabRecord& record) : course_(course), record_(record) {}

  // Returns the HTML that follows the explanation of a lost point, or an empty string if there is nothing to show.
  std::string shown(std::size_t part, std::size_t attempt, std::size_t step) {
    if (step == 0) return {};
    const std::string name = text("part-{}-step-{}", part + 1, step);
    if (shown_.contains(name)) return text(" <a href=\"#{}\">See it above</a>", name);
    const auto typed = run_to(part, record_.attempt(part, attempt), step);
    if (!typed) return {};
    const auto run = SharedRun::of(*typed);
    if (!run) return {};
    // The first run gets the plain ID, which is the one that Orrery looks for in a page.
    const std::string id = shown_.empty() ? "orrery-run" : text("orrery-run-{}", shown_.size() + 1);
    shown_.insert(name);
    return text(
        "<details id=\"{}\" data-at=\"{}\"><summary>See it, step {}</summary>\n{}{}</details>",
        name, step, step, run_html(*run, 4), script::embed_run(script::to_text(run->saved()), id));
  }

  bool has_some() const { return !shown_.empty(); }

 private:
  // Replays the attempt up to `step`. Returns nothing if it cannot be replayed.
  std::optional<sim::Timeline> run_to(std::size_t part, const Attempt& attempt,
                                      std::size_t step) const {
    auto course = LabProgress::open_as_in(attempt.release, course_.file(),
                                          attempt.worlds.value_or(course_.worlds()));
    if (!course || !course->begin(part, [](const LabScene&) {})) return std::nullopt;
    play_again(*course, attempt.commands);
    sim::Timeline run = course->session().interpreter().timeline();
    return run.jump(step) ? std::optional(std::move(run)) : std::nullopt;
  }

  const LabProgress& course_;
  const LabRecord& record_;
  std::set<std::string> shown_;
};

// Lists only the reasons for a graded function, because its runs cannot be replayed without the student's code.
std::string items_of_lines(std::string_view lines) {
  std::string out;
  for (const std::string_view line : reasons_in(lines)) {
    out += "<li>" + html_text(line) + "</li>\n";
  }
  return out;
}

std::string living_in(const WebAppSource& living) {
  if (living.core.empty() && living.whole.empty()) return {};
  std::string frames(kFrames);
  frames.replace(frames.find("CORE"), 4, living.core);
  return (living.whole.empty() ? "" : script::embed_run(living.whole, "orrery-core")) + frames;
}

}  // namespace

bool is_feedback_file(std::string_view bytes) {
  const std::string_view first_rule = kFeedbackStyle.substr(0, kFeedbackStyle.find("details{"));
  return bytes.contains(first_rule) || bytes.contains(R"(id="core-code")");
}

std::string feedback_page(const LabProgress& course, const CohortRow& row, const Grade& grade,
                          const LabRecord& record, const WebAppSource& living) {
  Moments moments(course, record);
  std::string parts;
  for (std::size_t i = 0; i < row.parts.size(); ++i) {
    const CohortPart& part = row.parts[i];
    const bool is_part = part.function.empty() && i < grade.parts.size();
    std::string lost = is_part ? "" : items_of_lines(part.lost);
    for (std::size_t at = 0; is_part && at < grade.parts[i].lost.size(); ++at) {
      const LostPoint& one = grade.parts[i].lost[at];
      lost += text("<li>{}{}</li>\n", html_text(one.why),
                   moments.shown(i, grade.parts[i].attempt, one.step));
    }
    const std::string name = part.function.empty() ? text("Part {}", i + 1) : part.function;
    const std::string feedback =
        is_part && !grade.parts[i].name.empty() ? ": " + grade.parts[i].name : "";
    parts += text("<h2>{}{}</h2>\n<p>{} of {} points</p>\n{}", html_text(name), html_text(feedback),
                  part.points, part.max_points, lost.empty() ? "" : "<ul>\n" + lost + "</ul>\n");
  }
  const std::string error_html = row.error.empty() ? "" : "<p>" + html_text(row.error) + "</p>\n";
  const std::string end =
      moments.has_some()
          ? "<p>To debug the first run on this page, open the page in Orrery: <code>orrery console "
            "feedback.html</code></p>\n" +
                living_in(living)
          : "";
  const std::string points = text("<p>{} of {} points</p>\n", row.points(), row.max_points());
  return whole_page(course.title(), points + error_html + parts + end, kFeedbackStyle);
}

}  // namespace orrery::course
