// Tests on generated cases what Why? says about outcomes that come late, and about refusals that have a history.
#include "base/text.h"
#include "tests/debugger/why/explained_run.h"

namespace orrery::explain::testing {
namespace {

TEST(Late, AFaultThatDelaysAnExpiryIsACause) {
  for (const std::string_view fault : {"crash n1", "partition n1", "move-leader n2"}) {
    for (const int lived : {4, 7}) {
      const ExplainedRun run(
          text("lease grant 9\nput k v --lease L1\nrun {}s\n{}\nrun 14s", lived, fault));
      for (const std::string_view topic : {"key k", "L1"}) {
        const WhyAnswer answer = run.why(topic);
        SCOPED_TRACE(to_text(answer));
        EXPECT_THAT(answer.sentence, HasSubstr("can expire late"));
        if (fault.starts_with("move")) continue;
        EXPECT_THAT(answer.non_causes, IsEmpty());
        EXPECT_THAT(to_text(answer), HasSubstr(" s earlier."));
      }
    }
  }
}

TEST(Late, AFaultThatDelaysNothingIsStillCleared) {
  const ExplainedRun run("lease grant 3\nput k v --lease L1\nrun 1s\ncrash n3\nrun 4s");

  EXPECT_EQ(run.why("key k").non_causes.size(), 1U);
}

TEST(Late, AnEventOnItsWayIsNoHarm) {
  for (const std::string_view write : {"put k 2", "del k"}) {
    for (int member = 1; member <= 3; ++member) {
      ExplainedRun run(text("put k 1\nwatch k --via n{}\nsettle\n{} --via n1 &", member, write));
      std::size_t coming = 0;
      for (int step = 0; step < 90; ++step) {
        run.run("step");
        const WhyAnswer answer = run.why("w1");
        EXPECT_THAT(links_of(answer, LinkRole::Harm), IsEmpty()) << to_text(answer);
        if (answer.sentence.contains("the event is on its way")) ++coming;
      }
      EXPECT_GT(coming, 0U);
    }
  }
}

TEST(Late, ALateEventLeadsToTheFaultThatHeldItUp) {
  for (const std::string_view fault : {"hold n2 apply", "partition n2", "freeze n2"}) {
    const ExplainedRun run(
        text("watch k --via n2 --require-leader=false\nsettle\n{}\nput k 1 --via n1\nrun "
             "700ms\n{}\nrun 1s",
             fault, fault.starts_with("hold") ? "release" : "heal\nthaw n2"));
    const WhyAnswer answer = run.why("late-event w1");
    SCOPED_TRACE(to_text(answer));

    EXPECT_THAT(answer.question.text, HasSubstr("only after"));
    ASSERT_THAT(links_of(answer, LinkRole::Trigger), Not(IsEmpty()));
    EXPECT_THAT(links_of(answer, LinkRole::Trigger)[0].test,
                HasSubstr("w1 receives PUT k without delay"));
  }
}

TEST(Refused, TheBackendReachedItsQuotaOnlyIfItDid) {
  for (const std::size_t bytes : {90'000U, 150'000U}) {
    const ExplainedRun run(text("put a 1\nput a 2\nput big {}\nput b 1", std::string(bytes, 'x')),
                           "--quota-backend-bytes 100000");

    EXPECT_THAT(run.question("request").found.sentence,
                AllOf(HasSubstr("c1's \"put big"), HasSubstr("would have taken"),
                      Not(HasSubstr("obsolete"))));
  }
}

TEST(Refused, ACompactedWatchWasIdleOnlyIfNoneOfItsKeysChanged) {
  for (const std::string_view between : {"put /noisy 0", "put /calm/b 1", "del /calm/ --prefix"}) {
    const ExplainedRun run(
        text("put /calm/a 1\nput /noisy 1\n{}\nput /noisy 2\ncompact 5\nrepeat 3 put /noisy "
             "%\ncompact 8\n"
             "watch /calm/ --prefix --rev 3\nsettle",
             between));
    const std::string sentence = run.question("w1").found.sentence;

    EXPECT_EQ(sentence.find("only other keys") != std::string::npos, between == "put /noisy 0")
        << sentence;
  }
}

TEST(Refused, AListWithoutAHelpfulRemedyPromisesNone) {
  ExplainedRun run("crash n2\ncrash n3\nput a 1 --via n1");

  EXPECT_THAT(run.run("why request --details"),
              AllOf(HasSubstr("No remedy was found"), Not(HasSubstr("would have prevented"))));
}

}  // namespace
}  // namespace orrery::explain::testing
