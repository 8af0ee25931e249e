// Draws the inside of one member: its goroutines, queues, locks, stores and files, and a request's path so far.
#include <algorithm>
#include <array>
#include <cmath>

#include "base/text.h"
#include "debugger/flow/flow_text.h"
#include "gui/scene/source/goroutine_views.h"

namespace orrery::scene {
namespace {

// The map is a grid of 7 by 6 cells, and a wire's corners are given in cells.
constexpr double kMapColumns = 7;
constexpr double kMapRows = 6;

enum class MapWire : std::uint8_t {
  Call,
  Propose,
  Ready,
  Send,
  Receive,
  Fsync,
  Committed,
  Change,
  ChangeService,
  Response,
  AwaitRead,
  ReadIndex,
  Notify,
  CatchUp,
  Channel,
  Events,
  Batch,
  Commit
};

struct MapWireRow {
  MapWire wire;
  const char* meaning;
  std::vector<Point> corners;
};

std::vector<MapWireRow> map_wires() {
  using enum MapWire;
  return {{Call, "the call", {{0.65, 0.5}, {1, 0.5}}},
          {Propose, "the proposal", {{2.3, 0.5}, {2.8, 0.5}}},
          {Ready, "a Ready", {{4.1, 0.5}, {4.6, 0.5}}},
          {Send, "messages to the peers", {{6, 0.5}, {6.65, 0.5}, {6.65, 1.1}}},
          {Receive, "messages from the peers", {{6.3, 1.5}, {3.7, 1.5}, {3.7, 0.9}}},
          {Fsync, "the fsync", {{5.9, 0.9}, {5.9, 5.15}}},
          {Committed, "committed entries", {{5.2, 0.9}, {5.2, 2.3}, {4.7, 2.3}}},
          {Change, "the change of the keys", {{4.2, 2.7}, {4.2, 3.05}}},
          {ChangeService,
           "the change of a lease, user or member",
           {{3.3, 2.4}, {1.9, 2.4}, {1.9, 3.05}}},
          {Response, "the response", {{3.3, 2.15}, {1.2, 2.15}, {1.2, 0.9}}},
          {AwaitRead, "a linearizable read", {{1.45, 0.9}, {1.45, 1.5}, {1.7, 1.5}}},
          {ReadIndex, "the ReadIndex request", {{3, 1.5}, {3.2, 1.5}, {3.2, 0.9}}},
          {Notify, "events for synced watchers", {{3.3, 2.6}, {2.9, 2.6}, {2.9, 4.1}}},
          {CatchUp, "events for unsynced watchers", {{3.55, 4.5}, {3.3, 4.5}}},
          {Channel, "the stream's channel", {{2.25, 4.5}, {2, 4.5}}},
          {Events, "a watch response", {{0.9, 4.5}, {0.65, 4.5}}},
          {Batch, "the backend's batch", {{4.7, 3.45}, {5.2, 3.45}, {5.2, 4.1}}},
          {Commit, "the backend's commit", {{4.85, 4.9}, {4.85, 5.15}}}};
}

std::optional<MapWire> wire_of_item(const flow::Goroutine& by, const flow::WorkItem& item) {
  using enum flow::Queue;
  using server::LaneKind;
  const flow::Queue queue = item.queue;
  const LaneKind lane = by.lane.kind;
  const bool is_for_raft = queue == NewEntries || queue == RaftMessages || queue == ReadStates;
  if (queue == ApplyJobs) return MapWire::Committed;
  if (queue == Readers) return MapWire::AwaitRead;
  if (queue == Responses) return MapWire::Channel;
  if (is_for_raft && lane == LaneKind::Handler) return MapWire::Propose;
  if (is_for_raft && lane == LaneKind::Read) return MapWire::ReadIndex;
  if (queue == Handlers && lane == LaneKind::Apply) return MapWire::Response;
  if (queue == EventChannel && lane == LaneKind::Apply) return MapWire::Notify;
  if (queue == EventChannel && lane == LaneKind::SyncWatchers) return MapWire::CatchUp;
  if (queue != Network || lane == LaneKind::Handler || by.kind != flow::Goroutine::Kind::Lane)
    return std::nullopt;
  return lane == LaneKind::Raft ? MapWire::Send : MapWire::Events;
}

std::optional<MapWire> wire_into(flow::RunFlow& run, std::size_t number,
                                 const flow::TrailStep& step) {
  if (step.work == flow::PhaseWork::Fsync) return MapWire::Fsync;
  if (step.work == flow::PhaseWork::Apply) {
    const sim::World before = run.world_at(number - 1);
    const bool is_service = holds_alternative<server::ServiceWork>(
        before.member(step.goroutine.at.no).running().apply.work);
    return is_service ? MapWire::ChangeService : MapWire::Change;
  }
  if (!step.cause) return std::nullopt;
  const flow::WorkItem& item = step.cause->item;
  if (item.queue != flow::Queue::Network) {
    return step.goroutine.lane.kind == server::LaneKind::Raft ? std::optional(MapWire::Ready)
                                                              : std::nullopt;
  }
  if (find_cargo(item.cargo, flow::Cargo::Kind::Message) != nullptr) return MapWire::Receive;
  const bool is_call = item.at.kind == server::Address::Kind::Client &&
                       find_cargo(item.cargo, flow::Cargo::Kind::Call) != nullptr;
  return is_call ? std::optional(MapWire::Call) : std::nullopt;
}

struct MapPath {
  std::string name;            // "the put"
  std::vector<MapWire> wires;  // in the order of their first use
};

MapPath path_through(const MapModel& model) {
  if (!model.followed) return {};
  flow::Trail trail(*model.followed);
  trail.read_to(model.steps, model.timeline.position());
  MapPath out{followed_name(model.steps, *model.followed), {}};
  const auto add = [&](std::optional<MapWire> wire) {
    if (wire && std::ranges::count(out.wires, *wire) == 0) out.wires.push_back(*wire);
  };
  for (const auto& [number, step] : trail.steps()) {
    if (step.goroutine.at != server::member_address(model.member)) continue;
    add(wire_into(model.steps, number, step));
    for (const flow::WorkItem& item : step.put) add(wire_of_item(step.goroutine, item));
  }
  return out;
}

class MemberMapPainter {
 public:
  MemberMapPainter(Canvas& canvas, const Rect& area, const MapModel& model, const Scene& scene)
      : canvas_(canvas),
        scene_(scene),
        area_(area.adjusted(0, canvas.px(14), 0, 0)),
        member_(model.member),
        memory_(*scene.running(member_)),
        running_(running_goroutine(model.timeline)),
        goroutines_(flow::goroutines_of(scene.now, member_, 1)),
        path_(path_through(model)) {}

  void draw() {
    draw_ground(cells(0.8, 0, 6.15, 4.97).adjusted(0, -canvas_.px(14), 0, 0),
                text("n{}'s memory: lost in a crash", member_));
    draw_ground(cells(0.8, 5.07, 6.15, 6), "its disk");
    for (const MapWireRow& row : map_wires()) draw_wire(row);
    draw_lanes();
    draw_stores();
    if (!path_.wires.empty()) {
      canvas_.picture().say(cells(0.9, 5.55, 3.7, 5.95),
                            text("Numbers: the path of {} so far", path_.name), Color::Accent,
                            Face::Small);
    }
  }

 private:
  Point on_map(Point cell) const {
    return {area_.left() + area_.width() * cell.x() / kMapColumns,
            area_.top() + area_.height() * cell.y() / kMapRows};
  }

  Rect cells(double left, double top, double right, double bottom) const {
    const Point from = on_map({left, top});
    const Point to = on_map({right, bottom});
    return {from.x(), from.y(), to.x() - from.x(), to.y() - from.y()};
  }

  Rect card(double left, double right, double top) const {
    return cells(left, top, right, top + 0.8);
  }

  void draw_ground(const Rect& at, const std::string& label) {
    canvas_.picture().round(at, Color::Page, Color::None, 1, canvas_.px(8));
    canvas_.write(Rect(at.left() + canvas_.px(9), at.top() + 2, at.width() / 2, canvas_.px(14)),
                  label, Color::Muted, Face::Small);
  }

  void draw_wire(const MapWireRow& row) {
    Picture& picture = canvas_.picture();
    const auto used = std::ranges::find(path_.wires, row.wire);
    const bool is_used = used != path_.wires.end();
    const auto line = [&](Point from, Point to) {
      picture.line(from, to, is_used ? Color::Accent : Color::Frame, is_used ? 2 : 1);
    };
    for (std::size_t i = 1; i < row.corners.size(); ++i)
      line(on_map(row.corners[i - 1]), on_map(row.corners[i]));
    const Point tip = on_map(row.corners.back());
    const Point bend = on_map(row.corners[row.corners.size() - 2]);
    const double scale =
        canvas_.px(4) / (std::abs(tip.x() - bend.x()) + std::abs(tip.y() - bend.y()));
    const double dx = (tip.x() - bend.x()) * scale;
    const double dy = (tip.y() - bend.y()) * scale;
    line({tip.x() - dx - dy, tip.y() - dy - dx}, tip);
    line({tip.x() - dx + dy, tip.y() - dy + dx}, tip);

    const Point from = on_map(row.corners[0]);
    const Point to = on_map(row.corners[1]);
    const double radius = canvas_.px(7.5);
    const double share = row.corners.size() == 2 ? 0.42 : 0.7;
    const Rect badge(std::lerp(from.x(), to.x(), share) - radius,
                     std::lerp(from.y(), to.y(), share) - radius, 2 * radius, 2 * radius);
    const std::string number = std::to_string(used - path_.wires.begin() + 1);
    picture.item(
        {.area = badge, .name = is_used ? text("{}: {}", number, row.meaning) : row.meaning});
    if (!is_used) return;
    picture.circle(badge.centre(), radius, Color::Accent);
    picture.text(badge, number, Color::OnAccent, Face::SmallStrong, Align::Centre);
  }

  void draw_lane(const Rect& at, server::LaneKind kind) {
    const auto found = std::ranges::find(
        goroutines_, kind, [](const flow::GoroutineState& one) { return one.goroutine.lane.kind; });
    if (found == goroutines_.end())
      return draw_box(at, std::string(flow::short_name(kind)), "none now", canvas_.px(12));
    const bool runs = running_.at == server::member_address(member_) &&
                      running_.lane.kind == kind && is_alive(scene_.now, running_);
    draw_goroutine_card(canvas_, scene_, at, runs ? state_of(scene_.now, running_) : *found,
                        running_);
  }

  void draw_box(const Rect& at, const std::string& title, const std::string& state,
                double radius = 2) {
    draw_card(canvas_, scene_, at, {title, state, Color::Card, Color::Line, radius});
    canvas_.picture().item({.area = at, .name = text("{}: {}", title, state)});
  }

  void draw_lanes() {
    using server::LaneKind;
    draw_lane(card(1, 2.3, 0.1), LaneKind::Handler);
    draw_lane(card(4.6, 6, 0.1), LaneKind::Raft);
    draw_lane(card(1.7, 3, 1.1), LaneKind::Read);
    draw_lane(card(3.3, 4.7, 1.9), LaneKind::Apply);
    draw_lane(card(0.9, 2, 4.1), LaneKind::StreamSend);
    draw_lane(card(3.55, 4.6, 4.1), LaneKind::SyncWatchers);
    draw_lane(card(4.7, 5.75, 4.1), LaneKind::Commit);
  }

  static std::string with_owner(const std::string& state, const server::Lock& lock) {
    return lock.owner ? text("{}; locked by the {}", state, flow::short_name(*lock.owner)) : state;
  }

  void draw_stores() {
    const raft::Log& log = memory_.raft.log();
    const std::uint32_t leader = scene_.now.number_of(memory_.raft.leader());
    const auto calls = std::ranges::count_if(
        memory_.handlers, [](const auto& one) { return one.second.is_of_client(); });
    draw_box(card(0, 0.65, 0.1), "clients", counted(static_cast<std::uint64_t>(calls), "call"));
    draw_box(card(0, 0.65, 4.1), "clients", counted(memory_.streams.size(), "stream"));
    draw_box(card(6.3, 7, 1.1), "peers", leader == 0 ? "no leader" : text("n{} leads", leader));
    draw_box(card(2.8, 4.1, 0.1), "Raft",
             text("last {}, commit {}", log.last_index().value(), log.committed().value()));
    draw_box(card(1.25, 2.55, 3.05), "auth, leases",
             text("auth {}, {}", memory_.auth.enabled() ? "on" : "off",
                  counted(memory_.lessor.leases().size(), "lease")));
    draw_box(card(3.3, 4.7, 3.05), "MVCC store",
             with_owner(text("revision {}", memory_.store.current_revision()), memory_.batch_tx));
    draw_box(card(2.25, 3.3, 4.1), "watchers",
             with_owner(text("{} of {} synced", memory_.watches.synced().size(),
                             memory_.watches.watchers().size()),
                        memory_.watch_mutex));
    draw_box(card(3.8, 5.05, 5.15), "bbolt file",
             text("consistent index {}", memory_.consistent_on_disk.value()));
    draw_box(card(5.15, 6.08, 5.15), "WAL", text("to entry {}", last_index_in_wal()));
  }

  // Raft's storage gets the entries one phase after the fsync.
  std::uint64_t last_index_in_wal() const {
    const server::RaftLane& lane = memory_.raft_lane;
    const bool is_ahead =
        lane.phase == server::RaftLane::Phase::Append && !lane.ready->entries.empty();
    return (is_ahead ? lane.ready->entries.back().index : memory_.raft.storage().last_index())
        .value();
  }

  Canvas& canvas_;
  const Scene& scene_;
  Rect area_;
  std::uint32_t member_;
  const server::VolatileState& memory_;
  flow::Goroutine running_;
  std::vector<flow::GoroutineState> goroutines_;
  MapPath path_;
};

}  // namespace

void draw_member_map(Canvas& canvas, const Rect& area, const MapModel& model, const Scene& scene) {
  if (scene.running(model.member) != nullptr)
    return MemberMapPainter(canvas, area, model, scene).draw();
  canvas.empty_state(area, text("n{} is down.", model.member),
                     "It has no goroutines until it restarts.");
}

}  // namespace orrery::scene
