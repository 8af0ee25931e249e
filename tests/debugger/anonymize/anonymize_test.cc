// Tests that an anonymized run behaves as before, and that no private data is left in the page in any encoding.
#include <algorithm>
#include <filesystem>
#include <string>
#include <unistd.h>
#include <vector>

#include <gtest/gtest.h>

#include "anonymize/anonymize_run.h"
#include "anonymize/leak_check.h"
#include "anonymize/pseudonyms.h"
#include "base/text.h"
#include "narration/branch_summary.h"
#include "script/runs/run_file.h"
#include "session/shared_page.h"
#include "tests/tools/course/played.h"

namespace orrery::anonymize {
namespace {

std::string prefix_after(std::string text) {
  ++text.back();
  return text;
}

TEST(Pseudonyms, KeepLengthOrderPrefixesAndSlashes) {
  const std::vector<std::string> keys{"",       "/pods/",   "/pods/a",  "/pods/ab", "/pods/b",
                                      "/pods0", "/secrets", "\x01\xfe", "kite",     "kites"};
  Pseudonyms pseudonyms;
  for (const std::string& key : keys) pseudonyms(Datum::Key, key);
  pseudonyms.settle();
  for (const std::string& a : keys) {
    const std::string now = pseudonyms(Datum::Key, a);
    EXPECT_EQ(now.size(), a.size());
    EXPECT_EQ(std::ranges::count(now, '/'), std::ranges::count(a, '/')) << a;
    EXPECT_EQ(now == a, a.empty()) << a;
    for (const std::string& b : keys) {
      EXPECT_EQ(now < pseudonyms(Datum::Key, b), a < b) << a << " " << b;
      EXPECT_EQ(pseudonyms(Datum::Key, b).starts_with(now), b.starts_with(a)) << a << " " << b;
    }
  }
  EXPECT_EQ(pseudonyms(Datum::Key, "/pods0"), prefix_after(pseudonyms(Datum::Key, "/pods/")));
}

TEST(Pseudonyms, RootKeepsItsNameAndOrder) {
  Pseudonyms pseudonyms;
  const std::vector<std::string> names{"alice", "robert", "root", "rootless", "zoe"};
  for (const std::string& name : names) pseudonyms(Datum::Name, name);
  pseudonyms.settle();
  EXPECT_EQ(pseudonyms(Datum::Name, "root"), "root");
  for (std::size_t i = 1; i < names.size(); ++i) {
    EXPECT_LT(pseudonyms(Datum::Name, names[i - 1]), pseudonyms(Datum::Name, names[i]));
  }
  EXPECT_FALSE(pseudonyms(Datum::Name, "rootless").starts_with("root"));
}

// Whatever a page could say a text in: itself, as JSON or Go escapes it, hexadecimal, base64 at each of three places.
std::vector<std::string> forms_of(const std::string& secret) {
  std::vector<std::string> out{secret, hex(secret)};
  for (std::size_t before = 0; before < 3; ++before) {
    const std::string whole = base64(std::string(before, 'x') + secret);
    // The first and the last letters depend on what stands around.
    const std::size_t begin = before == 0 ? 0 : 4;
    const std::size_t end = (before + secret.size()) * 8 / 6;
    out.push_back(whole.substr(begin, end - begin));
  }
  return out;
}

// Archives leave out zeros and are one long base64: their bytes are looked at as they are, too.
std::string opened(const std::string& page) {
  std::string out = page;
  for (std::size_t at = page.find("  install "); at != page.npos;
       at = page.find("  install ", at + 1)) {
    const std::size_t begin = page.find(' ', at + 10) + 1;
    out += from_base64(page.substr(begin, page.find(' ', begin) - begin)).value_or("!");
  }
  return out;
}

bool is_in(const std::string& page, const std::string& secret) {
  const std::string all = opened(page);
  return std::ranges::any_of(forms_of(secret),
                             [&](const std::string& form) { return all.find(form) != all.npos; });
}

void expect_nothing_of(const std::vector<std::string>& secrets, const std::string& page) {
  const std::string all = opened(page);
  for (const std::string& secret : secrets) {
    for (const std::string& form : forms_of(secret)) {
      EXPECT_EQ(all.find(form), all.npos) << secret << " as " << form;
    }
  }
}

void expect_same_story(const sim::Timeline& a, const sim::Timeline& b) {
  ASSERT_EQ(a.position(), b.position());
  const auto narrated_steps = narration::last_narrated_steps(a, 2000);
  const auto now = narration::last_narrated_steps(b, 2000);
  ASSERT_EQ(narrated_steps.size(), now.size());
  for (std::size_t i = 0; i < narrated_steps.size(); ++i) {
    EXPECT_EQ(narrated_steps[i].position, now[i].position);
    EXPECT_EQ(narrated_steps[i].when, now[i].when);
    EXPECT_EQ(narrated_steps[i].telling.sentence.text.size(), now[i].telling.sentence.text.size())
        << narrated_steps[i].telling.sentence.text << "\n"
        << now[i].telling.sentence.text;
  }
}

const std::vector<std::string> kSecrets{"/private/wages/anna", "/private/wages/bert",
                                        "fortythousand",       "thirtythousand",
                                        "accountant",          "payroll",
                                        "bigsecretpassword",   "janitor"};

sim::Timeline with_data() {
  return course::played({"cluster 3", "settle", "put /private/wages/anna fortythousand",
                         "put /private/wages/bert thirtythousand", "user add janitor --no-password",
                         "user add root:bigsecretpassword", "user grant-role root root",
                         "user add accountant:bigsecretpassword", "role add payroll",
                         "role grant-permission payroll readwrite /private/wages/ --prefix",
                         "user grant-role accountant payroll", "del /private/wages/bert",
                         "run 500ms", "settle"});
}

void expect_anonymized(const sim::Timeline& timeline) {
  Pseudonyms pseudonyms;
  const auto other = anonymized(timeline, pseudonyms);
  ASSERT_TRUE(other) << other.error().detail;
  expect_same_story(timeline, *other);
  const std::string page = course::shared_page(
      course::SharedRun::of(timeline, {.data = course::SharedData::None}).value());
  EXPECT_TRUE(is_in(course::shared_page("a run", timeline), kSecrets[0]))
      << "the search finds what is there";
  expect_nothing_of(kSecrets, page);
  const auto clean = check_no_leak(script::record(*other), "a run", pseudonyms);
  EXPECT_TRUE(clean) << clean.error().detail;
  EXPECT_FALSE(check_no_leak(script::record(timeline), "a run", pseudonyms));
  const auto run = script::read_run("page.html", page);
  ASSERT_TRUE(run) << run.error().detail;
  const auto again = script::replay("page.html", *run);
  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world().digest(), other->world().digest());
}

TEST(Anonymizer, ReplacesTypedKeysAndValues) {
  expect_anonymized(with_data());
}

TEST(Anonymizer, ReplacesDataInCommentsAndConditions) {
  expect_anonymized(course::played(
      {"cluster 3", "settle", "watch /private/wages/ --prefix &",
       "put /private/wages/anna fortythousand",
       ("txn if value(\"/private/wages/anna\") = \"fortythousand\" then put "
        "/private/wages/bert thirtythousand"),
       "say fortythousand for /private/wages/anna",
       "until value(n1, \"/private/wages/anna\") != \"\"", "lock /private/wages/anna --name a &",
       "elect /private/wages/bert thirtythousand &", "run 1s",
       "get /private/wages/ /private/wages0"}));
}

TEST(Anonymizer, ReplacesEscapedStringsAndOnesThatWereNeverStored) {
  expect_anonymized(course::played(
      {"cluster 3", "settle", R"(put /private/wages/anna '{"pay":"fortythousand"}' &)",
       R"(until leader.value("/private/wages/anna") == '{"pay":"fortythousand"}' within 5s)",
       R"(put /private/wages/bert "pay\nthirtythousand\xff" &)",
       (R"(until leader.value("/private/wages/bert") == "pay\nthirtythousand\xff" )"
        R"(or leader.value("payroll") == "janitor" within 5s)")}));
}

TEST(Anonymizer, RefusesTheDataOfAnExternalNode) {
  const std::string cluster =
      R"(cluster 1 --program "/bin/sh -c 'while read -r a; do echo []; done'")";
  Pseudonyms pseudonyms(Pseudonyms::Scope::Everything);
  EXPECT_TRUE(anonymized(course::played({cluster}), pseudonyms, {}));
  const course::Sharing how{.data = course::SharedData::None};
  const auto refused =
      course::SharedRun::of(course::played({cluster, "put a fortythousand &", "run 100ms"}), how);
  ASSERT_FALSE(refused);
  EXPECT_NE(refused.error().detail.find("cluster --program"), std::string::npos);
}

// Whether the check finds the value in a run that consists of this remark.
bool is_found_in(const std::string& value, const std::string& remark) {
  Pseudonyms pseudonyms;
  pseudonyms(Datum::Value, value);
  pseudonyms.settle();
  sim::Timeline timeline = course::played({"cluster 1", "step"});
  timeline.begin_command("# " + remark);
  EXPECT_TRUE(timeline.perform(*timeline.world().next()));
  return !check_no_leak(script::record(timeline), "a run", pseudonyms);
}

TEST(LeakCheck, DetectsALeakedValueInPlainQuotedHexOrBase64Form) {
  const std::string value = "{\"pin\":\"<4711>\"}\xff";
  for (const std::string& form :
       {quoted(value), quoted(quoted(value)), hex(value), base64("x" + value)}) {
    EXPECT_TRUE(is_found_in(value, form)) << form;
  }
  EXPECT_TRUE(is_found_in("s3cr3t", "it was s3cr3t."));
  EXPECT_FALSE(is_found_in(value, "nothing"));
}

TEST(LeakCheck, DoesNotReportOrrerysOwnVocabularyAsLeakedData) {
  for (const char* value : {"leader", "step", "color", "1000", "follower", "heartbeat"}) {
    EXPECT_FALSE(is_found_in(value, "until leader != none within 1000 ms")) << value;
  }
}

TEST(Anonymizer, ReplacesTheDataOfAnOpenedDirectory) {
  const std::filesystem::path folder =
      std::filesystem::temp_directory_path() / text("orrery-disguise-{}", ::getpid());
  const std::string disk = (folder / "one").string();
  course::played(
      {"cluster 1", "settle", "put /private/wages/anna fortythousand",
       "put /private/wages/bert thirtythousand", "user add root:bigsecretpassword",
       "user grant-role root root", "user add accountant:bigsecretpassword", "role add payroll",
       "role grant-permission payroll readwrite /private/wages/ --prefix",
       "user grant-role accountant payroll", "auth enable", "run 500ms", "eject n1 " + disk});
  const sim::Timeline opened_one = course::played(
      {"open " + disk, "settle", "get /private/wages/ --prefix --user=accountant:bigsecretpassword",
       "put /private/wages/bert thirtythousand --user=accountant:bigsecretpassword",
       "get other --user=accountant:bigsecretpassword", "run 1s"});
  std::filesystem::remove_all(folder);
  EXPECT_NE(course::data_within(opened_one)
                .find("2 keys with their values, \"/private/wages/anna\" among them, and 2 users"),
            std::string::npos)
      << course::data_within(opened_one);
  expect_anonymized(opened_one);
}

// A program that talked to the cluster: its requests are bytes.
TEST(Anonymizer, ReplacesTheDataOfRecordedExternalClients) {
  sim::Timeline timeline = course::played({"cluster 3", "settle"});
  std::uint64_t call_id = 0;
  const auto ask = [&](rpc::Request request) {
    const client::ExternalClientRequest requested{
        .ticket = ++call_id, .via = 1, .request = std::move(request), .token = {}};
    ASSERT_TRUE(timeline.perform(
        sim::Submit{.client = 1, .command = client::ExternalClientCommand(requested)}));
    for (int i = 0; i < 60; ++i) {
      const auto next = timeline.world().next();
      ASSERT_TRUE(next && timeline.perform(*next));
    }
  };
  ask(rpc::PutRequest{
      .key = Blob("/private/wages/anna"), .value = Blob("fortythousand"), .lease = {}});
  ask(rpc::RangeRequest{.key = Blob("/private/wages/"), .range_end = Blob("/private/wages0")});
  ask(rpc::AuthRequest(rpc::AuthRoleAddRequest{"payroll"}));
  EXPECT_FALSE(course::data_within(timeline).empty());
  expect_anonymized(timeline);
}

}  // namespace
}  // namespace orrery::anonymize
