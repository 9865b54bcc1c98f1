package schema

// UnlistedProcedure is the code of a procedure that is known only by its name.
const UnlistedProcedure = "KHAC"

// Filing is what a dossier itself says about its procedure.
type Filing struct {
	Code   string
	Name   string // as it is written
	Sector string // likewise, or the code of one of the office's fields of work
}

// FilingFields returns the names of the fields that hold a record's [Filing]. A missing one is empty.
func (c *Collection) FilingFields() (names Filing) {
	if c.Clock == nil || c.Clock.Procedure == "" {
		return names
	}
	names = Filing{Code: c.Clock.Procedure, Sector: c.Working().Field}
	for _, f := range c.Fields {
		if f.LabelOf == names.Code {
			names.Name = f.Name
			break
		}
	}
	return names
}

// FilingOf returns what a record says about its procedure.
func (c *Collection) FilingOf(values map[string]any) (filing Filing) {
	names := c.FilingFields()
	filing.Code, _ = values[names.Code].(string)
	filing.Name, _ = values[names.Name].(string)
	filing.Sector, _ = values[names.Sector].(string)
	return filing
}
