// Tests that peer streams are encoded and decoded as in etcd.
#include "serve/peer/message_stream.h"

#include <gtest/gtest.h>

#include "base/big_endian.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "serve/peer/peer_calls.h"
#include "serve/peer/peer_identity.h"
#include "serve/transport/http_reader.h"
#include "serve/transport/http_text.h"

namespace orrery::net {
namespace {

raftpb::Message append(std::uint64_t term, std::uint64_t index,
                       const std::vector<std::string>& data) {
  raftpb::Message out;
  out.type = raftpb::MessageType::App;
  out.from = NodeId(1);
  out.to = NodeId(2);
  out.term = Term(term);
  out.log_term = Term(term);
  out.index = Index(index);
  out.commit = Index(index);
  for (const std::string& one : data) {
    out.entries.push_back({.type = raftpb::EntryType::Normal,
                           .term = Term(term),
                           .index = Index(index + out.entries.size() + 1),
                           .data = Blob(one)});
  }
  return out;
}

std::vector<raftpb::Message> read_all(StreamReader& reader) {
  std::vector<raftpb::Message> out;
  for (;;) {
    auto message = reader.next();
    EXPECT_TRUE(message) << message.error().detail;
    if (!message || !*message) return out;
    out.push_back(std::move(**message));
  }
}

TEST(MessageStream, ConsecutiveAppendsUseTheCompactEncoding) {
  StreamWriter writer(StreamKind::Appends);
  const std::vector<raftpb::Message> sent{append(3, 7, {"a", "b"}), append(3, 9, {"c"}),
                                          append(3, 10, {}), append(4, 10, {"d"})};
  std::vector<Bytes> pieces;
  for (const raftpb::Message& one : sent) writer.write(pieces.emplace_back(), one);

  // from: etcd rafthttp msgappv2_codec.go: a whole message first, then entries alone, until the term changes
  EXPECT_EQ(pieces[0].front(), 2);
  EXPECT_EQ(pieces[1].substr(0, 9), Bytes("\x01") + big_endian(1));
  EXPECT_EQ(pieces[2], Bytes("\x01") + big_endian(0) + big_endian(10));
  EXPECT_EQ(pieces[3].front(), 2);
  StreamReader reader(StreamKind::Appends, NodeId(2), NodeId(1));
  for (const Bytes& piece : pieces) reader.feed(piece);
  EXPECT_EQ(read_all(reader), sent);
}

TEST(MessageStream, ParsesByteByByteAndSkipsLinkHeartbeats) {
  for (const StreamKind kind : {StreamKind::Appends, StreamKind::Others}) {
    StreamWriter writer(kind);
    Bytes bytes;
    const std::vector<raftpb::Message> sent{append(1, 1, {"x"}), append(1, 2, {"y", "z"})};
    writer.write_sign(bytes);
    writer.write(bytes, sent[0]);
    writer.write_sign(bytes);
    writer.write(bytes, sent[1]);
    StreamReader reader(kind, NodeId(2), NodeId(1));
    std::vector<raftpb::Message> received;
    for (const char byte : bytes) {
      reader.feed({&byte, 1});
      for (raftpb::Message& one : read_all(reader)) received.push_back(std::move(one));
    }
    EXPECT_EQ(received, sent);
  }
}

TEST(MessageStream, InvalidBytesEndTheStream) {
  StreamReader strange(StreamKind::Appends, NodeId(2), NodeId(1));
  strange.feed("\x09 what?");
  EXPECT_EQ(strange.next().error().detail, "failed to parse type 9 in msgappv2 stream");
  StreamReader endless(StreamKind::Others, NodeId(2), NodeId(1));
  endless.feed(big_endian(std::uint64_t{1} << 60U));
  EXPECT_FALSE(endless.next());
  StreamReader torn(StreamKind::Others, NodeId(2), NodeId(1));
  torn.feed(big_endian(3) + "\xff\xff\xff");
  EXPECT_FALSE(torn.next());
}

HttpReader reader_after(std::string head) {
  HttpReader out(head.starts_with("HTTP") ? HttpReader::Kind::Response : HttpReader::Kind::Request);
  EXPECT_TRUE(out.read_head(head));
  return out;
}

constexpr const char* kChunkedHead = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

TEST(HttpReader, ReadsConsecutiveRequestsByTheirLength) {
  std::string input = "POST / HTTP/1.1\r\nContent-Length: 5\r\n\r\nhelloGET /next HTTP/1.1\r\n";
  std::string body;
  HttpReader reader;
  ASSERT_TRUE(reader.read_head(input) && reader.read_body(input, body));
  EXPECT_TRUE(reader.is_whole());
  EXPECT_EQ(body, "hello");

  reader.expect_next();
  EXPECT_FALSE(reader.read_head(input));
  EXPECT_EQ(reader.header("content-length"), "5");
  input += "\r\n";
  ASSERT_TRUE(reader.read_head(input));
  EXPECT_EQ(reader.head().text, "GET /next HTTP/1.1\r\n\r\n");
  EXPECT_TRUE(reader.is_whole());
}

TEST(HttpReader, ReadsChunksAndTrailersByteByByte) {
  HttpReader reader = reader_after(kChunkedHead);
  std::string input;
  std::string body;
  for (const char byte : std::string("3\r\nabc\r\nb;x=y\r\n0123456789a\r\n0\r\nVia: x\r\n\r\n")) {
    EXPECT_FALSE(reader.is_whole());
    input += byte;
    EXPECT_TRUE(reader.read_body(input, body));
  }
  EXPECT_TRUE(reader.is_whole());
  input += "next";
  EXPECT_TRUE(reader.read_body(input, body));
  EXPECT_EQ(body + "|" + input, "abc0123456789a|next");
}

// A watch sends its next request, if any, much later.
TEST(HttpReader, AChunkIsCompleteBeforeTheNextOneBegins) {
  HttpReader reader = reader_after(kChunkedHead);
  std::string input = "3\r\nabc\r";
  std::string body;
  ASSERT_TRUE(reader.read_body(input, body));
  EXPECT_EQ(reader.open_chunk_bytes(), 3U);
  input += "\n";
  ASSERT_TRUE(reader.read_body(input, body));
  EXPECT_EQ(reader.open_chunk_bytes(), 0U);
  input += "0\r\nAuthorization: late\r\n\r\n";
  ASSERT_TRUE(reader.read_body(input, body));
  EXPECT_TRUE(reader.is_whole());
  EXPECT_EQ(reader.header("authorization"), "");
}

TEST(HttpReader, MalformedInputGivesTheSameErrorsAsGo) {
  const auto error_in = [](std::string input) {
    HttpReader reader = reader_after(kChunkedHead);
    std::string body;
    EXPECT_FALSE(reader.read_body(input, body));
    return text("{}, {} open", reader.error(), reader.open_chunk_bytes());
  };
  EXPECT_EQ(error_in("what?\r\n"), "invalid byte in chunk length, 0 open");
  EXPECT_EQ(error_in("1\r\na\r\n2\r\nbcd\r\n"), "malformed chunked encoding, 2 open");
  EXPECT_EQ(error_in(std::string(5'000, '0')), "header line too long, 0 open");
  EXPECT_EQ(reader_after("PUT / HTTP/1.1\r\nContent-Length: 1x\r\n\r\n").error(),
            "bad Content-Length");
}

TEST(HttpReader, AResponseWithoutALengthEndsWithItsConnection) {
  EXPECT_TRUE(reader_after("HTTP/1.1 200 OK\r\n\r\n").ends_with_connection());
}

TEST(PeerIdentity, AdmitsOnlyMembersOfTheClusterWithACompatibleVersion) {
  const PeerIdentity self{.id = NodeId(0xabc), .cluster = 0x12, .release = "3.5.21", .urls = {"u"}};
  const auto why = [&](const std::string& headers) {
    return why_refused(self, reader_after("GET / HTTP/1.1\r\n" + headers + "\r\n").head());
  };
  EXPECT_EQ(why(identity_lines(self)), "");
  const auto with = [&](const PeerIdentity& other) { return why(identity_lines(other)); };
  EXPECT_EQ(with({.id = NodeId(1), .cluster = 0x13, .release = "3.6.4", .urls = {}}),
            "cluster ID mismatch");
  EXPECT_EQ(with({.id = NodeId(1), .cluster = 0x12, .release = "2.3.8", .urls = {}}),
            "incompatible version");
  EXPECT_EQ(why("X-Server-Version: 3.6.0\r\n"
                "X-Min-Cluster-Version: 3.6.0\r\nX-Etcd-Cluster-ID: 12\r\n"),
            "incompatible version");
  EXPECT_EQ(why(""), "incompatible version");
}

TEST(PeerCalls, RoundTripThroughHttp) {
  const std::vector<rpc::Request> requests{
      rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{LeaseId(7)}),
      rpc::LeaseRequest(rpc::LeaseTimeToLiveRequest{LeaseId(7), true}),
      rpc::ClusterRequest(rpc::MemberPromoteRequest{NodeId(9)}),
      rpc::MaintenanceRequest(rpc::HashKVRequest{12})};
  for (const rpc::Request& request : requests) {
    const auto requested = as_http(request);
    ASSERT_TRUE(requested);
    EXPECT_EQ(request_in(*requested), request) << requested->path;
  }
  const auto time = as_http(requests[1]);
  server::CallAnswer answer;
  answer.response =
      rpc::LeaseResponse(rpc::LeaseTimeToLiveResponse{{}, LeaseId(7), 5, 10, {Blob("k")}});
  EXPECT_EQ(answer_in(requests[1], as_http(*time, answer)).response, answer.response);
  const server::CallAnswer version =
      answer_in(rpc::MaintenanceRequest(rpc::StatusRequest{}),
                {.status = 200, .body = R"({"etcdserver":"3.4.23","etcdcluster":"3.4.0"})"});
  EXPECT_EQ(get<rpc::StatusResponse>(get<rpc::MaintenanceResponse>(version.response)).version,
            "3.4.23");
  EXPECT_EQ(answer_in(requests[0], {.status = 0}).error->code, Errc::NotLeader);
  EXPECT_EQ(answer_in(requests[2], {.status = 404}).error->code, Errc::MemberNotFound);
}

}  // namespace
}  // namespace orrery::net
