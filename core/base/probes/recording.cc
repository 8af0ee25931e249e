#include "base/probes/recording.h"

#include <utility>

#include "base/probes/live_variables.h"
#include "base/probes/probe.h"

namespace orrery::probes {

std::span<const ValueCopy> Recording::value_of(const ProbeEvent& event) const {
  if (!event.has_value()) return {};
  return std::span(values).subspan(event.detail, values[event.detail].extent);
}

Recorder::Recorder(Recording& recording, RecorderOptions options,
                   const std::vector<GuardRecord>* guards)
    : recording_(recording),
      guards_(guards),
      options_(options),
      variables_(options.has_values ? std::make_unique<LiveVariables>(*this, options_) : nullptr),
      outer_(std::exchange(thread_recorder, this)) {}

Recorder::~Recorder() {
  add_new_guards();
  thread_recorder = outer_;
}

// Those since the last event were evaluated by the innermost open call, or by a function without probes below it.
void Recorder::add_new_guards() {
  for (; guards_ != nullptr && guards_added_ < guards_->size(); ++guards_added_) {
    if (size() < 2 * options_.limit)
      recording_.events.push_back({ProbeEvent::Kind::Guard, call_, guards_added_});
  }
}

void Recorder::splice(const std::shared_ptr<const Recording>& other, std::size_t label) {
  add_new_guards();
  const std::size_t first = recording_.events.size();
  std::vector<bool> is_recorded(other->calls.size());
  for (const ProbeEvent& event : other->events) {
    if (event.kind == ProbeEvent::Kind::Enter) {
      is_recorded[event.call] = enter(other->calls[event.call]);
    } else if (!is_recorded[event.call]) {
      continue;
    } else if (event.kind == ProbeEvent::Kind::Leave) {
      leave();
    } else if (!event.has_value()) {
      add(event.kind, event.detail);
    } else if (takes_values()) {
      add(event.kind, values().size());
      for (const ValueCopy& part : other->value_of(event)) values().push_back(part);
    }
  }
  recording_.calls_left_out += other->calls_left_out;
  recording_.lines_left_out += other->lines_left_out;
  if (recording_.notice.empty()) recording_.notice = other->notice;
  if (recording_.events.size() == first) return;
  recording_.spliced.try_emplace(label, static_cast<std::uint32_t>(first));
  recording_.owners.push_back(other);
}

bool Recorder::enter(const RecordedCall& call) {
  if (!options_.only_file.empty() && options_.only_file != call.file) return false;
  if (call_ == kNoCall && !options_.root_file.empty() && options_.root_file != call.file)
    return false;
  if (size() >= options_.limit) {
    if (options_.when_full != nullptr) options_.when_full();
    ++recording_.calls_left_out;
    return false;
  }
  add_new_guards();
  recording_.calls.push_back(call);
  recording_.calls.back().caller =
      std::exchange(call_, static_cast<std::uint32_t>(recording_.calls.size() - 1));
  append({ProbeEvent::Kind::Enter, call_, call.line});
  return true;
}

void Recorder::leave() {
  add_new_guards();
  append({ProbeEvent::Kind::Leave, call_, 0});
  call_ = recording_.calls[call_].caller;
  if (call_ == kNoCall && options_.after_outermost_call != nullptr) options_.after_outermost_call();
}

void Recorder::add(ProbeEvent::Kind kind, std::size_t detail) {
  add_new_guards();
  const ProbeEvent event{kind, call_, static_cast<std::uint32_t>(detail)};
  if (size() < 2 * options_.limit) {
    append(event);
  } else if (event.begins_line()) {
    if (options_.when_full != nullptr) options_.when_full();
    ++recording_.lines_left_out;
  }
}

void Recorder::append(const ProbeEvent& event) {
  recording_.events.push_back(event);
  if (options_.observer == nullptr) return;
  const RecorderPause pause;
  (*options_.observer)(recording_.events.size() - 1);
}

RecorderPause::RecorderPause() : paused_(std::exchange(thread_recorder, nullptr)) {}

RecorderPause::~RecorderPause() {
  thread_recorder = paused_;
}

}  // namespace orrery::probes
