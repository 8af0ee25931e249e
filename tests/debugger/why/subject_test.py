#!/usr/bin/env python3
"""Checks that Why?, `events`, Follow and `bt` answer about the thing that was asked, and that remedies cure it.

usage: subject_test.py ORRERY
"""

import json
import re
import resource
import subprocess
import sys
import tempfile
import unittest

ORRERY = sys.argv[1]
START = "cluster 3 ; settle election ; expect leader == n3"
BATCH = "cluster 3 ; settle ; put a 1 & ; put b 2 --endpoints=n2 & ; put c 3 --endpoints=n3 & ; put d 4 --endpoints=n2 & ; settle"
NO_QUORUM = f"{START} ; watch k --name w1 --endpoints=n1 ; crash n3 ; crash n2 ; run 10s ; restart n2 ; restart n3 ; run 5s"
FIGURE_8 = (
    "cluster 5 --seed 1 --as v3.6 ; until leader != none within 10s ; continue within 10s ; partition n2 n3 | n1 n4 n5"
    " ; put hello v2 --endpoints=n3 & ; until leader != none and leader.term > 2 within 10s ; heal ; partition n5 | n1 n2 n3 n4"
    " ; until leader != none and leader.term > 3 within 10s ; heal n5 ; partition n3 n4 | n1 n2 n5"
    " ; until leader != none and leader.term > 4 within 10s ; expect count(m.log_term(7) == 2) == 3 ; heal"
    " ; continue within 10s ; last-change n4.log_term(7)"
)


def after(stage, *commands):
    """What the commands print after the stage, whose lines have " ; " between them."""
    typed = "\n".join([*stage.split(" ; "), 'print "STAGED"', *commands]) + "\n"
    done = subprocess.run(
        [ORRERY, "console"], input=typed, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False
    )
    if done.returncode != 0:
        raise AssertionError(done.stdout[-500:])
    return done.stdout.partition("STAGED")[2].partition("\n")[2]


def in_detail(answer):
    """With the direct answer, which is a note if a comparison of two runs opens the answer."""
    return " ".join([answer["answer"], *answer["notes"]])


def why(stage, question=""):
    return json.loads(after(stage, f"why {question} --json").splitlines()[-1])


def sentences(answer):
    return " ".join(link["sentence"] for link in answer["links"])


def helpful(answer):
    return [one["name"] for one in answer["remedies"] if one["helps"]]


class Subject(unittest.TestCase):
    def test_a_write_in_a_batch_is_explained_by_its_own_put(self):
        for key in "abcd":
            for member in ("n1", "n2", "n3"):
                with self.subTest(key=key, member=member):
                    stage = f'{BATCH} ; last-change {member}.exists("{key}")'
                    self.assertEqual(set(re.findall(r"put (\w) ", sentences(why(stage)))), {key})
                    self.assertRegex(after(stage, "bt").splitlines()[-1], f"c1: put {key} ")

    def test_the_events_of_a_request_have_its_batches_and_each_apply_step(self):
        for request in ("r1", "r2", "r3", "r4"):
            events = after(BATCH, f"events {request} and wal-sync", f'events {request} and "(change"')
            for member in ("n1", "n2", "n3"):
                self.assertRegex(events, f"{member} raft .wal-sync")
                self.assertRegex(events, f"{member} apply .change")

    def test_follow_stops_where_a_lost_put_is_overwritten(self):
        stage = f"{START} ; partition n3 ; put lost 1 --endpoints=n3 & ; until leader != n3 and leader != none"
        way = after(f"{stage} ; as c3: put kept 2 --endpoints=n1 ; heal ; run 8s", "follow r1", *["follow"] * 15)
        self.assertNotRegex(way, r"(?m)^(step \d+, )?n[12]\b")
        self.assertIn("Entry 5 loses its place in n3's log", way)
        self.assertIn("The way of the put of lost ends", way)

    def test_the_stack_of_a_put_that_was_sent_late_ends_at_that_put(self):
        late = (
            f"{START} ; partition n3 ; as c2: put a 1 --endpoints=n3 & ; run 10ms ; heal ; as c3: get b --endpoints=n3 & ; settle"
        )
        large = f"{START} ; repeat 600 put k% v & ; settle"
        self.assertIn("c2: put a 1", after(late, "last-change c2.answers", "bt").splitlines()[-1])
        for stage, request, call in ((late, "r1", "c2: put a 1"), (large, "r600", "c1: put k600 v")):
            self.assertIn(call, after(stage, f"follow {request}", *["follow"] * 40, "bt").splitlines()[-1])

    def test_follow_takes_a_request_that_was_sent_on_a_new_branch(self):
        stage = f"{START} ; get a --endpoints=n2 ; run 1s ; follow r1 ; follow ; follow ; as c2: get b --endpoints=n1 &"
        self.assertIn("The way of the get of b ends", after(stage, *["follow"] * 30))

    def test_follow_offers_the_event_of_a_put(self):
        way = after(f"{START} ; as c2: watch a --endpoints=n1 ; put a 1 --endpoints=n1 ; settle", "follow r2", *["follow"] * 30)
        self.assertIn("`follow w1`", way)

    def test_into_enters_a_function_of_the_log(self):
        stage = f"{START} ; put a 1 --endpoints=n3 ; follow r1"
        stops = after(stage, *["follow"] * 15).partition("commits entry")[0].count("\nstep ")
        self.assertIn(
            "commit_to", after(stage, *["follow"] * (stops + 1), 'print "INTO"', "line into").partition("INTO")[2].splitlines()[1]
        )

    def test_a_past_panic_is_asked_about_in_words(self):
        stage = "cluster 1 --bug 22376 ; settle election ; put k v1 ; txn if then del k --from-key; put k v2"
        answer = why(f"{stage} ; compaction 3 --physical ; get k ; restart n1 ; run 3s", "did n1 panic")
        self.assertEqual(answer["understood_as"], "why panic on n1")
        self.assertEqual(answer["subject"]["members"], ["n1"])

    def test_a_contender_is_the_subject_of_its_name_and_of_its_condition(self):
        stage = "cluster 1 ; settle election ; as c2: lock res --name A ; as c3: lock res --name B ; run 5s"
        for question in ("not holds(B)", "B"):
            self.assertIn("waits for the deletion of the key of c2's program A", why(stage, question)["answer"])

    def test_a_grant_whose_lease_has_expired_is_explained_by_the_lease(self):
        answer = why(f"{START} ; lease grant 2 --id=7b ; run 5s", "r1")
        self.assertEqual((answer["subject"]["request"], answer["subject"]["leases"]), ("", ["7b"]))

    def test_the_error_of_a_real_client_is_found_after_its_call_has_ended(self):
        stage = f"{START} ; perform c101 guest 1 n3 ask /etcdserverpb.KV/Range CgFrIAk= ; settle"
        self.assertEqual(why(stage, "required revision is a future revision")["subject"]["request"], "c101:1")

    def test_words_that_fit_no_question_well_get_a_list_of_results(self):
        gone = "cluster 1 ; settle election ; put svc addr ; del svc"
        for stage, words, first in (
            (NO_QUORUM, "is the watcher not able to reconnect once the quorum comes back", "why w1"),
            ("cluster 1 ; settle election ; put color green ; put color blue", "is color blue and not green", "why key color"),
            (gone, "does the key not come back", "why key svc"),
        ):
            answer = why(stage, words)
            self.assertEqual(answer["understood_as"] or answer["other_readings"][0]["command"], first)
        self.assertIn("Why is there no key svc? why key svc", after(gone, "why does the key not come back"))

    def test_a_violation_has_its_members_as_data(self):
        stage = "cluster 1 --bug 22376 ; settle election ; put k v1 ; txn if then del k --from-key; put k v2"
        self.assertEqual(
            why(f"{stage} ; compaction 3 --physical ; get k", "violation NobodyPanics")["subject"]["members"], ["n1"]
        )


class Chain(unittest.TestCase):
    def test_figure_8_names_the_majority_and_the_last_partition(self):
        answer = why(FIGURE_8)
        self.assertRegex(answer["answer"], "n5 could win.*term 3.*leader of term 4, with entry 7")
        last = int(re.findall(r"(\d+) \S+ +fault +cut", after(FIGURE_8, "events fault cut"))[-1])
        self.assertIn(f"without {last}", [one["command"] for one in answer["what_if"]])

    def test_a_watch_that_cannot_log_in_again_blames_the_deleted_user(self):
        stage = (
            "cluster 1 ; settle election ; user add root:pw ; user grant-role root root ; role add app"
            " ; role grant-permission app read k ; user add svc:pw ; user grant-role svc app ; auth enable"
            " ; watch k --user=svc:pw ; user delete svc --user=root:pw ; crash n1 ; restart n1 ; run 10s"
        )
        for rest in ("", " ; put k 1 --user=root:pw ; run 1s"):
            self.assertRegex(why(stage + rest, "w1")["answer"], "authenticate svc. failed.*user delete svc")

    def test_a_fault_that_has_ended_is_dated(self):
        stage = f"{START} ; hold n2->n3 ; put a 1 --endpoints=n2 ; release ; run 1s"
        fault = next(one for one in why(stage, "r1")["facts"] if one["kind"] == "holds-link")
        self.assertAlmostEqual((fault["until"] - fault["time"]) / 1e9, 5, delta=0.1)

    def test_a_failed_campaign_leads_to_the_crash_of_its_endpoint(self):
        stage = (
            f"{START} ; as c2: elect svc A --name A --endpoints=n2 ; as c3: elect svc B --name B --endpoints=n1 ; run 1s"
            " ; repeat 5 put other % --endpoints=n2 ; compact 8 --endpoints=n2 ; run 1s ; crash n1 ; restart n1 ; run 4s"
        )
        answer = why(stage, "B")
        self.assertIn("resumed", [row["here"]["kind"] for row in answer["stories"][0]["rows"] if row["here"]])
        self.assertEqual([one["question"] for one in answer["what_if"]], ["What if n1 hadn't crashed?"])

    def test_a_lease_says_that_its_client_gave_up(self):
        stage = (
            f"{START} ; lease grant 5 ; as c2: lease keep-alive L1 --name renewer --endpoints=n1,n2,n3 ; run 1s"
            " ; crash n1 ; crash n2 ; crash n3 ; run 10s ; restart n1 ; restart n2 ; restart n3 ; run 12s"
        )
        self.assertIn("stopped renewing", why(stage, "renewer")["answer"])

    def test_what_if_leaves_out_a_timed_or_conditional_fault(self):
        stage = f"{START} ; partition n2 for 1s ; when n1:received crash n1 for 2s ; put a 1 --endpoints=n1 & ; run 4s"
        command = why(stage, "request")["what_if"][0]["command"]
        after(stage, f"{command} --to-end", "run 3s", 'expect c1.error == "" and all m: m.value("a") == "1"')

    def test_source_says_that_a_large_step_is_cut_short(self):
        stage = "cluster 1 ; settle election ; quietly repeat 300 put key% v% ; run 200ms ; crash n1 ; restart n1"
        self.assertIn("too large to record whole", after(stage, "source start_timers"))

    def test_the_fixed_side_of_a_rejected_entry_shows_the_error(self):
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([ORRERY, "play", "18667", "--save", f"{folder}/run.orrery"], capture_output=True, check=False)
            printed = subprocess.check_output(
                [ORRERY, "console", f"{folder}/run.orrery"], input="why violation --json\n", text=True
            )
        self.assertIn("future revision", json.loads(printed.splitlines()[-1])["first_difference"]["with_fix"])


class Result(unittest.TestCase):
    def test_a_fault_is_not_cleared_while_the_call_still_waits_without_it(self):
        stage = f"{START} ; partition n3 for 500ms ; put a 1 --endpoints=n3 & ; run 100ms"
        answer = why(f"{stage} ; crash n3 for 2s ; run 8s", "r1")
        self.assertEqual(answer["not_causes"], [])
        self.assertIn("n3 stopped", answer["answer"])

    def test_a_campaign_that_would_have_won_does_not_clear_the_fault(self):
        stage = f"{START} ; elect e a --endpoints=n1 ; elect e b --endpoints=n3 --ignore-expiry ; freeze n3 ; run 5s"
        answer = why(f"{stage} ; cancel elect1 ; run 30s", "elect2")
        self.assertEqual((answer["not_causes"], len(answer["what_if"])), ([], 1))

    def test_the_question_quotes_what_the_client_received(self):
        overdue = f"{START} ; lease grant 5 ; hold n3 lease ; run 10s ; lease timetolive L1"
        self.assertRegex(why(overdue, "request")["question"], r"-\d s left")
        self.assertIn("n1 failed", sentences(why(f"{START} ; crash n1 ; endpoint health --endpoints=n1,n2", "request")))

    def test_a_member_that_was_removed_while_down_is_no_missing_voter(self):
        stage = f"{START} ; crash n1 ; run 6s ; member remove n1 --endpoints=n3 ; crash n2 ; run 5s"
        self.assertRegex(why(stage, "no leader")["answer"], "needs from n2 and n3")

    def test_a_success_names_what_decided_it(self):
        auth = "user add root:pw ; user grant-role root root ; auth enable"
        leased = "lease grant 5 ; put k1 v --lease=L1"
        for stage, question, part in (
            ("txn if then txn 'if value(\"a\") != \"1\" then else put a 1'", "request", "a did not exist"),
            (f"{auth} ; put a 1 --user=root:pw", "request", "role root"),
            (f"{leased} ; run 8s ; get k --prefix", "request", "no renewal of L1"),
            (f"{leased} ; lease grant 60 ; put k1 v --lease=L2 ; run 8s ; get k1", "request", "its latest put"),
            (f"{leased} ; crash n1 ; put k1 w --endpoints=n1 ; run 8s", "key k1", "no renewal of L1"),
            (f"{leased} ; watch k1 ; run 1s", "w1", "lease L1"),
            ("put a 1 ; put b 1 ; compaction 3 ; get a", "request", "kept the latest"),
        ):
            with self.subTest(stage):
                self.assertIn(part, why(f"{START} ; {stage}", question)["answer"])

    def test_an_observer_is_asked_about_the_leader_that_it_reported(self):
        stage = "as c2: elect b -l --name obs --endpoints=n2 ; cut c2<->n2 for 5s ; as c3: elect b one --name e1"
        answer = why(f"{START} ; {stage} ; as c4: elect b two ; cancel e1 ; run 10s", "obs")
        self.assertIn("= one", answer["question"])
        self.assertIn("had been deleted", answer["answer"])

    def test_the_late_event_is_one_that_the_watch_waited_for(self):
        stage = "cluster 3 --election-timeout 5000 ; settle ; lease grant 10 ; put k v --lease=L1 ; watch k ; run 8s"
        self.assertIn("deletion of k", why(f"{stage} ; crash leader ; run 30s", "late-event w1")["question"])

    def test_words_about_another_contender_get_a_list(self):
        locks = " ; ".join(f"lock job --ttl=2 --name {name}" for name in "PQR")
        stage = f"{START} ; {locks} ; run 1s ; pause P ; run 5s"
        self.assertEqual(why(stage, "did P and Q both get the lock")["understood_as"], "why holders job")
        self.assertFalse(why(stage, "did Q and R both get the lock")["understood_as"])

    def test_a_refusal_keeps_its_rule_when_the_blamed_fault_is_cleared(self):
        stage = "cluster 3 ; settle ; stop n1 ; restart n1 ; run 2s ; freeze n2 ; member remove n2"
        self.assertIn("connected for the last 5 s", why(stage, "request")["answer"])

    def test_a_denial_names_the_nearest_grants(self):
        grants = " ; ".join(f"role grant-permission r read {keys}" for keys in ("a", "b", "c", "d", "e0 e100"))
        stage = f"{START} ; user add root:pw ; user grant-role root root ; role add r ; {grants} ; user add u:pw"
        self.assertIn("e100", why(f"{stage} ; user grant-role u r ; auth enable ; get e20 --user=u:pw", "request")["answer"])

    def test_words_tell_two_membership_calls_apart(self):
        stage = f"{START} ; crash n1 ; member remove n2 --endpoints=n1 ; member add n4 --peer-urls=http://h:1 --endpoints=n1"
        self.assertIn("member remove", why(stage, "did member remove time out")["question"])

    def test_a_find_has_the_error_of_the_chosen_line_and_its_effect(self):
        stage = "cluster 3 ; put k v ; get k"
        self.assertRegex(after(stage, "outcomes 2 --find 'deadline exceeded'"), "Found with .*put k v`: context deadline")
        found = after(stage, "outcomes --find 'context deadline exceeded; takes effect'")
        self.assertRegex(found, "Found with .*put k v`: context deadline exceeded; takes effect")

    def test_a_find_does_not_reach_its_goal_by_keeping_a_request_from_being_sent(self):
        stage = "cluster 1 ; settle ; lease grant 60 ; put k v --lease=L1"
        self.assertNotIn("there is no lease", after(stage, "outcomes --find 'not exists(\"k\")'"))


class Remedy(unittest.TestCase):
    def test_a_linearizable_read_cures_a_future_revision(self):
        stage = f"{START} ; link n3->n1 latency 20ms ; put k 1 --endpoints=n3 ; get k --rev=2 --consistency=s --endpoints=n1"
        self.assertEqual(helpful(why(stage, "request")), ["linearizable"])

    def test_a_retry_is_not_offered_for_a_put_that_overwrites_a_later_one(self):
        stage = f"{START} ; hold n1->n3 ; put k first --endpoints=n1 --command-timeout=1s ; put k second --endpoints=n2"
        answer = why(f"{stage} ; release ; run 2s", "r1")
        self.assertIn('overwrote c1\'s "put k second"', in_detail(answer))
        self.assertEqual(helpful(answer), [])

    def test_a_voter_that_never_starts_should_have_been_a_learner(self):
        stage = "cluster 1 ; settle election ; member add n2 --peer-urls=http://127.0.0.1:22380 ; run 6s"
        remedy = why(stage, "no leader")["remedies"][0]
        self.assertEqual(remedy["name"], "add-as-learner")
        after(stage, remedy["command"], "expect leader == n1")

    def test_it_is_not_worse_that_the_second_holder_waits(self):
        stage = f"{START} ; lock job --ttl=10 --name p ; pause p for 13s ; as c2: lock job --ttl=10 --name q ; run 14s"
        self.assertEqual([one["worse"] for one in why(stage, "holders")["remedies"] if one["helps"]], [[]])

    def test_a_remedy_must_still_help_at_the_end_of_the_scenario(self):
        stage = f"{START} ; lease grant 5 ; as c2: lease keep-alive L1 --endpoints=n1 ; run 1s ; partition n1 for 6s ; run 20s"
        self.assertEqual(helpful(why(stage, "L1")), ["lease-ttl"])
        self.assertEqual(helpful(why(f"{stage} ; partition n1 ; run 90s", "L1")), [])

    def test_a_failover_after_a_crash_needs_no_remedy(self):
        self.assertEqual(why(f"{START} ; crash n3 ; run 5s", "leader")["remedies"], [])


class LargeRun(unittest.TestCase):
    @staticmethod
    def seconds_of(puts, command):
        before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
        after(f"{START} ; quietly repeat {puts} put k% v & ; settle", command)
        return resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before

    def test_bt_and_follow_take_time_in_proportion_to_the_puts(self):
        for command in ("bt", "follow r{}"):
            small, large = (self.seconds_of(puts, command.format(puts)) for puts in (300, 3000))
            self.assertLess(large, 25 * small, command)  # a quadratic cost would make it about 100


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
