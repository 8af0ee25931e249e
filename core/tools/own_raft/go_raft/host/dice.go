package host

import "hash/fnv"

// dice makes random choices that depend only on the seed, a topic, and the number of earlier choices on that topic.
// With one stream, an edit that adds a Lock or an RPC would move every later pause, and hide the failure that it was
// meant to fix.
type dice struct {
	seed  uint64
	draws map[topic]uint64
}

type topic uint64

func newDice(seed uint64, member int) dice {
	return dice{mix(seed<<8 + uint64(member)), map[topic]uint64{}}
}

func topicOf(name string) topic {
	hash := fnv.New64a()
	hash.Write([]byte(name))
	return topic(hash.Sum64())
}

func (t topic) and(n int) topic { return topic(mix(uint64(t) + uint64(n))) }

// A roll is a random number that several small choices are taken from.
type roll uint64

func (d dice) roll(t topic) roll {
	d.draws[t]++
	return roll(mix(mix(d.seed^uint64(t)) + d.draws[t]))
}

func (r *roll) below(bound int) int {
	*r = roll(mix(uint64(*r)))
	return int(uint64(*r) % uint64(bound))
}

func (d dice) below(name string, bound int) int {
	r := d.roll(topicOf(name))
	return r.below(bound)
}

// drawn returns a setting, or one of the choices if the user has not set it.
func (d dice) drawn(name string, setting int, choices ...int) int {
	if setting < 0 {
		return choices[d.below(name, len(choices))]
	}
	return setting
}

// mix is the output function of SplitMix64.
func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
