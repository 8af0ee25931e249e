#include "serve/etcd/discovery/url_discovery.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <set>
#include <thread>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "serve/api/go_formatting.h"
#include "serve/etcd/discovery/key_service.h"
#include "serve/etcd/discovery/retries.h"

namespace orrery::etcd {

namespace {

constexpr std::string_view kConfiguration = "_config";
constexpr auto kLeastPause = std::chrono::milliseconds(250);  // if long polling is unsupported

// The members registered so far, in order of arrival, and the expected cluster size.
struct Registrations {
  std::size_t size = 0;
  std::vector<KeyService::Key> members;

  std::uint64_t last_change() const {
    std::uint64_t out = 0;
    for (const auto& one : members) out = std::max({out, one.created, one.modified});
    return out;
  }
};

Result<Registrations> look_at(KeyService& service) {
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
  return Registrations{.size = *size, .members = std::move(*keys)};
}

// Registers one member with the discovery service and waits for the others.
class UrlDiscovery {
 public:
  UrlDiscovery(const JoiningMember& self, KeyService service,
               const std::function<void(const DiscoveryLogLine& line)>& on_log)
      : self_(&self),
        service_(std::move(service)),
        on_log_(&on_log),
        url_(text(R"(,"discovery-url":{})",
                  quoted(self.url.substr(0, self.url.find('/', self.url.find("://") + 3))))) {}

  Result<std::vector<std::string>> join() {
    if (const auto registrations = look(); !registrations) return fail(registrations.error());
    if (const auto made = service_.create(self_->id, self_->member_urls); !made) {
      const bool is_there = made.error().detail.starts_with(KeyService::kIsThere);
      return no_place(is_there ? "discovery: found duplicate id" : made.error().detail);
    }
    for (;;) {
      const auto registrations = look();
      if (!registrations) return fail(registrations.error());
      log_members(*registrations);
      if (registrations->members.size() >= registrations->size)
        return member_entries(*registrations);
      if (const auto update = service_.wait(registrations->last_change() + 1); !update) {
        pause("error while waiting for peers", update.error());
      }
      std::this_thread::sleep_for(kLeastPause);
    }
  }

 private:
  static std::vector<std::string> member_entries(const Registrations& registrations) {
    std::vector<std::string> out;
    out.reserve(registrations.size);
    for (std::size_t i = 0; i < registrations.size; ++i)
      out.push_back(registrations.members[i].value);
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
  Result<Registrations> look() {
    for (;;) {
      auto registrations = look_at(service_);
      if (registrations) {
        const auto found =
            std::ranges::find(registrations->members, self_->id, &KeyService::Key::name);
        const auto place = static_cast<std::size_t>(found - registrations->members.begin());
        if (place >= registrations->size) return no_place("discovery: cluster is full");
        return registrations;
      }
      if (registrations.error().code != Errc::Unavailable)
        return no_place(registrations.error().detail);
      pause("failed to get from discovery server", registrations.error());
    }
  }

  void log_members(const Registrations& registrations) {
    const std::size_t here = std::min(registrations.members.size(), registrations.size);
    for (std::size_t i = 0; i < here; ++i) {
      const std::string& name = registrations.members[i].name;
      if (!known_.insert(name).second) continue;
      const std::string_view role = name == self_->id ? "self" : "peer";
      log(false, text("found {} from discovery server", role), text(R"(,"{}":"{}")", role, name),
          text("found {} {} in the cluster", role, name));
    }
    const std::string found = text(R"(,"found-peers":{})", here);
    if (here == registrations.size) {
      return log(false, "found all needed peers from discovery server", found,
                 text("found {} needed peer(s)", here));
    }
    log(false, "found peers from discovery server; waiting for more",
        text(R"({},"needed-peers":{})", found, registrations.size - here),
        text("found {} peer(s), waiting for {} more", here, registrations.size - here));
  }

  const JoiningMember* self_;
  KeyService service_;
  const std::function<void(const DiscoveryLogLine& line)>* on_log_;
  std::string url_;  // of the service, as a field of the log
  std::set<std::string> known_;
  Retries retries_;
};

}  // namespace

std::unexpected<Error> no_place(std::string_view why) {
  return fail(Errc::Unmapped, text("failed to join discovery cluster ({})", why));
}

Result<std::vector<std::string>> meet_others(
    const JoiningMember& self, const std::function<void(const DiscoveryLogLine& line)>& on_log) {
  auto service = KeyService::at(self.url, self.proxy);
  return service ? UrlDiscovery(self, std::move(*service), on_log).join() : fail(service.error());
}

}  // namespace orrery::etcd
