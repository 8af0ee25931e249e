#include "trace/event_fields.h"

#include <optional>
#include <type_traits>

#include "base/strings/plural.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"

namespace orrery::trace {
namespace {

constexpr std::size_t kMaxItems = 16;
constexpr std::size_t kMaxCharactersOfValue = 80;

struct AnyField {
  template <class T>
  void operator()(const char* /*name*/, const T& /*value*/) const {}
};

bool is_secret(std::string_view name) {
  return name == "password" || name == "hashedPassword" || name == "token" ||
         name == "simple_token";
}

// Lists any value through the fields() of its type.
class FieldLister {
 public:
  explicit FieldLister(const sim::World& world) : world_(world), leases_(world) {}

  void line(std::string_view name, std::string value) {
    fields_.push_back({.depth = depth_, .name = std::string(name), .value = std::move(value)});
  }

  template <class T>
  void add(std::string_view name, const T& value) {
    if constexpr (std::is_convertible_v<const T&, std::string_view>) {
      const std::string_view bytes = value;
      if (bytes.empty()) return;
      line(name, is_secret(name) ? "(hidden)" : narration::shown_key(bytes, kMaxCharactersOfValue));
    } else if constexpr (std::is_same_v<T, raftpb::Entry>) {
      const std::size_t start = open_group(name, narration::describe_entry(world_, value));
      add_entry(value);
      close_group(start);
    } else if constexpr (requires { value.fields(AnyField{}); }) {
      const std::size_t start = open_group(name);
      value.fields(*this);
      close_group(start);
    } else if constexpr (requires { value.index(); }) {
      visit([&](const auto& held) { add(name, held); }, value);
    } else if constexpr (requires { value.has_value(); }) {
      if (value) add(name, *value);
    } else if constexpr (requires { value.begin(); }) {
      add_items(name, value);
    } else if constexpr (requires { *value; }) {
      add(name, *value);
    } else if constexpr (!std::is_empty_v<T>) {
      if (std::is_enum_v<T> || value != T{}) line(name, scalar(value));
    }
  }

  template <class T>
  void add_members(const T& value) {
    if constexpr (requires { value.fields(AnyField{}); }) {
      value.fields(*this);
    } else {
      add("body", value);
    }
  }

  // What fields() calls.
  template <class T>
  void operator()(const char* name, const T& value) {
    add(name, value);
  }

  std::vector<EventField> take() { return std::move(fields_); }

 private:
  // Returns the index at which the group's fields start.
  std::size_t open_group(std::string_view name, std::string_view value = {}) {
    line(name, std::string(value));
    ++depth_;
    return fields_.size();
  }

  // An empty group is left out.
  void close_group(std::size_t start) {
    --depth_;
    if (fields_.size() == start && fields_.back().value.empty()) fields_.pop_back();
  }

  template <class Items>
  void add_items(std::string_view name, const Items& items) {
    std::size_t count = 0;
    for (const auto& item : items) {
      if (count == kMaxItems) return line(name, text("{} more", items.size() - count));
      add(text("{}[{}]", name, count++), item);
    }
  }

  void add_entry(const raftpb::Entry& entry) {
    add("index", entry.index);
    add("term", entry.term);
    if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) return;
    if (const auto request = datadir::decode_payload(entry.data.view())) add_members(*request);
  }

  template <class T>
  std::string scalar(const T& value) const {
    if constexpr (std::is_same_v<T, NodeId>) {
      return member_name(world_, value);
    } else if constexpr (std::is_same_v<T, LeaseId>) {
      return leases_.name_of(value);
    } else if constexpr (std::is_same_v<T, raftpb::MessageType>) {
      return std::string(raftpb::to_text(value));
    } else if constexpr (std::is_enum_v<T>) {
      return text("{}", static_cast<int>(value));
    } else if constexpr (std::is_integral_v<T>) {
      return text("{}", value);
    } else {
      return text("{}", value.value());
    }
  }

  const sim::World& world_;
  LeaseNames leases_;
  std::vector<EventField> fields_;
  int depth_ = 0;
};

void list_request(FieldLister& out, const TracedRequest& request) {
  out.line("name", request_name(request.no));
  if (request.client != 0) out.line("client", text("c{}", request.client));
  out.add("user", request.user);
  out.line("method", std::string(request.is_watch ? "watch" : server::name_of(request.request)));
  out.add("request", request.request);
  if (request.last_step == 0) return;
  out.line("result", request.error ? request.error->detail : request.result);
  out.line("answered at step", text("{}", request.last_step));
}

void list_files(FieldLister& out, const disk::Disk& was, const disk::Disk& is) {
  for (const std::string& path : is.paths()) {
    const disk::File* before = was.find_file(path);
    const disk::File* after = is.find_file(path);
    if (after == nullptr || before == after || (before != nullptr && *before == *after)) continue;
    const std::string state =
        after->synced() ? "synced" : count_text(after->pending().size(), "unsynced write");
    out.line(path, text("{} bytes, {}", after->size(), state));
  }
  for (const std::string& path : was.paths()) {
    if (!is.exists(path)) out.line(path, "removed");
  }
}

}  // namespace

std::vector<EventField> fields_of(const EventIndex& index, const TraceEvent& event,
                                  const sim::Timeline& timeline, std::size_t position) {
  sim::Timeline run = timeline;
  const sim::World before = run.world_at(event.step - 1);
  const sim::World after = run.world_at(event.step);
  const sim::Action action = run.action_before(event.step);
  const narration::StepScene scene(before, action, after);
  FieldLister out(after);
  if (event.kind == EventKind::Request) {
    TracedRequest request = index.requests().at(event.request);
    request.forget_after(position);
    list_request(out, request);
    return out.take();
  }
  out.line("action", describe(before, action));
  if (event.request != 0) out.line("request", request_name(event.request));
  if (scene.payload != nullptr)
    visit([&](const auto& held) { out.add_members(held); }, *scene.payload);
  if (event.kind != EventKind::Disk) return out.take();
  list_files(out, before.member(scene.member).disk(), after.member(scene.member).disk());
  if (scene.runs_on(server::LaneKind::Raft))
    out.add("entries", scene.was->raft_lane.ready->entries);
  return out.take();
}

}  // namespace orrery::trace
