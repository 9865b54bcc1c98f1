package rules

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/schema"
)

// Book has the province's rules. An office reads and confirms them; the province also writes them.
type Book struct {
	Pack   *schema.Pack // as it ships, without anybody's code items
	Engine interface {
		EachPlaced(collection string, f func(engine.Placed) error) error
		Save(context.Context, engine.Save) ([]crdt.RecordID, error)
	}

	// Only a province has these.
	Communes []places.Commune // whether or not they have joined
	SaveIn   func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
}

// Rule is one rule with the communes that it is for, by their codes.
type Rule struct {
	ID     string         `json:"id"`
	Kind   string         `json:"kind" doc:"The collection of the settings whose fields it has."`
	Values map[string]any `json:"values"`
	From   string         `json:"from"`
	Until  string         `json:"until" doc:"Its last day. Empty: none; before its first day: it was withdrawn."`
	Basis  string         `json:"basis"`
	By     string         `json:"by"`
	AtMS   int64          `json:"at_ms"`

	Everyone bool     `json:"everyone" doc:"It is for the whole province, including offices that join later."`
	Applied  []string `json:"applied" nullable:"false" doc:"Communes in which a machine has confirmed that it follows the rule as it now stands."`
	Arrived  []string `json:"arrived" nullable:"false" doc:"Communes that have only signed for it, as a program from before rules does."`
	Queued   []string `json:"queued" nullable:"false"`
	Own      []string `json:"own" nullable:"false" doc:"Communes with a later setting of their own for the same thing."`

	Unseen bool   `json:"unseen" doc:"In an office: no officer has looked at it as it now stands."`
	Record string `json:"record" doc:"In an office: its record."`
}

// idOf names a rule by what it says, so that sending it twice makes one rule.
func idOf(values map[string]any) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", []string{text(values, "Loai"), text(values, "TuNgay"), text(values, "CanCu"), text(values, "NoiDung")}))
	return hex.EncodeToString(sum[:8])
}

func communeOf(p engine.Placed) string { return strings.TrimPrefix(string(p.Scope), "c/") }

// List returns the rules, the latest first. A rule that ends on different days in different
// communes is listed once for each day.
func (b *Book) List() (all []*Rule, err error) {
	own, err := b.ownWords()
	if err != nil {
		return nil, err
	}
	listed := map[string]*Rule{}
	err = b.Engine.EachPlaced(Collection, func(p engine.Placed) error {
		kind, c, ok := b.kind(text(p.Values, "Loai"))
		if !ok {
			return nil // it waits for a newer program
		}
		id := listedID(p.Values)
		r := listed[id]
		if r == nil {
			w, _ := kind.ruled(c, p.Values)
			r = &Rule{
				ID: id, Kind: c.ID, Values: w.Values, From: w.From, Until: w.Until, Basis: w.Basis, By: text(p.Values, "NguoiGui"), AtMS: p.MadeMS,
				Applied: []string{}, Arrived: []string{}, Queued: []string{}, Own: []string{}, Unseen: !marked(p, seenField), Record: p.ID.String(),
			}
			listed[id], all = r, append(all, r)
		}
		r.add(p)
		if own[kind.subject(p.Scope, r.Values)] >= r.From {
			r.Own = append(r.Own, communeOf(p))
		}
		r.Everyone = len(r.Applied)+len(r.Arrived)+len(r.Queued) == len(b.Communes)
		return nil
	})
	slices.SortFunc(all, func(a, b *Rule) int { return cmp.Or(cmp.Compare(b.AtMS, a.AtMS), cmp.Compare(a.ID, b.ID)) })
	return all, err
}

func listedID(values map[string]any) string { return idOf(values) + text(values, "DenNgay") }

func (r *Rule) add(p engine.Placed) {
	into := &r.Queued
	if marked(p, appliedField) {
		into = &r.Applied
	} else if p.Arrived {
		into = &r.Arrived
	}
	*into = append(*into, communeOf(p))
}

func (b *Book) kind(collection string) (Kind, *schema.Collection, bool) {
	kind, ok := KindOf(collection)
	c, known := b.Pack.Collection(collection)
	return kind, c, ok && known
}

// subject is the same for all words about one thing in one commune.
func (k Kind) subject(scope crdt.Scope, values map[string]any) string {
	parts := []string{string(scope), k.Collection}
	for _, name := range k.Same {
		parts = append(parts, text(values, name))
	}
	return strings.Join(parts, "\n")
}

// ownWords returns the day of the offices' latest own word, by subject.
func (b *Book) ownWords() (map[string]string, error) {
	latest := map[string]string{}
	for _, kind := range Kinds {
		err := b.Engine.EachPlaced(kind.Collection, func(p engine.Placed) error {
			subject := kind.subject(p.Scope, p.Values)
			latest[subject] = max(latest[subject], kind.own(p.Values, dayOf(b.Pack, p.MadeMS)).said)
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return latest, nil
}
