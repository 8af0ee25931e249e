// The two kinds of call of the Auth service: a login, and a call about users and roles. auth_calls.cc gives the whole
// procedure of a login.
#pragma once

#include <cstdint>
#include <optional>

#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct LoginCall {
  enum class [[nodiscard]] Phase : std::uint8_t {
    Admit,
    WaitRead,
    CheckPassword,
    Propose,
    WaitApply,
    Confirm,
    Answer
  };
  Phase phase = Phase::Admit;
  std::optional<std::uint64_t>
      password_revision;  // the auth revision at which the password was right

  ORRERY_FIELDS(phase, password_revision);
  friend bool operator==(const LoginCall&, const LoginCall&) = default;
};
using LoginPhase = LoginCall::Phase;

struct AuthCall {
  enum class [[nodiscard]] Phase : std::uint8_t { Admit, Propose, WaitApply, Answer };
  Phase phase = Phase::Admit;

  ORRERY_FIELDS(phase);
  friend bool operator==(const AuthCall&, const AuthCall&) = default;
};
using AuthPhase = AuthCall::Phase;

// Each runs one phase of the handler numbered `no`, and returns the next.
std::optional<LoginPhase> login_call(Context& context, std::uint64_t no, HandlerLane& handler);
std::optional<AuthPhase> auth_call(Context& context, std::uint64_t no, HandlerLane& handler);

// Returns the request as it goes into the log, with a hashed password or the random part of a token.
rpc::Request auth_proposal(Context& context, const rpc::AuthRequest& request);

}  // namespace orrery::server
