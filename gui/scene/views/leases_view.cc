// Draws one member's leases with their remaining TTLs and attached keys, and shows which member may expire them.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "gui/scene/base/table_layout.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

using lease::Lease;
using lease::Lessor;

constexpr int kBar = 12;  // characters

// Filled blocks for what is left of the granted time.
std::string bar_words(double share) {
  const int filled = std::clamp(static_cast<int>(std::lround(share * kBar)), 0, kBar);
  std::string out;
  for (int i = 0; i < kBar; ++i) out += i < filled ? "\u2588" : "\u2591";
  return out;
}

std::string left_words(const Lease& lease, Nanos now) {
  if (!lease.expiry) return "no expiry here";
  if (*lease.expiry <= now) return "expired, not yet revoked";
  return text("{:.1f} s", static_cast<double>((*lease.expiry - now.value()).value()) / 1e9);
}

double share_left(const Lease& lease, Nanos now) {
  if (!lease.expiry || lease.ttl <= 0) return 1;
  const double left = static_cast<double>((*lease.expiry - now.value()).value()) / 1e9;
  return left / static_cast<double>(lease.ttl);
}

std::string keys_words(const Lease& lease) {
  std::vector<std::string> out;
  for (const auto& [key, on] : lease.keys) {
    if (out.size() == 6) {
      out.push_back(text("\u2026 {}", lease.keys.size()));
      break;
    }
    out.push_back(bytes_words(key, 20));
  }
  return joined(out, ", ");
}

// Sorts by expiry, and by ID for leases that have none.
std::vector<std::pair<LeaseId, const Lease*>> by_expiry(const Lessor& lessor) {
  std::vector<std::pair<LeaseId, const Lease*>> out;
  for (const auto& [id, lease] : lessor.leases()) out.emplace_back(id, &lease);
  std::ranges::stable_sort(
      out, {}, [](const auto& one) { return one.second->expiry.value_or(Nanos(INT64_MAX)); });
  return out;
}

void draw_rows(const Scene& scene, const server::VolatileState& run, TableLayout& sheet) {
  sheet.head({{"lease", 26},
              {"granted", 9, true},
              {"left", 20, true},
              {std::string(), kBar + 1.0},
              {"checkpoint", 11, true},
              {"keys", 44}});
  const auto* before = scene.running_before(scene.member);
  for (const auto& [id, lease] : by_expiry(run.lessor)) {
    const Lease* old = before == nullptr ? lease : before->lessor.find(id);
    const Nanos now = scene.now.clock_of(scene.member);
    const bool over = lease->expiry && *lease->expiry <= now;
    sheet.row({name_cell(text("{:x}", id.value()), change_of(old, lease)),
               {.words = text("{} s", lease->ttl)},
               {.words = left_words(*lease, now), .color = over ? Color::Bad : Color::Text},
               {.words = bar_words(share_left(*lease, now)),
                .color = over ? Color::Bad : Color::Accent,
                .face = Face::MonoSmall},
               {.words = lease->remaining == 0 ? "-" : text("{} s", lease->remaining)},
               {.words = keys_words(*lease), .face = Face::Mono}});
  }
}

}  // namespace

Picture draw_leases(const Scene& scene) {
  TableLayout sheet(scene);
  const auto* run = scene.running(scene.member);
  if (run == nullptr) {
    sheet.line(text("n{} is down: its leases are in its backend file", scene.member), Color::Bad,
               Face::Bold);
  } else {
    const std::string who = run->lessor.is_primary()
                                ? "is the primary lessor: it revokes expired leases"
                                : "is not the primary: leases do not expire here";
    sheet.line(text("n{} {}. {} leases", scene.member, who, run->lessor.leases().size()),
               Color::Text, Face::Bold);
    if (run->lessor.leases().empty()) {
      sheet.hint("No lease yet. Try: lease grant 30, then put k v --lease=ID");
    } else {
      draw_rows(scene, *run, sheet);
    }
  }
  return sheet.finish();
}

}  // namespace orrery::scene
