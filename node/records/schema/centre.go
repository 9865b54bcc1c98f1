package schema

import "fmt"

// ForCentre returns the filled fields of a record that may be sent to the national centre: those that the pack marks,
// and none if the record is secret or fails the pack's condition.
func (c *Collection) ForCentre(values map[string]any) (fields []*Field) {
	if c.IsSecret(values) || c.CentreWhen != nil && !c.CentreWhen.met(values) {
		return nil
	}
	for _, name := range c.Centre {
		if values[name] != nil {
			fields = append(fields, c.byName[name])
		}
	}
	return fields
}

func (v *verifier) centre(key string, c *Collection, fields map[string]*Field) {
	for i, name := range c.Centre {
		v.named(fields, name, fmt.Sprintf("%s.centre[%d]", key, i),
			Text, Multiline, Code, Date, Datetime, Bool, Integer, Decimal, Money, List)
	}
	if c.CentreWhen != nil {
		v.want(len(c.Centre) > 0, key+".centre_when", "it says when fields go to the centre, and none does; name them under centre")
		v.condition(key+".centre_when", c.CentreWhen, fields)
	}
}
