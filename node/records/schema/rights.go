package schema

import "slices"

// The rights that an administrator can withhold from one officer or one token. Whoever has the right Read or Write has
// those of them that go with it, unless they are withheld. So officers and tokens from before they existed keep them.
const (
	Export     Right = "export"  // write lists to files
	Delete     Right = "delete"  // delete and restore records
	SeeDeleted Right = "deleted" // see deleted records
	ChangeFee  Right = "fee"     // charge another fee than the computed one, waive it, or change it afterwards
)

// SeeResidents is the right to the confidential collections, which list a commune's households. Unlike the rights
// above, nobody has it until an administrator gives it.
const SeeResidents Right = "residents"

// SeparateRights are the rights that can be withheld.
var SeparateRights = []Right{Export, Delete, SeeDeleted, ChangeFee}

// WithheldAtFirst returns the rights that a new officer with these roles lacks: those that all of her roles withhold.
func (p *Pack) WithheldAtFirst(roles []string) []Right {
	return slices.DeleteFunc(slices.Clone(SeparateRights), func(right Right) bool {
		return slices.ContainsFunc(p.Roles, func(r *Role) bool {
			return slices.Contains(roles, r.ID) && !slices.Contains(r.Withholds, right)
		})
	})
}

// OnlyFigures reports whether the roles give the right to figures and no other. Their holder may see no record, so her
// password unlocks no disk.
func (p *Pack) OnlyFigures(roles []string) bool {
	return slices.Equal(p.Rights(roles), []Right{Figures})
}

// Limit narrows a viewer to her fields of work, in the collections that say which field a record belongs to. She also
// sees the records that name her.
type Limit struct{ tags []Tag }

// NewLimit returns the limit to some fields of work, and to the procedures that belong to them.
func NewLimit(fields, procedures []string) *Limit {
	return &Limit{slices.Concat(tagField.of(fields), tagProcedure.of(procedures), []Tag{tagAllFields})}
}

// fieldTags returns the tags that say which field of work a record belongs to.
func (c *Collection) fieldTags(values map[string]any) []Tag {
	w := c.Working()
	if w.Field == "" {
		return nil
	}
	tags := slices.Concat(tagField.of(values[w.Field]), tagProcedure.of(values[c.ProcedureField()]))
	if len(tags) == 0 && w.Procedure != "" {
		return []Tag{tagAllFields}
	}
	return tags
}

// ProcedureField names the field with a record's procedure, if there is one.
func (c *Collection) ProcedureField() string {
	if c.Clock != nil {
		return c.Clock.Procedure
	}
	return c.Working().Procedure
}

// Within returns the tags of the viewer's fields of work, one of which a record needs for her to see it. It returns
// false if she has no such limit in the collection.
func (v *Viewer) Within(c *Collection) ([]Tag, bool) {
	if v == nil || v.Limit == nil || c.Working().Field == "" {
		return nil, false
	}
	return slices.Concat(v.Limit.tags, v.Named()), true
}

// InFields reports whether a record is within the viewer's fields of work, or she has no such limit.
func (v *Viewer) InFields(c *Collection, values map[string]any) bool {
	tags, limited := v.Within(c)
	return !limited || share(c.Tags(values), tags)
}
