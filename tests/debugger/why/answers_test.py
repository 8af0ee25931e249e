#!/usr/bin/env python3
"""Checks what Why? says in the console about scenarios in which it is easy to name the wrong cause.

usage: answers_test.py ORRERY
"""

import json
import re
import subprocess
import sys
import unittest
from pathlib import Path

ORRERY = sys.argv[1]
SETTLED = "cluster 3; settle"
LATE_CRASH = f"{SETTLED}; when committed crash n1 for 2s; put color blue --endpoints=n1; run 3s"
LEASE = "lease grant 5; put k v --lease=L1; lease keep-alive L1 &"
LOST_LEASE = f"{SETTLED}; {LEASE}; as c2: watch k --endpoints=n3; run 1s"


def after(scenario, *commands):
    typed = "\n".join([*scenario.split("; "), 'echo "----"', *commands, ""])
    done = subprocess.run([ORRERY, "console"], input=typed, text=True, capture_output=True, check=False)
    return done.stdout.split("----\n", 1)[1] + done.stderr


def answer(scenario, question):
    return json.loads(after(scenario, f"why {question} --json"))


def roles(reply):
    return {one["command"]: one["role"] for one in reply["faults"]}


class Causes(unittest.TestCase):
    def test_a_harmless_fault_is_cleared_and_stays_out_of_the_opening(self):
        reply = answer(f"{SETTLED}; crash n2 for 100ms; run 2s; partition n1 for 8s; put a 1 --endpoints=n1", "request")
        self.assertEqual(roles(reply), {"crash n2 for 100ms": "irrelevant", "partition n1 for 8s": "needed"})
        self.assertNotIn("n2", reply["answer"])

    def test_two_faults_that_take_the_quorum_are_both_needed(self):
        reply = answer(f"{SETTLED}; crash n1; crash n2; put a 1 --endpoints=n3", "request")
        self.assertEqual(set(roles(reply).values()), {"needed"})
        self.assertRegex(reply["answer"], "on 1 of 3 disks, and a quorum is 2.*It took both faults")

    def test_faults_that_stand_in_for_each_other_are_both_named(self):
        reply = answer(f"{SETTLED}; freeze n1; partition n1; put a 1 --endpoints=n1", "request")
        self.assertEqual(set(roles(reply).values()), {"substitute"})
        self.assertEqual(reply["result_without_faults"], "OK")

    def test_a_fault_is_not_cleared_because_an_idle_twin_would_take_its_place(self):
        faults = "partition n1 for 6s --silent; run 800ms; crash n3; run 700ms; crash n3; run 1600ms"
        edit = json.dumps("\n".join(f"settle; {faults}".split("; ")))
        said = after(f"cluster 3; scenario insert 2 {edit}", "why leader")
        self.assertIn("no timely reply from n2 and n3", said)
        self.assertIn("one of `crash n3` in line 5 or `crash n3` in line 7", said)
        self.assertNotIn("Not a cause", said)

    def test_without_any_fault_also_leaves_out_the_lines_that_changed_nothing(self):
        reply = answer(f"{SETTLED}; partition n1 for 9s; run 100ms; partition n1 for 9s; put a 1 --endpoints=n1", "request")
        self.assertEqual(reply["result_without_faults"], "OK")
        self.assertRegex(reply["answer"], "Either fault would be enough by itself, .* in line 3 or .* in line 5")

    def test_it_did_not_take_faults_that_only_add_to_a_delay(self):
        reply = answer(f"{SETTLED}; freeze n1 for 3s; run 100ms; disk n1 slow 700ms for 6s; put k 2", "request")
        self.assertEqual(set(roles(reply).values()), {"needed"})
        self.assertNotIn("It took", reply["answer"])
        self.assertIn("Without any fault, the put succeeds without delay.", reply["verdicts"])

    def test_many_faults_are_cleared_in_groups(self):
        noise = "; ".join(["crash n2 for 100ms; run 300ms"] * 60)
        reply = answer(f"{SETTLED}; {noise}; crash n1; crash n2; put a 1 --endpoints=n3", "request")
        self.assertEqual([one["command"] for one in reply["faults"] if one["role"] == "needed"], ["crash n1", "crash n2"])
        self.assertIn("left out in groups", " ".join(reply["notes"]))
        self.assertLess(reply["replays"], 30)

    def test_a_key_that_outlives_its_ttl_is_explained_by_the_election(self):
        reply = answer(f"{SETTLED}; lease grant 4; put k v --lease=L1; crash leader; run 5s", "key k")
        self.assertIn("restarted the TTL of L1, and gave it another 5 s.", reply["answer"])

    def test_a_leader_without_a_quorum_is_no_remedy_for_having_none(self):
        reply = answer(f"{SETTLED}; crash n1 for 7s; crash n2 for 7s; run 3s", "leader")
        self.assertEqual([one["name"] for one in reply["remedies"] if one["helps"]], [])

    def test_a_failed_compaction_does_not_explain_a_missing_event(self):
        writes = "put k 2; put b 3; freeze n1 for 3s; run 1500ms; compact 4; run 4500ms"
        reply = answer(f"{SETTLED}; put k 1; as c2: watch k; link leader loss 90 for 6s; run 100ms; {writes}", "w1")
        self.assertRegex(reply["answer"], 'because c1.s "put k 2" failed')
        self.assertIn("from n3 to n1 and n2 and back lose 90% of the messages", json.dumps(reply["stories"]))

    def test_a_fix_does_not_help_by_skipping_the_point_of_a_crash(self):
        museum = Path(__file__).parents[3] / "labs/museum/B22-state-before-snapshot.crank"
        reply = answer(f"include {museum}", "violation")
        self.assertEqual(reply["first_difference"]["with_fix"], "save-snap")

    # A timeout of 3 s fires after 3 to 6 s, so it covers a pause of 3.6 s only with luck.
    def test_where_timers_decide_other_seeds_are_tried(self):
        def remedy_after(pause):
            reply = answer(f"cluster 3 --seed 2; settle; run 2s; freeze n1; run {pause}ms; thaw n1; run 2s", "leader")
            return next(one for one in reply["remedies"] if one["name"] == "election-timeout")

        covered = remedy_after(2400)
        self.assertGreaterEqual(covered["other_seeds"], 3)
        self.assertEqual(covered["helped_seeds"], covered["other_seeds"])
        close = [remedy_after(pause) for pause in range(3200, 4500, 400)]
        lucky = [one["setting"] for one in close if one["helped_seeds"] < one["other_seeds"]]
        self.assertEqual(set(lucky), {"--election-timeout 3000"})

    def test_the_run_with_a_fix_has_the_users_lines_and_one_more(self):
        lines = [
            "cluster 3 --bug compact_drops_tombstone_at_rev",
            "settle; put a 1; put k v1; del k",
            "compact 4 --batch-limit=1 --crash=n3 --at=compactBeforeSetFinishedCompact",
            "restart n3; run 3s; watch k --rev=4 --endpoints=n3; run 1s",
        ]
        scenario = "; ".join(lines)
        listing = after(scenario, answer(scenario, "violation")["with_fix"], "scenario")
        self.assertEqual(len(re.findall(r"^ *\d+  ", listing, re.MULTILINE)), len(scenario.split("; ")) + 1, listing)
        self.assertRegex(listing, r"perform fix compact_drops_tombstone_at_rev(?s:.*)receives DELETE k")

    def test_a_fault_goes_with_its_restart(self):
        reply = answer(f"{SETTLED}; put a 1; crash n1; put a 2 --endpoints=n3; restart n1; get a", "request")
        self.assertEqual(roles(reply), {"crash n1": "irrelevant"})

    def test_a_watch_that_resumes_does_not_blame_an_earlier_partition(self):
        scenario = "cluster 5; lease grant 60; put k v --lease=L1; partition leader for 8s; "
        scenario += "watch k --client=c2 &; run 100ms; crash n1 for 2s; run 12s"
        reply = answer(scenario, "w1")
        self.assertEqual(roles(reply)["crash n1 for 2s"], "needed")
        self.assertNotIn("partitioned", reply["answer"])

    def test_a_waiter_that_has_lost_its_lease_is_asked_about_that(self):
        scenario = f"{SETTLED}; as c1: lock m --name A; run 100ms; as c2: lock m --ttl=5 --name B &; "
        scenario += "run 1s; partition c2 for 9s; run 12s"
        reply = answer(scenario, "B")
        self.assertIn("lease", reply["question"])
        self.assertIn("expired", [row["here"]["kind"] for row in reply["stories"][0]["rows"] if row["here"]])

    def test_what_if_agrees_with_the_answer(self):
        scenario = f"{LOST_LEASE}; partition c1 for 9s; run 12s"
        story = answer(scenario, "w1")["stories"][0]
        self.assertEqual(story["rows"][-1]["there"]["sentence"], "w1 receives nothing.")
        self.assertIn('"v"', after(scenario, story["command"], 'print n3.value("k")'))

    def test_a_question_in_the_past_is_compared_up_to_there(self):
        scenario = f"{SETTLED}; partition n1 for 8s; put a 1 --endpoints=n1; mark failed; run 1s; jump failed"
        reply = answer(scenario, "request")
        self.assertEqual(roles(reply), {"partition n1 for 8s": "needed"})

    def test_the_command_of_a_question_in_the_past_ends_there(self):
        scenario = f"{SETTLED}; partition n1 for 8s; put a 1 --endpoints=n1; mark failed; put b 1 --endpoints=n2; jump failed"
        command = answer(scenario, "request")["stories"][0]["command"]
        self.assertEqual(after(scenario, command, 'print [exists("a"), exists("b")]').splitlines()[-1], "[true, false]")

    def test_two_partitions_in_a_row_are_two_faults(self):
        scenario = "cluster 5; settle; partition n1; partition n2; put a 1 --endpoints=n1"
        reply = answer(scenario, "request")
        self.assertEqual(roles(reply), {"partition n1": "needed", "partition n2": "irrelevant"})
        self.assertIn("partition n2", after(scenario, reply["stories"][0]["command"], "scenario"))

    def test_two_partitions_in_a_row_are_two_faults_in_the_past_too(self):
        scenario = "cluster 5; settle; partition n1; partition n2; put a 1 --endpoints=n1; mark failed; run 1s; jump failed"
        self.assertIn("Without `partition n1`,", answer(scenario, "request")["answer"])

    def test_substitutes_are_found_beside_a_needed_fault(self):
        reply = answer(f"{SETTLED}; crash n1; partition n2; freeze n2; put a 1 --endpoints=n3", "request")
        self.assertEqual(roles(reply), {"crash n1": "needed", "partition n2": "substitute", "freeze n2": "substitute"})
        self.assertIn("It also took one of `partition n2` or `freeze n2`", reply["verdicts"][0])

    def test_a_key_that_went_with_its_lease_has_the_story_of_the_renewals(self):
        reply = answer(f"{LOST_LEASE}; partition c1 for 9s; run 12s", "key k")
        self.assertRegex(reply["answer"], "deleted k with its lease.*did not reach n1")
        self.assertEqual(roles(reply), {"partition c1 for 9s": "needed"})


class Experiments(unittest.TestCase):
    def test_a_lease_in_its_last_half_second_blames_neither_a_bug_nor_a_read(self):
        reply = answer("cluster 3 --preset v3.4.23; settle; lease grant 4; get x; crash leader; run 6s", "L1")
        self.assertEqual(reply["bug"], "")
        tests = [link["test"] for link in reply["links"] if link["tested"]]
        self.assertEqual(tests, ["Without `crash leader`, the lease has ended."])

    def test_a_line_that_degrades_four_links_is_one_fault(self):
        reply = answer("cluster 3 --as v3.4.23; settle; link n1 loss 90; run 30s", "leader")
        self.assertIn("Without `link n1 loss 90`, n3 stays the leader.", [link["test"] for link in reply["links"]])

    def test_two_pauses_of_one_watch_are_told_apart(self):
        scenario = f"{SETTLED}; watch a; pause w1; resume w1; pause w1; put a 1; run 1s"
        reply = answer(scenario, "w1")
        self.assertEqual([(one["line"], one["role"]) for one in reply["faults"]], [("4", "irrelevant"), ("6", "needed")])
        self.assertIn("Without `pause w1` in line 6,", reply["answer"])

    def test_a_clause_that_is_not_true_at_the_end_has_a_time(self):
        scenario = f"{SETTLED}; partition n3 for 4s; run 6s; crash n1; crash n2; crash n3; restart n1; restart n2; run 5s"
        tests = " ".join(link["test"] for link in answer(scenario, "election 3")["links"])
        self.assertRegex(tests, r"Without `partition n3 for 4s`, n3 stays the leader \(as of [\d.]+ s\)")

    def test_a_long_delay_is_part_of_the_result_of_a_watch(self):
        scenario = f"{SETTLED}; watch k --endpoints=n2,n1,n3 --client c2; freeze n2; put k v; run 20s"
        reply = answer(scenario, "w1")
        self.assertRegex(reply["result"], r"^receives PUT k after 1\d")
        self.assertRegex(reply["answer"], "ping.*Without `freeze n2`, w1 receives PUT k without delay")

    def test_a_remedy_changes_only_its_own_line(self):
        scenario = f"{SETTLED}; lease grant 5; put s up --lease=L1; crash n1 for 2s; run 8s; get s"
        listing = after(scenario, answer(scenario, "request")["remedies"][0]["command"], "scenario")
        lines = [row.split("  ")[0] for row in re.findall(r"^ +\d+  (.*)", listing, re.MULTILINE)]
        self.assertEqual(lines, scenario.replace("grant 5", "grant 15").split("; "))

    def test_a_timed_fault_still_ends_on_the_other_branch(self):
        scenario = f"{SETTLED}; crash n2 for 3s; crash n1 for 1s; run 100ms"
        step = after(SETTLED, "print steps + 2").strip()
        self.assertEqual(after(scenario, f"without {step}", "run 4s", "print n2.status").split()[-1].strip('"'), "up")


class Events(unittest.TestCase):
    WATCH = "cluster 3 --as v3.4.23; settle; put k 1; watch k --endpoints=n1,n2,n3; repeat 5 put other %"

    def test_the_new_leader_expires_a_lease_and_not_the_paused_one(self):
        scenario = f"{SETTLED}; lease grant 5; freeze n3 for 20s; run 12s"
        leader = after(scenario, "print leader").strip('"\n')
        self.assertIn(f"the leader {leader} saw no renewal", answer(scenario, "L1")["answer"])

    def test_a_compaction_before_the_crash_has_both_revisions(self):
        said = answer(f"{self.WATCH}; compact 7; run 2s; crash n1 for 3s; run 3s", "w1")["answer"]
        self.assertRegex(said, "still needed revision 2, but n. had compacted at revision 7.*resumed w1 from revision 2")

    def test_a_watch_that_was_never_created_says_so(self):
        scenario = "cluster 3 --seed 59; settle; partition --silent leader for 12s; run 5s; freeze n1 for 12s; "
        said = answer(scenario + "watch a --name w1; put a 1 --endpoints=n3", "w1")["answer"]
        self.assertRegex(said, "n1 has no watcher for w1.*Without `freeze n1")

    def test_a_late_put_names_the_write_that_it_overwrote(self):
        scenario = f"{SETTLED}; hold n1->n3; put k first --endpoints=n1 --command-timeout=1s; put k second --endpoints=n2"
        self.assertIn('overwrote c1\'s "put k second"', answer(f"{scenario}; release; run 2s", "r1")["answer"])

    def test_a_row_is_in_both_runs_only_with_the_same_reasons(self):
        scenario = f"cluster 3; {LEASE}; run 3s; partition n3; run 10s; heal n3; run 10s; partition n1; run 20s"
        rows = [row for story in answer(scenario, "L1")["stories"] for row in story["rows"] if row["shared"]]
        self.assertEqual([row for row in rows if not row["here"]["sentence"].startswith(row["there"]["sentence"])], [])

    def test_the_end_of_a_granted_range_is_excluded(self):
        users = "user add root:pw; user grant-role root root; role add r; role grant-permission r readwrite a m"
        scenario = f"cluster 1; {users}; user add u:pw; user grant-role u r; auth enable; put m 1 --user=u:pw"
        self.assertIn("a to m (end excluded)", answer(scenario, "request")["answer"])

    def test_a_campaign_without_a_majority_says_so(self):
        scenario = f"{SETTLED}; crash n3; crash n2; until n1.role != follower within 5s"
        self.assertIn("A leader needs 2", answer(scenario, after(scenario, "print steps").strip())["answer"])


class FirstView(unittest.TestCase):
    def test_steps_and_lines_are_behind_a_flag(self):
        self.assertNotRegex(after(LATE_CRASH, "why r1"), r"step \d|\.cc|Trigger")
        self.assertRegex(after(LATE_CRASH, "why r1 --details"), r"Trigger, step \d")

    def test_the_margin_follows_the_answer(self):
        said = after(f"{LOST_LEASE}; partition n1 for 9s; run 12s", "why L1")
        self.assertLess(said.index("Try it"), said.index("Margin"))

    def test_a_fact_names_its_step_as_a_mark_does(self):
        scenario = "cluster 1; settle; watch k; put k 1 &; put k 2 &; put k 3 &; settle"
        facts = answer(scenario, "key k")["facts"]
        writes = [(one["line"], one["step_id"]) for one in facts if one["kind"] == "wrote"]
        self.assertEqual(writes, [("7", "holds-value(n1 6.1)@7")])

    def test_a_report_draws_each_numbered_fact_on_the_lane_of_its_party(self):
        scenario = f"{LOST_LEASE}; partition n1 for 9s; run 12s"
        report = after(scenario, "why L1 --report")
        chart = re.search(r"^    This run: .*?^    Without `partition n1 for 9s`: ", report, re.MULTILINE | re.DOTALL)[0]
        lanes = dict(re.findall(r"^    ([cn]\d)  (.*)", chart, re.MULTILINE))
        reply = answer(scenario, "L1")
        places = {one["sentence"]: one["at"] for one in reply["facts"]}
        columns = [lanes[places[one["sentence"]]].index(f"({no})") for no, one in enumerate(reply["links"], 1)]
        self.assertEqual(columns, sorted(columns))
        self.assertEqual([name for name, lane in lanes.items() if "#" in lane], ["n1"])

    def test_a_request_that_only_a_later_step_has_is_unknown_although_the_run_was_read(self):
        output = after(f"{SETTLED}; put a 1; put b 2", "why r2", "jump 145", "why r2")
        self.assertIn("the requests up to this step are r1 to r1", output)

    def test_a_wait_cites_no_line(self):
        self.assertNotRegex(after(LATE_CRASH, "why r1 --details"), r"respond.*\.cc")

    def test_an_error_that_did_not_happen_is_denied_first(self):
        said = after(f"{SETTLED}; stop n2; member remove n2", "why unhealthy cluster when removing the member")
        self.assertRegex(said.splitlines()[0], 'No request .*"unhealthy cluster".*outcomes --find')


class Subjects(unittest.TestCase):
    def test_a_renewal_does_not_look_at_keys(self):
        scenario = "cluster 1; settle; lease grant 10; put k v --lease=L1; del k; lease keep-alive --once L1"
        reply = answer(scenario, "request")
        self.assertRegex(reply["answer"], "does not look at its keys.*del k")

    def test_a_crash_loses_a_commit_index_that_was_not_synced(self):
        scenario = "cluster 1; settle; put a 1; run 300ms; crash n1; restart n1"
        self.assertIn("buffer", after(scenario, "why n1.consistent_on_disk > n1.commit"))

    def test_an_overwritten_entry_is_the_one_that_was_named(self):
        scenario = f"{SETTLED}; partition n3; put a 1 --endpoints=n3 &; run 4s; heal; run 2s"
        index = re.search(r"\d+", after(f"{SETTLED}", "print n3.last + 1"))[0]
        self.assertRegex(answer(scenario, f"was entry {index} overwritten")["question"], f"entry {index}.*overwritten")

    def test_a_watch_whose_first_login_times_out_is_canceled(self):
        scenario = f"{SETTLED}; user add root:pw; user grant-role root root; auth enable; crash n1"
        reply = answer(f"{scenario}; watch k --user=root:pw --endpoints=n1 &; run 8s", "w1")
        self.assertRegex(reply["result"], "^canceled: .*deadline")
        self.assertRegex(reply["answer"], "^w1 ended .*authenticate root.* failed")

    def test_an_invariant_of_the_user_is_a_violation(self):
        reply = answer(f"{SETTLED}; crash n1; always --violated running: n1.status == up", "violation")
        self.assertIn("n1.status", reply["question"])


class Stories(unittest.TestCase):
    LOCKS = f"{SETTLED}; lock m --ttl=5 --name=A; run 100ms; lock m --ttl=5 --name=B --client=c2"

    def rows(self, scenario, question):
        return [row["here"] for row in answer(scenario, question)["stories"][0]["rows"] if row["here"]]

    def test_an_earlier_event_is_not_dated_at_the_end_of_the_run(self):
        scenario = f"{SETTLED}; watch a --client=c2; crash n3 for 8s; put a 2 --endpoints=n1; put a 3 --endpoints=n1; run 12s"
        self.assertLess(self.rows(scenario, "w1")[-1]["time"], 12e9)

    def test_a_member_that_refuses_renewals_has_responded(self):
        said = after(f"{self.LOCKS}; crash n2 for 2s; run 700ms; partition n1 for 4s; run 12s", "why B")
        self.assertIn("c2 stops renewing its lease", said)
        self.assertNotRegex(said, "did not respond|an election needs")

    def test_a_late_renewal_has_reached_the_leader(self):
        scenario = f"{SETTLED}; lease grant 5; put a x --lease=L1; etcdctl lease keep-alive L1 &; partition n3 for 4s --silent"
        said = answer(f"{scenario}; run 700ms; crash n1 for 1s; run 12s; get a", "request")["answer"]
        self.assertRegex(said, "renewal of L1 .*c1 stopped renewing its lease")

    def test_a_quorum_that_returns_is_not_blamed_for_an_isolated_member(self):
        scenario = f"{SETTLED}; put a 1; crash n1 for 4s; run 100ms; partition n2 for 8s; run 1500ms; put a 2"
        said = after(f"{scenario}; get a --consistency=s", "why request")
        self.assertIn("n2 heard nothing from the leader n3", said)
        self.assertNotIn("quorum", said)

    def test_a_move_is_told_even_if_its_fault_is_no_cause(self):
        scenario = f"{SETTLED}; put a 1; partition n3 for 1s; run 100ms; crash n1 for 4s; run 100ms; put a 2"
        self.assertIn("c1 moves its request to n2", after(scenario, "why request"))

    def test_a_full_story_keeps_the_move_among_its_facts(self):
        scenario = f"{SETTLED}; {LEASE}; partition n3 for 4s; run 1500ms; crash n1 for 8s; run 13500ms; get k"
        moves = [one["to"] for one in answer(scenario, "request")["facts"] if one["kind"] == "client-moved"]
        self.assertIn("n2", moves)

    def test_the_other_run_has_its_own_times(self):
        said = after(f"{SETTLED}; partition n1; put a 1 --endpoints=n1", "why request")
        self.assertRegex(said, r"6\.0 s  The put fails.*\n +Other run at 1\.0 s: The put succeeds")

    def test_a_watch_that_has_resumed_does_not_blame_its_connection(self):
        scenario = "cluster 1; settle; watch b; put b 1; put b 2; wipe n1; restart n1; run 4s; put b 3; settle"
        self.assertNotIn("lost its connection", answer(scenario, "w1")["answer"])


class DecidingFacts(unittest.TestCase):
    def opening(self, scenario, question="request"):
        return answer(scenario, question)["answer"]

    def test_faults_are_not_blamed_for_an_event_that_the_watch_never_wanted(self):
        scenario = f"{SETTLED}; watch /jobs; put /jobs/1 x; crash n2; crash n3; run 8s"
        self.assertNotIn("crash", after(scenario, "why no event w1 for /jobs/1"))

    def test_a_later_fault_is_no_cause_of_an_event(self):
        scenario = f"{SETTLED}; watch a; put a 1; put a 1; run 100ms; crash n2; crash n3; run 8s"
        self.assertNotIn("crash", self.opening(scenario, "repeated-event w1"))

    def test_a_time_on_a_skewed_clock_says_so(self):
        said = after(f"{SETTLED}; clock n3 200; lease grant 10; run 7s", "why L1")
        self.assertRegex(said, r"for 10\.\d s.* by n3's own clock: the real time was 5\.\d s")
        self.assertRegex(said, r"deadline at 6\.\d s")
        said = self.opening(f"{SETTLED}; clock n1 10; clock n2 10; crash n3; run 3s", "no leader")
        self.assertIn("its own clock, which runs at 10 percent", said)

    def test_one_lost_message_does_not_stand_for_unlike_faults(self):
        said = self.opening("cluster 5 --seed 108; settle; crash n1; cut n2->n4; cut n3->n4; run 6s", "leader")
        self.assertRegex(said, "no timely reply from n1, n2 and n3, which left 2 of 5 voters.* n2's .* lost on a cut link")

    def test_a_loss_that_the_quorum_could_spare_is_left_out(self):
        faults = "disk n4 slow 800ms; link n1<->n3 latency 300ms; crash n5"
        said = self.opening(f"cluster 5 --seed 143; settle; put a 1; {faults}; get a", "slow")
        self.assertIn("n1's leader was n3", said)
        self.assertNotIn("n5", said)

    def test_a_proposal_to_a_crashed_leader_takes_one_clause(self):
        said = after(f"{SETTLED}; crash leader; put color blue", "why request")
        self.assertIn("because n1 forwarded it to the leader n3, which was down. The put has no effect.", said)
        self.assertIn("The leader n3 crashes.", said)

    def test_the_rule_that_decided_is_named(self):
        users = "user add root:pw; user grant-role root root; role add r; role grant-permission r write /p --prefix"
        users += "; user add u:pw; user grant-role u r; auth enable"
        learner = "run 5s; member add n4 --learner --peer-urls=http://127.0.0.1:42380; join n4; run 2s"
        flip = "put a hello; run 1s; stop n2; flip n2 key a; restart n2; run 12s"
        for scenario, question, rule in [
            (f"{SETTLED}; {users}; put /pay 1 --user=u:pw", "allowed", "role r granted write on /p*"),
            (f"{SETTLED}; {users}; partition n1; get a --consistency=s --user=u:pw", "request", "login needs a leader"),
            ("cluster 5; settle; crash n4; crash n5; run 6s; member remove n3", "request", "leave 2 of 4 voters"),
            (f"{SETTLED}; {learner}; crash n1; crash n2; put a 1 --endpoints=n3", "request", "learner does not count"),
            (f"cluster 3 --corrupt-check-time=5s; settle; {flip}; put b 1", "request", "members' hashes"),
            ("cluster 1 --auto-compaction-mode=revision --auto-compaction-retention=1; put a 1", "no compaction", "5 minutes"),
        ]:
            with self.subTest(rule):
                self.assertIn(rule, self.opening(scenario, question))

    def test_an_event_is_applied_by_the_member_of_its_watcher(self):
        self.assertIn("because n1 applied", self.opening(f"{SETTLED}; watch a --endpoints=n1; put a 1; settle", "w1"))

    def test_a_snapshot_has_the_comparison_that_made_it_necessary(self):
        flags = "--snapshot-count=20 --snapshot-catchup-entries=5"
        said = self.opening(f"cluster 3 {flags}; settle; partition n2; repeat 40 put k% v; heal; run 3s", "snapshot n2")
        self.assertRegex(said, r"n2 needed entry 5, but a snapshot left n3's log starting at \d\d")

    def test_the_reasons_of_an_opening_say_when_they_happened(self):
        said = self.opening(f"{SETTLED}; partition leader; run 4s", "leader")
        self.assertIn("Meanwhile, n3's MsgHeartbeat to n1 was lost", said)

    def test_the_first_revocation_of_a_lease_is_a_question_about_the_lease(self):
        scenario = f"{SETTLED}; lease grant 2; run 4s"
        self.assertEqual(answer(scenario, answer(scenario, "L1")["links"][-1]["step"])["question"], "Why did lease L1 expire?")


class RightFacts(unittest.TestCase):
    LOST_COMMIT = "cluster 2 --preset v3.5.21; settle; run 6s; member remove n1 --endpoints=n1; run 500ms"
    LOST_COMMIT += "; crash n2 keep all for 2s; run 10s"

    def test_the_member_that_raised_the_term_is_the_one_that_campaigned(self):
        for seed in (1, 2):
            reply = answer(f"cluster 5 --seed {seed} --as v3.4.23; settle; partition n5 for 6s; run 8s", "leader")
            self.assertEqual([one["at"] for one in reply["facts"] if one["kind"] == "raised-term"], ["n5"])

    def test_a_cleared_partition_is_not_in_the_opening(self):
        said = answer(f"{SETTLED}; partition n1 for 4s; partition n3 for 4s; run 8s", "leader")["answer"]
        self.assertRegex(said, "Without `partition n3 for 4s`")
        self.assertNotRegex(said, "partition n1|partitioned")

    def test_a_follower_with_auto_compaction_is_not_said_to_have_none(self):
        scenario = f"{SETTLED}; stop n1; restart n1 --auto-compaction-retention=5s; settle; put a 1; run 8s"
        self.assertIn("n1 has auto-compaction, but is not the leader", answer(scenario, "no compaction n1")["answer"])

    def test_a_read_of_an_old_revision_is_not_narrated_as_current(self):
        said = after('cluster 1; settle; put a 1; put b 2; put c 3; get "" --prefix --rev=3 &; run 10ms', "show story")
        self.assertNotIn("revision 4", re.findall("c1 receives.*", said)[-1])

    def test_a_killed_holder_has_a_whole_result(self):
        said = after("cluster 1; settle; lock job --ttl 2 --name A; cancel A --kill; run 5s", "scenario")
        self.assertIn("was killed; its lease has expired", said)

    def test_the_story_of_a_canceled_watch_has_the_compaction(self):
        writes = "put a 1 --endpoints=n3; put a 2 --endpoints=n3; put a 3 --endpoints=n3; compact 4 --endpoints=n3"
        story = answer(f"{SETTLED}; watch a --endpoints=n1 --client=c2; crash n1 for 3s; {writes}; run 7s", "w1")["stories"][0]
        self.assertIn("compacts its history at revision 4", json.dumps(story["rows"]))

    def test_a_forgotten_commit_index_explains_a_missing_leader(self):
        self.assertIn("commit-forgotten", [one["kind"] for one in answer(self.LOST_COMMIT, "no leader")["facts"]])

    def test_a_question_about_a_removed_peer_does_not_clear_the_crash(self):
        said = after(self.LOST_COMMIT, "why does n2 still think n1 is in the cluster")
        self.assertRegex(said, "Without `crash n2|Which question")
        self.assertNotIn("Not a cause", said)

    def test_a_small_file_is_explained_by_its_defragmentation(self):
        scenario = f"{SETTLED}; repeat 20 put k {'x' * 4000}; compact 21; run 1s; defrag --endpoints=n1"
        self.assertIn("rewrote n1's file", answer(scenario, "size n1")["answer"])

    def test_two_responses_with_one_header_revision_are_explained_by_the_batch(self):
        scenario = "cluster 1; settle; quietly repeat 1010 put /q/% x; watch /q/ --prefix --rev=2 -w json; run 500ms"
        said = after(scenario, "why did my watch get two responses with the same header revision")
        self.assertIn("at most 1,000 revisions", said)


class Rows(unittest.TestCase):
    def test_a_cut_is_told_once(self):
        said = after("cluster 5 --seed 108; settle; crash n1; cut n2->n4; cut n3->n4; run 6s", "why leader")
        self.assertEqual(said.count("link from n2 to n4"), 1)

    def test_a_line_is_not_named_after_its_last_step(self):
        restore = "snapshot save b.db; put a 2; snapshot restore b.db; restart n1; restart n2; restart n3; settle"
        self.assertIn("n1, n2 and n3 are down", after(f"{SETTLED}; {restore}; get a --rev=2", "why request"))
        said = after("cluster 3 --pre-vote=false; settle; partition n1 for 5s; run 9s", "why leader")
        self.assertIn("The partition ends.", said)

    def test_a_story_does_not_repeat_the_states_of_its_opening(self):
        scenario = f"{SETTLED}; watch a --endpoints=n2 --require-leader=false; partition n2; put a 1; run 5s"
        said = after(scenario, "why no event w1")
        self.assertEqual(said.count("stays open"), 1)
        self.assertIn("In the end, w1 receives nothing.", said)

    def test_the_other_run_applies_a_put_only_after_it_is_sent(self):
        said = after(f"{SETTLED}; crash n2; stop n1; put a 1 --endpoints=n3", "why request")
        self.assertLess(said.index("c1 sends"), said.index("Other run: n3 applies"))


class Margins(unittest.TestCase):
    def test_a_fault_that_shortens_a_delay_has_none(self):
        faults = "link n2 latency 10ms; freeze n3 for 3s; clock n2 105"
        reply = answer(f"cluster 3 --seed 131; settle; put a 1; {faults}; get a", "request")
        self.assertEqual([one["command"] for one in reply["margins"]], ["freeze n3 for 3s"])

    def test_a_lease_that_is_only_about_to_end_has_survived(self):
        scenario = f"{SETTLED}; lease grant 10; put s up --lease=L1; clock n3 300; run 5s"
        (margin,) = answer(scenario, "L1")["margins"]
        for key, exists in (("survived", "true"), ("not_survived", "false")):
            self.assertEqual(after(scenario.replace("clock n3 300", margin[key]), 'print exists("s")').strip(), exists)

    def test_a_line_whose_length_does_not_matter_has_none(self):
        flip = "put a hello; run 1s; stop n2; flip n2 key a; restart n2; run 12s; put b 1"
        self.assertEqual(answer(f"cluster 3 --corrupt-check-time=5s; settle; {flip}", "request")["margins"], [])


class Remedies(unittest.TestCase):
    def helpful(self, scenario, question):
        return [one["name"] for one in answer(scenario, question)["remedies"] if one["helps"]]

    def test_a_member_that_comes_back_is_not_removed(self):
        scenario = f"{SETTLED}; run 10s; crash n3 for 300ms; member remove n2; run 10s"
        self.assertEqual(self.helpful(scenario, "r1"), ["retry-later"])

    def test_a_longer_ttl_helps_if_a_later_renewal_succeeds(self):
        scenario = "cluster 1; settle; lease grant 8; put k v --lease=L1; run 10s; lease keep-alive L1 --once"
        self.assertEqual(self.helpful(scenario, "key k"), ["lease-ttl"])

    def test_a_lock_is_not_taken_from_a_holder_that_is_alive(self):
        self.assertEqual(self.helpful(f"{Stories.LOCKS}; run 12s", "B"), [])

    def test_the_expiry_of_a_killed_holder_is_no_side_effect(self):
        scenario = f"{Stories.LOCKS}; cancel A --kill; run 4s; crash leader; run 5s"
        self.assertRegex(said := after(scenario, "why lock B"), "prevented it: a lease TTL")
        self.assertNotIn("worse", said)

    def test_the_replay_of_a_retry_says_that_it_succeeds(self):
        scenario = f"{SETTLED}; partition n1 for 6s; put a 1 --endpoints=n1; run 3s"
        command = answer(scenario, "r1")["remedies"][0]["command"]
        self.assertIn("succeeds", after(scenario, command))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
