#include "course/function_grader/bridge/recording_wire.h"

#include <algorithm>
#include <map>
#include <memory>
#include <span>
#include <vector>

#include "base/field_reflection.h"
#include "base/json_string.h"
#include "course/function_grader/bridge/wire.h"
#include "debugger/source/source_lookup.h"

namespace orrery::course::function_grader::bridge {
namespace {

using probes::ProbeEvent;
using probes::ValueCopy;

// An event that enters a call takes the next of `calls`, and one that has a value takes the next of `values`.
struct SentRecording {
  struct Call {
    std::size_t file = 0;  // these two are indices into `names`
    std::size_t name = 0;

    ORRERY_FIELDS(file, name);
  };
  struct Event {
    ProbeEvent::Kind kind = {};
    std::uint32_t line = 0;

    ORRERY_FIELDS(kind, line);
  };
  struct Value {
    ValueCopy::Shape shape = {};
    std::uint32_t extent = 0;
    std::size_t name = 0;  // these two are indices into `names`
    std::size_t type = 0;
    std::uint64_t address = 0;
    std::int64_t number = 0;
    Blob bytes = {};

    ORRERY_FIELDS(shape, extent, name, type, address, number, bytes);
  };
  Blob reply = {};
  std::uint32_t calls_left_out = 0;
  std::uint32_t lines_left_out = 0;
  std::vector<Blob> names = {};
  std::vector<Call> calls = {};
  std::vector<Value> values = {};
  std::vector<Event> events = {};

  ORRERY_FIELDS(reply, calls_left_out, lines_left_out, names, calls, values, events);
};

// What the pointers of a received recording point to.
struct ReceivedParts {
  std::vector<std::string> names;
  std::map<std::uint64_t, char> objects;  // by their address in the sandbox
};

// A name is shown on one line, and must not act on a terminal.
std::string shown_name(std::string_view bytes) {
  constexpr std::size_t kMaxNameBytes = 200;
  std::string out = valid_utf8(bytes.substr(0, kMaxNameBytes));
  for (std::size_t at = 0; at < out.size(); ++at) {
    const auto byte = static_cast<unsigned char>(out[at]);
    if (byte < ' ' || byte == 0x7f) out[at] = ' ';
    if (byte == 0xc2 && static_cast<unsigned char>(out[at + 1]) < 0xa0) out.replace(at, 2, " ");
  }
  return out;
}

class RecordingReader {
 public:
  RecordingReader(const SentRecording& sent, std::string_view file, std::size_t line_count)
      : sent_(sent),
        file_(file),
        line_count_(line_count),
        calls_(sent.calls),
        values_(sent.values) {
    for (const Blob& name : sent.names) parts_->names.push_back(shown_name(name.view()));
  }

  std::optional<probes::Recording> read() {
    if (!std::ranges::all_of(sent_.events, [&](const auto& event) { return add(event); }))
      return std::nullopt;
    while (!open_.empty()) leave();
    out_.calls_left_out += sent_.calls_left_out;
    out_.lines_left_out = sent_.lines_left_out;
    out_.owners.push_back(parts_);
    return std::move(out_);
  }

 private:
  struct OpenCall {
    std::uint32_t index = 0;  // kNoCall if it is left out
    std::size_t line_count = 0;
  };

  const char* name_at(std::size_t index) const {
    return index < parts_->names.size() ? parts_->names[index].c_str() : nullptr;
  }

  bool add(const SentRecording::Event& event) {
    using Kind = ProbeEvent::Kind;
    if (event.kind == Kind::Enter && !enter(event.line)) return false;
    if (open_.empty() || event.kind == Kind::Guard || event.kind > Kind::Leave) return false;
    if (event.kind == Kind::Leave) {
      leave();
      return true;
    }
    ProbeEvent own{event.kind, open_.back().index, 0};
    if (own.begins_line()) {
      if (event.line == 0 || event.line > open_.back().line_count) return false;
      own.detail = event.line;
    } else if (own.has_value()) {
      own.detail = static_cast<std::uint32_t>(out_.values.size());
      if (!add_value(values_.size(), 0)) return false;
    }
    if (own.call != probes::kNoCall) out_.events.push_back(own);
    return true;
  }

  bool enter(std::uint32_t line) {
    if (calls_.empty()) return false;
    const char* file = name_at(calls_.front().file);
    const char* name = name_at(calls_.front().name);
    calls_ = calls_.subspan(1);
    if (file == nullptr || name == nullptr) return false;
    const debugger::SourceFile* core = open_.empty() ? nullptr : debugger::source_file(file);
    if (core == nullptr && file != file_) return false;
    OpenCall call{probes::kNoCall, core == nullptr ? line_count_ : core->line_count()};
    if (open_.size() < kMaxCallDepth) {
      call.index = static_cast<std::uint32_t>(out_.calls.size());
      out_.calls.push_back(
          {file, name, line, false, open_.empty() ? probes::kNoCall : open_.back().index});
    } else {
      ++out_.calls_left_out;
    }
    open_.push_back(call);
    return true;
  }

  void leave() {
    if (open_.back().index != probes::kNoCall)
      out_.events.push_back({ProbeEvent::Kind::Leave, open_.back().index, 0});
    open_.pop_back();
  }

  // Takes the next value with its parts, which must be at most `room` together.
  bool add_value(std::size_t capacity, std::size_t depth) {
    constexpr std::size_t kMaxValueDepth = 8;
    if (capacity == 0 || depth > kMaxValueDepth) return false;
    const SentRecording::Value& value = values_.front();
    const char* name = name_at(value.name);
    const char* type = name_at(value.type);
    if (value.extent == 0 || value.extent > capacity || value.shape > ValueCopy::Shape::List ||
        name == nullptr || type == nullptr) {
      return false;
    }
    out_.values.push_back({value.shape, value.extent, name, type,
                           value.address == 0 ? nullptr : &parts_->objects[value.address],
                           value.number,
                           std::string(value.bytes.view().substr(0, probes::kMaxBytes))});
    const std::size_t after = values_.size() - value.extent;
    for (values_ = values_.subspan(1); values_.size() > after;) {
      if (!add_value(values_.size() - after, depth + 1)) return false;
    }
    return true;
  }

  const SentRecording& sent_;
  std::string_view file_;
  std::size_t line_count_;
  std::span<const SentRecording::Call> calls_;  // those that no event has taken yet
  std::span<const SentRecording::Value> values_;
  std::shared_ptr<ReceivedParts> parts_ = std::make_shared<ReceivedParts>();
  std::vector<OpenCall> open_;
  probes::Recording out_;
};

}  // namespace

std::string recording_line(std::string_view reply, const probes::Recording& recording) {
  const auto bounded = [](std::uint64_t count) {
    return static_cast<std::uint32_t>(std::min<std::uint64_t>(count, UINT32_MAX));
  };
  SentRecording sent{Blob(std::string(reply)), bounded(recording.calls_left_out),
                     bounded(recording.lines_left_out)};
  std::map<std::string_view, std::size_t> indices;
  const auto index_of = [&](std::string_view name) {
    const auto [found, is_new] = indices.try_emplace(name, sent.names.size());
    if (is_new) sent.names.emplace_back(std::string(name));
    return found->second;
  };
  for (const probes::RecordedCall& call : recording.calls)
    sent.calls.push_back({index_of(call.file), index_of(call.name)});
  for (const ProbeEvent& event : recording.events) {
    if (event.kind == ProbeEvent::Kind::Guard) continue;
    sent.events.push_back({event.kind, event.begins_line() ? event.detail : 0});
    for (const ValueCopy& value : recording.value_of(event)) {
      sent.values.push_back({value.shape, value.extent, index_of(value.name), index_of(value.type),
                             reinterpret_cast<std::uintptr_t>(value.address), value.number,
                             Blob(value.bytes)});
    }
  }
  return to_line(sent);
}

std::optional<RecordedReply> read_recording_line(std::string_view line, std::string_view file,
                                                 std::size_t line_count) {
  const auto sent = from_line<SentRecording>(line);
  // A recorder goes on for a while after its limit.
  if (sent.events.size() + sent.values.size() > 3 * kCallRecordingLimit) return std::nullopt;
  std::optional<probes::Recording> recording = RecordingReader(sent, file, line_count).read();
  if (!recording) return std::nullopt;
  return RecordedReply{std::string(sent.reply.view()), *std::move(recording)};
}

}  // namespace orrery::course::function_grader::bridge
