package accesslog

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The fields of a digest.
const (
	fieldFrom   = "Tu"      // the time of its earliest event
	fieldTo     = "Den"     // the time of its latest event
	fieldEvents = "NoiDung" // see encodeDigest
	fieldEnd    = "Moc"     // the number of the last line that it covers, a space, and the start of that line's hash
)

const (
	// digestAfter is how long an event may wait. Each digest costs some 200 bytes for its entry and its seal, so a
	// machine's working day goes into one.
	digestAfter   = 12 * time.Hour
	maxDigest     = 8000 // bytes of text, as in the pack
	quotedHashLen = 16
	minuteMS      = 60_000
)

// SendDigest saves the events that the province gets, once the oldest of them has waited long enough.
func (l *Log) SendDigest(ctx context.Context) error {
	if err := l.Flush(); err != nil {
		return err
	}
	unsent, last, err := l.unsentLines()
	if err != nil || len(unsent) == 0 || l.cfg.Now().Sub(time.UnixMilli(unsent[0].event.AtMS)).Abs() < digestAfter {
		return err
	}
	for len(unsent) > 0 {
		n, values := fillDigest(unsent)
		covered := unsent[n-1].position
		if unsent = unsent[n:]; len(unsent) == 0 {
			covered = last
		}
		values[fieldEnd] = fmt.Sprintf("%d %.*s", covered.Line, quotedHashLen, covered.Hash)
		_, err := l.cfg.Unfiltered.Save(ctx, engine.Save{
			Officer: "vungxa", Class: crdt.ClassBulk, Keeper: access.Keeper,
			Changes: []engine.Change{{Collection: access.Digests, Values: values}},
		})
		if err != nil {
			return fmt.Errorf("save a digest of the access log: %w", err)
		}
		// After a crash at this point, the same events are sent twice, which is better than never.
		if err := l.markSent(covered.Line); err != nil {
			return err
		}
	}
	return nil
}

// unsentLines returns the lines for the province that no digest covers, the oldest first, and the chain's end.
func (l *Log) unsentLines() (unsent []line, last position, err error) {
	err = l.cfg.Store.View(func(tx *store.Tx) error {
		e, err := l.readEnds(tx)
		if err != nil {
			return err
		}
		last = e.End
		return eachLineBackward(tx, "", func(ln line) bool {
			if ln.Line > e.Sent && ln.event.ForProvince() {
				unsent = append(unsent, ln)
			}
			return ln.Line > e.Sent
		})
	})
	slices.Reverse(unsent)
	return unsent, last, err
}

func (l *Log) markSent(line uint64) error {
	l.writing.Lock()
	defer l.writing.Unlock()
	return l.update(func(_ *store.Tx, e *ends) error {
		e.Sent = line
		return nil
	})
}

// fillDigest returns the values of a digest with the first n lines, as many as fit.
func fillDigest(lines []line) (n int, values map[string]any) {
	for n = len(lines); ; n /= 2 {
		from, to := lines[0].event.AtMS, lines[0].event.AtMS
		for _, ln := range lines[:n] {
			from, to = min(from, ln.event.AtMS), max(to, ln.event.AtMS)
		}
		from -= from % minuteMS
		if text := encodeDigest(lines[:n], from); len(text) <= maxDigest || n == 1 {
			return n, map[string]any{fieldFrom: from, fieldTo: to, fieldEvents: text}
		}
	}
}

// encodeDigest writes one row for all events that differ only in their time:
//
//	kind;officer;minutes;collection;record;reason
//
// Empty columns at the end are left out. Minutes count from the digest's start, are separated by spaces, and have the
// form 35x3 for three events in minute 35. Restricted records in lists are only counted, without their ids.
func encodeDigest(lines []line, fromMS int64) string {
	type tally struct{ minute, count int64 }
	var order []access.Event
	times := map[access.Event][]tally{}
	for _, ln := range lines {
		e := ln.event
		key := access.Event{Kind: e.Kind, Officer: e.Officer, Collection: e.Collection, Reason: e.Reason}
		if e.Kind != access.Listed {
			key.Record = e.Record
		}
		all, minute := times[key], (e.AtMS-fromMS)/minuteMS
		if all == nil {
			order = append(order, key)
		}
		if all == nil || all[len(all)-1].minute != minute {
			all = append(all, tally{minute: minute})
		}
		all[len(all)-1].count += int64(1 + e.Repeats)
		times[key] = all
	}
	var rows []string
	for _, key := range order {
		var minutes []string
		for _, t := range times[key] {
			minutes = append(minutes, strings.TrimSuffix(fmt.Sprintf("%dx%d", t.minute, t.count), "x1"))
		}
		officer := strings.NewReplacer(";", ",", "\n", " ").Replace(key.Officer) // A console's user can be anything.
		row := []string{string(key.Kind), officer, strings.Join(minutes, " "), key.Collection, key.Record, key.Reason}
		rows = append(rows, strings.TrimRight(strings.Join(row, ";"), ";"))
	}
	return strings.Join(rows, "\n")
}

// decodeDigest returns a digest's events. Another machine wrote it, so it skips whatever it can't understand.
func decodeDigest(values map[string]any) (events []access.Event) {
	fromMS := fields.Number(fieldFrom).Get(values)
	for row := range strings.SplitSeq(fields.Text(fieldEvents).Get(values), "\n") {
		var columns [6]string
		copy(columns[:], strings.Split(row, ";"))
		event := access.Event{
			Kind: access.Kind(columns[0]), Officer: columns[1], Collection: columns[3], Reason: columns[5],
		}
		if id, err := crdt.ParseRecordID(columns[4]); err == nil {
			event.Record = id.String()
		}
		event.Restricted = event.IsRead()
		for _, item := range strings.Fields(columns[2]) {
			minute, count, _ := strings.Cut(item, "x")
			m, badMinute := strconv.ParseUint(minute, 10, 32)
			n, badCount := strconv.ParseUint(cmp.Or(count, "1"), 10, 31)
			if _, known := kindWords[event.Kind]; known && badMinute == nil && badCount == nil && n > 0 {
				event.AtMS, event.Repeats = fromMS+int64(m)*minuteMS, int(n)-1
				events = append(events, event)
			}
		}
	}
	return events
}

// Between is the subset of the digests whose last event lies between two times.
func Between(fromMS, toMS int64) subset.Subset {
	return subset.Dated{Field: fieldTo, FromMS: fromMS, ToMS: toMS}
}

// Incidents returns a digest's failures and exports, with only their kinds, times and numbers. It leaves out whatever
// may concern a restricted record.
func Incidents(pack *schema.Pack, values map[string]any) (all []AccessLine) {
	for _, e := range decodeDigest(values) {
		c, known := pack.Collection(e.Collection)
		mayBeRestricted := e.Record != "" && (!known || c.Secret != nil) || known && c.Secret != nil && c.Secret.Always
		if !e.IsRead() && e.Kind != access.SignIn && e.Reason != access.ReasonRestricted && !mayBeRestricted {
			all = append(all, describe(pack, access.Event{Kind: e.Kind, AtMS: e.AtMS, Repeats: e.Repeats}))
		}
	}
	return all
}

// eachDigest calls visit with the digests that have events between two times, the newest first, until it returns false.
// An empty scope means all.
func (l *Log) eachDigest(
	ctx context.Context, scope crdt.Scope, fromMS, toMS int64, visit func(*engine.View) bool,
) error {
	if err := l.cfg.Unfiltered.AwaitIndex(ctx); err != nil {
		return err
	}
	query := engine.Query{
		Collection: access.Digests, Scope: scope, SortField: fieldTo, Desc: true, Limit: engine.MaxPage,
		Filters: []engine.Filter{
			{Field: fieldTo, Op: engine.From, Value: fromMS}, {Field: fieldFrom, Op: engine.To, Value: toMS},
		},
	}
	for {
		page, err := l.cfg.Unfiltered.Search(ctx, query)
		if err != nil {
			return err
		}
		for _, digest := range page.Items {
			if !digest.Damaged && !visit(digest) {
				return nil
			}
		}
		if query.Cursor = page.Next; query.Cursor == "" {
			return nil
		}
	}
}

// EachSignIn calls visit with the handle of each sign-in that an office's digests report, the newest digest first,
// until it returns false. It reports whether the office has sent any digest.
func (l *Log) EachSignIn(ctx context.Context, scope crdt.Scope, visit func(officer string) bool) (bool, error) {
	found := false
	err := l.eachDigest(ctx, scope, 0, l.cfg.Now().AddDate(100, 0, 0).UnixMilli(), func(digest *engine.View) bool {
		found = true
		return !slices.ContainsFunc(decodeDigest(digest.Values), func(e access.Event) bool {
			return e.Kind == access.SignIn && !visit(e.Officer)
		})
	})
	return found, err
}

// quotedEnds returns what this machine's digests say about the hashes of lines that can't have expired yet. Digests
// from before a restore are left out, because the restored log is rightly shorter than they say.
func (l *Log) quotedEnds(ctx context.Context) (map[uint64]string, error) {
	quoted, now := map[uint64]string{}, l.cfg.Now()
	since := now.Add(-(keepDays - 2) * 24 * time.Hour).UnixMilli()
	err := l.eachDigest(ctx, l.cfg.Self.Config.Scopes[0], since, now.AddDate(100, 0, 0).UnixMilli(),
		func(digest *engine.View) bool {
			origin := digest.Origin
			own := origin.Device == l.cfg.Self.Claims.Device && origin.Incarnation == l.cfg.Unfiltered.Incarnation()
			number, hash, _ := strings.Cut(fields.Text(fieldEnd).Get(digest.Values), " ")
			if line, err := strconv.ParseUint(number, 10, 64); own && err == nil {
				quoted[line] = hash
			}
			return true
		})
	return quoted, err
}
