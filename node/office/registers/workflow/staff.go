package workflow

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The collections of an office's units. A pack may have neither.
const (
	departments = "departments"
	hamlets     = "hamlets"
)

// ViewerOf returns an officer as records name them. A full name that two colleagues share
// stands for neither.
func ViewerOf(me auth.Officer, all []auth.Officer) *schema.Viewer {
	v := &schema.Viewer{Names: []string{me.ID}, Roles: me.Roles}
	name := fold.Text(me.Name)
	if !slices.ContainsFunc(all, func(o auth.Officer) bool { return o.ID != me.ID && (fold.Text(o.Name) == name || o.ID == name) }) {
		v.Names = append(v.Names, me.Name)
	}
	return v
}

// unit is a department or a hamlet.
type unit struct {
	code, parent, head string
	members            []string
}

// staff holds the office's departments and hamlets with their heads and members, from one officer's point of view.
type staff struct {
	me                   *schema.Viewer
	leads                bool            // the officer oversees the whole office
	present              map[string]bool // folded names and sign-in names of all who may work on records
	departments, hamlets []unit
}

func (o *Office) staff() (s staff, err error) {
	s = staff{me: ViewerOf(o.Me, o.Officers), leads: o.Desk.Pack().Oversees(o.Me.Roles), present: map[string]bool{}}
	for _, officer := range o.Officers {
		if slices.Contains(o.Desk.Pack().Rights(officer.Roles), schema.Write) {
			s.present[officer.ID], s.present[fold.Text(officer.Name)] = true, true
		}
	}
	if s.departments, err = o.units(departments); err == nil {
		s.hamlets, err = o.units(hamlets)
	}
	for i, hamlet := range s.hamlets { // Whoever is in charge of a merged hamlet's successor has its records too.
		successor := o.Desk.Pack().Successors.Hamlets.Successor(hamlet.code)
		if j := slices.IndexFunc(s.hamlets, func(u unit) bool { return u.code == successor }); j >= 0 {
			s.hamlets[i].head = s.hamlets[j].head
		}
	}
	return s, err
}

func (o *Office) units(collection string) (all []unit, err error) {
	c, ok := o.Desk.Pack().Collection(collection)
	if !ok {
		return nil, nil
	}
	err = o.Engine.EachRecord(c.ID, func(_ crdt.RecordID, _ int64, values map[string]any) error {
		members := fields.List(c.Working().With).Get(values)
		all = append(all, unit{ItemOf(c, values).Code, fields.Text(c.Working().Department).Get(values),
			fields.Text(c.AssignedField).Get(values), members})
		return nil
	})
	return all, err
}

func same(a, b string) bool { return a != "" && (a == b || fold.Text(a) == fold.Text(b)) }

func (s staff) isMe(name string) bool {
	return slices.ContainsFunc(s.me.Names, func(mine string) bool { return same(name, mine) })
}

func (s staff) department(code string) unit {
	if i := slices.IndexFunc(s.departments, func(u unit) bool { return same(code, u.code) }); i >= 0 {
		return s.departments[i]
	}
	return unit{}
}

// departmentOf returns the first department that an officer belongs to, or "".
func (s staff) departmentOf(officer string) string {
	for _, u := range s.departments {
		if same(officer, u.head) || slices.Contains(u.members, officer) {
			return u.code
		}
	}
	return ""
}

// heads reports whether the officer heads a department or one above it.
func (s staff) heads(code string) bool {
	for range s.departments { // bounded, since the tree may contain a cycle
		u := s.department(code)
		if s.isMe(u.head) {
			return true
		}
		code = u.parent
	}
	return false
}

// worksIn reports whether the officer is a member or the head of this very department.
func (s staff) worksIn(code string) bool {
	u := s.department(code)
	return s.isMe(u.head) || slices.ContainsFunc(u.members, s.isMe)
}

// approves reports whether the officer may approve a record.
func (s staff) approves(c *schema.Collection, values map[string]any) bool {
	w := c.Working()
	return s.leads || s.isMe(fields.Text(w.By).Get(values)) || s.heads(fields.Text(w.Department).Get(values))
}

// concerned returns the search tags that select the records of this officer, their departments and their hamlets.
func (s staff) concerned() []schema.Tag {
	var departments, hamlets []string
	for _, u := range s.departments {
		if s.worksIn(u.code) || s.heads(u.code) {
			departments = append(departments, u.code)
		}
	}
	for _, u := range s.hamlets {
		if s.isMe(u.head) {
			hamlets = append(hamlets, u.code)
		}
	}
	return s.me.Concerned(departments, hamlets)
}

// Whose selects whose records a list shows. The empty value is the whole office.
type Whose string

// The ways to narrow it.
const (
	Mine       Whose = "mine"
	Concerning Whose = "concerning"
)

// Tags returns the search tags that narrow a query to the records that whose selects, or nil for the whole office.
func (o *Office) Tags(whose Whose) ([]schema.Tag, error) {
	switch whose {
	case Mine:
		return ViewerOf(o.Me, o.Officers).Held(), nil
	case Concerning:
		s, err := o.staff()
		return s.concerned(), err
	}
	return nil, nil
}

// Approves reports whether the officer may take a record's approving moves.
func (o *Office) Approves(c *schema.Collection, values map[string]any) (bool, error) {
	s, err := o.staff()
	return s.approves(c, values), err
}
