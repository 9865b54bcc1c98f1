package reception

import (
	"maps"

	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Start fills in a new record's defaults, so that it appears in the expected lists and figures: the first status, and
// now as the time of receipt. A record that is further along or already due was received at another time, which isn't
// guessed. Certified copies are dated now by default.
func (d *Desk) Start(c *schema.Collection, said map[string]any) map[string]any {
	now := d.Now().UnixMilli()
	if c.Copies != nil && said[c.Copies.At] == nil {
		said = maps.Clone(said)
		said[c.Copies.At] = now
	}
	_, resolved, due := c.Fact(said)
	status := fields.Text(c.StatusField).Get(said)
	if c.Starts == "" || status != "" && status != c.Starts || resolved != nil || due != nil && *due < now {
		return said
	}
	out := maps.Clone(said)
	if out == nil {
		out = map[string]any{}
	}
	out[c.StatusField] = c.Starts
	began := c.Sort.Field // a register without deadlines is ordered by when its records began
	if c.KPI != nil {
		began = c.KPI.Received
	}
	if f, ok := c.Field(began); ok && f.Type == schema.Datetime && out[f.Name] == nil {
		out[f.Name] = now
	}
	return out
}
