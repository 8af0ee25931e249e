#include "serve/transport/websocket_stream.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/core/bind_handler.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/rfc7230.hpp>
#include <boost/beast/websocket/stream.hpp>
#include <functional>
#include <mutex>
#include <utility>

namespace orrery::net {
namespace beast_io {

namespace asio = boost::asio;
namespace beast = boost::beast;

// Runs Beast's handlers, within the call that causes them. All streams share it, because it takes three descriptors.
struct HandlerQueue {
  std::mutex mutex;
  asio::io_context context;
};

inline HandlerQueue& websocket_handlers() {
  static HandlerQueue queue;
  return queue;
}

// What Beast takes for its socket.
struct MemorySocket {
  using executor_type = asio::io_context::executor_type;

  static executor_type get_executor() { return websocket_handlers().context.get_executor(); }

  template <class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler handler) {
    finish_read = [this, buffers, held = std::make_shared<Handler>(std::move(handler))] {
      const std::size_t size = asio::buffer_copy(buffers, asio::buffer(input.data(), input.size()));
      input.remove_prefix(size);
      (*held)(beast::error_code(), size);
    };
  }

  template <class Buffers>
  std::size_t write_some(const Buffers& buffers) {
    const std::size_t begin = output.size();
    output.resize(begin + asio::buffer_size(buffers));
    return asio::buffer_copy(asio::buffer(output) + begin, buffers);
  }

  template <class Buffers>
  std::size_t write_some(const Buffers& buffers, beast::error_code& error) {
    error = {};
    return write_some(buffers);
  }

  template <class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler handler) {
    asio::post(get_executor(), beast::bind_front_handler(std::move(handler), beast::error_code(),
                                                         write_some(buffers)));
  }

  // Beast requires these of any stream that it writes to synchronously, and never calls them here.
  template <class Buffers>
  std::size_t read_some(const Buffers& buffers);
  template <class Buffers>
  std::size_t read_some(const Buffers& buffers, beast::error_code& error);

  std::string_view input;             // what is left of the bytes of the current receive()
  std::function<void()> finish_read;  // set while Beast waits for input
  std::string output;
};

// The connection's owner closes the real socket.
inline void beast_close_socket(MemorySocket& /*socket*/) {}

template <class Handler>
void async_teardown(beast::role_type /*role*/, MemorySocket& /*socket*/, Handler&& handler) {
  asio::post(MemorySocket::get_executor(),
             beast::bind_front_handler(std::forward<Handler>(handler), beast::error_code()));
}

inline beast::string_view for_beast(std::string_view text) {
  return {text.data(), text.size()};
}

}  // namespace beast_io

using namespace beast_io;

bool asks_for_websocket(const HttpHead& request) {
  using Tokens = beast::http::token_list;
  return Tokens(for_beast(request.header("upgrade"))).exists("websocket") &&
         Tokens(for_beast(request.header("connection"))).exists("upgrade");
}

// Its callers hold the queue's mutex.
class WebSocketStream::Session {
 public:
  Session(const HttpHead& head, std::string_view subprotocol, std::size_t max_message_bytes) {
    beast::http::request<beast::http::empty_body> request(beast::http::verb::get, "/", 11);
    for (const std::string_view name :
         {"host", "upgrade", "connection", "sec-websocket-key", "sec-websocket-version"}) {
      constexpr std::size_t kLongestField = 1'024;  // Beast throws at one of 64 KiB
      if (const std::string_view value = head.header(name); !value.empty())
        request.set(for_beast(name), for_beast(value.substr(0, kLongestField)));
    }
    stream_.set_option(beast::websocket::stream_base::decorator(
        [name = std::string(subprotocol)](beast::websocket::response_type& response) {
          if (!name.empty()) response.set(beast::http::field::sec_websocket_protocol, name);
        }));
    stream_.read_message_max(max_message_bytes);
    stream_.auto_fragment(false);
    beast::error_code error;
    stream_.accept(request, error);
    is_open_ = !error;
  }

  std::vector<std::string> receive(std::string_view bytes) {
    MemorySocket& socket = stream_.next_layer();
    asio::io_context& context = websocket_handlers().context;
    socket.input = bytes;
    while (is_open_) {
      if (!std::exchange(is_reading_, true)) read_message();
      context.restart();
      context.poll();
      if (!is_reading_) continue;
      if (socket.input.empty() || !socket.finish_read) break;
      std::exchange(socket.finish_read, {})();
    }
    socket.input = {};
    return std::exchange(messages_, {});
  }

  void send_text(std::string_view message) {
    beast::error_code error;
    if (is_open_) stream_.write(asio::buffer(message.data(), message.size()), error);
    is_open_ = is_open_ && !error;
  }

  std::string take_output() { return std::exchange(stream_.next_layer().output, {}); }
  bool is_open() const { return is_open_; }

 private:
  void read_message() {
    stream_.async_read(message_, [this](const beast::error_code& error, std::size_t size) {
      is_reading_ = false;
      is_open_ = !error;
      if (is_open_) messages_.emplace_back(static_cast<const char*>(message_.data().data()), size);
      message_.clear();
    });
  }

  beast::flat_buffer message_;
  beast::websocket::stream<MemorySocket, /*deflateSupported=*/false> stream_;
  std::vector<std::string> messages_;
  bool is_open_ = false;
  bool is_reading_ = false;
};

WebSocketStream::WebSocketStream(const HttpHead& request, std::string_view subprotocol,
                                 std::size_t max_message_bytes) {
  try {
    const std::scoped_lock lock(websocket_handlers().mutex);
    session_ = std::make_unique<Session>(request, subprotocol, max_message_bytes);
  } catch (const boost::system::system_error&) {
    session_ = nullptr;  // the process has no descriptors left for the queue
  }
}

WebSocketStream::~WebSocketStream() {
  if (session_ == nullptr) return;
  const std::scoped_lock lock(websocket_handlers().mutex);
  session_.reset();
}

std::vector<std::string> WebSocketStream::receive(std::string_view bytes) {
  if (session_ == nullptr) return {};
  const std::scoped_lock lock(websocket_handlers().mutex);
  return session_->receive(bytes);
}

void WebSocketStream::send_text(std::string_view message) {
  if (session_ == nullptr) return;
  const std::scoped_lock lock(websocket_handlers().mutex);
  session_->send_text(message);
}

std::string WebSocketStream::take_output() {
  return session_ == nullptr ? "" : session_->take_output();
}

bool WebSocketStream::is_open() const {
  return session_ != nullptr && session_->is_open();
}

}  // namespace orrery::net
