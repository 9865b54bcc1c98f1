package schema

import (
	"slices"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

// Secret says which records of a collection only a few may see: officers with one of the
// roles, and those whom a record names as its holder, giver or helper.
type Secret struct {
	Flag  string      `yaml:"flag"`  // a bool by which an officer makes a record secret
	About string      `yaml:"about"` // the officer complained of, who never sees it; may be empty
	When  []Condition `yaml:"when"`  // any of these makes it secret too
	Roles []string    `yaml:"roles"`

	Always bool `yaml:"always" json:",omitempty"` // every record is secret
}

// AlsoAbout is no field. Among the values of a record as it is read, it lists all officers who are kept out, if the
// shown value of Secret.About doesn't name them all. AnyOfficer there keeps everybody out: it stands for a name that
// this machine can't decrypt.
const (
	AlsoAbout  = "_also_about"
	AnyOfficer = "\x00"
)

// These are no fields either. They are true among the values of a record that can be about an officer: the first if it
// has encrypted text, and the second too if an office's machine can't decrypt that. Views get only the first.
const (
	EncryptedComplaint = "_encrypted"
	LockedComplaint    = "_locked"
)

// IsSecret reports whether only a few may see the record.
func (c *Collection) IsSecret(values map[string]any) bool {
	s := c.Secret
	return s != nil && (s.Always || values[s.Flag] == true || values[s.About] != nil ||
		slices.ContainsFunc(s.When, func(q Condition) bool { return q.met(values) }))
}

// Tag links a record to an officer, department, hamlet or field of work, for access control and work lists. It is a
// letter for its kind and a folded name. The search index stores tags, so lists and single records follow the same
// rule.
type Tag string

// The kinds of tag.
const (
	TagSecret     Tag = "s"
	tagHolder     Tag = "h"
	tagWorker     Tag = "w" // she holds it without being assigned it, which opens nothing to her
	tagNamed      Tag = "n"
	tagAbout      Tag = "a"
	tagDepartment Tag = "d"
	tagHamlet     Tag = "t"
	tagField      Tag = "f"
	tagProcedure  Tag = "p"
	tagAllFields  Tag = "o" // the record is open to all fields of work
)

// of returns the tags of this kind for a name or a list of names.
func (kind Tag) of(value any) (tags []Tag) {
	names, _ := value.([]string)
	if name, ok := value.(string); ok {
		names = []string{name}
	}
	for _, name := range names {
		tags = append(tags, kind+Tag(fold.Text(name)))
	}
	return tags
}

// Tags returns the tags that decide who may see a record and on whose work lists it appears.
func (c *Collection) Tags(values map[string]any) []Tag {
	w := c.Working()
	tags := slices.Concat(tagHolder.of(values[c.AssignedField]), tagNamed.of(values[w.By]), tagNamed.of(values[w.With]),
		tagDepartment.of(values[w.Department]), tagHamlet.of(values[w.Hamlet]), c.fieldTags(values))
	if c.IsSecret(values) {
		tags = append(append(tags, TagSecret), tagAbout.of(values[c.Secret.About])...)
	}
	return tags
}

// Viewer is an officer who looks at records. A nil Viewer is the program, which sees all.
type Viewer struct {
	Names []string // the sign-in name, and the full name unless a colleague shares it
	Roles []string
	Limit *Limit // nil: she sees all fields of work

	SeesResidents bool // she has the right to the confidential collections
	NoSecrets     bool // she sees no secret record, whatever her roles and names

	// SharedNames may mean her or somebody else. They open no record, but hide the complaints about them.
	SharedNames []string
}

// TagsWithHolder is like Tags, but puts the record on the work lists of its holder in place of its assigned officer's.
// It is open to the same officers.
func (c *Collection) TagsWithHolder(values map[string]any, holder string) []Tag {
	tags, assigned := c.Tags(values), values[c.AssignedField]
	if holder == "" || assigned == holder {
		return tags
	}
	tags = slices.DeleteFunc(tags, func(tag Tag) bool { return tag[:1] == tagHolder })
	return slices.Concat(tags, tagNamed.of(assigned), tagWorker.of(holder))
}

// Held returns the tags of the records that the viewer holds.
func (v *Viewer) Held() []Tag { return append(tagHolder.of(v.Names), tagWorker.of(v.Names)...) }

// Named returns the tags of the records that the viewer is assigned, has assigned or helps with.
func (v *Viewer) Named() []Tag { return append(tagHolder.of(v.Names), tagNamed.of(v.Names)...) }

// Concerned returns the tags of the records that the viewer holds, that name her (see Named), or that belong to the
// departments or hamlets.
func (v *Viewer) Concerned(departments, hamlets []string) []Tag {
	return slices.Concat(v.Named(), tagWorker.of(v.Names), tagDepartment.of(departments), tagHamlet.of(hamlets))
}

// Barred returns the tags of complaints about the viewer, or with NoSecrets that of all secret records.
func (v *Viewer) Barred() []Tag {
	if v.NoSecrets {
		return []Tag{TagSecret}
	}
	return tagAbout.of(slices.Concat(v.Names, v.SharedNames))
}

// Cleared reports whether a role lets the viewer see secret records.
func (v *Viewer) Cleared(s *Secret) bool { return !v.NoSecrets && share(v.Roles, s.Roles) }

// Sees reports whether the viewer may see a record.
func (v *Viewer) Sees(c *Collection, values map[string]any) bool {
	if !v.MayOpen(c) {
		return false
	}
	if v == nil || !c.IsSecret(values) {
		return v.InFields(c, values)
	}
	accused, _ := values[AlsoAbout].([]string)
	if slices.Contains(accused, AnyOfficer) {
		return false
	}
	tags := append(c.Tags(values), tagAbout.of(accused)...)
	if values[LockedComplaint] == true && !share(tags, v.Named()) {
		return false // It may be about her, so no role is enough.
	}
	return v.InFields(c, values) && !share(tags, v.Barred()) && (v.Cleared(c.Secret) || share(tags, v.Named()))
}

// Oversees reports whether one of the roles leads the whole office.
func (p *Pack) Oversees(roles []string) bool {
	return slices.ContainsFunc(p.Roles, func(r *Role) bool { return r.Oversees && slices.Contains(roles, r.ID) })
}

func share[T comparable](a, b []T) bool {
	return slices.ContainsFunc(a, func(x T) bool { return slices.Contains(b, x) })
}
