"""Mistakes for each project, as edits of the solution. They are model-written, and several were bugs of etcd."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Mistake:
    name: str
    file: str  # below core/cluster
    right: str
    wrong: str
    stage: int  # the stage that must fail
    clue: str  # what its report must say
    function: str = ""  # whose lines the command in that report must show
    shown: str = ""  # or else what that command must say


MISTAKES = {
    "mvcc": [
        Mistake(
            "a key is still found at the revision of its deletion",
            "mvcc/key_index.cc", "if (tombstone <= at)", "if (tombstone < at)",
            1, "at 6 in [[2, 4, 6t]",
        ),
        Mistake(
            "a put does not see the earlier changes of its transaction",
            "mvcc/store_txn.cc", "index_.latest(key)", "index_.find(key, current_revision_)",
            2, "a put sees the earlier changes of its own transaction",
        ),
        Mistake(
            "a compaction drops the tombstone at its own revision (#18089)",
            "mvcc/key_index.cc", "return tombstone < at;", "return tombstone <= at;",
            5, "compacting [[2, 4, 6t][8, 10, 12t][14.1, 16]] at 6",
        ),
        Mistake(
            "a restart counts versions from the first record that is left",
            "mvcc/restore_index.cc", "index.restore({kv.create_revision, 0}, row.revision, kv.version);",
            "index.put(row.revision);",
            7, "the key's first remaining record has its create revision",
        ),
        Mistake(
            "a restart ignores a tombstone that is its key's only record (#19179)",
            "mvcc/restore_index.cc", "index.restore_tombstone(row.revision);", "",
            8, "./labs/start build/failures/WatchResumable",
        ),
        Mistake(
            "a limit returns one key too few",
            "mvcc/tree_index.cc", "out.total <= limit",
            "out.total < limit",
            1, "--trace", "TreeIndex::range",
        ),
        Mistake(
            "a second put moves the create revision",
            "mvcc/store_txn.cc", "before ? before->created.main : revision.main",
            "revision.main",
            2, "--trace", "Store::put",
        ),
        Mistake(
            "a put with ignore_lease drops the lease",
            "mvcc/store_txn_steps.cc", "if (op.ignore_lease) lease = before->lease;",
            "",
            4, "--trace", "Store::step_put",
        ),
        Mistake(
            "a key without revisions stays in the tree",
            "mvcc/tree_index.cc", "if (history.is_empty()) forgotten.push_back(key);",
            "",
            5, "--trace", "TreeIndex::compact",
        ),
        Mistake(
            "the next batch skips the rest of a revision",
            "mvcc/store_compact.cc", "{bucket_key->revision.main, bucket_key->revision.sub + 1}",
            "{bucket_key->revision.main + 1, 0}",
            6, "--trace", "Store::compact_batch",
        ),
    ],
    "watch": [
        Mistake(
            "a watch from the current revision starts synced",
            "watch/store.cc", "start_revision > current_revision)", "start_revision >= current_revision)",
            2, "the store is at revision 5, and the watch starts at 5",
        ),
        Mistake(
            "min_revision stays after a notification (#15271)",
            "watch/store.cc", "watcher->min_revision = plan.revision + 1;", "",
            3, "min_revision_of(member, 0)",
        ),
        Mistake(
            "a compaction notice that does not fit is forgotten (#17529)",
            "watch/store.cc", "if (has_bug(Bug::WatchSyncMarksUncancelledCompacted))", "if (channel.full())",
            4, "its client has not been told yet",
        ),
        Mistake(
            "a victim goes straight back to synced",
            "watch/store.cc", "catches_up ? Place::Unsynced : Place::Synced", "Place::Synced",
            5, "AVictimBehindTheStoreBecomesUnsynced",
        ),
        Mistake(
            "catching up lowers the min_revision of a watch of the future (#20221)",
            "watch/store.cc", "if (!future) watcher.min_revision = next;", "watcher.min_revision = next;",
            7, "minRev is never below the start revision",
        ),
        Mistake(
            "a canceled watcher stays in turns_",
            "watch/store.cc", "turns_.erase(who);",
            "",
            2, "--trace", "WatchStore::leave_group",
        ),
        Mistake(
            "a watcher misses the event at its min_revision",
            "watch/store.cc", "min_revision <= revision;",
            "min_revision < revision;",
            3, "--trace", "WatchStore::needs",
        ),
        Mistake(
            "the scan starts where the last watcher needs it",
            "watch/store.cc", "std::min(round.min_revision, watcher.min_revision)",
            "watcher.min_revision",
            4, "--trace", "WatchStore::choose_unsynced",
        ),
        Mistake(
            "a retried batch has the next revision",
            "watch/store.cc", "watcher.min_revision - 1",
            "watcher.min_revision",
            5, "--trace", "WatchStore::retry_one",
        ),
        Mistake(
            "progress waits until the store is past the start revision",
            "watch/store.cc", "current_revision >= watcher.start_revision;",
            "current_revision > watcher.start_revision;",
            6, "--trace", "WatchStore::is_in_sync",
        ),
        Mistake(
            "the cost of a search is dropped",
            "watch/store.cc", "match_cost_ += ",
            "",
            3, "--trace", "WatchStore::unseen_events",
        ),
        Mistake(
            "each victim gets its own batch",
            "watch/store.cc", "if (!has_victims || victims_.empty()) ",
            "",
            3, "--trace", "WatchStore::make_victim",
        ),
        Mistake(
            "catching up stops at the round's revision",
            "watch/store.cc", "next = current_revision + 1;",
            "next = current_revision;",
            4, "--trace", "WatchStore::raise_min_revision",
        ),
        Mistake(
            "a reference to a send is used after the send was dropped",
            "watch/store.cc", "const PendingSend next = plan.sends.front();",
            "const PendingSend& next = plan.sends.front();",
            3, "--trace", shown="plan.sends.drop_front(1);\nAny change to a container",
        ),
    ],
    "leases-auth": [
        Mistake(
            "a key stays with its former lease too",
            "lease/lessor.cc", "leases_.edit(old)->keys.erase(key);", "",
            1, "AKeyIsAttachedToOneLeaseAtATime",
        ),
        Mistake(
            "a former leader keeps its expiry queue",
            "lease/countdown.cc", "  queue_.clear();\n", "",
            2, "the countdown began again at 7 s",
        ),
        Mistake(
            "a renewal keeps the checkpointed TTL",
            "lease/countdown.cc", "lease->remaining = 0;", "",
            3, "WithCheckpointsANewPrimaryKnowsTheRemainingTtl",
        ),
        Mistake(
            "a range inside another one shortens the covered part",
            "auth/permissions.cc", "if (first_uncovered < range.end) first_uncovered", "first_uncovered",
            4, "; asked: [",
        ),
        Mistake(
            "a new password leaves the auth revision as it was",
            "auth/users_and_roles.cc", "std::move(row));\n  tokens_.forget_user(name);\n  bump_revision(backend);",
            "std::move(row));\n  tokens_.forget_user(name);",
            7, "revision of auth store is old",
        ),
        Mistake(
            "an erased lease keeps its keys in items_",
            "lease/lessor.cc", "for (const auto& [key, unused] : lease->keys) items_.erase(key);",
            "",
            1, "--trace", "Lessor::erase",
        ),
        Mistake(
            "a new leader does not extend the leases",
            "lease/countdown.cc", "refresh(id, *lease, now, extend);",
            "refresh(id, *lease, now, Nanos(0));",
            2, "--trace", "Lessor::promote",
        ),
        Mistake(
            "a checkpoint rounds the remaining time down",
            "lease/checkpoints.cc", "now + kSecond - 1) / kSecond",
            "now) / kSecond",
            3, "--trace", "Lessor::take_due_checkpoints",
        ),
        Mistake(
            "a deleted role stays with its users",
            "auth/users_and_roles.cc", "std::erase(row.roles, name);",
            "",
            5, "--trace", "AuthStore::delete_role",
        ),
        Mistake(
            "a write needs only the permission to read",
            "auth/auth_store.cc", "may(user, PermissionType::Write,",
            "may(user, PermissionType::Read,",
            6, "--trace", "AuthStore::may_write",
        ),
    ],
}  # fmt: skip
