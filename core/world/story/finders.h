// Finders: when is a sentence true? One function a row: it looks at the step and fills in what the text wants.
//   used by: the tables (outcomes.cc, acts.cc, work.cc)    in: see/*.cc, as named below    uses: row.h
#pragma once

#include "story/row.h"

namespace orrery::story {

// -- see/elections.cc
bool two_lead(const StepScene& s, Values& v);
bool leads(const StepScene& s, Values& v);
bool deposed(const StepScene& s, Values& v);
bool lost_majority(const StepScene& s, Values& v);
bool nobody_wins(const StepScene& s, Values& v);
bool does_not_win(const StepScene& s, Values& v);
bool stands_alone(const StepScene& s, Values& v);
bool stands_after_asking(const StepScene& s, Values& v);
bool stands_when_told(const StepScene& s, Values& v);
bool stands(const StepScene& s, Values& v);
bool asks_first(const StepScene& s, Values& v);
bool would_not_win(const StepScene& s, Values& v);
bool votes(const StepScene& s, Values& v);
bool refuses_having_voted(const StepScene& s, Values& v);
bool refuses_older_log(const StepScene& s, Values& v);
bool refuses_past_term(const StepScene& s, Values& v);
bool refuses(const StepScene& s, Values& v);
bool learns_term(const StepScene& s, Values& v);
bool would_vote(const StepScene& s, Values& v);
bool ignores_old_candidate(const StepScene& s, Values& v);
bool ignores_candidate(const StepScene& s, Values& v);
bool votes_again(const StepScene& s, Values& v);
bool counts_promise(const StepScene& s, Values& v);
bool counts_vote(const StepScene& s, Values& v);
bool needs_no_vote(const StepScene& s, Values& v);
// What the member has just resolved to answer, once its disk is done; null = nothing.
const raftpb::Message* new_answer(const StepScene& s);

// -- see/log.cc
bool committed(const StepScene& s, Values& v);
bool committed_own(const StepScene& s, Values& v);
bool vanishes(const StepScene& s, Values& v);
bool vanishes_somehow(const StepScene& s, Values& v);
bool leader_takes(const StepScene& s, Values& v);
bool leader_takes_many(const StepScene& s, Values& v);
bool throws_away(const StepScene& s, Values& v);
bool follower_takes(const StepScene& s, Values& v);
bool lacks_entry(const StepScene& s, Values& v);
bool has_other_entry(const StepScene& s, Values& v);
bool entries_on_disk(const StepScene& s, Values& v);
bool vote_on_disk(const StepScene& s, Values& v);
bool term_on_disk(const StepScene& s, Values& v);
bool learns_commit(const StepScene& s, Values& v);
bool snapshot_sent(const StepScene& s, Values& v);
bool snapshot_installed(const StepScene& s, Values& v);
bool snapshot_on_disk(const StepScene& s, Values& v);
bool ignores_old_leader(const StepScene& s, Values& v);
bool has_entries_already(const StepScene& s, Values& v);
bool tells_how_far(const StepScene& s, Values& v);
bool hears_nothing_new(const StepScene& s, Values& v);
bool knows_of_entries(const StepScene& s, Values& v);
bool goes_back(const StepScene& s, Values& v);
bool hears_again(const StepScene& s, Values& v);

// -- see/store.cc
bool holds_value(const StepScene& s, Values& v);
bool holds_key_no_more(const StepScene& s, Values& v);
bool holds_changes(const StepScene& s, Values& v);
bool skips_entry(const StepScene& s, Values& v);
bool lease_over(const StepScene& s, Values& v);
bool lease_over_too(const StepScene& s, Values& v);
bool lease_begins(const StepScene& s, Values& v);
bool lease_renewed(const StepScene& s, Values& v);
bool lease_run_out(const StepScene& s, Values& v);
bool compacted(const StepScene& s, Values& v);
bool compacted_first(const StepScene& s, Values& v);
bool out_of_space(const StepScene& s, Values& v);
bool out_of_space_too(const StepScene& s, Values& v);
bool has_space_again(const StepScene& s, Values& v);
bool found_corrupt(const StepScene& s, Values& v);
bool users_on(const StepScene& s, Values& v);
bool users_off(const StepScene& s, Values& v);
bool member_added(const StepScene& s, Values& v);
bool member_promoted(const StepScene& s, Values& v);
bool learner_added(const StepScene& s, Values& v);
bool member_removed(const StepScene& s, Values& v);
bool version_decided(const StepScene& s, Values& v);
bool file_holds(const StepScene& s, Values& v);
bool releases_readers(const StepScene& s, Values& v);
bool refuses_readers(const StepScene& s, Values& v);
// Has no other member applied the entry that this one has in hand?
bool is_first_to_apply(const StepScene& s);

// -- see/watches.cc
bool watcher_behind(const StepScene& s, Values& v);
bool watcher_from_revision(const StepScene& s, Values& v);
bool watcher_from_now(const StepScene& s, Values& v);
bool events_ready_first(const StepScene& s, Values& v);
bool events_ready(const StepScene& s, Values& v);
bool waits_aside(const StepScene& s, Values& v);
bool caught_up(const StepScene& s, Values& v);
bool missed_meanwhile(const StepScene& s, Values& v);
bool wants_compacted(const StepScene& s, Values& v);

// -- see/clients.cc
bool hears_ok(const StepScene& s, Values& v);
bool hears_value(const StepScene& s, Values& v);
bool hears_doubt(const StepScene& s, Values& v);
bool hears_error(const StepScene& s, Values& v);
bool loses_call(const StepScene& s, Values& v);
bool gives_up_write(const StepScene& s, Values& v);
bool gives_up(const StepScene& s, Values& v);
bool hears_events(const StepScene& s, Values& v);
bool reads_nothing(const StepScene& s, Values& v);
bool watch_lost_past(const StepScene& s, Values& v);
bool watch_refused(const StepScene& s, Values& v);
bool watch_over(const StepScene& s, Values& v);
bool watch_goes_on(const StepScene& s, Values& v);
bool watch_begun(const StepScene& s, Values& v);
bool hears_progress(const StepScene& s, Values& v);
bool answer_for_nobody(const StepScene& s, Values& v);
bool asks_on(const StepScene& s, Values& v);
bool watch_answer_for_nobody(const StepScene& s, Values& v);
bool loses_connection(const StepScene& s, Values& v);
bool gets_part(const StepScene& s, Values& v);
bool old_watch_event(const StepScene& s, Values& v);
bool old_watch_missed(const StepScene& s, Values& v);
bool old_watch_all(const StepScene& s, Values& v);

// -- see/acts.cc
bool panics(const StepScene& s, Values& v);
bool learns_removal(const StepScene& s, Values& v);
bool asks(const StepScene& s, Values& v);
bool asks_in_vain(const StepScene& s, Values& v);
bool asks_to_watch(const StepScene& s, Values& v);
bool ends_watch(const StepScene& s, Values& v);
bool stops_reading(const StepScene& s, Values& v);
bool reads_on(const StepScene& s, Values& v);
bool asks_progress(const StepScene& s, Values& v);
bool asks_old_way(const StepScene& s, Values& v);
bool starts_program(const StepScene& s, Values& v);
bool hangs_up(const StepScene& s, Values& v);
bool submits(const StepScene& s, Values& v);
bool crash_loses(const StepScene& s, Values& v);
bool crash_keeps_log(const StepScene& s, Values& v);
bool crashes(const StepScene& s, Values& v);
bool cannot_start(const StepScene& s, Values& v);
bool starts_as(const StepScene& s, Values& v);
bool starts_with_defects(const StepScene& s, Values& v);
bool starts_again(const StepScene& s, Values& v);
bool joins(const StepScene& s, Values& v);
bool gets_disk(const StepScene& s, Values& v);
bool drops(const StepScene& s, Values& v);
bool duplicates(const StepScene& s, Values& v);
bool delays(const StepScene& s, Values& v);
bool holds_link(const StepScene& s, Values& v);
bool holds_lane(const StepScene& s, Values& v);
bool releases_link(const StepScene& s, Values& v);
bool releases_lane(const StepScene& s, Values& v);
bool clock_stands(const StepScene& s, Values& v);
bool clock_right(const StepScene& s, Values& v);
bool clock_runs(const StepScene& s, Values& v);
bool waits(const StepScene& s, Values& v);
bool arrives_from_outside(const StepScene& s, Values& v);
bool tries_again(const StepScene& s, Values& v);
bool watches_again(const StepScene& s, Values& v);
bool program_goes_on(const StepScene& s, Values& v);

// -- see/links.cc
bool parts_network(const StepScene& s, Values& v);
bool cut_both_ways(const StepScene& s, Values& v);
bool cut_one_way(const StepScene& s, Values& v);
bool mends_last(const StepScene& s, Values& v);
bool mended(const StepScene& s, Values& v);
bool mended_one_way(const StepScene& s, Values& v);
// Both ends: {a}, {b}.
void tell_link(const server::Address& from, const server::Address& to, Values& v);

// -- see/arrivals.cc
bool nobody_there(const StepScene& s, Values& v);
bool passes_on(const StepScene& s, Values& v);
bool cannot_take_proposal(const StepScene& s, Values& v);
bool hears_heartbeat(const StepScene& s, Values& v);
bool hears_old_heartbeat(const StepScene& s, Values& v);
bool hears_heartbeat_answer(const StepScene& s, Values& v);
bool asked_for_read(const StepScene& s, Values& v);
bool hears_read_index(const StepScene& s, Values& v);
bool told_to_take_over(const StepScene& s, Values& v);
bool gets_store(const StepScene& s, Values& v);
bool store_arrived(const StepScene& s, Values& v);
bool store_refused(const StepScene& s, Values& v);
bool gets_request(const StepScene& s, Values& v);
bool gets_peer_request(const StepScene& s, Values& v);
bool hears_peer(const StepScene& s, Values& v);
bool asked_for_watch(const StepScene& s, Values& v);
bool asked_to_end_watch(const StepScene& s, Values& v);
bool asked_for_progress(const StepScene& s, Values& v);
bool hears_credit(const StepScene& s, Values& v);
bool hears_end(const StepScene& s, Values& v);
bool hears_of_removal(const StepScene& s, Values& v);
bool asked_old_way(const StepScene& s, Values& v);

// -- see/work.cc
bool gathers_beats(const StepScene& s, Values& v);
bool gathers_answer_to_beat(const StepScene& s, Values& v);
bool has_only_beats(const StepScene& s, Values& v);
bool has_sent_beats(const StepScene& s, Values& v);
bool answers_beat(const StepScene& s, Values& v);
bool sends_fresh_entries(const StepScene& s, Values& v);
bool sends_entries(const StepScene& s, Values& v);
bool sends_beats(const StepScene& s, Values& v);
bool sends_commit(const StepScene& s, Values& v);
bool writes_entries(const StepScene& s, Values& v);
bool writes_vote(const StepScene& s, Values& v);
bool sends_nothing(const StepScene& s, Values& v);
bool sends_question(const StepScene& s, Values& v);
bool sends_vote_requests(const StepScene& s, Values& v);
bool sends_vote(const StepScene& s, Values& v);
bool begins_install(const StepScene& s, Values& v);
bool begins_merge(const StepScene& s, Values& v);
bool skips_known_entry(const StepScene& s, Values& v);
bool writes_row(const StepScene& s, Values& v);
bool looks_for_watchers(const StepScene& s, Values& v);
bool wakes_client(const StepScene& s, Values& v);
bool begins_commit(const StepScene& s, Values& v);
bool writes_pages(const StepScene& s, Values& v);
bool compacts_last_batch(const StepScene& s, Values& v);
bool proposes_lease_end(const StepScene& s, Values& v);
bool asks_for_compaction(const StepScene& s, Values& v);
bool is_itself_leader(const StepScene& s, Values& v);
bool knows_no_leader(const StepScene& s, Values& v);
bool learns_read_index(const StepScene& s, Values& v);
bool gives_up_read(const StepScene& s, Values& v);
bool is_own_call(const StepScene& s, Values& v);
bool refuses_call(const StepScene& s, Values& v);
bool reads_old_state(const StepScene& s, Values& v);
bool password_outdated(const StepScene& s, Values& v);
bool ends_watcher(const StepScene& s, Values& v);
bool sends_events(const StepScene& s, Values& v);
bool compares_equal(const StepScene& s, Values& v);
bool shares_heartbeat(const StepScene& s, Values& v);
// What every sentence about work may name: {e}, {c}, {what}, {leader}.
void tell_work(const StepScene& s, Values& v);

}  // namespace orrery::story
