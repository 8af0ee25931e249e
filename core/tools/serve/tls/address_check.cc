#include "serve/tls/address_check.h"

#include <algorithm>
#include <array>
#include <memory>
#include <netdb.h>
#include <sys/socket.h>
#include <thread>
#include <vector>

#include <openssl/x509v3.h>

#include "serve/tls/openssl_values.h"

namespace orrery::net {

namespace {

using AddressList = std::unique_ptr<addrinfo, OpenSslDeleter<::freeaddrinfo>>;

struct SubjectNames {
  std::vector<std::string> hosts;
  bool has_addresses = false;
};

SubjectNames names_in(const X509* certificate) {
  SubjectNames out;
  auto* all = static_cast<GENERAL_NAMES*>(
      ::X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
  for (int at = 0; at < sk_GENERAL_NAME_num(all); ++at) {
    const GENERAL_NAME* name = sk_GENERAL_NAME_value(all, at);
    if (name->type == GEN_IPADD) out.has_addresses = true;
    if (name->type != GEN_DNS) continue;
    const auto* begin = reinterpret_cast<const char*>(::ASN1_STRING_get0_data(name->d.dNSName));
    out.hosts.emplace_back(begin, static_cast<std::size_t>(::ASN1_STRING_length(name->d.dNSName)));
  }
  ::GENERAL_NAMES_free(all);
  return out;
}

AddressList look_up_host(const std::string& host, int flags) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = flags;
  addrinfo* all = nullptr;
  return AddressList(::getaddrinfo(host.c_str(), nullptr, &hints, &all) == 0 ? all : nullptr);
}

// Returns the host name, or the numeric address with NI_NUMERICHOST. Returns an empty string on failure.
std::string written_host(const addrinfo& address, int flags) {
  std::array<char, NI_MAXHOST> out{};
  const int failed =
      ::getnameinfo(address.ai_addr, address.ai_addrlen, out.data(), out.size(), nullptr, 0, flags);
  return failed == 0 ? out.data() : "";
}

// A wildcard such as "*.example.com" matches subdomains at any depth.
bool is_name_for(const std::string& name, const std::string& host) {
  return name.starts_with("*.") ? host.ends_with(name.substr(1)) : name == host;
}

bool is_host_named(const std::string& address, const std::vector<std::string>& names) {
  if (const AddressList own = look_up_host(address, AI_NUMERICHOST)) {
    const std::string host = written_host(*own, NI_NAMEREQD);
    const auto is_it = [&](const std::string& name) { return is_name_for(name, host); };
    if (!host.empty() && std::ranges::any_of(names, is_it)) return true;
  }
  return std::ranges::any_of(names, [&](const std::string& name) {
    const AddressList all = look_up_host(name, 0);
    for (const addrinfo* one = all.get(); one != nullptr; one = one->ai_next) {
      if (written_host(*one, NI_NUMERICHOST) == address) return true;
    }
    return false;
  });
}

}  // namespace

AddressCheck::AddressCheck(X509* certificate, const std::string& address)
    : state_(std::make_shared<std::atomic<State>>(State::Asking)) {
  SubjectNames names = names_in(certificate);
  const bool is_for_all = names.hosts.empty() && !names.has_addresses;
  if (is_for_all || ::X509_check_ip_asc(certificate, address.c_str(), 0) == 1) {
    *state_ = State::Named;
  } else if (names.hosts.empty()) {
    *state_ = State::Strange;
  } else {
    std::thread([state = state_, hosts = std::move(names.hosts), address] {
      *state = is_host_named(address, hosts) ? State::Named : State::Strange;
    }).detach();
  }
}

std::optional<bool> AddressCheck::verdict() const {
  const State state = *state_;
  return state == State::Asking ? std::nullopt : std::optional(state == State::Named);
}

}  // namespace orrery::net
