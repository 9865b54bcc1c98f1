package replica

import (
	"sync"
	"time"

	"github.com/vungxa/vungxa/sync/reconcile"
)

const (
	// windowsBytes is the memory that the adaptive windows of all sessions share, beyond the least that each has.
	windowsBytes = 16 << 20
	// narrowWindow is the widest window that a carrier keeps for itself. The thin link paces by delay already.
	narrowWindow = 32 << 10
	// memberWindow is fixed, because members delay their acknowledgements on purpose.
	memberWindow = 256 << 10
)

// windows divides windowsBytes among the sessions that are sending.
type windows struct {
	mu    sync.Mutex // guards what follows
	held  map[*drive]int
	total int
}

// reserve returns how many of the wanted bytes a session may have: an equal share at most, and only what is free. The
// bytes that it is using stay reserved even beyond that.
func (w *windows) reserve(d *drive, used, wanted int) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.total -= w.held[d]
	delete(w.held, d)
	granted := max(0, min(wanted, windowsBytes/(len(w.held)+1), windowsBytes-w.total))
	if used > 0 || wanted > 0 {
		w.held[d] = max(used, granted)
		w.total += w.held[d]
	}
	return granted
}

// adaptWindow lets a session's window follow its link.
func (d *drive) adaptWindow(c *reconcile.Config) {
	began := d.r.cfg.Now()
	c.Elapsed = func() time.Duration { return d.r.cfg.Now().Sub(began) }
	if c.SharesRaft {
		c.Window = min(c.Window, memberWindow)
	} else if c.Window > narrowWindow {
		c.Reserve = func(used, wanted int) int {
			if room := d.r.cfg.FilesRoom; room != nil { // What is under way can't be called back, and may not be counted yet.
				wanted = min(wanted, room(d.p.PeerKey)/2)
			}
			return d.r.windows.reserve(d, used, wanted)
		}
		d.watch.enabled = d.r.cfg.Check != nil
	}
}
