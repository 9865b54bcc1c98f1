package exports

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// derivedColumns returns what a list shows in place of some of the exported fields. The fields' own columns keep what
// is stored, since an import reads them back. A printed register and an archive get none.
func (l List) derivedColumns(fields []*schema.Field) (added []addedColumn) {
	if l.isPrinted() || l.Archived {
		return nil
	}
	c := l.Collection
	add := func(inPlaceOf string, heading node.Text, text func(values map[string]any) node.Text) {
		if !slices.ContainsFunc(fields, func(f *schema.Field) bool { return f.Name == inPlaceOf }) {
			return
		}
		column := sheet.Column{Heading: l.say(rowversion.Reference(heading)), Width: 28}
		added = append(added, addedColumn{column, func(v *engine.View) any {
			if said := l.say(text(v.Values)); said != "" {
				return said
			}
			return nil
		}})
	}
	if c.Answers != nil {
		add(c.Person.Name, node.Text{VI: "Về ai", EN: "About whom"}, func(values map[string]any) node.Text {
			name, _ := facts.Subject(l.Pack, c, values)
			return node.Text{VI: name}
		})
	}
	if facts.DerivedStatuses(c) != nil {
		add(c.StatusField, node.Text{VI: "Trạng thái hiện tại", EN: "Present status"}, func(values map[string]any) node.Text {
			status, _ := facts.StatusOf(l.Pack, c, values)
			return status.Label
		})
	}
	if c.KPI != nil && !l.Now.IsZero() {
		desk := reception.Desk{Pack: func() *schema.Pack { return l.Pack }, Now: func() time.Time { return l.Now }}
		heading := node.Text{VI: "Hạn lúc xuất tệp", EN: "Deadline when exported"}
		add(c.KPI.Due, heading, func(values map[string]any) node.Text {
			if mark := desk.Mark(c, values); mark != nil {
				return mark.Says
			}
			return node.Text{}
		})
	}
	if workflow.IsWork(c) && c.KPI != nil {
		f, _ := c.Field(c.AssignedField)
		add(f.Name, node.Text{VI: "Ai giữ", EN: "Held by"}, func(values map[string]any) node.Text {
			if c.IsSecret(values) { // Its row in a list names nobody either.
				return node.Text{}
			}
			holder := facts.Holder(c, values)
			if officers := l.Pack.CodeLists[f.List]; officers != nil {
				item, _ := officers.Item(holder)
				holder = cmp.Or(item.Label.VI, holder)
			}
			return node.Text{VI: holder}
		})
	}
	return append(added, l.rollColumns()...)
}

func (l List) rollColumns() (added []addedColumn) {
	if l.Roll == nil {
		return nil
	}
	layout := &printed.Layout{Pack: l.Pack, Register: l.Collection, English: l.English}
	for _, f := range listing.Fields(l.Collection.ID, l.Roll.Round) {
		column := sheet.Column{Heading: l.say(rowversion.Reference(f.Label)), Width: 28}
		if f.Type == schema.Integer {
			column.Look = sheet.AsDecimal
		}
		added = append(added, addedColumn{column, func(v *engine.View) any {
			return layout.Cell(f, derivedValues(l.Roll, layout, v)[f.Name])
		}})
	}
	return added
}

// derivedValues returns a record's derived values, with a word for those that are unknown.
func derivedValues(roll *households.Roll, l *printed.Layout, v *engine.View) map[string]any {
	values := listing.Values(roll, v.Collection, v.ID)
	for name, value := range values {
		if value == nil {
			values[name] = l.Say(listing.Unknown)
		}
	}
	return values
}

// RollFor returns the roll if a register has derived fields, and else nil. read is nil on a server.
func RollFor(c *schema.Collection, read func() (*households.Roll, error)) (*households.Roll, error) {
	if read == nil || listing.Fields(c.ID, 0) == nil {
		return nil, nil
	}
	return read()
}
