// Converts a dock layout to and from JSON. Invalid input is rejected entirely, because a partly restored layout is
// worse than the default.
#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "gui/qt/dock/dock_layout.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/session/layouts.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int kDeepest = 12;  // rows in columns in rows
constexpr double kMaxShare = 1e6;
constexpr int kFarthest = 100'000;  // largest window coordinate, in pixels

constexpr std::array kSides{"behind", "before", "left", "right", "above", "below"};

QJsonObject write_area(const Area& area) {
  QJsonObject out{{u"share"_s, area.share}};
  if (area.kind == Area::Kind::Stack) {
    out[u"tabs"_s] = QJsonArray::fromStringList(area.panels);
    out[u"front"_s] = area.front;
    return out;
  }
  QJsonArray parts;
  for (const Area& part : area.parts) parts.append(write_area(part));
  out[area.kind == Area::Kind::Row ? u"row"_s : u"column"_s] = parts;
  return out;
}

class Reader {
 public:
  explicit Reader(const QStringList& known) : known_(known) {}

  std::optional<DockLayout> plan(const QJsonObject& object) {
    DockLayout out{.root = area(object[u"panels"_s].toObject(), 0)};
    const QJsonObject windows = object[u"windows"_s].toObject();
    for (auto at = windows.begin(); at != windows.end(); ++at) {
      const QString name = take(at.key());
      if (!name.isEmpty()) out.windows[name] = rectangle(at.value().toArray());
    }
    const QJsonObject homes = object[u"homes"_s].toObject();
    for (auto at = homes.begin(); at != homes.end(); ++at) {
      if (known_.contains(at.key())) out.homes[at.key()] = spot(at.value().toObject());
    }
    // Remove the areas that held only unknown panels.
    if (is_fine_) drop_what_is_empty(out.root);
    if (!is_fine_ || stacks_in(out.root).empty()) return std::nullopt;
    if (stacks_in(out.root).front()->panels.isEmpty()) return std::nullopt;
    return out;
  }

 private:
  // Returns the panel's current name, or nothing if it is unknown or has a place already.
  QString take(const QString& panel) {
    if (panel.isEmpty()) return {};
    static const QHash<QString, QString> renamed{{u"cluster-overview"_s, u"cluster"_s},
                                                 {u"partition"_s, u"cluster"_s},
                                                 {u"logs"_s, u"raft-logs"_s},
                                                 {u"timeline"_s, u"messages"_s},
                                                 {u"following"_s, u"stack"_s}};
    const QString current = known_.contains(panel) ? panel : renamed.value(panel, panel);
    const QString name = q(find_panel(
        current.toStdString(), [this](std::string_view one) { return known_.contains(q(one)); }));
    return seen_.insert(name).second ? name : QString();
  }

  double positive(const QJsonValue& value) {
    const double number = value.toDouble(-1);
    is_fine_ = is_fine_ && std::isfinite(number) && number > 0 && number < kMaxShare;
    return number;
  }

  Area area(const QJsonObject& object, int depth) {
    Area out{.share = positive(object[u"share"_s])};
    const bool is_stack = object.contains(u"tabs"_s);
    const QString parts = object.contains(u"row"_s) ? u"row"_s : u"column"_s;
    is_fine_ = is_fine_ && depth < kDeepest && (is_stack || object[parts].isArray());
    if (!is_fine_) return out;
    if (is_stack) {
      for (const auto& name : object[u"tabs"_s].toArray()) {
        const QString panel = take(name.toString());
        if (!panel.isEmpty()) out.panels << panel;
      }
      const QString front = object[u"front"_s].toString();
      out.front = out.panels.contains(front) ? front : out.panels.value(0);
      return out;
    }
    out.kind = parts == u"row"_s ? Area::Kind::Row : Area::Kind::Column;
    for (const auto& part : object[parts].toArray()) {
      out.parts.push_back(area(part.toObject(), depth + 1));
    }
    return out;
  }

  QRect rectangle(const QJsonArray& numbers) {
    std::array<int, 4> out{};
    for (std::size_t i = 0; i < out.size(); ++i) {
      out[i] = numbers[static_cast<qsizetype>(i)].toInt(kFarthest + 1);
      is_fine_ = is_fine_ && std::abs(out[i]) <= kFarthest;
    }
    is_fine_ = is_fine_ && out[2] > 0 && out[3] > 0;
    return {out[0], out[1], out[2], out[3]};
  }

  Spot spot(const QJsonObject& object) {
    const std::string side = object[u"side"_s].toString().toStdString();
    const auto found = std::ranges::find(kSides, side);
    is_fine_ = is_fine_ && found != kSides.end();
    const double ratio = object[u"ratio"_s].toDouble(-1);
    is_fine_ = is_fine_ && std::isfinite(ratio) && ratio >= 0 && ratio < kMaxShare;
    return {.panel = object[u"panel"_s].toString(),
            .side = static_cast<Side>(found - kSides.begin()),
            .up = object[u"up"_s].toInt(),
            .ratio = ratio};
  }

  const QStringList& known_;
  std::set<QString> seen_;
  bool is_fine_ = true;
};

}  // namespace

QByteArray to_bytes(const DockLayout& plan) {
  QJsonObject windows;
  for (const auto& [panel, at] : plan.windows) {
    windows[panel] = QJsonArray{at.x(), at.y(), at.width(), at.height()};
  }
  QJsonObject homes;
  for (const auto& [panel, spot] : plan.homes) {
    homes[panel] =
        QJsonObject{{u"panel"_s, spot.panel},
                    {u"side"_s, QLatin1String(kSides[static_cast<std::size_t>(spot.side)])},
                    {u"up"_s, spot.up},
                    {u"ratio"_s, spot.ratio}};
  }
  return QJsonDocument(QJsonObject{{u"panels"_s, write_area(plan.root)},
                                   {u"windows"_s, windows},
                                   {u"homes"_s, homes}})
      .toJson(QJsonDocument::Compact);
}

std::optional<DockLayout> read_plan(const QByteArray& bytes, const QStringList& known) {
  const QJsonDocument document = QJsonDocument::fromJson(bytes);
  if (!document.isObject()) return std::nullopt;
  return Reader(known).plan(document.object());
}

}  // namespace orrery::gui
