// Handles one JSON gateway call: parses the request body value by value and writes the response.
//   differs: Orrery's JSON gateway rejects a malformed watch request; etcd's leaves the caller waiting.
#include "serve/transport/json_connection.h"

#include <array>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/text.h"
#include "serve/transport/grpc_frame.h"

namespace orrery::net {

namespace {

constexpr std::size_t kBodyFactor = 4;  // base64 in base64 is less
constexpr auto kRequestIdleTimeout = std::chrono::seconds(10);
constexpr std::string_view kJson = "application/json";

// from: grpc-gateway runtime/errors.go (HTTPStatusFromCode) of 1.6 (Debian's etcd 3.4), 1.16 (3.5) and 2.26 (3.6)
int http_status_of(int code, server::Version version) {
  constexpr std::array kStatuses{200, 408, 500, 400, 504, 404, 409, 403, 429,
                                 400, 409, 400, 501, 500, 503, 500, 401};
  constexpr int kCanceled = 1;
  constexpr int kFailedPrecondition = 9;
  if (code == kCanceled && version >= server::Version::V3_6) return 499;
  if (code == kFailedPrecondition && version == server::Version::V3_4) return 412;
  const auto at = static_cast<std::size_t>(code);
  return at < kStatuses.size() ? kStatuses.at(at) : 500;
}

HttpResponse too_large() {
  return {.status = 413, .body = "Request Entity Too Large\n"};
}

}  // namespace

JsonConnection::~JsonConnection() {
  if (has_capacity_) --server_->json_calls[place_.member];
}

bool JsonConnection::has_capacity() {
  if (has_capacity_) return true;
  std::uint32_t& calls = server_->json_calls[place_.member];
  if (calls >= server_->options.max_concurrent_streams) return false;
  ++calls;
  has_capacity_ = true;
  return true;
}

bool JsonConnection::receive(std::string_view bytes, HostTime now) {
  last_received_ = now;
  if (phase_ == Phase::Answer || phase_ == Phase::Over) return true;
  incoming_ += bytes;
  if (phase_ == Phase::Head) read_head(now);
  if (phase_ != Phase::Body) return true;
  if (has_capacity()) {
    read_body();
  } else if (incoming_.size() > max_body_bytes()) {
    refuse(too_large());
  }
  return true;
}

bool JsonConnection::has_timed_out(HostTime now) {
  if (!last_received_) last_received_ = now;
  const bool is_waiting = phase_ == Phase::Body && (has_request_ || !has_capacity_);
  return phase_ != Phase::Answer && !is_waiting && now - *last_received_ > kRequestIdleTimeout;
}

void JsonConnection::read_head(HostTime now) {
  if (!reader_.read_head(incoming_)) {
    if (incoming_.size() > kLongestHead)
      refuse({.status = 431, .body = "Request Header Too Large\n"});
    return;
  }
  if (!reader_.header("transfer-encoding").empty() &&
      !reader_.has_header("transfer-encoding", "chunked"))
    return refuse({.status = 501, .body = "Unsupported transfer encoding"});
  if (!reader_.error().empty()) return refuse({.status = 400, .body = "400 Bad Request"});
  if (!reader_.header("expect").empty() && !reader_.has_header("expect", "100-continue"))
    return refuse({.status = 417, .body = ""});
  begin_call(reader_.head(), now);
}

void JsonConnection::begin_call(const HttpHead& head, HostTime now) {
  const std::string_view path = head.path;
  const HttpAccess& access = server_->options.http;
  const std::string_view host = head.header("host");
  const bool is_let_in = is_secure_ || access.lets_in(host);
  origin_ = is_let_in ? access.reader_for(head.header("origin")) : "";
  if (!is_let_in) return refuse(unknown_host_page(host));
  const auto method = find_json_method(path, server_->options.version);
  if (!access.has_gateway || !method)
    return refuse(no_call_page(access, path, server_->options.version));
  if (reader_.stated_length() > max_body_bytes()) return refuse(too_large());
  method_ = *method;
  call_.emplace(*server_, place_);
  call_->header(":method", "POST");
  call_->header(":path", method_.path);
  call_->header("content-type", "application/grpc");
  call_->header("authorization", head.header("authorization"));
  // As in grpc-gateway, a header Grpc-Metadata-NAME becomes the call's metadata NAME.
  for (const std::string_view name :
       {"token", "authorization", "hasleader", "client-api-version"}) {
    const std::string_view value = head.header(text("grpc-metadata-{}", name));
    if (!value.empty()) call_->header(name, value);
  }
  call_->header("grpc-timeout", head.header("grpc-timeout"));
  call_->begin(now);
  phase_ = Phase::Body;
  if (reader_.has_header("expect", "100-continue")) ready_ += "HTTP/1.1 100 Continue\r\n\r\n";
}

void JsonConnection::read_body() {
  const bool is_well_formed = reader_.read_body(incoming_, body_);
  // A chunk is used only once its end has been checked, so that a malformed one executes nothing.
  const std::size_t checked = body_.size() - reader_.open_chunk_bytes();
  values_.add(std::string_view(body_).substr(0, checked));
  body_.erase(0, checked);
  take_values();
  if (phase_ != Phase::Body) return;
  if (!is_well_formed) return reject(std::string(reader_.error()));
  if (incoming_.size() + body_.size() + values_.size() > max_body_bytes()) refuse(too_large());
}

// A method with a single request takes the first value and ignores the rest.
void JsonConnection::take_values() {
  while (method_.takes_stream ? call_->can_read() : !has_request_) {
    const auto value = values_.next();
    if (!value) return reject(value.error().detail);
    if (!*value) break;
    const auto request = request_from_json(method_, **value, server_->options.version);
    if (!request) return reject(request.error().detail);
    send_request(*request);
  }
  const bool is_waiting = method_.takes_stream && !call_->can_read();
  if (reader_.is_whole() && !is_waiting) end_of_body();
}

void JsonConnection::send_request(const Bytes& request) {
  has_request_ = true;
  call_->receive(framed(request));
}

// An empty body is an empty message.
void JsonConnection::end_of_body() {
  if (values_.has_begun_one() && (method_.takes_stream || !has_request_)) {
    return reject("unexpected EOF");
  }
  if (!has_request_ && !method_.takes_stream) send_request({});
  phase_ = Phase::Answer;
  call_->end_of_requests();
}

std::size_t JsonConnection::max_body_bytes() const {
  return kBodyFactor * server_->options.max_request_bytes;
}

void JsonConnection::refuse(HttpResponse response) {
  if (is_stream_of_requests()) return reject(response.body);
  response.origin = origin_;
  call_.reset();
  ready_ += http_response(response);
  phase_ = Phase::Over;
}

// Handles malformed input. After a stream's first request, it only ends the requests, and the responses continue.
void JsonConnection::reject(const std::string& what) {
  phase_ = Phase::Answer;
  if (is_stream_of_requests()) return call_->end_of_requests();
  // The gateway of 3.4 passes on the JSON decoder's error for a stream, and that error has no code.
  const bool has_no_code =
      method_.takes_stream && server_->options.version == server::Version::V3_4;
  end({has_no_code ? GrpcCode::Unknown : GrpcCode::InvalidArgument, what});
  call_.reset();
}

std::string_view JsonConnection::next_bytes() {
  if (phase_ == Phase::Body && !has_capacity_ && has_capacity()) read_body();
  if (ready_.empty() && call_) answer();
  going_ = std::exchange(ready_, {});
  return going_;
}

// Prepares only the next chunk of output. The rest stays with the call until the client has read it.
void JsonConnection::answer() {
  constexpr std::size_t kPiece = 16'384;
  std::array<std::uint8_t, kPiece> piece{};
  while (ready_.empty() && call_->has_bytes()) {
    const std::size_t size = call_->take(piece.data(), piece.size());
    frames_.append(reinterpret_cast<const char*>(piece.data()), size);
    take_messages();
    // After reading a response, the client may have sent more requests or ended its body.
    if (phase_ == Phase::Body) take_values();
    if (!call_) return;
    call_->read_more();
  }
  if (const GrpcStatus* ending = call_->ending(); ready_.empty() && ending != nullptr) {
    end(*ending);
    call_.reset();
  }
}

void JsonConnection::take_messages() {
  std::size_t at = 0;
  while (frames_.size() - at >= kGrpcHead) {
    const std::string_view rest = std::string_view(frames_).substr(at);
    const std::size_t size = size_in_head(rest);
    if (rest.size() < kGrpcHead + size) break;
    append_message(rest.substr(kGrpcHead, size));
    at += kGrpcHead + size;
  }
  frames_.erase(0, at);
}

void JsonConnection::append_message(BytesView message) {
  std::string json = answer_as_json(method_, message);
  if (!method_.gives_stream) {
    result_ = std::move(json);
    return;
  }
  if (!has_begun_) begin_stream(200);
  ready_ += http_chunk(text("{{\"result\":{}}}\n", json));
}

void JsonConnection::begin_stream(int status) {
  has_begun_ = true;
  ready_ += http_head(status, kJson, "Transfer-Encoding: chunked\r\n", origin_);
}

// from: grpc-gateway runtime/errors.go (errorBody; its fields moved after 3.4), handler.go (StreamError); since 3.6
//       both are google.rpc.Status
std::string JsonConnection::error_json(const GrpcStatus& status) const {
  nlohmann::ordered_json out;
  if (server_->options.version >= server::Version::V3_6) {
    out["code"] = status.code;
    out["message"] = status.message;
  } else if (method_.gives_stream && has_request_) {
    const int http_status = http_status_of(status.code, server_->options.version);
    out["grpc_code"] = status.code;
    out["http_code"] = http_status;
    out["message"] = status.message;
    out["http_status"] = reason_of(http_status);
  } else {
    out["error"] = status.message;
    if (server_->options.version == server::Version::V3_4) out["message"] = status.message;
    out["code"] = status.code;
    out["message"] = status.message;
  }
  return out.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

void JsonConnection::end(const GrpcStatus& status) {
  phase_ = Phase::Over;
  if (!method_.gives_stream || (!has_begun_ && !has_request_)) {
    HttpResponse response{.status = http_status_of(status.code, server_->options.version),
                          .type = std::string(kJson),
                          .body = result_,
                          .origin = origin_};
    if (status.code != 0) response.body = error_json(status);
    ready_ += http_response(response);
    return;
  }
  if (!has_begun_) begin_stream(http_status_of(status.code, server_->options.version));
  const bool ends_lines = server_->options.version >= server::Version::V3_6;
  if (status.code != 0) {
    ready_ += http_chunk(text("{{\"error\":{}}}{}", error_json(status), ends_lines ? "\n" : ""));
  }
  ready_ += http_chunk("");
}

}  // namespace orrery::net
