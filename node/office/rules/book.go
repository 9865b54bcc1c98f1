package rules

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/clockhours"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Book gives access to the province's rules. An office reads and confirms them; the province also writes them.
type Book struct {
	Pack   *schema.Pack // as it ships, without anybody's code items
	Engine interface {
		EachPlaced(collection string, f func(engine.Placed) error) error
		Save(context.Context, engine.Save) ([]crdt.RecordID, error)
		MayHaveArrived(crdt.Scope) bool
	}

	// Only a province has these.
	Communes []places.Commune // whether or not they have joined
	SaveIn   func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	Now      func() time.Time // may be nil
}

// Rule is a setting that the province has issued, with the codes of the communes that it applies to.
type Rule struct {
	ID     string         `json:"id"`
	Kind   string         `json:"kind" doc:"The register of the settings whose fields it has."`
	Values map[string]any `json:"values"`
	From   string         `json:"from"`
	Until  string         `json:"until" doc:"Its last day. Empty: none; before its first day: it was withdrawn."`
	Basis  string         `json:"basis"`
	By     string         `json:"by"`
	AtMS   int64          `json:"at_ms"`

	FromCentre bool `json:"from_centre,omitempty" doc:"The province has passed it on from the centre."`
	ClockHours bool `json:"clock_hours,omitempty" doc:"Older programs confirm such a term, but keep their earlier one."`

	Generation uint64 `json:"generation,omitempty" doc:"Machines whose heartbeats report less don't follow it."`

	Everyone bool     `json:"everyone" doc:"It is for the whole province, including offices that join later."`
	Applied  []string `json:"applied" nullable:"false" doc:"Communes in which a machine has confirmed that it follows the rule as it now stands."`
	Arrived  []string `json:"arrived" nullable:"false" doc:"Communes that have only signed for it, as a program from before rules does."`
	Queued   []string `json:"queued" nullable:"false"`
	Own      []string `json:"own" nullable:"false" doc:"Communes with a later setting of their own for the same thing."`

	Unseen bool   `json:"unseen" doc:"In an office: no officer has looked at it as it now stands."`
	Record string `json:"record" doc:"In an office: its record."`
}

// generations has the first generation of the program that knows a stored kind, unless all know it.
var generations = map[string]uint64{Procedures + replacing: 3, "attestation_fees": 3, "attestation_wordings": 3}

// idOf derives a rule's ID from its content, so that sending it twice makes one rule.
func idOf(values map[string]any) string {
	content := []string{
		stored.Kind.Get(values), stored.From.Get(values), stored.Basis.Get(values), stored.Content.Get(values),
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", content))
	return hex.EncodeToString(sum[:8])
}

// List returns the rules, the latest first. A rule that ends on different days in different
// communes is listed once for each day. One whose withdrawal is unfinished is listed only where it still stands.
func (b *Book) List() (all []*Rule, err error) {
	own, err := b.ownWords()
	if err != nil {
		return nil, err
	}
	listed, err := b.listedCopies()
	if err != nil {
		return nil, err
	}
	records, err := b.recordsOf(listed)
	for _, copies := range listed {
		if r := b.ruleOf(copies, records, own); r != nil {
			all = append(all, r)
		}
	}
	slices.SortFunc(all, func(a, b *Rule) int {
		return cmp.Or(cmp.Compare(b.AtMS, a.AtMS), cmp.Compare(a.From, b.From), cmp.Compare(a.ID, b.ID))
	})
	return all, err
}

// sentCopy is what the list keeps of a rule's record for one commune.
type sentCopy struct {
	_           struct{} `cbor:",toarray"`
	ID          crdt.RecordID
	Scope       crdt.Scope
	MadeMS      int64
	Rule, Until string
	Withdrawn   bool
	Applied     bool
}

// listedCopies returns the copies for each row of the list.
func (b *Book) listedCopies() (listed [][]sentCopy, err error) {
	table, err := tableOf(b, "copies of rules", []string{Collection}, func(_ string, p engine.Placed) (sentCopy, bool) {
		until := stored.Until.Get(p.Values)
		return sentCopy{
			ID: p.ID, Scope: p.Scope, MadeMS: p.MadeMS, Rule: idOf(p.Values), Until: until,
			Withdrawn: until != "" && until < stored.From.Get(p.Values), Applied: marked(p, stored.Applied),
		}, true
	})
	byRule := map[string][]sentCopy{}
	for _, id := range derived.InOrder(table) {
		byRule[table[id].Rule] = append(byRule[table[id].Rule], table[id])
	}
	for _, same := range byRule {
		byEnd := map[string][]sentCopy{}
		for _, c := range withoutUnfinishedWithdrawal(same) {
			byEnd[c.Until] = append(byEnd[c.Until], c)
		}
		listed = slices.AppendSeq(listed, maps.Values(byEnd))
	}
	return listed, err
}

// recordsOf reads the first copy of each row, and the unconfirmed copies for which a receipt may have come.
func (b *Book) recordsOf(listed [][]sentCopy) (map[crdt.RecordID]engine.Placed, error) {
	var wanted subset.Named
	for _, copies := range listed {
		for i, c := range copies {
			if i == 0 || !c.Applied && b.Engine.MayHaveArrived(c.Scope) {
				wanted.IDs = append(wanted.IDs, c.ID)
			}
		}
	}
	records := map[crdt.RecordID]engine.Placed{}
	candidates := fields.Candidates{Of: b.Engine, Subsets: []subset.Subset{wanted}}
	return records, candidates.EachPlaced(Collection, func(p engine.Placed) error {
		records[p.ID] = p
		return nil
	})
}

// oneSending is more than it takes to write all copies of a rule.
const oneSending = time.Minute

// withoutUnfinishedWithdrawal drops the withdrawn copies of a rule if one that was sent with them still stands, as while
// the withdrawal is written, or after a restore. A rule that was sent again to fewer communes keeps them.
func withoutUnfinishedWithdrawal(copies []sentCopy) []sentCopy {
	var standing []sentCopy
	var sentMS int64 // of the withdrawn ones
	for _, p := range copies {
		if !p.Withdrawn {
			standing = append(standing, p)
		} else {
			sentMS = max(sentMS, p.MadeMS)
		}
	}
	if slices.ContainsFunc(standing, func(p sentCopy) bool { return p.MadeMS < sentMS+oneSending.Milliseconds() }) {
		return standing
	}
	return copies
}

func listedID(values map[string]any) string { return idOf(values) + stored.Until.Get(values) }

// ruleOf builds a Rule from its copies, and the results of recordsOf and ownWords. It returns nil for a kind that
// waits for a newer program.
func (b *Book) ruleOf(copies []sentCopy, records map[crdt.RecordID]engine.Placed, own map[string]string) *Rule {
	first := records[copies[0].ID]
	kind, c, ok := b.kind(collectionOf(first.Values))
	if !ok {
		return nil
	}
	w, _ := kind.ruled(c, first.Values)
	r := &Rule{
		ID: listedID(first.Values), Kind: c.ID, Values: w.Values, From: w.From, Until: w.Until, Basis: w.Basis,
		By: stored.By.Get(first.Values), AtMS: first.MadeMS, Everyone: len(copies) == len(b.Communes),
		Applied: []string{}, Arrived: []string{}, Queued: []string{}, Own: []string{},
		Unseen: !marked(first, stored.Seen), Record: first.ID.String(), FromCentre: stored.FromCentre.Get(first.Values),
		ClockHours: deadline.Unit(fields.Text("DonVi").Get(w.Values)).RunsAtNight(),
	}
	r.Generation = generations[stored.Kind.Get(first.Values)]
	if r.ClockHours {
		r.Generation = max(r.Generation, clockhours.Generation)
	}
	for _, p := range copies {
		commune := downlink.CommuneOf(p.Scope)
		switch downlink.StatusOf(records[p.ID], p.Applied) {
		case downlink.Answered:
			r.Applied = append(r.Applied, commune)
		case downlink.Arrived:
			r.Arrived = append(r.Arrived, commune)
		case downlink.Queued:
			r.Queued = append(r.Queued, commune)
		}
		if own[kind.subject(p.Scope, r.Values)] >= r.From {
			r.Own = append(r.Own, commune)
		}
	}
	return r
}

// copiesOf returns the records of the rule that List shows with an ID.
func (b *Book) copiesOf(id string) ([]engine.Placed, error) {
	return stored.Where(b.Engine, func(p engine.Placed) bool { return listedID(p.Values) == id })
}

func (b *Book) kind(collection string) (Kind, *schema.Collection, bool) {
	kind, ok := KindOf(collection)
	c, known := b.Pack.Collection(collection)
	if collection == Procedures || collection == "slip_forms" { // Every pack has these, but only dossiers use them.
		_, used := b.Pack.Collection("dossiers")
		known = known && used
	}
	return kind, c, ok && known
}

// Kinds returns the kinds of rules that the book's pack has a use for.
func (b *Book) Kinds() []Kind {
	return slices.DeleteFunc(slices.Clone(Kinds), func(k Kind) bool {
		_, _, ok := b.kind(k.Collection)
		return !ok
	})
}

// subject returns a key that is the same for all versions of one setting in one commune.
func (k Kind) subject(scope crdt.Scope, values map[string]any) string {
	parts := []string{string(scope), k.Collection}
	for _, name := range k.Same {
		parts = append(parts, fields.Text(name).Get(values))
	}
	return strings.Join(parts, "\n")
}

// ownWords returns the day of each office's latest own version of a setting, by subject.
func (b *Book) ownWords() (map[string]string, error) {
	type setting struct{ Subject, Said string }
	var collections []string
	for _, kind := range b.Kinds() {
		collections = append(collections, kind.Collection)
	}
	settings, err := tableOf(b, "own settings", collections, func(collection string, p engine.Placed) (setting, bool) {
		kind, _ := KindOf(collection)
		return setting{kind.subject(p.Scope, p.Values), kind.own(p.Values, dayOf(b.Pack, p.MadeMS)).said}, true
	})
	latest := map[string]string{}
	for _, s := range settings {
		latest[s.Subject] = max(latest[s.Subject], s.Said)
	}
	return latest, err
}
