package host

import (
	"testing"

	"orrery/goraft/program"
)

func TestAllMembersOfAClusterShareOneSnapshotInterval(t *testing.T) {
	settings, _ := ParseSettings(nil)
	interval := func(start event) int {
		return newLife(&process{settings: settings, manifest: &program.Manifest{}, event: start}).snapshotEvery
	}
	seen := map[int]bool{}
	for seed := range uint64(20) {
		first, second := interval(event{clusterSeed: seed}), interval(event{clusterSeed: seed, me: 1, seed: 7})
		if seen[first] = true; first != second {
			t.Errorf("cluster %d has the intervals %d and %d", seed, first, second)
		}
	}
	if len(seen) < 3 {
		t.Errorf("20 clusters have only the intervals %v", seen)
	}
}
