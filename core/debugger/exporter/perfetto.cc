#include <map>
#include <utility>

#include "base/json.h"
#include "base/text.h"
#include "exporter/formats.h"

namespace orrery::exporter {
namespace {

// Clients are numbered after the members.
std::uint32_t process_of(const server::Address& party) {
  return party.no + (party.kind == server::Address::Kind::Client ? 1000 : 0);
}

// units: microseconds, with the nanoseconds behind the point
double perfetto_time(Nanos when) {
  return static_cast<double>(when.value()) / 1000;
}

class Writer {
 public:
  explicit Writer(const RunTrace& trace) : trace_(trace) {}

  std::string write(const ProgressCallback& progress_callback) {
    for (const server::Address& party : trace_.parties) {
      add_name("process_name", process_of(party), 0, server::to_text(party));
    }
    const std::size_t all = trace_.steps.size();
    for (const TracedStep& step : trace_.steps) {
      if (!progress_callback.lasts(step.position, all)) break;
      add_step(step);
    }
    std::uint64_t id = 0;
    for (const TracedMessage& message : trace_.messages) {
      if (!progress_callback.lasts(message.arrived, all)) break;
      add_message(message, ++id);
    }
    return "{\"displayTimeUnit\":\"ns\",\"traceEvents\":[\n" + out_ + "\n]}\n";
  }

 private:
  // A long run has millions of events, so each is kept as text.
  void add(const Json& event) { out_ += (out_.empty() ? "" : ",\n") + json_text(event); }

  void add_name(std::string_view kind, std::uint32_t process, std::uint32_t thread,
                const std::string& name) {
    add({{"ph", "M"},
         {"name", kind},
         {"pid", process},
         {"tid", thread},
         {"args", {{"name", name}}}});
  }

  std::uint32_t thread_of(std::uint32_t process, const std::string& part) {
    const auto [at, is_new] =
        threads_.emplace(std::pair(process, part), static_cast<std::uint32_t>(threads_.size() + 1));
    if (is_new) add_name("thread_name", process, at->second, part.empty() ? "itself" : part);
    return at->second;
  }

  void add_step(const TracedStep& step) {
    if (step.at.no == 0 || step.rank == narration::Rank::Quiet) return;
    const std::uint32_t process = process_of(step.at);
    const std::uint32_t thread = thread_of(process, step.part);
    const std::string& name = step.text.empty() ? step.action : step.text;
    add({{"ph", "i"},
         {"s", "t"},
         {"cat", to_text(step.rank)},
         {"name", name},
         {"ts", perfetto_time(step.when)},
         {"pid", process},
         {"tid", thread},
         {"args", {{"step", step.position}, {"action", step.action}}}});
  }

  // Each message is an asynchronous span, because many are in flight at once.
  void add_message(const TracedMessage& message, std::uint64_t id) {
    if (message.is_quiet || message.sent == 0) return;
    const Nanos sent = trace_.steps[message.sent - 1].when;
    const Nanos arrived =
        message.arrived == 0 ? trace_.end : trace_.steps[message.arrived - 1].when;
    const std::string name = text("{} to {}: {}", server::to_text(message.id.from),
                                  server::to_text(message.id.to), message.label);
    for (const auto& [phase, when] : {std::pair("b", sent), std::pair("e", arrived)}) {
      add({{"ph", phase},
           {"cat", "message"},
           {"id", id},
           {"name", name},
           {"ts", perfetto_time(when)},
           {"pid", process_of(message.id.from)},
           {"tid", 0}});
    }
  }

  const RunTrace& trace_;
  std::string out_;
  std::map<std::pair<std::uint32_t, std::string>, std::uint32_t> threads_;
};

}  // namespace

std::string to_perfetto(const RunTrace& trace, const ProgressCallback& progress_callback) {
  return Writer(trace).write(progress_callback);
}

}  // namespace orrery::exporter
