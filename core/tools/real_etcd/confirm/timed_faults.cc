#include "real_etcd/confirm/timed_faults.h"

#include <algorithm>
#include <map>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"
#include "script/faults/step_events.h"
#include "script/language/text/duration.h"
#include "script/requests/recorded_requests.h"

namespace orrery::real_etcd {
namespace {

bool is_timed_or_waiting(const script::Command& command) {
  const auto* plain = get_if<script::PlainCommand>(&command.body);
  return plain != nullptr &&
         (plain->row->is(script::Trait::Defers) || plain->arguments.has("PERIOD") ||
          script::is_renewal_series(*plain) || plain->arguments.is_on("--recorded"));
}

// The failpoint at whose first pass this `when` crashes the member, or an empty string.
std::string crash_point_of(const script::Command& when, const std::string& fault) {
  const std::string word = get<script::PlainCommand>(when.body).arguments.text("EVENT");
  if (word.empty()) return {};
  const script::StepEvent event = *script::parse_event(word);
  const std::size_t colon = event.name.find(':');
  const bool is_exact = event.kind == script::StepEvent::Kind::Failpoint && event.occurrence == 1 &&
                        fault.starts_with("crash " + event.name.substr(0, colon));
  return is_exact ? event.name.substr(colon + 1) : "";
}

class FaultUnroller {
 public:
  void add(const script::Command& command) {
    const std::size_t known = model_.conditions().fired(model_.timeline(), SIZE_MAX).size();
    now_ = model_.world().now();
    model_.execute(command);
    if (script::arguments_of(command.body, "when") != nullptr) {
      waiting_.emplace(script::to_text(command.body), command);
      return;
    }
    const auto fired = model_.conditions().fired(model_.timeline(), SIZE_MAX);
    const auto* plain = get_if<script::PlainCommand>(&command.body);
    if (plain == nullptr) return out_.commands.push_back(command);
    script::PlainCommand own = script::without_duration(*plain);
    if (script::is_renewal_series(own)) own = script::single_renewal(own);
    is_exact_ = is_exact_ || own.arguments.is_on("--recorded");
    const bool is_split = fired.size() > known;
    const bool is_wait = own.row->group == script::Group::Stepping;
    if (is_split && own.row->is_call) own.arguments.set("--background", "true");
    if (!is_split || !is_wait) out_.commands.push_back({command.place, own});
    if (!is_split) return;
    for (std::size_t i = known; i < fired.size(); ++i) add_fault(fired[i], command.place);
    wait_until(model_.world().now(), command.place);
    if (own.row->name == "settle") out_.commands.push_back(command);
  }

  Result<PlainFaults> finish() {
    if (waiting_.empty()) return std::move(out_);
    return script::fail_at(waiting_.begin()->second.place,
                           "this fault never fires in the simulator, so its moment is unknown",
                           Errc::Unavailable);
  }

 private:
  void add_fault(const script::FiredFault& fault, const script::TextPlace& during) {
    const Nanos time = model_.world_at(fault.at).now();
    const auto when = waiting_.find(fault.armed_by);
    if (!fault.error.empty()) {
      if (when != waiting_.end()) waiting_.erase(when);
      return;
    }
    if (when == waiting_.end()) {
      wait_until(time, during);
      return add_line(fault.line + (fault.line.starts_with("lease ") ? " &" : ""), during);
    }
    const script::TextPlace place = when->second.place;
    const std::string point = crash_point_of(when->second, fault.line);
    if (point.empty()) {
      wait_until(time, place);
      out_.approximated.push_back(
          text("line {}, `{}`: real etcd cannot be stopped at this moment, so the fault comes "
               "after the same time",
               place.line, fault.armed_by));
    }
    add_line(point.empty() ? fault.line : text("{} at {}", fault.line, point), place);
    now_ = time;
    waiting_.erase(when);
  }

  void wait_until(Nanos time, const script::TextPlace& place) {
    if (time > now_) {
      add_line(text("run {}{}", script::duration_text(Nanos(time.value() - now_.value())),
                    is_exact_ ? " --exact" : ""),
               place);
    }
    now_ = time;
  }

  void add_line(const std::string& line, const script::TextPlace& place) {
    if (const auto command = script::parse_command_text("", line))
      out_.commands.push_back({place, command->body});
  }

  script::Interpreter model_;
  Nanos now_;              // up to which the output has waited
  bool is_exact_ = false;  // the script has the times of a recording
  std::multimap<std::string, script::Command> waiting_;
  PlainFaults out_;
};

}  // namespace

Result<PlainFaults> with_plain_faults(const std::vector<script::Command>& commands) {
  if (std::ranges::none_of(commands, is_timed_or_waiting)) return PlainFaults{commands};
  FaultUnroller unroller;
  for (const script::Command& command : commands) unroller.add(command);
  return unroller.finish();
}

}  // namespace orrery::real_etcd
