package monitor

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// This file has the unusual facts that make an office's figures look better. Each may have a good reason, so it is
// only stated, without who did it, until somebody has marked it as seen.

const (
	leastDeleted    = 10 // open records in a day
	mostOwnDaysOff  = 3  // in a month
	unusualStays    = 90 * 24 * time.Hour
	seenNamesPrefix = "seen/"
)

// unusual is a fact about one commune in one day or month.
type unusual struct {
	code            trouble.Code
	commune, period string
	name            string // of the period, for the text
	count           int
	atMS            int64 // when it last grew
	endMS           int64 // of the period, if that may be later
}

// seenMark is the shared item that hides a fact until its count has grown. Each fact has its own, so members that mark
// different ones at the same time lose neither.
type seenMark struct {
	Count int    `json:"count"`
	By    string `json:"by"`
	AtMS  int64  `json:"at_ms"`
}

func seenName(commune, id string) string { return seenNamesPrefix + commune + "/" + id }

func (a *Attention) addUnusual(ctx context.Context, l lists) error {
	sinceMS := l.Now.Add(-unusualStays).UnixMilli()
	deleted, errDeleted := a.manyDeleted(ctx, sinceMS)
	a.usual.deleted = deleted
	days, errDays := a.ownDays.Get(memo.Revision(a.Unfiltered, daysCollection, rules.Collection), a.manyDaysOff)
	for _, fact := range slices.Concat(deleted, days) {
		o := l.offices[fact.commune]
		if o == nil || max(fact.atMS, fact.endMS) < sinceMS {
			continue
		}
		item := officestatus.NewItem(fact.code, a.Level, fact.period, fact.name, fact.count)
		item.SinceMS = fact.atMS
		mark, err := a.markOf(o.Code, item.ID)
		if err != nil {
			return err
		}
		if fact.count > mark.Count {
			o.Attention = append(o.Attention, item)
		}
	}
	return errors.Join(errDeleted, errDays)
}

func (a *Attention) markOf(commune, id string) (mark seenMark, err error) {
	b, err := a.Store.Local(KindWatch, seenName(commune, id))
	if err != nil || b == nil {
		return mark, err
	}
	if err := json.Unmarshal(b, &mark); err != nil {
		return mark, fmt.Errorf("read the mark of %s in commune %s: %w", id, commune, err)
	}
	return mark, nil
}

var errNotListed = node.Errorf(node.NotFound, "Mục này không còn trong danh sách của xã.",
	"this item is no longer in the commune's list")

// markSeen hides an unusual fact of an office's list. count is what the officer had before her, so what has been added
// since stays in sight.
func (a *Attention) markSeen(r reader, by string, o officestatus.Office, id string, count int) error {
	if kind, _, _ := strings.Cut(id, "/"); !r.sees(officestatus.AttentionItem{Kind: kind}) {
		return errNotListed
	}
	mark, err := a.markOf(o.Code, id)
	if err != nil || mark.Count >= count { // A colleague was quicker.
		return err
	}
	at := slices.IndexFunc(o.Attention, func(item officestatus.AttentionItem) bool { return item.ID == id })
	switch {
	case at < 0:
		return errNotListed
	case o.Attention[at].Step != string(trouble.Seen):
		return node.Errorf(node.Invalid, "Mục này chỉ hết khi đã được xử lý.", "this item ends only when it is dealt with")
	}
	b, err := json.Marshal(seenMark{Count: min(count, o.Attention[at].Value), By: by, AtMS: a.Now().UnixMilli()})
	if err != nil {
		return err
	}
	return a.Store.StoreLocal(KindWatch, seenName(o.Code, id), b)
}

// deletion is that of a record which was open.
type deletion struct {
	Commune string
	AtMS    int64
}

// manyDeleted returns the days since a moment on which an office deleted many open records, of all registers together.
func (a *Attention) manyDeleted(ctx context.Context, sinceMS int64) (all []unusual, err error) {
	type communeDay struct{ commune, day string }
	type record struct {
		c  *schema.Collection
		id crdt.RecordID
	}
	days, zone := map[communeDay][]record{}, a.Pack().Zone()
	for _, c := range a.Pack().Collections {
		if c.KPI == nil || c.KPI.Due == "" {
			continue
		}
		deletions, err := a.deletions(ctx, c)
		if err != nil {
			return nil, err
		}
		for id, d := range deletions {
			if d.AtMS >= sinceMS-24*time.Hour.Milliseconds() { // The first day is counted whole.
				key := communeDay{d.Commune, time.UnixMilli(d.AtMS).In(zone).Format(time.DateOnly)}
				days[key] = append(days[key], record{c, id})
			}
		}
	}
	for key, records := range days {
		if len(records) < leastDeleted {
			continue
		}
		// A record is also restricted by the one that it came from, which can change at any time.
		fact := unusual{code: trouble.ManyDeleted, commune: key.commune, period: key.day}
		for _, r := range records {
			d, err := a.deleted(ctx, r.c, r.id)
			if err != nil {
				return nil, err
			}
			if d != nil && public.Sees(r.c, d.Values) {
				fact.count, fact.atMS = fact.count+1, max(fact.atMS, d.AtMS)
			}
		}
		if fact.count >= leastDeleted {
			all = append(all, fact)
		}
	}
	return all, nil
}

// deleted returns nil unless the record is deleted.
func (a *Attention) deleted(ctx context.Context, c *schema.Collection, id crdt.RecordID) (*engine.Deleted, error) {
	d, err := a.Unfiltered.DeletedRecord(ctx, c.ID, id)
	if code := node.CodeOf(err); err != nil && (code == node.NotFound || code == node.Damaged) {
		return nil, nil // Damage is a trouble of its own.
	}
	return d, err
}

// deletions returns a register's deleted records that were open. It reads the index of the deleted ones once, and then
// only the records that change.
func (a *Attention) deletions(ctx context.Context, c *schema.Collection) (map[crdt.RecordID]deletion, error) {
	read := func(only []crdt.RecordID, add func(crdt.RecordID, deletion)) error {
		note := func(d *engine.Deleted) error {
			if d == nil || !facts.Stored(c, d.Values).Open() {
				return nil
			}
			held, err := a.Unfiltered.GetHeld(c, d.ID) // Only this says whose it was.
			add(d.ID, deletion{downlink.CommuneOf(held.Scope), d.AtMS})
			return err
		}
		for _, id := range only {
			d, err := a.deleted(ctx, c, id)
			if err := cmp.Or(err, note(d)); err != nil {
				return err
			}
		}
		for cursor, more := "", only == nil; more; more = cursor != "" {
			page, err := a.Unfiltered.Deleted(ctx, c.ID, cursor, engine.MaxPage)
			if err != nil {
				return err
			}
			for i := range page.Items {
				if err := note(&page.Items[i]); err != nil {
					return err
				}
			}
			cursor = page.Next
		}
		return nil
	}
	return derived.Table(a.Unfiltered.Derived(), "deleted while open/"+c.ID, []string{c.ID}, read)
}

// manyDaysOff returns the months in which an office has taken many days off on which the province works.
func (a *Attention) manyDaysOff() (all []unusual, err error) {
	if _, known := a.Pack().Collection(daysCollection); !known {
		return nil, nil
	}
	calendar, err := provinceCalendar(a.Env)
	if err != nil {
		return nil, err
	}
	months, counted := map[string]*unusual{}, map[string]bool{}
	err = a.Unfiltered.EachPlaced(daysCollection, func(p engine.Placed) error {
		text, commune := dayField.Get(p.Values), downlink.CommuneOf(p.Scope)
		day, notADay := time.ParseInLocation(time.DateOnly, text, calendar.Zone)
		works, differs := calendar.Exception(day)
		if !differs {
			works = day.Weekday() != time.Saturday && day.Weekday() != time.Sunday
		}
		if notADay != nil || !works || worksField.Get(p.Values) || counted[commune+text] {
			return nil
		}
		counted[commune+text] = true // Two machines may have entered the same day.
		month := day.Format("2006-01")
		fact := months[commune+month]
		if fact == nil {
			fact = &unusual{code: trouble.OwnDaysOff, commune: commune, period: month, name: day.Format("1/2006")}
			months[commune+month] = fact
		}
		fact.count, fact.atMS, fact.endMS = fact.count+1, max(fact.atMS, p.MadeMS), max(fact.endMS, day.UnixMilli())
		return nil
	})
	for _, fact := range months {
		if fact.count > mostOwnDaysOff {
			all = append(all, *fact)
		}
	}
	return all, err
}
