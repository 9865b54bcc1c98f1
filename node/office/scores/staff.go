package scores

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// officerKey begins the choices that are about an officer.
const officerKey = "officer:"

// How an officer is scored. Without a choice, she isn't.
const (
	notScored     = "none"
	asOfficer     = "officer"
	asHead        = "head"         // with three more terms
	asOutsideHead = "head_outside" // the same, and judged by a body above the office
)

// staff is who works at the office, under whom, and what an administrator has chosen.
type staff struct {
	pack        *schema.Pack
	officers    []Officer
	byName      map[string]string // sign-in names, by folded full name and sign-in name
	departments []engine.Placed
	choices     map[string]string
}

// staff returns the office as it is now, with the choices that hold on a day.
func (o *Office) staff(day string) (s staff, err error) {
	s = staff{pack: o.Pack(), byName: map[string]string{}, choices: map[string]string{}}
	if _, ok := s.pack.Collection(storedSteps.Name()); !ok {
		return s, node.Errorf(node.NotFound, "Cơ quan này không chấm điểm ở đây.", "this office keeps no scores")
	}
	if s.officers, err = o.Officers(); err != nil {
		return s, err
	}
	for _, officer := range s.officers {
		name := fold.Text(officer.Name)
		if _, shared := s.byName[name]; shared {
			s.byName[name] = "" // A name that two share stands for neither.
		} else {
			s.byName[name] = officer.ID
		}
	}
	for _, officer := range s.officers {
		s.byName[officer.ID] = officer.ID
	}
	if s.departments, err = departments.List(o.Unfiltered); err != nil {
		return s, err
	}
	c := storedChoices
	choices, err := c.List(o.Unfiltered)
	slices.SortFunc(choices, func(a, b engine.Placed) int { return cmp.Compare(c.From.Get(a.Values), c.From.Get(b.Values)) })
	for _, record := range choices {
		if about := c.About.Get(record.Values); s.choices[about] == "" || c.From.Get(record.Values) <= day {
			s.choices[about] = c.Choice.Get(record.Values)
		}
	}
	return s, err
}

// idOf returns the sign-in name of the officer whom a record names, or "" if it names none.
func (s staff) idOf(name any) string {
	text, _ := name.(string)
	return s.byName[fold.Text(text)]
}

func (s staff) officer(id string) (Officer, bool) {
	if i := slices.IndexFunc(s.officers, func(o Officer) bool { return o.ID == id }); i >= 0 {
		return s.officers[i], true
	}
	return Officer{}, false
}

func (s staff) scoredAs(id string) string { return cmp.Or(s.choices[officerKey+id], notScored) }

func (s staff) leads(id string) bool {
	officer, _ := s.officer(id)
	return s.pack.Oversees(officer.Roles)
}

// departmentOf returns the values of the department that an officer heads, or else of one that she belongs to.
func (s staff) departmentOf(id string) (found map[string]any) {
	for _, d := range s.departments {
		if departments.Head.Get(d.Values) == id {
			return d.Values
		}
		if found == nil && slices.Contains(departments.Members.Get(d.Values), id) {
			found = d.Values
		}
	}
	return found
}

func (s staff) parentOf(department map[string]any) map[string]any {
	for _, d := range s.departments {
		code := cmp.Or(departments.Code.Get(d.Values), departments.Title.Get(d.Values))
		if code == departments.Parent.Get(department) {
			return d.Values
		}
	}
	return nil
}

// headsOf returns the heads of an officer's departments and of those above them, without herself. A head is only under
// those above her own department, and a leader is under none.
func (s staff) headsOf(id string) (heads []string) {
	if s.leads(id) {
		return nil
	}
	isHead := departments.Head.Get(s.departmentOf(id)) == id
	for _, d := range s.departments {
		department := d.Values
		isMember := !isHead && slices.Contains(departments.Members.Get(department), id)
		if !isMember && departments.Head.Get(department) != id {
			continue
		}
		for range s.departments { // It is bounded, since the tree may have a cycle.
			if head := departments.Head.Get(department); head != "" && head != id {
				heads = append(heads, head)
			}
			department = s.parentOf(department)
		}
	}
	return heads
}

// judges reports whether somebody may mark and confirm an officer's sheets. Nobody judges her own.
func (s staff) judges(who, id string) bool {
	return who != id && (s.leads(who) || slices.Contains(s.headsOf(id), who))
}

func (s staff) sees(who, id string) bool { return who == id || s.judges(who, id) }
