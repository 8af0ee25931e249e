// Tests that reworded panics keep the digests of server models 1 to 4, and that later digests cover no prose. Each
// error is produced by the real code, so rewording one without updating its row in panic_text.cc fails here.
#include "compat/legacy/panic_text.h"

#include <array>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "backend/page.h"
#include "datadir/entry_payload.h"
#include "datadir/v2_store.h"
#include "mvcc/revision.h"
#include "server/membership/membership.h"
#include "sim/external_node_interface.h"
#include "sim/world.h"

namespace orrery::sim {
namespace {

void expect_original_wording(const std::string& current, const std::string& original) {
  EXPECT_NE(current, original);
  EXPECT_EQ(server::original_panic_text(current), original);
  EXPECT_EQ(digest_of(server::PanicText{current, true}), digest_of(original)) << current;
}

std::string meta_page_error(std::size_t damaged_byte) {
  Bytes page = backend::encode_meta_page(backend::Meta{});
  page[backend::kPageHeaderSize + damaged_byte] = 9;
  return backend::decode_meta_page(page, backend::PageId(1)).error().detail;
}

TEST(PanicText, ARewordedExternalNodePanicHashesAsItsOriginalWording) {
  constexpr auto kReplies = std::to_array<std::pair<const char*, const char*>>({
      {R"([7])", R"(7 is no effect; one is an object: {"note": "hello"})"},
      {R"([{"sned": 1}])", "there is no effect `sned`; did you mean `send`?"},
      {R"([{"save": {}, "quickly": 1}])", "`save` has no field `quickly`; there are `save`"},
      {R"([{"note": 1}])", "`note` is 1; it's words"},
      {R"([{"apply": -1}])", "`apply` is -1; it's a whole number from 0 on"},
      {R"([{"apply": 0}])", "`apply` is 0; the log's first entry is 1"},
      {R"([{"apply": 1}, {"apply": 3}])", "it applies entry 3, and the last one was 1: next is 2"},
      {R"([{"send": 1}])", "`send` has no `to`: who gets the message?"},
      {R"([{"send": 1, "to": "n9"}])", R"(`to` is "n9"; the members are "n1" to "n3")"},
      {R"([{"save": 1}])", R"(`save` is 1; it's an object: {"term": 3})"},
      {R"([{"set": "a"}])", "`set` has no `ms`: when is the timer's time over?"},
      {R"([{"set": "a", "ms": -1}])", "`ms` is -1; it's 50, [150, 300] or null"},
      {R"([{"set": "a", "ms": [2, 1]}])",
       "`ms` is [2,1]; a range is [150, 300], the shortest time first"},
      {R"([{"show": 1}])", R"(`show` is 1; it's an object: {"role": "leader"})"},
      {R"([{"show": {"log": 1}}])", "`log` is 1; it's a list of [TERM, VALUE]"},
      {R"([{"show": {"log": [1]}}])", "`log` has 1; an entry is [TERM, VALUE]"},
      {R"([{"answer": "7"}])", R"(no client has asked "7"; it's the `id` of an `ask`)"},
      {R"([{"protocol": 2}])", "it speaks protocol 2; this Orrery speaks 1"},
  });
  const auto panic_after = [](const char* reply) {
    WorldConfig config;
    config.members = 3;
    config.program = "node";
    World world(config);
    EXPECT_TRUE(world.perform(Reply{.member = 1, .said = reply}));
    return world.member(1).panic_text();
  };
  for (const auto& [reply, original] : kReplies) {
    expect_original_wording(panic_after(reply), std::string("n1, event 1: ") + original);
  }
  expect_original_wording(
      panic_after("hi"),
      R"(n1 answered event 1 with "hi". Is there a print? Standard error is the place for it)");
  expect_original_wording(panic_after(R"([{"show": {"log": [], "from": 5}}])"),
                          "n1 shows a log from 5 on, and what it showed before ends at 0");
}

TEST(PanicText, ARewordedCorruptDiskPanicHashesAsItsOriginalWording) {
  expect_original_wording(
      meta_page_error(0),
      "meta page 1: magic is 0xed0cda09, 0xed0cdaed expected: not a bbolt file");
  expect_original_wording(
      meta_page_error(4) + "; " + meta_page_error(4),
      "meta page 1: version is 9, 2 expected; meta page 1: version is 9, 2 expected");
  expect_original_wording(backend::decode_meta_page("abc", backend::PageId(0)).error().detail,
                          "meta page 0: only 3 bytes of it are there");
  expect_original_wording(mvcc::decode_bucket_key("ab").error().detail,
                          "not a revision row key: 6162");
  expect_original_wording(server::parse_change_context("1").error().detail,
                          "the change's context is no JSON object");
  expect_original_wording(server::parse_change_context("{}").error().detail,
                          "the change's context names no id");
  expect_original_wording(datadir::decode_attributes("1").error().detail,
                          "a member's attributes are not a JSON object");
  expect_original_wording("entry 5: " + datadir::decode_payload("\xff").error().detail,
                          "entry 5: 1 bytes are no InternalRaftRequest");
}

TEST(PanicText, APanicMessageThatWasNeverRewordedIsHashedUnchanged) {
  for (const std::string message :
       {"", "range failed to find revision pair: 4.2", "the bytes `{}`"}) {
    EXPECT_EQ(digest_of(server::PanicText{message, true}), digest_of(message));
  }
}

Digest digest_after_panic(std::uint32_t model, const std::string& text) {
  WorldConfig config;
  config.program = "node";
  config.settings.set_model(model);
  World world(config);
  EXPECT_TRUE(world.perform(Reply{.member = 1, .trouble = text}));
  EXPECT_EQ(world.member(1).panic_text(), text);
  return world.digest();
}

TEST(ProseInDigests, ARewordedPanicChangesAModel4DigestUnlessTranslatedAndNeverAModel5Digest) {
  const std::string original = "n1 ended in event 1";
  const std::string translated = "n1's program exited while handling event 1";
  const std::string untranslated = "n1 quit during event 1";
  EXPECT_EQ(digest_after_panic(4, translated), digest_after_panic(4, original));
  EXPECT_NE(digest_after_panic(4, untranslated), digest_after_panic(4, original));
  EXPECT_EQ(digest_after_panic(5, translated), digest_after_panic(5, original));
  EXPECT_EQ(digest_after_panic(5, untranslated), digest_after_panic(5, original));
}

Digest digest_of_sent(std::uint32_t model, const Error& error) {
  server::Settings settings;
  settings.set_model(model);
  server::Effects effects(Nanos(0), 0, settings, nullptr);
  effects.send({server::member_address(1), server::client_address(1), server::Channel::Calls,
                server::CallAnswer{.call = 1, .error = error, .response = {}}});
  return digest_of(effects.outbox());
}

TEST(ProseInDigests, AModel5DigestCoversAnErrorsCodeButNotItsText) {
  const Error error{Errc::Io, "the disk is full"};
  const Error reworded{Errc::Io, "there is no space on the disk"};
  EXPECT_NE(digest_of_sent(4, reworded), digest_of_sent(4, error));
  EXPECT_EQ(digest_of_sent(5, reworded), digest_of_sent(5, error));
  EXPECT_NE(digest_of_sent(5, {Errc::Corrupt, error.detail}), digest_of_sent(5, error));
}

TEST(ProseInDigests, AnInternalErrorHashesAsAnInvalidArgumentInModel4) {
  EXPECT_EQ(digest_of_sent(4, {Errc::Internal, "a"}),
            digest_of_sent(4, {Errc::InvalidArgument, "a"}));
}

}  // namespace
}  // namespace orrery::sim
