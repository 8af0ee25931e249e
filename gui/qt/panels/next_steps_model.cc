#include "gui/qt/panels/next_steps_model.h"

#include <algorithm>
#include <set>

#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/queries/plain_terms.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr quintptr kTop =
    0;  // the internal ID of top-level rows; a folded row's is its group's number
constexpr qsizetype kShortLaneName = 5;  // "apply"

struct Doing {
  QString actor;
  QString what;
  // Empty if the long form is short enough.
  QString brief_actor = {};
  QString brief_what = {};
};

Doing lane_doing(const sim::World& world, const sim::RunLane& run) {
  const QString member = u"n"_s + q(run.member);
  const QString lane = q(server::to_text(run.lane));
  if (run.lane.kind == server::LaneKind::Node) return {member + u" "_s + lane, phrase("tick")};
  const bool is_up = run.member <= world.member_count() && world.member(run.member).up();
  const QString at = is_up ? q(describe_position(world.member(run.member), run.lane)) : QString();
  Doing out{member + u" "_s + lane, at.isEmpty() ? phrase("continues") : at};
  // A narrow list has room for what the phase means, and not for its name.
  out.brief_what = at.section(u" ("_s, 0, 0);
  // One long name would widen the first column of every row.
  if (lane.size() <= kShortLaneName) return out;
  out.brief_actor = member;
  // A phase without a gloss says little without its lane.
  if (out.brief_what == at) out.brief_what = at.isEmpty() ? lane : QString(lane + u": "_s + at);
  if (run.lane.kind == server::LaneKind::StreamSend ||
      run.lane.kind == server::LaneKind::StreamRecv)
    out.brief_what += phrase(" (stream %1)").arg(run.lane.no);
  return out;
}

Doing doing_of(const sim::World& world, const sim::Action& action) {
  if (const auto* run = get_if<sim::RunLane>(&action)) return lane_doing(world, *run);
  if (const auto* deliver = get_if<sim::Deliver>(&action)) {
    const sim::InFlight* in_flight = world.network().find(deliver->message);
    const QString from = q(server::to_text(deliver->message.from));
    const QString to = q(server::to_text(deliver->message.to));
    return {phrase("%1 to %2").arg(from, to),
            in_flight == nullptr ? QString() : q(describe_payload(world, in_flight->payload)),
            phrase("%1 \u2192 %2").arg(from, to),
            in_flight == nullptr ? QString() : q(brief_payload_text(world, in_flight->payload))};
  }
  if (const auto* timeout = get_if<sim::ClientTimeout>(&action)) {
    return {u"c"_s + q(timeout->client),
            phrase("deadline expires: call %1").arg(timeout->call),
            {},
            phrase("call %1 times out").arg(timeout->call)};
  }
  return {phrase("cluster"), q(action_meaning(action))};
}

// At coarser levels, disk-writing lanes and ticks count as routine.
bool is_left_out(const sim::World& world, const sim::Action& action, StepGranularity detail) {
  if (detail == StepGranularity::Engineer) return false;
  if (is_routine(world, action)) return true;
  const auto* run = get_if<sim::RunLane>(&action);
  if (run == nullptr) return false;
  using Kind = server::LaneKind;
  const Kind kind = run->lane.kind;
  const bool is_coarse = detail == StepGranularity::Student || detail == StepGranularity::Change;
  if (kind == Kind::SyncVictims || kind == Kind::Read) return is_coarse;
  return is_coarse && (kind == Kind::Commit || kind == Kind::Compact);
}

Ref ref_of(const sim::Action& action) {
  if (const auto* deliver = get_if<sim::Deliver>(&action)) {
    const server::Address& to = deliver->message.to;
    return {.kind = Ref::Kind::Message,
            .member = to.kind == server::Address::Kind::Member ? to.no : 0,
            .text = sim::to_text(deliver->message)};
  }
  if (const auto* run = get_if<sim::RunLane>(&action)) {
    return {.kind = Ref::Kind::Lane, .member = run->member, .text = server::to_text(run->lane)};
  }
  return {.kind = Ref::Kind::Action, .text = sim::to_text(action)};
}

NextRow next_row_of(const sim::World& world, const sim::EnabledAction& enabled) {
  const QString text = q(sim::to_text(enabled.action));
  const Doing doing = doing_of(world, enabled.action);
  return {.actor = doing.actor,
          .description = doing.what + (enabled.held ? phrase(" (held)") : QString()),
          .due = q(due_text(world.now(), enabled.due)),
          .command = u"perform "_s + text,
          .reason = text,
          .is_held = enabled.held,
          .ref = ref_of(enabled.action),
          .brief_actor = doing.brief_actor.isEmpty() ? doing.actor : doing.brief_actor,
          .brief_description = (enabled.held ? phrase("held: ") : QString()) +
                               (doing.brief_what.isEmpty() ? doing.what : doing.brief_what)};
}

}  // namespace

std::vector<NextGroup> next_groups(const sim::World& world, const sim::World& before,
                                   StepGranularity detail) {
  std::set<std::string> old;
  for (const sim::EnabledAction& enabled : before.enabled()) {
    old.insert(sim::to_text(enabled.action));
  }
  const auto next = world.next();
  std::vector<NextGroup> out{{.title = phrase("Possible next steps")}};
  NextGroup left_out{.title = phrase("Heartbeats, ticks, deadlines"), .rows = {}, .folded = true};
  for (const sim::EnabledAction& one : world.enabled()) {
    NextRow row = next_row_of(world, one);
    row.is_default = next && one.action == *next;
    row.is_new = !old.contains(sim::to_text(one.action));
    NextGroup& group = is_left_out(world, one.action, detail) ? left_out : out.front();
    group.rows.push_back(std::move(row));
  }
  int number = 0;
  for (NextRow& row : out.front().rows) {
    if (number < 9) row.number = ++number;
  }
  if (!left_out.rows.empty()) out.push_back(std::move(left_out));
  return out;
}

NextStepsModel::NextStepsModel(const Session* session, const Theme* theme, QObject* parent)
    : QAbstractItemModel(parent), session_(session), theme_(theme) {
  groups_ = next_groups(session_->world(), session_->base(), session_->detail());
}

void NextStepsModel::rebuild() {
  beginResetModel();
  groups_ = next_groups(session_->world(), session_->base(), session_->detail());
  endResetModel();
}

QModelIndex NextStepsModel::index(int row, int column, const QModelIndex& parent) const {
  if (row < 0 || column < 0 || column >= ColumnEnd || row >= rowCount(parent)) return {};
  if (!parent.isValid()) return createIndex(row, column, kTop);
  const int group = parent.row() - open_rows() + 1;
  return createIndex(row, column, static_cast<quintptr>(group));
}

QModelIndex NextStepsModel::parent(const QModelIndex& child) const {
  if (!child.isValid() || child.internalId() == kTop) return {};
  return createIndex(open_rows() + static_cast<int>(child.internalId()) - 1, 0, kTop);
}

int NextStepsModel::rowCount(const QModelIndex& parent) const {
  if (!parent.isValid()) return open_rows() + static_cast<int>(groups_.size()) - 1;
  const NextGroup* group = parent.column() == 0 ? group_at(parent) : nullptr;
  return group == nullptr ? 0 : static_cast<int>(group->rows.size());
}

int NextStepsModel::columnCount(const QModelIndex&) const {
  return ColumnEnd;
}

const NextGroup* NextStepsModel::group_at(const QModelIndex& index) const {
  if (!index.isValid() || index.internalId() != kTop || index.row() < open_rows()) return nullptr;
  const int group = index.row() - open_rows() + 1;
  return &groups_[static_cast<std::size_t>(group)];
}

const NextRow* NextStepsModel::row_at(const QModelIndex& index) const {
  if (!index.isValid() || group_at(index) != nullptr) return nullptr;
  return &groups_[index.internalId()].rows[static_cast<std::size_t>(index.row())];
}

QModelIndex NextStepsModel::index_of(int number) const {
  return number < 1 || number > std::min(9, open_rows()) ? QModelIndex()
                                                         : index(number - 1, What, {});
}

const NextRow* NextStepsModel::numbered(int number) const {
  return row_at(index_of(number));
}

QVariant NextStepsModel::data(const QModelIndex& index, int role) const {
  if (const NextGroup* group = group_at(index)) return group_data(*group, index.column(), role);
  const NextRow* row = row_at(index);
  return row == nullptr ? QVariant() : row_data(*row, index.column(), role);
}

QVariant NextStepsModel::group_data(const NextGroup& group, int column, int role) const {
  if (role == Qt::DisplayRole && column == Key) {
    return QString(group.title + u"  "_s + q(group.rows.size()));
  }
  if (role == Qt::FontRole) return theme_->font(Face::LabelStrong);
  if (role == Qt::ForegroundRole) return theme_->color(Color::Muted);
  if (role == CommandRole) return QString();
  return {};
}

Face NextStepsModel::face_of(int column) const {
  if (width_ != Width::Wide) return column == Actor ? Face::DenseStrong : Face::Dense;
  return column == Actor ? Face::LabelStrong : Face::Label;
}

QVariant NextStepsModel::row_data(const NextRow& row, int column, int role) const {
  const bool is_brief = width_ != Width::Wide;
  if (role == CommandRole) return row.command;
  if (role == Qt::ToolTipRole || role == Qt::AccessibleDescriptionRole) {
    const QString action =
        row.is_default ? phrase("Step does this: %1").arg(row.reason) : row.reason;
    return is_brief ? u"%1: %2\n%3"_s.arg(row.actor, row.description, action) : action;
  }
  if (role == Qt::FontRole) return theme_->font(face_of(column));
  if (role == Qt::ForegroundRole) {
    const bool is_quiet = column == Key || column == Due;
    return theme_->color(is_quiet ? Color::Muted : Color::Text);
  }
  if (role == Qt::BackgroundRole && row.is_default) return theme_->color(Color::SelectedTint);
  if (role == Qt::TextAlignmentRole) {
    return static_cast<int>((column == Due ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
  }
  if (role != Qt::DisplayRole) return {};
  return text_of(row, column);
}

QString NextStepsModel::text_of(const NextRow& row, int column) const {
  const bool is_brief = width_ != Width::Wide;
  switch (column) {
    case Key: {
      if (width_ == Width::Narrow) return {};
      const QString number = row.number == 0 ? QString() : q(row.number);
      return row.is_new ? QString(u"+"_s + number) : number;
    }
    case Actor: return is_brief ? row.brief_actor : row.actor;
    case What: return is_brief ? row.brief_description : row.description;
    case Due: return row.due;
    default: return {};
  }
}

Qt::ItemFlags NextStepsModel::flags(const QModelIndex& index) const {
  if (!index.isValid()) return Qt::NoItemFlags;
  return Qt::ItemIsEnabled | Qt::ItemIsSelectable;
}

}  // namespace orrery::gui
