// Handles the calls of the Auth service. A login checks the password outside the log, and then proposes a token.
//   from: etcd server/etcdserver/v3_server.go (Authenticate, UserAdd, UserChangePassword)
#include <string>

#include "auth/bcrypt.h"
#include "base/text.h"
#include "server/lanes/handler/handler_parts.h"

namespace orrery::server {

// Hashing a password is too slow for the apply loop, so only this member checks it, and only the token goes through the
// log. The password may change in between, which Confirm detects.
NextPhase login_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  const auth::AuthStore& auth = context.memory.auth;
  switch (handler.phase) {
    // The password is checked against this member's own state, which must be current.
    case HandlerPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return HandlerPhase::Answer;
      join_next_read_round(context, no);
      return HandlerPhase::WaitRead;

    case HandlerPhase::WaitRead:  // waits until read_loop releases its round, perhaps with an error
      return handler.error ? HandlerPhase::Answer : HandlerPhase::CheckPassword;

    case HandlerPhase::CheckPassword: {  // waits while the backend commits
      const auto& request = get<rpc::AuthenticateRequest>(get<rpc::AuthRequest>(handler.request));
      const auto revision = auth.check_password(request.name, request.password);
      if (!revision) return refuse(handler, revision.error());
      handler.password_revision = *revision;
      handler.after_apply = HandlerPhase::Confirm;
      return HandlerPhase::Propose;  // and WaitApply, as for a write
    }

    case HandlerPhase::Confirm: {
      /// True if the auth revision has not changed since the password was checked.
      const bool is_current = handler.password_revision == auth.revision();
      return is_current ? HandlerPhase::Answer : HandlerPhase::CheckPassword;
    }

    case HandlerPhase::Answer: send_answer(context, handler); return kDone;

    default: return shared_phase(context, no, handler);
  }
}

// Every other call goes through the log, even one that only reads users or roles.
NextPhase auth_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  switch (handler.phase) {
    case HandlerPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return HandlerPhase::Answer;
      if (!context.release_does(Change::AuthStatusExists) &&
          holds_alternative<rpc::AuthStatusRequest>(get<rpc::AuthRequest>(handler.request))) {
        return refuse(handler,
                      {Errc::Unmapped, "unknown method AuthStatus for service etcdserverpb.Auth"});
      }
      return propose_unless_overloaded(context, handler);

    default: return shared_phase(context, no, handler);
  }
}

// -- What goes into the log

namespace {

// Replaces the password with its hash, so that the log holds no password and all members store the same salt.
template <class Request>
rpc::AuthRequest with_hashed_password(Context& context, Request request) {
  if (context.release_does(Change::PlaintextPasswordsInLog)) return request;
  if (!request.hashed_password.empty()) return request;
  const std::uint64_t salt =
      context.effects.draw(Purpose::PasswordSalt, context.member.no(), context.member.next_draw());
  const auto hash =
      auth::hash_password(request.password, context.settings().users.bcrypt_cost, salt);
  request.hashed_password = base64(hash.value_or(""));
  request.password.clear();
  return request;
}

// The proposing member chooses the token's random prefix, so that all members issue the same token.
rpc::AuthRequest token_proposal(Context& context, const rpc::AuthenticateRequest& request) {
  const std::uint64_t random =
      context.effects.draw(Purpose::AuthToken, context.member.no(), context.member.next_draw());
  rpc::InternalAuthenticateRequest out{
      .name = request.name, .password = {}, .simple_token = auth::simple_token_prefix(random)};
  if (context.release_does(Change::PlaintextPasswordsInLog)) out.password = request.password;
  return out;
}

}  // namespace

rpc::Request auth_proposal(Context& context, const rpc::AuthRequest& request) {
  if (const auto* login = get_if<rpc::AuthenticateRequest>(&request)) {
    return token_proposal(context, *login);
  }
  if (const auto* change = get_if<rpc::AuthUserChangePasswordRequest>(&request)) {
    return with_hashed_password(context, *change);
  }
  const auto* user = get_if<rpc::AuthUserAddRequest>(&request);
  if (user == nullptr || (user->options && user->options->no_password)) return request;
  return with_hashed_password(context, *user);
}

}  // namespace orrery::server
