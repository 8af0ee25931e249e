// Declares the scenarios of the Raft labs. stages.cc says which rule each one tests and how many members it needs.
#pragma once

#include "course/raft_grader/scenario.h"

namespace orrery::course::raft_grader::scenarios {

// election_scenarios.cc
void exchange_messages(Scenario& s);
void split_vote(Scenario& s);
void stable_leader(Scenario& s);
void losing_candidate(Scenario& s);
void leader_crashes(Scenario& s);
void leader_is_partitioned(Scenario& s);
void old_leader_hears_follower(Scenario& s);
void old_leader_keeps_sending(Scenario& s);
void deposed_leader_campaigns(Scenario& s);
void losers_campaign(Scenario& s);
void half_is_no_majority(Scenario& s);
void second_candidate(Scenario& s);
void second_candidate_after_heartbeat(Scenario& s);
void late_votes(Scenario& s);
void duplicate_votes(Scenario& s);
void duplicate_votes_for_a_minority(Scenario& s);
void voter_restarts(Scenario& s);
void winner_restarts(Scenario& s);
void voter_has_slow_disk(Scenario& s);
void candidate_has_slow_disk(Scenario& s);
void follower_restarts_in_its_term(Scenario& s);

// replication_scenarios.cc
void concurrent_writes(Scenario& s);
void follower_is_down(Scenario& s);
void leader_without_majority(Scenario& s);
void late_heartbeat_replies(Scenario& s);
void vote_for_shorter_log(Scenario& s);
void vote_for_earlier_term(Scenario& s);
void duplicate_acknowledgments(Scenario& s);
void redirect(Scenario& s);
void message_count(Scenario& s);
void lagging_follower(Scenario& s);
void conflicting_entries(Scenario& s);
void conflicting_suffix(Scenario& s);
void fifty_conflicts(Scenario& s);
void fifty_later_conflicts(Scenario& s);
void figure_8(Scenario& s);
void candidate_with_longer_log(Scenario& s);
void candidate_with_shorter_log(Scenario& s);
void lagging_voters(Scenario& s);
void heartbeat_over_conflict(Scenario& s);
void leader_returns(Scenario& s);
void stale_append_entries(Scenario& s);

// crash_sweeps.cc
void all_crash_at_each_step(Scenario& s);
void crash_during_compaction(Scenario& s);

// recovery_scenarios.cc
void rolling_restarts(Scenario& s);
void only_leader_restarts(Scenario& s);
void only_follower_restarts(Scenario& s);
void followers_have_slow_disks(Scenario& s);
void overwritten_entries_restart(Scenario& s);
void follower_forgets_term(Scenario& s);

// store_scenarios.cc
void every_operation(Scenario& s);
void pending_write_is_lost(Scenario& s);
void pending_write_survives(Scenario& s);
void read_at_new_leader(Scenario& s);
void read_during_first_repair(Scenario& s);
void read_at_reelected_leader(Scenario& s);
void late_duplicate(Scenario& s);
void duplicate_before_commit(Scenario& s);
void lost_response(Scenario& s);
void read_at_old_leader(Scenario& s);
void clients_outlive_leader(Scenario& s);

// snapshot_scenarios.cc
void thousand_writes(Scenario& s);
void far_behind(Scenario& s);
void snapshot_in_new_term(Scenario& s);
void restart_after_install(Scenario& s);
void restart_after_conflicting_install(Scenario& s);
void duplicate_after_snapshot(Scenario& s);
void vote_after_compaction(Scenario& s);
void stale_snapshot(Scenario& s);
void snapshot_behind_log(Scenario& s);
void snapshot_behind_long_log(Scenario& s);

}  // namespace orrery::course::raft_grader::scenarios
