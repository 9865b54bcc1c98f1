package datadir

import (
	"fmt"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// Terms are the operator's limits on a connection, such as a metered one. An omitted field means no limit.
type Terms struct {
	// Hours of the day in which it may be used, as "22:00-05:30", by the office's time.
	Hours []string `json:"hours,omitempty"`
	// KiB limits a sync session's traffic, in both directions. Beyond it only urgent data is sent, up to as much again.
	KiB uint64 `json:"kib,omitempty"`
	// Minutes limits a sync session's duration. After that only urgent data is sent, for up to as long again.
	Minutes uint16 `json:"minutes,omitempty"`
	// RestMinutes is how long to wait after a sync session that has reached a limit.
	RestMinutes uint16 `json:"rest_minutes,omitempty"`
}

// Parse converts the configured limits to replica.Terms. A nil receiver means no limits.
func (t *Terms) Parse() (out replica.Terms, err error) {
	if t == nil {
		return out, nil
	}
	out.Budget = reconcile.Allowance{Bytes: t.KiB << 10, Hard: t.KiB << 11}
	out.Time, out.Rest = time.Duration(t.Minutes)*time.Minute, time.Duration(t.RestMinutes)*time.Minute
	for _, s := range t.Hours {
		h, err := parseHours(s)
		if err != nil {
			return out, node.Errorf(node.Invalid, "node.json: giờ dùng đường truyền %q phải có dạng 22:00-05:30: %w",
				"node.json: the hours of a connection %q must look like 22:00-05:30: %w", s, err)
		}
		out.Hours = append(out.Hours, h)
	}
	return out, nil
}

func parseHours(s string) (h replica.Hours, err error) {
	from, to, ok := strings.Cut(s, "-")
	if !ok {
		return h, fmt.Errorf("no - in it")
	}
	if h.From, err = parseTime(from); err != nil {
		return h, err
	}
	h.To, err = parseTime(to)
	return h, err
}

func parseTime(s string) (time.Duration, error) {
	if s == "24:00" {
		return 24 * time.Hour, nil
	}
	t, err := time.Parse("15:04", strings.TrimSpace(s))
	return time.Duration(t.Hour())*time.Hour + time.Duration(t.Minute())*time.Minute, err
}
