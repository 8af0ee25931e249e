#include "course/authoring/new_lab.h"

#include <algorithm>
#include <string_view>

#include "base/text.h"
#include "course/lab_catalog.h"
#include "platform/output_file.h"

namespace orrery::course {

namespace {

constexpr std::string_view kText = R"(# Lab {0}: {1}

Describe in two sentences what happens in this lab and what a student will learn. Add the estimated time and any links.

## Part 1: the leader crashes

A *cluster* is a group of servers, its *members*, that store the same data. One member is the *leader*. Define each term
where it first appears, and use at most 60 words per paragraph.

## Part 2: a second part

Explain the idea here. The third hint names the commands, but not their arguments.
)";

constexpr std::string_view kScript =
    R"(# Why this lab matters, in one sentence.
vary hello greeting motto
cluster 3 --seed 1 --as v3.6
quietly run 200ms
quietly campaign n1
quietly settle
layout overview
say The cluster starts with {leader} as its leader, and two followers.
ask {leader} crashes. What do the two followers do?
* they wait until it is back | leader == none
* they elect another leader | leader != none and leader != n1
* both become leaders | count(m.role == leader) == 2
= Two of three members are a majority, which is enough to elect a leader.

quietly crash n1
quietly run 10s
reveal
task Make all three members store hello = world1.
points 3
limit operations 3
forbid rewind
hint Look at which members are running.
hint Write through a running member, and bring the crashed one back.
hint `restart MEMBER` starts a member, and `put KEY VALUE --via=MEMBER` writes through one.
put hello world1 --via=n2
restart n1
settle
goal all m: m.status == up as Every member is up
goal all m: m.value("hello") == "world1" as Every member has the key
right restart n1 ; put hello world1 --via=n2 ; run 5s
wrong put hello world1 --via=n2 ; settle ; expect n1.status == down

# Part 2
cluster 3 --seed 1 --as v3.6
quietly run 200ms
quietly campaign n1
quietly settle
say Each part starts with a cluster of its own. {leader} is the leader again.
task Write hello so that n3 still lacks the key once the cluster is idle.
points 2
forbid crash
hint Look at the messages that bring a write to n3.
hint Keep AppendEntries from reaching n3 before you write.
hint `hold LINK TYPE` keeps the messages of one type from arriving, and `settle` waits until the cluster is idle.
hold n1->n3 MsgApp
put hello world1
settle
goal leader.exists("hello") and not n3.exists("hello") and settled as Only n3 lacks the key
right partition n3 ; put hello world1 --via=n1 ; settle
wrong put hello world1 ; settle
)";

bool is_good_name(std::string_view name) {
  return !name.empty() && name.front() >= 'a' && name.front() <= 'z' &&
         std::ranges::all_of(name, [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
         });
}

}  // namespace

Result<std::string> make_lab(const std::string& name) {
  if (!is_good_name(name)) {
    return fail(Errc::InvalidArgument,
                text("expected a name of lowercase letters, digits and dashes "
                     "(such as lost-update), found {}",
                     quoted(name)));
  }
  int number = 1;
  for (const Lab& one : all_labs()) {
    if (one.name == name) return fail(Errc::InvalidState, one.folder + " already exists");
    number = std::max(number, one.number + 1);
  }
  // The installed labs are left untouched. The user's own labs start in the working directory.
  const std::string nearest = labs_folder();
  const std::string parent = nearest.starts_with('/') ? "labs/" : nearest + "/";
  const std::string folder = parent + text("{:0>2}-{}", number, name);
  std::string title = name;
  std::ranges::replace(title, '-', ' ');
  const auto written = platform::OutputFolder::empty(folder).and_then([&](const auto& fresh) {
    return fresh.write(
        {{"lab.md", text(kText, number, title)}, {"scenario.crank", std::string(kScript)}});
  });
  if (!written) return fail(written.error());
  return folder;
}

}  // namespace orrery::course
