// Package mergers lets a province rename and merge its communes, and an office its hamlets.
//
// Each decision is one record, which a withdrawal only marks. No other record is ever rewritten: offices keep their
// scopes, and dossiers their hamlets. Instead, [AddTo] puts today's state into the node's pack, and lists, figures,
// reports and exports group by that. Package succession has the rules, which are the same for both kinds of unit.
//
// A province keeps its decisions in its own scope. From them it derives each affected commune's periods, with the
// commune's successor and name in each, and writes those into that commune's scope. So an office learns its new name by
// whatever carrier comes next, ahead of the day, and a database gets the mapping as an ordinary table.
package mergers

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	keeper            = "mergers"
	communeCollection = "commune_changes"
	hamletCollection  = "hamlet_changes"

	// PeriodCollection has what has become of each commune, in its own scope.
	PeriodCollection = "commune_successors"
)

// changeLog is a collection of decisions.
type changeLog struct {
	fields.Collection
	From      fields.Text `field:"TuNgay"`
	Merged    fields.List `field:"SapNhap"`
	Into      fields.Text `field:"Vao"`
	Name      fields.Text `field:"TenMoi"`
	Listed    fields.Text `field:"TenCu"` // the name of Into in its list, when the change was saved
	Basis     fields.Text `field:"CanCu"`
	Withdrawn fields.Flag `field:"DaRut"`
}

var (
	communeChanges = fields.Declare[changeLog](communeCollection, keeper)
	hamletChanges  = fields.Declare[changeLog](hamletCollection, keeper)
)

// periods are what has become of one commune. A period that no longer follows from the decisions has no values.
var periods = fields.Declare[struct {
	fields.Collection
	From      fields.Text `field:"TuNgay"`
	Until     fields.Text `field:"DenNgay"`
	Successor fields.Text `field:"MaXa"`
	Name      fields.Text `field:"Ten"`
}](PeriodCollection, keeper)

// read returns the log's records in the order in which they were made, which is the same on every machine.
func (l changeLog) read(records fields.Records) ([]engine.Placed, error) {
	all, err := l.List(records)
	slices.SortFunc(all, func(a, b engine.Placed) int {
		return cmp.Or(cmp.Compare(a.Stamp, b.Stamp), bytes.Compare(a.ID[:], b.ID[:]))
	})
	return all, err
}

func (l changeLog) changeOf(record engine.Placed) succession.Change {
	v := record.Values
	return succession.Change{
		ID: record.ID.String(), From: l.From.Get(v), Merged: l.Merged.Get(v), Into: l.Into.Get(v), Name: l.Name.Get(v),
	}
}

// standing returns the changes that weren't withdrawn.
func (l changeLog) standing(records []engine.Placed) (changes []succession.Change) {
	for _, record := range records {
		if !l.Withdrawn.Get(record.Values) {
			changes = append(changes, l.changeOf(record))
		}
	}
	return changes
}

// Revision returns a number that rises whenever the records that [AddTo] reads have changed.
func Revision(revision func(collection string) uint64) uint64 {
	return revision(communeCollection) + revision(hamletCollection) + revision(PeriodCollection)
}

// AddTo returns a pack with the successors of a day. The pack must already have the office's hamlets as items.
func AddTo(pack *schema.Pack, records fields.Records, day string, atProvince bool) (*schema.Pack, error) {
	if _, ok := pack.Collection(hamletCollection); !ok {
		return pack, nil
	}
	hamlets, err := hamletChanges.read(records)
	if err != nil {
		return pack, err
	}
	out := *pack
	if atProvince {
		communes, err := communeChanges.read(records)
		out.Successors.Communes = succession.On(day, communeChanges.standing(communes), overview.CommuneName)
		out.Successors.HamletsOf = hamletsByCommune(hamlets, day)
		return &out, err
	}
	out.Successors.Hamlets = succession.On(day, ownHamletChanges(pack, hamlets), listedHamletName(pack))
	if _, joinsProvince := pack.Collection(PeriodCollection); joinsProvince {
		out.Successors.OfficeName, out.Successors.FormerNames, err = officeNames(records, day)
	}
	return out.WithItems(changedHamlets(&out)), err
}

// OfficeOf returns today's name of a machine's office. Its certificate keeps the name that it was issued under.
func OfficeOf(pack *schema.Pack, machine identity.Claims) string {
	if machine.Role == identity.RoleHub || len(machine.Scopes) == 0 {
		return machine.Issuer
	}
	s := pack.Successors
	return cmp.Or(s.OfficeName, s.Communes.PartName(downlink.CommuneOf(machine.Scopes[0]), machine.Issuer))
}

func hamletsByCommune(records []engine.Placed, day string) (maps map[string]*succession.Map) {
	byCommune := map[string][]engine.Placed{}
	for _, record := range records {
		commune := downlink.CommuneOf(record.Scope)
		byCommune[commune] = append(byCommune[commune], record)
	}
	for commune, own := range byCommune {
		if maps == nil {
			maps = map[string]*succession.Map{}
		}
		// A hamlet's code is its first name.
		maps[commune] = succession.On(day, hamletChanges.standing(own), func(code string) string { return code })
	}
	return maps
}

// listedHamletName returns a function that gives a hamlet's name in the register of hamlets.
func listedHamletName(pack *schema.Pack) func(code string) string {
	return func(code string) string {
		if list := pack.CodeLists[schema.HamletList]; list != nil {
			if item, ok := list.Item(code); ok {
				return cmp.Or(item.Listed, item.Label.VI)
			}
		}
		return code
	}
}

// ownHamletChanges returns an office's standing changes. A name that an officer has typed into the register of hamlets
// since a change was saved takes the place of that change's name.
func ownHamletChanges(pack *schema.Pack, records []engine.Placed) (changes []succession.Change) {
	for _, record := range records {
		for _, change := range hamletChanges.standing([]engine.Placed{record}) {
			listed := listedHamletName(pack)(change.Into)
			if change.Name != "" && listed != hamletChanges.Listed.Get(record.Values) {
				change.Name = listed
			}
			changes = append(changes, change)
		}
	}
	return changes
}

// changedHamlets returns the items of the hamlets that have a new name or a successor.
func changedHamlets(pack *schema.Pack) (items []schema.ListItem) {
	m, list := pack.Successors.Hamlets, pack.CodeLists[schema.HamletList]
	if m == nil || list == nil {
		return nil
	}
	for _, item := range list.Items {
		item.Listed = item.Label.VI
		item.Label.VI, item.Label.EN = m.OwnName(item.Code, item.Label.VI), m.OwnName(item.Code, item.Label.EN)
		if m.IsMerged(item.Code) {
			item.Ended, item.Successor = true, m.Successor(item.Code)
		}
		items = append(items, schema.ListItem{List: schema.HamletList, Item: item})
	}
	return items
}

// officeNames returns the name that the province has given this office's commune as of a day, and its earlier names.
func officeNames(records fields.Records, day string) (name string, former []string, err error) {
	begun, err := periods.Where(records, func(p engine.Placed) bool {
		return periods.From.Has(p.Values) && periods.From.Get(p.Values) <= day
	})
	if len(begun) == 0 {
		return "", nil, err
	}
	slices.SortFunc(begun, func(a, b engine.Placed) int {
		return cmp.Compare(periods.From.Get(a.Values), periods.From.Get(b.Values))
	})
	former = []string{overview.CommuneName(downlink.CommuneOf(begun[0].Scope))}
	for _, period := range begun {
		former = append(former, periods.Name.Get(period.Values))
	}
	name = former[len(former)-1]
	return name, slices.DeleteFunc(former, func(old string) bool { return old == name }), err
}
