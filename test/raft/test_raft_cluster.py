# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole groups under loss, delay, duplication, reordering, partitions, crashes and freezes."""

import pytest
from raft_harness import Cluster, Faults
from raft_judge import PromiseBroken
from robot_swarm_orch.raft import FileStore, Role

BAD_DAYS = {
    'lossy network': Faults(delay_ticks_max=6, loss_ratio=0.3, duplicate_ratio=0.2),
    'partitions': Faults(delay_ticks_max=3, loss_ratio=0.05, partition_ratio=0.02),
    'crashes': Faults(delay_ticks_max=2, crash_ratio=0.004, crash_in_ready_ratio=0.002),
    'freezes': Faults(delay_ticks_max=2, freeze_ratio=0.008),
    'small logs': Faults(delay_ticks_max=4, loss_ratio=0.1, crash_ratio=0.003, compact_ratio=0.05),
    'everything': Faults(delay_ticks_max=6, loss_ratio=0.15, duplicate_ratio=0.1,
                         crash_ratio=0.002, crash_in_ready_ratio=0.001, freeze_ratio=0.002,
                         partition_ratio=0.01, compact_ratio=0.01),
}

CHANGING_DAYS = {
    'calm': Faults(delay_ticks_max=2, change_ratio=0.02),
    'wiped disks': Faults(delay_ticks_max=3, loss_ratio=0.05, wipe_ratio=0.01,
                          compact_ratio=0.01, partition_ratio=0.003),
    'everything': Faults(delay_ticks_max=6, loss_ratio=0.1, duplicate_ratio=0.1,
                         crash_ratio=0.002, crash_in_ready_ratio=0.001, freeze_ratio=0.002,
                         partition_ratio=0.006, compact_ratio=0.01, change_ratio=0.02,
                         wipe_ratio=0.006),
}


def live_through(cluster, ticks=600):
    """Run a cluster with proposals, reads and hand-overs, then heal it and let it agree."""
    rng = cluster.rng
    for _ in range(ticks):
        cluster.run(1)
        if rng.random() < 0.3:
            cluster.propose()
        if rng.random() < 0.1:
            cluster.read()
        if rng.random() < 0.005 and cluster.leader():
            leader = cluster.leader()
            leader.raft.transfer_leadership()
            cluster.pump(leader)
    cluster.settle()


@pytest.mark.tier('commit')
@pytest.mark.parametrize('size', [2, 3, 5])
@pytest.mark.parametrize('day', sorted(BAD_DAYS))
def test_the_group_keeps_its_promises_and_recovers(day, size):
    for seed in range(6):
        cluster = Cluster(seed, size, BAD_DAYS[day], snapshot_keep_entries=seed,
                          max_inflight=1 + seed, max_batch_bytes=20 + 10 * seed,
                          max_apply_entries=1 + 3 * seed, snapshot_retry_ticks=20)
        try:
            live_through(cluster)
        except Exception as error:
            raise AssertionError(f'{day}, {size} nodes, seed {seed}: {error!r}') from error
        assert len(cluster.judge.decided) > 20, f'seed {seed} decided next to nothing'


@pytest.mark.tier('commit')
@pytest.mark.parametrize('day', sorted(CHANGING_DAYS))
def test_a_changing_group_keeps_its_promises_and_recovers(day):
    # Thesis, chapter 4; the rule for empty disks is that of raft/amnesia.py.
    done = {'add': 0, 'promote': 0, 'remove': 0, 'wipe': 0}
    for seed, size in enumerate((1, 2, 3, 4, 5) * 2):
        cluster = Cluster(seed, size, CHANGING_DAYS[day], snapshot_keep_entries=seed,
                          max_chunk_bytes=1 + 2 * seed, max_batch_bytes=20 + 10 * seed)
        try:
            live_through(cluster)
        except Exception as error:
            raise AssertionError(f'{day}, {size} nodes, seed {seed}: {error!r}') from error
        assert len(cluster.judge.decided) > 20, f'seed {seed} decided next to nothing'
        for kind, count in cluster.changes.items():
            done[kind] += count
    wanted = {'calm': ('add', 'promote', 'remove'), 'wiped disks': ('wipe',),
              'everything': ('add', 'promote', 'remove', 'wipe')}[day]
    assert all(done[kind] >= 3 for kind in wanted), done


@pytest.mark.tier('commit')
def test_the_same_seed_gives_the_same_history():
    def history(seed):
        cluster = Cluster(seed, 3, BAD_DAYS['everything'])
        live_through(cluster, 300)
        return (cluster.judge.decided, cluster.judge.elected_at, cluster.sent_count)
    assert history(7) == history(7)
    assert history(7) != history(8)


def test_the_group_keeps_its_promises_on_file_stores(tmp_path):
    class ReopenedStore:
        """A FileStore that forgets its memory whenever it is read: only the disk counts."""

        def __init__(self, directory):
            self.directory = directory
            self.store = FileStore(directory, segment_bytes=2000)

        def load(self):
            self.store._release()
            self.store = FileStore(self.directory, segment_bytes=2000)
            return self.store.load()

        def __getattr__(self, name):
            return getattr(self.store, name)

    directories = iter(tmp_path / str(number) for number in range(3))
    cluster = Cluster(3, 3, BAD_DAYS['everything'],
                      make_store=lambda: ReopenedStore(next(directories)))
    live_through(cluster, 400)
    assert len(cluster.judge.decided) > 20


def test_the_death_of_a_leader_costs_at_most_a_few_timeouts():
    gaps = []
    for seed in range(40):
        cluster = Cluster(seed, 3)
        first = cluster.elect()
        cluster.run(20 + seed % 10)
        term = first.raft.term
        died_at = cluster.now
        cluster.crash(first.config.node_id)
        cluster.run_until(
            lambda: cluster.leader() and cluster.leader().raft.term > term
            and cluster.leader().raft.log.term_at(cluster.leader().raft.commit_index) > term,
            500, 'a new leader')
        gaps.append(cluster.now - died_at)
    gaps.sort()
    assert gaps[-1] <= 45, f'ticks without a leader: {gaps}'


def test_a_leader_that_hangs_is_replaced_and_stands_back_when_it_wakes():
    cluster = Cluster(5, 3)
    old = cluster.elect()
    cluster.freeze(old.config.node_id)
    cluster.run(100)
    new = cluster.leader()
    assert new is not None and new is not old
    sent = cluster.sent_count
    cluster.thaw(old.config.node_id)
    assert old.raft.role is Role.FOLLOWER
    assert old.raft.leader_id == new.config.node_id
    assert cluster.leader() is new
    assert cluster.sent_count > sent
    cluster.settle()


def test_a_minority_decides_nothing_and_the_majority_goes_on():
    cluster = Cluster(11, 5)
    old = cluster.elect()
    friend = next(name for name in cluster.nodes if name != old.config.node_id)
    cluster.isolate(old.config.node_id, friend)
    lost = old.raft.propose(b'written in the sand')
    cluster.run(150)
    assert old.raft.role is not Role.LEADER
    assert old.raft.commit_index < lost
    new = cluster.leader()
    assert new.config.node_id not in (old.config.node_id, friend)
    kept = cluster.propose(b'carved in stone')
    cluster.settle()
    assert cluster.judge.decided[kept][1] == b'carved in stone'
    assert b'written in the sand' not in [data for _, data in cluster.judge.decided.values()]


def test_killing_all_replicas_one_after_another_loses_nothing():
    cluster = Cluster(2, 3)
    for name in list(cluster.nodes):
        cluster.elect()
        cluster.propose(b'before %s' % name.encode())
        cluster.run(1)
        cluster.crash(name)
        cluster.elect()
        cluster.propose(b'without %s' % name.encode())
        cluster.run(10)
        cluster.restart(name)
        cluster.run(40)
    cluster.settle()
    facts = [data for _, (_, data) in sorted(cluster.judge.decided.items()) if data]
    assert facts[1:-1] == [b'before c1', b'without c1', b'before c2', b'without c2',
                           b'before c3', b'without c3']


def test_an_isolated_replica_disturbs_nobody_when_it_returns():
    # Thesis, section 9.6: pre-vote keeps its term from growing.
    cluster = Cluster(4, 3)
    leader = cluster.elect()
    term = leader.raft.term
    other = next(name for name in cluster.nodes if name != leader.config.node_id)
    cluster.isolate(other)
    cluster.run(500)
    cluster.heal()
    cluster.run(100)
    assert cluster.leader() is leader
    assert {node.raft.term for node in cluster.nodes.values()} == {term}


@pytest.mark.tier('commit')
def test_a_healthy_group_holds_one_election_in_an_hour():
    cluster = Cluster(6, 3)
    cluster.elect()
    cluster.faults = Faults(delay_ticks_max=2, loss_ratio=0.02)
    cluster.run(20_000)
    assert len(cluster.judge.elected_at) == 1


def test_the_harness_itself_notices_a_group_that_never_recovers():
    cluster = Cluster(1, 3)
    cluster.elect()
    for node in cluster.nodes.values():
        node.raft.propose = lambda data: node.raft.last_index + 100
    with pytest.raises(PromiseBroken, match='all replicas apply'):
        cluster.settle()
