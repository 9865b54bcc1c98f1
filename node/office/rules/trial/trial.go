// Package trial previews the effect of a rule on an example, before the province sends it. It runs an office's
// reception code twice on one commune's settings, once without the rule and once with it.
package trial

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Example is an imagined citizen's visit on which a rule is tried. Only the commune is required.
type Example struct {
	Commune   places.Commune
	Received  time.Time // zero: a moment at which the rule matters
	Procedure string    // for days off and office hours; empty: one of three working days
	Pages     int64     // of a certified copy; 0: five
}

// Line is one thing that the citizen would be told, without the rule and with it.
type Line struct{ Label, Before, After node.Text }

// Result is what a rule changes.
type Result struct {
	Received time.Time
	Lines    []Line
	Steps    []node.Text // how the due date is counted with the rule
	Slip     string      // as it prints with the rule
}

// Try returns what a draft rule would change in an example, or an error if an office couldn't work with the rule.
func Try(book *rules.Book, d rules.Draft, e Example) (Result, error) {
	without, with, err := book.Preview(d, e.Commune.Code)
	if err != nil {
		return Result{}, err
	}
	if err := checkReplacement(book.Pack, with, d, e); err != nil {
		return Result{}, err
	}
	if e.Received.IsZero() {
		e.Received = usualMoment(book.Pack, d)
	}
	e.Received, e.Pages = e.Received.In(book.Pack.Zone()), cmp.Or(e.Pages, 5)
	after, err := play(book.Pack, with, d, e)
	if err != nil {
		return Result{}, err
	}
	before, err := play(book.Pack, without, d, e)
	if err != nil && node.CodeOf(err) != node.Invalid { // a rule may mend settings that don't work
		return Result{}, err
	}
	out := Result{Received: e.Received, Steps: after.steps, Slip: after.slip}
	for _, label := range after.labels {
		out.Lines = append(out.Lines, Line{label, before.told[label], after.told[label]})
	}
	return out, nil
}

// checkReplacement refuses a rule that replaces a procedure which the example's commune has never had, or whose new
// code is taken. records include the draft. Without a commune, the procedures of earlier rules can't be seen.
func checkReplacement(pack *schema.Pack, records rules.Records, d rules.Draft, e Example) error {
	old, code := procedureRule.Replaces.Get(d.Values), procedureRule.Code.Get(d.Values)
	switch {
	case old == "":
		return nil
	case old == code || naturalkey.NationalCode(code) != code || strings.ContainsAny(code, ", "):
		return refuse(procedureRule.Code, "Hãy ghi mã mới, khác mã cũ, theo dạng 1.000656.",
			"give the new code, which differs from the old one, in the form 1.000656")
	case e.Commune.Code == "":
		return nil
	}
	list, err := procedures.All()
	if err != nil {
		return err
	}
	words, err := rules.Words(records, pack, d.Kind)
	if err != nil {
		return err
	}
	_, known := list.Fields()[old]
	var links []lineage.Link
	for _, w := range words {
		link := lineage.Link{Old: procedureRule.Replaces.Get(w.Values), New: procedureRule.Code.Get(w.Values)}
		known = known || link.New == old
		if link.Old == "" {
			continue
		}
		if link.New == code && link.Old != old && (w.Until == "" || w.Until >= d.From) {
			return refuse(procedureRule.Code, "Mã này đã thay cho "+link.Old+". Mỗi mã chỉ thay cho một thủ tục.",
				"this code already replaces "+link.Old+", and a code replaces only one procedure")
		}
		links = append(links, link)
	}
	if !known {
		return refuse(procedureRule.Replaces, "Không có thủ tục mang mã này.", "no procedure has this code")
	}
	// A procedure with questions of its own keeps its meaning, so a death under its code would be no death.
	other, ships, err := list.Get(code)
	if !ships || len(other.Asks) == 0 || lineage.New(links).Among(old, append(list.Former(code), code)...) != "" {
		return err
	}
	return refuse(procedureRule.Code, "Đây là mã của thủ tục khác: "+other.Name+".",
		"this is the code of another procedure: "+other.Name)
}

func refuse(field fields.Text, vi, en string) error {
	why := node.Text{VI: vi, EN: en}
	return &node.Error{Code: node.Invalid, Message: why, Fields: []node.FieldError{{Field: field.Name(), Message: why}}}
}

// usualMoment is nine o'clock on a rule's first day, or on the day before a day off.
func usualMoment(pack *schema.Pack, d rules.Draft) time.Time {
	day, _ := time.ParseInLocation(time.DateOnly, d.From, pack.Zone()) // Preview has checked it
	if kind, _ := rules.KindOf(d.Kind); kind.OneDay() {
		day = day.AddDate(0, 0, -1)
	}
	return day.Add(9 * time.Hour)
}

// visit is one run of an example at a counter.
type visit struct {
	Example
	desk  *reception.Desk
	draft rules.Draft

	labels []node.Text
	told   map[node.Text]node.Text
	steps  []node.Text
	slip   string
}

func play(pack *schema.Pack, records rules.Records, d rules.Draft, e Example) (*visit, error) {
	pack, err := rules.WithReplacements(records, pack, e.Received.Format(time.DateOnly), false)
	if err != nil {
		return nil, err
	}
	v := &visit{Example: e, draft: d, told: map[node.Text]node.Text{}, desk: deskOf(pack, records, e)}
	scene, ok := scenes[d.Kind]
	if !ok {
		return v, fmt.Errorf("rules of the kind %q have no example", d.Kind)
	}
	return v, scene(v)
}

func deskOf(pack *schema.Pack, records rules.Records, e Example) *reception.Desk {
	return &reception.Desk{
		Engine: settings{records: records}, Commune: e.Commune.Name,
		Pack: func() *schema.Pack { return pack }, Now: func() time.Time { return e.Received },
	}
}

func (v *visit) tell(vi, en string, what node.Text) {
	label := node.Text{VI: vi, EN: en}
	v.labels, v.told[label] = append(v.labels, label), what
}

// settings is an engine that holds nothing but settings: no example searches.
type settings struct {
	reception.Engine
	records rules.Records
}

func (s settings) EachRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	return s.records.EachRecord(collection, f)
}

// EachCandidate keeps the use of the index, where the records have one.
func (s settings) EachCandidate(c *schema.Collection, among []subset.Subset, f subset.Visit) error {
	return subset.Each(s.records, c, among, f)
}
