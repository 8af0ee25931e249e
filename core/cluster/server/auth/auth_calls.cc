// Handles the calls of the Auth service: logins, and changes to users and roles.
//
// Checking a password takes tens of milliseconds, which would stall every write if the apply loop did it. So only the
// member that receives a login checks the password. Its entry just tells every member to issue a token. In full:
//
//   wait until this member has applied all that is committed     Admit, WaitRead
//   repeat
//     check the password, and note the auth revision             CheckPassword
//     propose the login, and wait until it is applied            Propose, WaitApply
//   until the auth revision is still the same                    Confirm
//   send the token                                               Answer
//
// On the right are the phases that login_call cuts this into. Each is atomic, and anything can happen between two.
//
// release_does() asks how the simulated release of etcd behaves. Today's has AuthStatus, and logs no passwords.
//
//   from: etcd server/etcdserver/v3_server.go (Authenticate, UserAdd, UserChangePassword)
#include "server/auth/auth_calls.h"

#include <string>

#include "auth/bcrypt.h"
#include "base/text.h"
#include "server/calls/handler_parts.h"

namespace orrery::server {

// ---- A login

std::optional<LoginPhase> login_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  const auth::AuthStore& auth = context.memory.auth;
  auto& call = get<LoginCall>(handler.kind);
  switch (call.phase) {
    // A member that lags would still accept an old password, so a login begins like a linearizable read.
    case LoginPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return LoginPhase::Answer;
      join_next_read_round(context, no);
      return LoginPhase::WaitRead;

    case LoginPhase::WaitRead:  // waits until read_loop releases its round, perhaps with an error
      return handler.error ? LoginPhase::Answer : LoginPhase::CheckPassword;

    case LoginPhase::CheckPassword: {  // waits while the backend commits
      const auto& request = get<rpc::AuthenticateRequest>(get<rpc::AuthRequest>(handler.request));
      const auto revision = auth.check_password(request.name, request.password);
      if (!revision) return refuse(handler, revision.error());
      call.password_revision = *revision;
      return LoginPhase::Propose;
    }

    case LoginPhase::Propose:  // waits for a leader, or the deadline
      if (!propose(context, no, handler, handler.request)) return LoginPhase::Answer;
      return LoginPhase::WaitApply;

    case LoginPhase::WaitApply:  // waits for wake_handler, or the deadline
      if (has_outcome(context, handler))
        return handler.error ? LoginPhase::Answer : LoginPhase::Confirm;
      return refuse(handler, stop_waiting(context, handler));

    // A new password may have got into the log ahead of our entry. The old one would then have bought a valid token,
    // which the client must never see.
    case LoginPhase::Confirm: {
      const std::uint64_t password_revision = call.password_revision.value_or(0);
      /// True if the auth revision has not changed since the password was checked.
      const bool is_current = password_revision == auth.revision();
      return is_current ? LoginPhase::Answer : LoginPhase::CheckPassword;
    }

    case LoginPhase::Answer: send_answer(context, handler); break;
  }
  return kDone;
}

// ---- Users and roles

// These calls are proposed like a put, even those that only read, and are authorized when they are applied.
std::optional<AuthPhase> auth_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  const AuthCall& call = get<AuthCall>(handler.kind);
  switch (call.phase) {
    case AuthPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return AuthPhase::Answer;
      if (!context.release_does(Change::AuthStatusExists) &&
          holds_alternative<rpc::AuthStatusRequest>(get<rpc::AuthRequest>(handler.request))) {
        return refuse(handler,
                      {Errc::Unmapped, "unknown method AuthStatus for service etcdserverpb.Auth"});
      }
      if (!apply_keeps_up(context)) return refuse(handler, Errc::TooManyRequests);
      return AuthPhase::Propose;

    case AuthPhase::Propose:  // waits for a leader, or the deadline
      if (!propose(context, no, handler, handler.request)) return AuthPhase::Answer;
      return AuthPhase::WaitApply;

    case AuthPhase::WaitApply:  // waits for wake_handler, or the deadline
      if (has_outcome(context, handler)) return AuthPhase::Answer;
      return refuse(handler, stop_waiting(context, handler));

    case AuthPhase::Answer: send_answer(context, handler); break;
  }
  return kDone;
}

// ---- What goes into the log
//
// Applying an entry must give the same result on every member. So whatever is random, a token's letters or a hash's
// salt, is chosen before the proposal. This also keeps passwords out of the log, which etcd 3.4 did not.

namespace {

std::uint64_t random_number(Context& context, Purpose purpose) {
  return context.effects.draw(purpose, context.member.no(), context.member.next_draw());
}

rpc::AuthRequest token_proposal(Context& context, const rpc::AuthenticateRequest& login) {
  rpc::InternalAuthenticateRequest entry;
  entry.name = login.name;
  const std::uint64_t secret = context.settings().users.token_seed;
  entry.simple_token =
      auth::simple_token_prefix(random_number(context, Purpose::AuthToken) ^ secret);
  if (context.release_does(Change::PlaintextPasswordsInLog)) entry.password = login.password;
  return entry;
}

// `request` adds a user, or changes a password.
template <class Request>
rpc::AuthRequest with_hashed_password(Context& context, Request request) {
  if (context.release_does(Change::PlaintextPasswordsInLog)) return request;
  if (!request.hashed_password.empty()) return request;  // the client has hashed it already
  const std::uint64_t salt = random_number(context, Purpose::PasswordSalt);
  const auto hash =
      auth::hash_password(request.password, context.settings().users.bcrypt_cost, salt);
  request.hashed_password = base64(hash.value_or(""));
  request.password.clear();
  return request;
}

}  // namespace

rpc::Request auth_proposal(Context& context, const rpc::AuthRequest& request) {
  if (const auto* login = get_if<rpc::AuthenticateRequest>(&request)) {
    return token_proposal(context, *login);
  }
  if (const auto* change = get_if<rpc::AuthUserChangePasswordRequest>(&request)) {
    return with_hashed_password(context, *change);
  }
  if (const auto* user = get_if<rpc::AuthUserAddRequest>(&request)) {
    const bool has_password = !user->options || !user->options->no_password;
    if (has_password) return with_hashed_password(context, *user);
  }
  return request;
}

}  // namespace orrery::server
