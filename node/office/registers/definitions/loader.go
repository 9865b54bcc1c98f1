package definitions

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Loader brings the versions that arrive at a node into use.
type Loader struct {
	Store      *store.Store
	Unfiltered interface {
		Records
		fields.Saver
	}
	Packs Packs
	// Pack and Loaded are what the node was opened with.
	Pack   *schema.Pack
	Loaded Selection
	// Device names this machine in its reports. It is empty at a province, which reports to nobody.
	Device string
	// Reopen closes the node and opens it again, as soon as that disturbs nobody.
	Reopen func(context.Context) error
	Log    *slog.Logger

	mu       sync.Mutex // held while versions are adopted; guards the fields below
	stored   Selection  // nil until it differs from Loaded
	refusals map[string]refused
	adopted  memo.Mark[uint64] // the revision of the records that were adopted last
}

// Part returns what the province's registers add to every node.
func (l *Loader) Part() part.Part {
	return part.Part{Name: "registers", Loops: []loop.Loop{{
		Name: "registers.load", Run: l.run, Watch: []string{Versions, Copies},
	}}}
}

func (l *Loader) run(ctx context.Context) error {
	changed, err := l.Adopt(ctx)
	if !changed {
		return err
	}
	l.Log.Info("the node reopens for the province's registers")
	return errors.Join(err, l.Reopen(ctx))
}

// AdoptNow adopts what has arrived, so that the USB drive that brought a version takes the report back. It only logs
// a failure, which must not hold up the drive.
func (l *Loader) AdoptNow(ctx context.Context) {
	if _, err := l.Adopt(ctx); err != nil && ctx.Err() == nil {
		l.Log.Warn("the province's registers are tried again later", "error", err)
	}
}

// Adopt stores the newest usable version of each register for the next opening, and reports to the province. It
// returns whether the node has to be reopened.
func (l *Loader) Adopt(ctx context.Context) (reopen bool, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	err = l.adopted.Do(revisionOf(l.Unfiltered), func() error { return l.adopt(ctx) })
	return l.stored != nil, err
}

func (l *Loader) adopt(ctx context.Context) error {
	candidates, err := allVersions(l.Unfiltered)
	if err != nil {
		return err
	}
	current := l.stored
	if current == nil {
		current = l.Loaded
	}
	next, refusals := current.advance(candidates, l.Packs)
	l.refusals = refusals
	for id, r := range refusals {
		l.Log.Warn("a version of a register can't be used", "register", id, "version", r.Number, "error", r.reason)
	}
	if !next.equal(current) {
		if err := next.store(l.Store); err != nil {
			return fmt.Errorf("store the province's registers: %w", err)
		}
		l.stored = next
	}
	if l.Device == "" {
		return nil
	}
	return l.report(ctx, next)
}

// maxReason is how many bytes of an error a report has.
const maxReason = 400

// report writes this machine's record of each register. Writing what a record says already changes nothing.
func (l *Loader) report(ctx context.Context, using Selection) error {
	ids := slices.AppendSeq(slices.Collect(maps.Keys(using)), maps.Keys(l.refusals))
	slices.Sort(ids)
	var changes []engine.Change
	for _, id := range slices.Compact(ids) {
		f, r, reason := reportRecords, l.refusals[id], ""
		if r.reason != nil {
			reason = r.reason.Error()
		}
		changes = append(changes, f.Put(l.Device+"/"+id, f.Register.Set(id), f.Device.Set(l.Device),
			f.Using.Set(int64(using[id].Number)), f.Refused.Set(int64(r.Number)),
			f.Reason.Set(cleanLabel(reason[:min(len(reason), maxReason)])),
			f.TooOld.Set(errors.Is(r.reason, errNewerFormat))))
	}
	return reportRecords.Save(ctx, l.Unfiltered, keeper, changes...)
}

// Routes returns the route that every node has.
func (l *Loader) Routes() []route.Route {
	return route.Group(route.TagRules, route.Everywhere,
		route.New(route.Get("/node/registers", route.Anyone, "node-registers",
			"The versions of the province's registers that this node can't use, and records that wait for one."),
			func(context.Context, route.Caller, *struct{}) (Pending, error) { return l.Pending() }),
	)
}

// Pending is what a node can't show.
type Pending struct {
	Waiting  jsontype.List[Unknown]  `json:"waiting"`
	Unusable jsontype.List[Unusable] `json:"unusable"`
}

// Unknown is a register of which the node has records but no definition.
type Unknown struct {
	ID       string `json:"id"`
	Province bool   `json:"province" doc:"The province has defined it. Otherwise an overlay or a newer program has."`
	Records  int    `json:"records" doc:"With deleted ones, which only the definition tells apart."`
}

// Unusable is a version that a node has refused.
type Unusable struct {
	ID      string `json:"id"`
	Label   string `json:"label"`
	Version int    `json:"version"`
	Using   int    `json:"using" doc:"The version that it goes on with; 0: none."`
	TooOld  bool   `json:"too_old" doc:"A newer program can use it."`
}

// Pending returns what the node can't show.
func (l *Loader) Pending() (pending Pending, err error) {
	l.mu.Lock()
	for _, id := range slices.Sorted(maps.Keys(l.refusals)) {
		r := l.refusals[id]
		pending.Unusable = append(pending.Unusable,
			Unusable{id, r.Label, r.Number, l.Loaded[id].Number, errors.Is(r.reason, errNewerFormat)})
	}
	l.mu.Unlock()
	err = l.Store.View(func(tx *store.Tx) (err error) {
		pending.Waiting, err = l.unknown(tx)
		return err
	})
	return pending, err
}

// unknown counts the records of collections that the pack lacks. It skips each known collection in one step.
func (l *Loader) unknown(tx *store.Tx) (all []Unknown, err error) {
	for after := []byte(nil); ; {
		places, err := tx.NextPlaces(after, 1)
		if err != nil || len(places) == 0 {
			return all, err
		}
		name, _, _ := bytes.Cut(places[0], []byte{0})
		id := string(name)
		if _, known := l.Pack.Collection(id); !known && !l.Pack.IsSafeCopy(id) {
			found := Unknown{ID: id, Province: strings.HasPrefix(id, schema.ProvincePrefix)}
			prefix := store.Row(id)
			err := tx.Places(prefix, func(place []byte) (bool, error) {
				inside := bytes.HasPrefix(place, prefix)
				if inside {
					found.Records++
				}
				return inside, nil
			})
			if err != nil {
				return nil, err
			}
			all = append(all, found)
		}
		after = append([]byte(id), 1) // Its places go on with a zero.
	}
}
