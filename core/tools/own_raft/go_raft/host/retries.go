package host

// retries slows down a Raft that repeats a call as soon as it returns, again and again. Such a livelock would take
// thousands of steps for each virtual second, and so minutes until the lack of progress could be reported.
type retries struct {
	returned map[int]int64 // when a call to each peer last returned a reply
	streak   int           // immediate retries since the member last saved or applied anything
}

// The course's network can delay a reply for much longer than this.
const freeRetries, shortestRetryDelay, longestRetryDelay = 50, 10, 250

func (l *life) countRetry(g *goroutine) {
	at, hasReturned := l.returned[g.peer]
	if g.isRetrying = hasReturned && l.now <= at+1; g.isRetrying {
		l.streak++
	}
}

// retryDelay returns how long a call waits before it returns. That grows, because each heartbeat may add a loop.
func (l *life) retryDelay(g *goroutine) int64 {
	if !g.isRetrying || l.streak <= freeRetries {
		return 0
	}
	return int64(min(max(l.streak/10, shortestRetryDelay), longestRetryDelay))
}
