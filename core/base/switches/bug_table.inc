// Lists the historical bugs of etcd that can be switched on (docs/reference/museum.md). A row is all that a bug needs
// besides its branch: bugs.h makes an enumerator of its first argument, and compat/bug_table.cc a BugRow of the others.
// compat/bug_switches.h explains the fields.
//   invariant: rows keep their order and new ones are appended, because a bug's position is part of a world's digest.

ORRERY_BUG(MvccRestoreIgnoresLoneTombstone,
    .name = "mvcc_restore_ignores_lone_tombstone",
    .card = "A1", .issue = "#19179", .fix = "#19188", .severity = Critical,
    .affected = "3.4.34 to 3.4.35, 3.5.16 to 3.5.17",
    .invariant = "WatchResumable",
    .sentence = "After a restart, the index rebuild skips a tombstone whose key has no other record. The resumed "
                "compaction then deletes the tombstone, so a watch from that revision misses the deletion.",
    .lines = {{V3_4, 34, 36}, {V3_5, 16, 18}},
    .bars = {CompactDropsTombstoneAtRev},
    .symptoms = {Watch},
    .preconditions = {Compaction, Restart},
    .damages_data = true)

ORRERY_BUG(AuthOpsSkipCiSave,
    .name = "auth_ops_skip_ci_save",
    .card = "A2", .issue = "#11651", .fix = "#11652", .severity = Critical,
    .affected = "3.1 to 3.3.20, 3.4.0 to 3.4.7",
    .invariant = "CiCoupled",
    .sentence = "Changes to users and roles are saved without the consistent index, so a restart applies them "
                "twice. That member's auth revision runs ahead, and it rejects writes that the others apply.",
    .lines = {{V3_4, 0, 8}},
    .symptoms = {Differ, Lost},
    .preconditions = {SeveralMembers, Auth, Restart},
    .damages_data = true)

ORRERY_BUG(LeaseRevokeWithoutRootToken,
    .name = "lease_revoke_without_root_token",
    .card = "A3", .issue = "#11689", .fix = "#11691", .severity = Critical,
    .affected = "3.2.0 to 3.2.30",
    .invariant = "StateEq",
    .sentence = "A 3.2 member proposes the revocation of an expired lease without a user. 3.2 members apply that "
                "entry, but a 3.3 member checks permissions and rejects it. With the fix it is proposed as root, and "
                "every member deletes the keys.",
    .lines = {{V3_4, 0, 0}},
    .symptoms = {Differ, Lease},
    .preconditions = {SeveralMembers, Auth})

ORRERY_BUG(ApplyChecksLeasePerm,
    .name = "apply_checks_lease_perm",
    .card = "A3", .issue = "#11689", .fix = "#11691", .severity = Critical,
    .affected = "3.3 and later, in a cluster with 3.2",
    .invariant = "StateEq",
    .sentence = "A 3.2 member applies a revocation without checking that the user may delete the lease's keys. A 3.3 "
                "member checks, so the same entry has two outcomes. The user is told the outcome on the member that "
                "received the request.",
    .lines = {{V3_4, 0, 0}},
    .symptoms = {Differ, Lease},
    .preconditions = {SeveralMembers, Auth})

ORRERY_BUG(CompactDropsTombstoneAtRev,
    .name = "compact_drops_tombstone_at_rev",
    .card = "B1", .issue = "#18089", .fix = "#18274", .severity = High,
    .affected = "3.4.33 and before, 3.5.15 and before",
    .invariant = "WatchResumable",
    .sentence = "A compaction at the revision of a deletion also removes its tombstone. A watch from that "
                "revision is accepted but misses the deletion.",
    .lines = {{V3_4, 0, 34}, {V3_5, 0, 16}},
    .bars = {MvccRestoreIgnoresLoneTombstone, CompactStopsAtGenerationEndingAtRev},
    .symptoms = {Watch},
    .preconditions = {Compaction})

ORRERY_BUG(RestoreIgnoresScheduledCompact,
    .name = "restore_ignores_scheduled_compact",
    .card = "B2", .issue = "#17780", .fix = "#17815", .severity = Critical,
    .affected = "3.4.31 and before, 3.5.13 and before",
    .invariant = "RevMonotone",
    .sentence = "A restart derives the current revision from the remaining records. If a compaction removed the "
                "newest records before a crash, revisions are reused.",
    .lines = {{V3_4, 0, 32}, {V3_5, 0, 14}},
    .needs = {CompactDropsTombstoneAtRev},
    .symptoms = {Differ, Lost},
    .preconditions = {Compaction, Restart},
    .damages_data = true)

ORRERY_BUG(CompactStopsAtGenerationEndingAtRev,
    .name = "compact_stops_at_generation_ending_at_rev",
    .card = "B3", .issue = "#22376", .fix = "PR #22377", .severity = Critical,
    .affected = "3.4.34 and later, 3.5.16 and later, 3.6, 3.7",
    .invariant = "WatchResumable",
    .sentence = "If a key is deleted and re-created at the compaction revision, the compaction stops at the key's old "
                "generation and deletes the new record. That takes a delete with --from-key, because etcd refuses any "
                "other transaction that deletes a key and then puts it.",
    .lines = {{V3_4, 34, kOpen}, {V3_5, 16, kOpen}, {V3_6, 0, kOpen}, {V3_7, 0, kOpen}},
    .bars = {CompactDropsTombstoneAtRev},
    .symptoms = {Lost, Stops},
    .preconditions = {Compaction},
    .log_text = "range failed to find revision pair",
    .damages_data = true)

ORRERY_BUG(WatchMinrevStaleWhenSynced,
    .name = "watch_minrev_stale_when_synced",
    .card = "B10", .issue = "#15271", .fix = "#15492", .severity = High,
    .affected = "3.4.24 and before, 3.5.7 and before",
    .invariant = "WatchUnique",
    .sentence = "Sending events to a synced watcher does not advance its next revision, so it receives old events "
                "again after the member installs a snapshot.",
    .lines = {{V3_4, 0, 25}, {V3_5, 0, 8}},
    .symptoms = {Watch},
    .preconditions = {SeveralMembers})

ORRERY_BUG(WatchRestoreLowersMinrev,
    .name = "watch_restore_lowers_minrev",
    .card = "B11", .issue = "#20221", .fix = "#20281", .severity = High,
    .affected = "3.4.37, 3.5.21, 3.6.1 and before",
    .invariant = "WatchFilter",
    .sentence = "After the member installs a snapshot, a watch with a future start revision receives events from "
                "before that revision.",
    .lines = {{V3_4, 0, 38}, {V3_5, 0, 22}, {V3_6, 0, 2}},
    .symptoms = {Watch},
    .preconditions = {SeveralMembers})

ORRERY_BUG(ProgressForFutureWatch,
    .name = "progress_for_future_watch",
    .card = "B11", .issue = "#20221", .fix = "#20229", .severity = High,
    .affected = "3.4.37, 3.5.21, 3.6.1 and before",
    .invariant = "WatchBookmarkable",
    .sentence = "A watch with a future start revision receives a progress notification for an earlier revision.",
    .lines = {{V3_4, 0, 38}, {V3_5, 0, 22}, {V3_6, 0, 2}},
    .symptoms = {Watch})

ORRERY_BUG(WatchSyncMarksUncancelledCompacted,
    .name = "watch_sync_marks_uncancelled_compacted",
    .card = "B12", .issue = "#17529", .fix = "#17555", .severity = High,
    .affected = "3.4.30 and before, 3.5.12 and before",
    .invariant = "WatchResumable",
    .sentence = "A watcher that needs a compacted revision is marked as synced if its channel is full, so it "
                "receives neither the missed events nor the compaction error.",
    .lines = {{V3_4, 0, 31}, {V3_5, 0, 13}},
    .symptoms = {Watch},
    .preconditions = {Compaction})

ORRERY_BUG(ProgressBypassesEventChannel,
    .name = "progress_bypasses_event_channel",
    .card = "B13", .issue = "#15220", .fix = "#15237", .severity = High,
    .affected = "3.4.24 and before, 3.5.7 and before",
    .invariant = "WatchBookmarkable",
    .sentence = "A requested progress notification can overtake the events that it covers.",
    .lines = {{V3_4, 0, 25}, {V3_5, 0, 8}},
    .bars = {ProgressDeferredToNextEvent},
    .symptoms = {Watch})

ORRERY_BUG(ProgressDeferredToNextEvent,
    .name = "progress_deferred_to_next_event",
    .card = "B13", .issue = "#17507", .fix = "#17557", .severity = High,
    .affected = "3.4.25 to 3.4.30, 3.5.8 to 3.5.12",
    .sentence = "A progress notification that cannot be sent at once is deferred until the next event, which may "
                "never come.",
    .lines = {{V3_4, 25, 31}, {V3_5, 8, 13}},
    .bars = {ProgressBypassesEventChannel},
    .symptoms = {Watch})

ORRERY_BUG(WatchAcceptsRevMinusOne,
    .name = "watch_accepts_rev_minus_one",
    .card = "B14", .issue = "#20693", .fix = "#20707", .severity = High,
    .affected = "3.4.37, 3.5.23, 3.6.5 and before",
    .invariant = "WatchResumable",
    .sentence = "A watch from revision -1 makes all unsynced watchers in the same catch-up scan miss their "
                "events.",
    .lines = {{V3_4, 0, 38}, {V3_5, 0, 24}, {V3_6, 0, 6}},
    .symptoms = {Watch})

ORRERY_BUG(StoreHashAfterInterruptedCompaction,
    .name = "store_hash_after_interrupted_compaction",
    .card = "B27", .issue = "#15919", .fix = "#15985", .severity = Medium,
    .affected = "3.5.5 to 3.5.9",
    .invariant = "AlarmIsTrue",
    .sentence = "A compaction that resumes after a restart hashes only the remaining records, so the corruption "
                "check raises a false alarm.",
    .lines = {{V3_5, 5, 10}},
    .symptoms = {Alarm},
    .preconditions = {SeveralMembers, Compaction, Restart})

ORRERY_BUG(CiHookUsesApplyingEntry,
    .name = "ci_hook_uses_applying_entry",
    .card = "B4", .issue = "#13766", .fix = "#13854", .severity = Critical,
    .affected = "3.5.0 to 3.5.2",
    .invariant = "StateEq",
    .sentence = "If the backend commits just before an entry is applied, it saves the entry's index without its "
                "changes. After a crash, the member skips that entry.",
    .lines = {{V3_5, 0, 3}},
    .symptoms = {Differ, Lost},
    .preconditions = {Restart},
    .damages_data = true)

ORRERY_BUG(DefragCommitSkipsHook,
    .name = "defrag_commit_skips_hook",
    .card = "B5", .issue = "#14685", .fix = "#14730", .severity = Critical,
    .affected = "3.5.0 to 3.5.5",
    .invariant = "CiCoupled",
    .sentence = "Defragmentation commits pending writes without the consistent index. After a crash at that "
                "point, the restart applies those entries twice.",
    .lines = {{V3_5, 0, 6}},
    .symptoms = {Differ},
    .preconditions = {Restart},
    .damages_data = true)

ORRERY_BUG(CiNotMovedOnFailedApply,
    .name = "ci_not_moved_on_failed_apply",
    .card = "B6", .issue = "#13937", .fix = "#13942", .severity = Medium,
    .affected = "3.5.3",
    .invariant = "NobodyPanics",
    .sentence = "Entries that fail to apply do not advance the consistent index. Once a Raft snapshot is ahead of "
                "that index, the member cannot restart.",
    .lines = {{V3_5, 3, 4}},
    .symptoms = {Stops},
    .preconditions = {Auth, Restart},
    .log_text = "failed to recover v3 backend from snapshot")

ORRERY_BUG(CiNotMovedOnTxlessApply,
    .name = "ci_not_moved_on_txless_apply",
    .card = "B6", .issue = "#14382", .fix = "#14419", .severity = Medium,
    .affected = "3.5.3 to 3.5.4",
    .invariant = "NobodyPanics",
    .sentence = "Entries that write nothing, such as a health check's alarm list request, do not advance the "
                "consistent index. A cluster that receives only health checks eventually cannot restart.",
    .lines = {{V3_5, 3, 5}},
    .symptoms = {Stops},
    .preconditions = {Restart},
    .log_text = "failed to recover v3 backend from snapshot")

ORRERY_BUG(RaftEmitsUnstableCommitted,
    .name = "raft_emits_unstable_committed",
    .card = "B7", .issue = "#14370", .fix = "#14400", .severity = Critical,
    .affected = "3.4.20 and before, 3.5.4 and before",
    .invariant = "AcknowledgedWriteSurvives",
    .sentence = "A single-member cluster commits an entry that is only in memory, so a crash can lose an "
                "acknowledged write.",
    .lines = {{V3_4, 0, 21}, {V3_5, 0, 5}},
    .symptoms = {Lost},
    .preconditions = {OneMember, Restart},
    .damages_data = true)

ORRERY_BUG(TxnStripRangesOnNonproposer,
    .name = "txn_strip_ranges_on_nonproposer",
    .card = "B8", .issue = "#18667", .fix = "#21432", .severity = Critical,
    .affected = "3.1 to 3.6",
    .invariant = "StateEq",
    .sentence = "A transaction's reads are validated only by the member that received it; the others skip them. "
                "That member can therefore reject a transaction that the others apply.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, kOpen}, {V3_6, 0, kOpen}, {V3_7, 0, 0}},
    .symptoms = {Differ, Lost},
    .preconditions = {SeveralMembers})

ORRERY_BUG(AuthCacheNotRebuiltOnRestart,
    .name = "auth_cache_not_rebuilt_on_restart",
    .card = "B9", .issue = "#14355", .fix = "#14410", .severity = Critical,
    .affected = "3.4.20",
    .invariant = "StateEq",
    .sentence = "After a restart, a member denies every user except root until a user or role changes, so it "
                "rejects writes that the others apply.",
    .lines = {{V3_4, 20, 21}},
    .symptoms = {Differ, Lost},
    .preconditions = {SeveralMembers, Auth, Restart})

ORRERY_BUG(AuthCacheNotRebuiltOnSnapshot,
    .name = "auth_cache_not_rebuilt_on_snapshot",
    .card = "B9", .issue = "#14571", .fix = "#14648", .severity = Critical,
    .affected = "3.4.20 to 3.4.21, 3.5.5",
    .invariant = "StateEq",
    .sentence = "After installing a snapshot, a member (such as a newly added one) denies every user except root "
                "and rejects writes that the others apply.",
    .lines = {{V3_4, 20, 22}, {V3_5, 5, 6}},
    .symptoms = {Differ, Lost},
    .preconditions = {SeveralMembers, Auth})

ORRERY_BUG(ReadindexReusesRequestId,
    .name = "readindex_reuses_request_id",
    .card = "B15", .issue = "#20418", .fix = "#21399", .severity = Critical,
    .affected = "3.4.20 to 3.4.41, 3.5.27 and before, 3.6.8 and before",
    .invariant = "LinearizableReads",
    .sentence = "A ReadIndex retry reuses its request ID. If the retry is delayed, an old heartbeat reply can "
                "confirm a newer read, and a deposed leader returns stale data.",
    .lines = {{V3_4, 20, 42}, {V3_5, 0, 28}, {V3_6, 0, 9}},
    .symptoms = {Stale},
    .preconditions = {SeveralMembers})

ORRERY_BUG(ReadindexBeforeTermCommit,
    .name = "readindex_before_term_commit",
    .card = "B16", .issue = "#7331", .fix = "#7332", .severity = Critical,
    .affected = "3.1.0 to 3.1.1",
    .invariant = "LinearizableReads",
    .sentence = "A new leader serves reads before it has committed an entry in its own term, so its commit index "
                "may still be behind the previous leader's.",
    .lines = {{V3_4, 0, 0}},
    .symptoms = {Stale},
    .preconditions = {SeveralMembers})

ORRERY_BUG(ReadindexDroppedUntilTimeout,
    .name = "readindex_dropped_until_timeout",
    .card = "B16", .issue = "#12680", .fix = "#12762", .severity = Medium,
    .affected = "3.4.19 and before",
    .sentence = "Raft discards a ReadIndex request without a reply while there is no leader, or before a new leader's "
                "first commit, and the server sends it only once. With the fix, the leader queues the request until "
                "that commit, and the server repeats it every 500 ms.",
    .lines = {{V3_4, 0, 20}},
    .symptoms = {Stuck},
    .preconditions = {SeveralMembers})

ORRERY_BUG(RevokeWithoutLeadershipCheck,
    .name = "revoke_without_leadership_check",
    .card = "B17", .issue = "#15247", .fix = "#16822", .severity = Critical,
    .affected = "3.4.30 and before, 3.5.12 and before",
    .invariant = "LeaseNeverEarly",
    .sentence = "A leader that was paused and deposed revokes leases by its own clock, although their clients "
                "have renewed them with the new leader.",
    .lines = {{V3_4, 0, 31}, {V3_5, 0, 13}},
    .symptoms = {Lease, Lost},
    .preconditions = {SeveralMembers})

ORRERY_BUG(LeaseRenewBeforeApplied,
    .name = "lease_renew_before_applied",
    .card = "B18", .issue = "#13690", .fix = "#13932", .severity = High,
    .affected = "3.4.19 and before, 3.5.2 and before",
    .invariant = "LeaseNeverEarly",
    .sentence = "A leader that has not yet applied a lease's grant reports that the lease does not exist, "
                "although a follower has already acknowledged the grant.",
    .lines = {{V3_4, 0, 20}, {V3_5, 0, 3}},
    .symptoms = {Lease},
    .preconditions = {SeveralMembers})

ORRERY_BUG(LeaseRenewNoRecheck,
    .name = "lease_renew_no_recheck",
    .card = "B18", .issue = "#20590", .fix = "#20615", .severity = High,
    .affected = "3.4.37 and before, 3.5.22 and before, 3.6.4 and before",
    .invariant = "LeaseNeverEarly",
    .sentence = "If a lease is revoked after a renewal has looked it up, the renewal still returns the full TTL.",
    .lines = {{V3_4, 0, 38}, {V3_5, 0, 23}, {V3_6, 0, 5}},
    .symptoms = {Lease})

ORRERY_BUG(LeaseCheckpointFirstLeaderOnly,
    .name = "lease_checkpoint_first_leader_only",
    .card = "B19", .issue = "#13491", .fix = "#13508", .severity = Medium,
    .affected = "3.4.19 and before, 3.5.1 and before",
    .invariant = "LeaseEnds",
    .sentence = "Only the first leader checkpoints a lease's remaining TTL, so every later leader restarts the "
                "countdown from that old checkpoint.",
    .lines = {{V3_4, 0, 20}, {V3_5, 0, 2}},
    .symptoms = {Lease},
    .preconditions = {SeveralMembers})

ORRERY_BUG(AuthRecoverKeepsTokenProviderOff,
    .name = "auth_recover_keeps_token_provider_off",
    .card = "B20", .issue = "#13172", .fix = "#13205", .severity = Medium,
    .affected = "3.4.18 and before, 3.5.4 and before",
    .invariant = "LeaseEnds",
    .sentence = "A member that learns from a snapshot that auth is enabled does not enable its token provider. As "
                "leader it cannot authenticate its own revocations, so no lease expires.",
    .lines = {{V3_4, 0, 19}, {V3_5, 0, 5}},
    .symptoms = {Lease},
    .preconditions = {SeveralMembers, Auth})

ORRERY_BUG(DefragReusesTmpFile,
    .name = "defrag_reuses_tmp_file",
    .card = "B21", .issue = "#11613", .fix = "#11613", .severity = Critical,
    .affected = "3.2.28 and before, 3.3.0 to 3.3.18, 3.4.0 to 3.4.3",
    .invariant = "HashesAgree",
    .sentence = "Defragmentation reuses the temporary file of an interrupted defragmentation, so keys that were "
                "deleted in between reappear.",
    .lines = {{V3_4, 0, 4}},
    .symptoms = {Back, Differ},
    .preconditions = {Restart},
    .damages_data = true)

ORRERY_BUG(WalHardstateBeforeSnapshot,
    .name = "wal_hardstate_before_snapshot",
    .card = "B22", .issue = "#10219", .fix = "#11888", .severity = Medium,
    .affected = "3.3.20 and before, 3.4.0 to 3.4.7",
    .invariant = "NobodyPanics",
    .sentence = "The HardState is written before the snapshot that it refers to. A crash in between leaves a log "
                "that ends before its commit index, and the member cannot restart.",
    .lines = {{V3_4, 0, 8}},
    .symptoms = {Stops},
    .preconditions = {SeveralMembers, Restart},
    .log_text = "state.commit",
    .damages_data = true)

ORRERY_BUG(CampaignWithUnappliedConf,
    .name = "campaign_with_unapplied_conf",
    .card = "B23", .issue = "#7280", .fix = "#7497", .severity = Critical,
    .affected = "before 3.2.0",
    .invariant = "State Machine Safety",
    .sentence = "A member campaigns before applying the membership changes in its log, so two disjoint majorities "
                "commit different entries.",
    .lines = {{V3_4, 0, 0}},
    .symptoms = {Differ, Lost},
    .preconditions = {SeveralMembers})

// It is simulated on the minor versions that have pre-vote on by default.
ORRERY_BUG(PrevoteIgnoresLowerTermSilently,
    .name = "prevote_ignores_lower_term_silently",
    .card = "B24", .issue = "#8501", .fix = "#8525", .severity = Medium,
    .affected = "before 3.4.0",
    .invariant = "Progress",
    .sentence = "A member ignores a PreVote with a lower term instead of rejecting it. The only member that could "
                "win never learns of the higher term, so no leader is elected.",
    .lines = {{V3_5, 0, 0}, {V3_6, 0, 0}},
    .symptoms = {Stuck},
    .preconditions = {SeveralMembers})

ORRERY_BUG(LearnerRefusesVote,
    .name = "learner_refuses_vote",
    .card = "B25", .issue = "PR #10998", .fix = "PR #10998", .severity = Medium,
    .affected = "before 3.4.0",
    .invariant = "Progress",
    .sentence = "A learner never votes, even if it has been promoted without knowing it. If the quorum needs its "
                "vote, no leader is elected.",
    .lines = {{V3_4, 0, 0}},
    .symptoms = {Stuck},
    .preconditions = {SeveralMembers})

ORRERY_BUG(MemberUpdateNotOverwritten,
    .name = "member_update_not_overwritten",
    .card = "B26", .issue = "#19557", .fix = "#19563", .severity = High,
    .affected = "3.5.1 to 3.5.19",
    .invariant = "MemberEq",
    .sentence = "A learner's promotion is not saved in the backend's member record. 3.5 does not read that record, "
                "but after an upgrade to 3.6 the voter is a learner again. Unlike its first release candidates, 3.6.0 "
                "repairs the record at its start, if its last snapshot has the promotion. The fix was incomplete "
                "until 3.5.24: a snapshot from an unfixed member still brought the wrong record (#20793).",
    .lines = {{V3_5, 1, 20}},
    .symptoms = {Members},
    .preconditions = {SeveralMembers})

ORRERY_BUG(MemberUpdateClearsLearner,
    .name = "member_update_clears_learner",
    .card = "B26", .issue = "#21694", .fix = "#21736", .severity = High,
    .affected = "all of 3.4, 3.5.30 and before, 3.6.11 and before",
    .invariant = "MemberEq",
    .sentence = "Updating a learner's peer URLs makes it a voter in the member list but not in Raft's "
                "configuration, so it can no longer be promoted.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, 31}, {V3_6, 0, 12}},
    .symptoms = {Members},
    .preconditions = {SeveralMembers})

ORRERY_BUG(DefragUnlockedVsSnapshot,
    .name = "defrag_unlocked_vs_snapshot",
    .card = "B28", .issue = "#20271", .fix = "#20650", .severity = Medium,
    .affected = "3.4.37 and before, 3.5.22 and before, 3.6.4 and before",
    .invariant = "StateEq",
    .sentence = "Defragmentation of the old backend races with a snapshot installation and overwrites the "
                "received file, so the member opens its old data in place of the snapshot.",
    .lines = {{V3_4, 0, 38}, {V3_5, 0, 23}, {V3_6, 0, 5}},
    .symptoms = {Differ, Stops},
    .preconditions = {SeveralMembers},
    .damages_data = true)

ORRERY_BUG(SnapdbCleanupRacesApply,
    .name = "snapdb_cleanup_races_apply",
    .card = "B28", .issue = "#18055", .fix = "PR #22046", .severity = Medium,
    .affected = "open; since 3.4.8", .open_since = "3.4.8",
    .invariant = "NobodyPanics",
    .sentence = "A second snapshot arrives while the first is waiting to be installed, and the cleanup deletes "
                "the first snapshot's file as outdated.",
    .lines = {{V3_4, 0, 0}, {V3_5, 0, 0}, {V3_6, 0, 0}},
    .symptoms = {Stops},
    .preconditions = {SeveralMembers},
    .log_text = "failed to open snapshot backend")

ORRERY_BUG(TxnEndBeforePanic,
    .name = "txn_end_before_panic",
    .card = "B29", .issue = "#18749", .fix = "#18799", .severity = Critical,
    .affected = "3.5.5 to 3.5.16",
    .invariant = "HashesAgree",
    .sentence = "When a transaction fails halfway, the member commits its partial changes and then panics. After "
                "a restart, the transaction counts as fully applied.",
    .lines = {{V3_5, 5, 17}},
    .symptoms = {Differ, Lost},
    .preconditions = {Restart},
    .damages_data = true)

ORRERY_BUG(LeaseRevokeUnsorted,
    .name = "lease_revoke_unsorted",
    .card = "B30", .issue = "#6558", .fix = "#6559", .severity = Critical,
    .affected = "before 3.1.0",
    .invariant = "HashesAgree",
    .sentence = "Each member deletes the keys of a revoked lease in a different order, so the same revision "
                "consists of different records.",
    .lines = {{V3_4, 0, 0}},
    .symptoms = {Differ, Alarm},
    .preconditions = {SeveralMembers})

ORRERY_BUG(AcceptMsgForOtherId,
    .name = "accept_msg_for_other_id",
    .card = "B31", .issue = "#17078", .fix = "#17813", .severity = High,
    .affected = "3.4.31 and before, 3.5.13 and before",
    .invariant = "NobodyPanics",
    .sentence = "A member that rejoined with a new ID and an empty log accepts messages that a peer still sends "
                "to its old ID.",
    .lines = {{V3_4, 0, 32}, {V3_5, 0, 14}},
    .symptoms = {Stops},
    .preconditions = {SeveralMembers},
    .log_text = "Was the raft log corrupted, truncated, or lost?")

// The race is older than the retry, but without a reused ID every answer is valid.
ORRERY_BUG(ReadindexAnswerBeatsLeaderChange,
    .name = "readindex_answer_beats_leader_change",
    .card = "B15", .issue = "#20418", .fix = "#21375", .severity = Critical,
    .affected = "3.4.20 to 3.4.41, 3.5.27 and before, 3.6.8 and before",
    .invariant = "LinearizableReads",
    .sentence = "If a read index and a leader change arrive together, Go's `select` may take the read index. If "
                "that index was wrongly confirmed through a reused request ID, the deposed leader serves a stale "
                "read.",
    .lines = {{V3_4, 20, 42}, {V3_5, 0, 28}, {V3_6, 0, 9}},
    .needs = {ReadindexReusesRequestId},
    .symptoms = {Stale},
    .preconditions = {SeveralMembers})

ORRERY_BUG(PromoteReplayChecksBackend,
    .name = "promote_replay_checks_backend",
    .card = "B32", .issue = "#20340", .fix = "#20387", .severity = Medium,
    .affected = "3.6.1 to 3.6.3; 3.6.0 already panics at the promotion",
    .invariant = "NobodyPanics",
    .sentence = "Replay after a restart skips the promotion of a member that was later removed. The v2 store "
                "still counts that member as a learner, so it refuses a second learner. Replay then writes an "
                "incomplete record for the second learner and panics.",
    .lines = {{V3_6, 0, 4}},
    .symptoms = {Stops},
    .preconditions = {SeveralMembers, Restart},
    .log_text = "failed to nodeToMember",
    .damages_data = true)

ORRERY_BUG(SnapdbRenameSkipsDirSync,
    .name = "snapdb_rename_skips_dir_sync",
    .card = "B33", .issue = "#22340", .fix = "#22314", .severity = Medium,
    .affected = "all of 3.4, 3.5.34 and before, 3.6.14 and before, 3.7.1 and before",
    .invariant = "NobodyPanics",
    .sentence = "A received snapshot is renamed into place without an fsync of its directory. A power failure can "
                "undo the rename although the WAL refers to the snapshot, and the member cannot restart.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, 35}, {V3_6, 0, 15}, {V3_7, 0, 2}},
    .symptoms = {Stops},
    .preconditions = {SeveralMembers, Restart},
    .log_text = "failed to recover v3 backend from snapshot",
    .damages_data = true)

ORRERY_BUG(DefragRenameSkipsDirSync,
    .name = "defrag_rename_skips_dir_sync",
    .card = "B34", .issue = "unknown", .fix = "3.5.37", .severity = Medium,
    .affected = "all of 3.4, 3.5.36 and before, 3.6.17 and before, 3.7.4 and before",
    .invariant = "NobodyPanics",
    .sentence = "The defragmented file is renamed into place without an fsync of its directory. A power failure "
                "can bring back the old file, and if a Raft snapshot was taken since, the member cannot restart.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, 37}, {V3_6, 0, 18}, {V3_7, 0, 5}},
    .symptoms = {Stops},
    .preconditions = {Restart},
    .log_text = "failed to recover v3 backend from snapshot",
    .damages_data = true)

ORRERY_BUG(ZombieMembersInBackend,
    .name = "zombie_members_in_backend",
    .card = "B36", .issue = "#20967", .fix = "#20995", .severity = High,
    .affected = "3.5.1 to 3.5.25",
    .invariant = "MemberEq",
    .sentence = "Member records that disaster recovery left in the backend are never removed. 3.5 does not read "
                "them, but after an upgrade to 3.6 the old members are back.",
    .lines = {{V3_5, 1, 26}},
    .symptoms = {Members},
    .preconditions = {Restart})

ORRERY_BUG(ForceNewClusterIgnoresApplied,
    .name = "force_new_cluster_ignores_applied",
    .card = "B36", .issue = "#20055", .fix = "#20055", .severity = High,
    .affected = "all of 3.4, 3.5.21 and before, 3.6.0",
    .invariant = "MemberEq",
    .sentence = "--force-new-cluster trusts the WAL's commit index, which can be behind the backend. A member "
                "removal that it appends then reuses an already applied index and is skipped.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, 22}, {V3_6, 0, 1}},
    .symptoms = {Members},
    .preconditions = {Restart})

ORRERY_BUG(ForceNewClusterKeepsLearners,
    .name = "force_new_cluster_keeps_learners",
    .card = "B37", .issue = "#20893", .fix = "#20896", .severity = Medium,
    .affected = "all of 3.4, 3.5.24 and before, 3.6.5 and before",
    .invariant = "ForcedClusterIsAlone",
    .sentence = "--force-new-cluster removes only the voters of the last snapshot, so a learner that was added "
                "before that snapshot stays a member.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, 25}, {V3_6, 0, 6}},
    .symptoms = {Members},
    .preconditions = {Restart})

ORRERY_BUG(DefragFailureLeavesNilTx,
    .name = "defrag_failure_leaves_nil_tx",
    .card = "B35", .issue = "#18810", .fix = "#18842", .severity = Medium,
    .affected = "3.4.34 and before, 3.5.16 and before",
    .invariant = "NobodyPanics",
    .sentence = "A defragmentation that fails, for example on a full disk, does not reopen the backend's "
                "transactions, so the next read or write panics.",
    .lines = {{V3_4, 0, 35}, {V3_5, 0, 17}},
    .symptoms = {Stops},
    .log_text = "nil pointer dereference")

ORRERY_BUG(WalKeepsOverwrittenEntries,
    .name = "wal_keeps_overwritten_entries",
    .card = "B38", .issue = "#22442", .fix = "PR #22443", .severity = Critical,
    .affected = "all of 3.4, 3.5, 3.6 and 3.7",
    .invariant = "Leader Completeness",
    .sentence = "A restart brings back entries that a later leader had overwritten, if a snapshot covers their "
                "replacements. The log then ends in an old term, and the member votes for a candidate that lacks "
                "committed entries.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, kOpen}, {V3_6, 0, kOpen}, {V3_7, 0, kOpen}},
    .symptoms = {Lost, Differ},
    .preconditions = {SeveralMembers, Restart},
    .damages_data = true)

ORRERY_BUG(RevokeQueueOutlivesLeadership,
    .name = "revoke_queue_outlives_leadership",
    .card = "B39", .issue = "unknown", .fix = "none", .severity = Critical,
    .affected = "all of 3.4, 3.5, 3.6 and 3.7",
    .invariant = "LeaseNeverEarly",
    .sentence = "A leader revokes at most 16 expired leases at a time, and the others wait. If it is deposed "
                "meanwhile, it still revokes them, although their clients have renewed them with the new leader.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, kOpen}, {V3_6, 0, kOpen}, {V3_7, 0, kOpen}},
    .symptoms = {Lease, Lost},
    .preconditions = {SeveralMembers},
    .damages_data = true)

ORRERY_BUG(RemovedLeaderAnswersReads,
    .name = "removed_leader_answers_reads",
    .card = "B40", .issue = "#22652", .fix = "#22652", .severity = Critical,
    .affected = "all of 3.4, 3.5.35 and before, all of 3.6 and 3.7",
    .invariant = "LinearizableReads",
    .sentence = "A leader that has removed itself from a cluster of two sees one voter left, and takes itself for "
                "that voter. It answers reads without asking the other member, which may have moved on.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, 36}, {V3_6, 0, kOpen}, {V3_7, 0, kOpen}},
    .symptoms = {Stale},
    .preconditions = {SeveralMembers})

ORRERY_BUG(AlarmDropsAuthChecks,
    .name = "alarm_drops_auth_checks",
    .card = "B41", .issue = "#22386", .fix = "#22386", .severity = Critical,
    .affected = "all of 3.4, 3.5.35 and before",
    .invariant = "StateEq",
    .sentence = "A member that applies an alarm stops checking the permissions of entries. A restart brings the "
                "checks back, so that member then rejects a delete that the others apply.",
    .lines = {{V3_4, 0, kOpen}, {V3_5, 0, 36}},
    .symptoms = {Differ, Lost},
    .preconditions = {Auth},
    .damages_data = true)
