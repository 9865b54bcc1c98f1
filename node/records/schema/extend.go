package schema

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
)

// The names and field ids reserved for a province's additions. No built-in pack uses them, so no release collides.
const (
	// ProvincePrefix begins the name of each collection, field, code list and added code of a province.
	ProvincePrefix = "tinh_"
	// FirstProvinceField is the lowest id of a province's field.
	FirstProvinceField = 10000
)

// KeeperEntry is the KeptBy value of the datetime field that records when a record was first saved. Figures count the
// record from then on, unless the collection has kpi.received.
const KeeperEntry = "entry"

// Extension adds fields and codes to a collection that another file defines.
type Extension struct {
	Collection string   `yaml:"collection"`
	Fields     []*Field `yaml:"fields"`
	// Section is the label of the part of the form that has the fields.
	Section node.Text `yaml:"section"`
	// Items are added to code lists, by the list's id.
	Items map[string][]Item `yaml:"items"`

	// These are appended to the collection's keys of the same names.
	Database    []string       `yaml:"database"`
	Personal    []string       `yaml:"personal"`
	NotPersonal []string       `yaml:"not_personal"`
	Disclosed   []string       `yaml:"disclosed"`
	People      []PersonFields `yaml:"people"`
}

// RetiredError says why a retired collection refuses a new record.
func (c *Collection) RetiredError() error {
	return node.Errorf(node.Forbidden, "Sổ “%[1]s” đã ngừng dùng: vẫn xem và sửa được, nhưng không thêm mục mới.",
		"the register “%[2]s” is retired: it can be read and corrected, but takes nothing new", c.Label.VI, c.Label.EN)
}

// extend applies the extensions of all files. Verifying the pack afterwards checks their fields like any others.
func extend(p *Pack, files []*source) (problems []*yamlfile.Problem) {
	for _, s := range files {
		v := &verifier{pack: p, src: s}
		for i, e := range s.Extensions {
			v.extension(fmt.Sprintf("extensions[%d]", i), e)
		}
		problems = append(problems, v.problems...)
	}
	return problems
}

func (v *verifier) extension(key string, e Extension) {
	c, _ := v.find(e.Collection, key+".collection")
	if c == nil {
		return
	}
	section := Section{Label: e.Section}
	for i, f := range e.Fields {
		at := fmt.Sprintf("%s.fields[%d]", key, i)
		if f == nil {
			v.want(false, at, "the field is empty; describe it or delete the line")
			continue
		}
		v.want(f.ID >= FirstProvinceField, at+".id", "want a number from %d; lower ones are the program's",
			FirstProvinceField)
		v.want(strings.HasPrefix(f.Name, ProvincePrefix), at+".name", "begin the name with %s", ProvincePrefix)
		v.field(at, f)
		section.Fields = append(section.Fields, f.Name)
		if len(c.Asks) > 0 && !f.Retired {
			c.Asks = append(c.Asks, f.Name)
		}
	}
	if len(section.Fields) > 0 {
		v.label(e.Section, key+".section")
		c.Fields, c.Sections = append(c.Fields, e.Fields...), append(c.Sections, section)
	}
	c.Database = append(c.Database, e.Database...)
	c.Privacy.Personal = append(c.Privacy.Personal, e.Personal...)
	c.Privacy.NotPersonal = append(c.Privacy.NotPersonal, e.NotPersonal...)
	c.Privacy.Disclosed = append(c.Privacy.Disclosed, e.Disclosed...)
	c.Privacy.People = append(c.Privacy.People, e.People...)
	for _, id := range slices.Sorted(maps.Keys(e.Items)) {
		v.addItems(key+".items."+id, v.pack.CodeLists[id], e.Items[id])
	}
}

func (v *verifier) addItems(key string, list *CodeList, items []Item) {
	if list == nil || list.Fill != "" || list.Records != "" {
		v.want(false, key, "there is no such code list, or the program fills it; delete these items")
		return
	}
	for i, item := range items {
		v.want(strings.HasPrefix(item.Code, ProvincePrefix), fmt.Sprintf("%s[%d].code", key, i),
			"begin the code with %s", ProvincePrefix)
	}
	list.Items = append(list.Items, items...)
}
