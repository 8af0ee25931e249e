#include "net/etcd/discovery/url_discovery.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <set>
#include <thread>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "net/api/go_formatting.h"
#include "net/etcd/discovery/key_service.h"
#include "net/etcd/discovery/retries.h"

namespace orrery::etcd {

namespace {

constexpr std::string_view kConfiguration = "_config";
constexpr auto kLeastPause = std::chrono::milliseconds(250);  // where a service doesn't let wait

// The members registered so far, in order of arrival, and the expected cluster size.
struct Roll {
  std::size_t size = 0;
  std::vector<KeyService::Key> members;

  std::uint64_t last_change() const {
    std::uint64_t out = 0;
    for (const auto& one : members) out = std::max({out, one.created, one.modified});
    return out;
  }
};

Result<Roll> look_at(KeyService& service) {
  const auto found = service.get(text("{}/size", kConfiguration));
  if (!found) {
    const bool is_other = found.error().detail == KeyService::kNoService;
    return is_other ? fail(Errc::Unmapped, "discovery: bad discovery endpoint")
                    : fail(found.error());
  }
  const auto size = whole_number<std::size_t>(found->value);
  if (!size || *size == 0) return fail(Errc::Unmapped, "discovery: size key is bad");
  auto keys = service.list();
  if (!keys) return fail(keys.error());
  std::erase_if(*keys, [](const auto& one) { return one.name == kConfiguration; });
  std::ranges::sort(*keys, {}, &KeyService::Key::created);
  return Roll{.size = *size, .members = std::move(*keys)};
}

// One member's way to the others.
class Meeting {
 public:
  Meeting(const JoiningMember& self, KeyService service,
          const std::function<void(const DiscoveryLogLine& line)>& on_log)
      : self_(&self),
        service_(std::move(service)),
        on_log_(&on_log),
        url_(text(R"(,"discovery-url":{})",
                  quoted(self.url.substr(0, self.url.find('/', self.url.find("://") + 3))))) {}

  Result<std::vector<std::string>> join() {
    if (const auto roll = look(); !roll) return fail(roll.error());
    if (const auto made = service_.create(self_->id, self_->member_urls); !made) {
      const bool is_there = made.error().detail.starts_with(KeyService::kIsThere);
      return no_place(is_there ? "discovery: found duplicate id" : made.error().detail);
    }
    for (;;) {
      const auto roll = look();
      if (!roll) return fail(roll.error());
      log_members(*roll);
      if (roll->members.size() >= roll->size) return member_entries(*roll);
      if (const auto update = service_.wait(roll->last_change() + 1); !update) {
        pause("error while waiting for peers", update.error());
      }
      std::this_thread::sleep_for(kLeastPause);
    }
  }

 private:
  static std::vector<std::string> member_entries(const Roll& roll) {
    std::vector<std::string> out;
    out.reserve(roll.size);
    for (std::size_t i = 0; i < roll.size; ++i) out.push_back(roll.members[i].value);
    return out;
  }

  void log(bool is_warning, const std::string& message, const std::string& fields,
           const std::string& plain) const {
    (*on_log_)(
        {.is_warning = is_warning, .message = message, .fields = url_ + fields, .plain = plain});
  }

  void pause(const std::string& message, const Error& error) {
    log(true, message, net::log_field("error", error.detail), error.detail);
    retries_.wait();
  }

  // Retries until the service responds. Fails with the service's last error, or if the cluster is full.
  Result<Roll> look() {
    for (;;) {
      auto roll = look_at(service_);
      if (roll) {
        const auto found = std::ranges::find(roll->members, self_->id, &KeyService::Key::name);
        const auto place = static_cast<std::size_t>(found - roll->members.begin());
        if (place >= roll->size) return no_place("discovery: cluster is full");
        return roll;
      }
      if (roll.error().code != Errc::Unavailable) return no_place(roll.error().detail);
      pause("failed to get from discovery server", roll.error());
    }
  }

  void log_members(const Roll& roll) {
    const std::size_t here = std::min(roll.members.size(), roll.size);
    for (std::size_t i = 0; i < here; ++i) {
      const std::string& name = roll.members[i].name;
      if (!known_.insert(name).second) continue;
      const std::string_view role = name == self_->id ? "self" : "peer";
      log(false, text("found {} from discovery server", role), text(R"(,"{}":"{}")", role, name),
          text("found {} {} in the cluster", role, name));
    }
    const std::string found = text(R"(,"found-peers":{})", here);
    if (here == roll.size) {
      return log(false, "found all needed peers from discovery server", found,
                 text("found {} needed peer(s)", here));
    }
    log(false, "found peers from discovery server; waiting for more",
        text(R"({},"needed-peers":{})", found, roll.size - here),
        text("found {} peer(s), waiting for {} more", here, roll.size - here));
  }

  const JoiningMember* self_;
  KeyService service_;
  const std::function<void(const DiscoveryLogLine& line)>* on_log_;
  std::string url_;  // of the service, as a field of the log
  std::set<std::string> known_;
  Retries retries_;
};

}  // namespace

tl::unexpected<Error> no_place(std::string_view why) {
  return fail(Errc::Unmapped, text("failed to join discovery cluster ({})", why));
}

Result<std::vector<std::string>> meet_others(
    const JoiningMember& self, const std::function<void(const DiscoveryLogLine& line)>& on_log) {
  auto service = KeyService::at(self.url, self.proxy);
  return service ? Meeting(self, std::move(*service), on_log).join() : fail(service.error());
}

}  // namespace orrery::etcd
