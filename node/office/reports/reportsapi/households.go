package reportsapi

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ReliefList has the households that one disaster has hit, by hamlet and given name.
type ReliefList struct {
	Day        string              `json:"day" doc:"The disaster's first day, which new entries get."`
	Disaster   string              `json:"disaster,omitempty" doc:"What new entries get in the field Dot."`
	Households []AffectedHousehold `json:"households" nullable:"false"`
	Strays     int                 `json:"strays" doc:"Entries of the register whose day belongs to no disaster."`
}

// AffectedHousehold combines the entries of one household.
type AffectedHousehold struct {
	ID        string         `json:"id" doc:"Of its first entry."`
	Hamlet    string         `json:"hamlet" doc:"Its name today."`
	Values    map[string]any `json:"values" doc:"As in a record. Of numbers that differ, the greatest."`
	Differing []string       `json:"differing,omitempty" doc:"The fields in which its entries contradict each other."`
	Namesake  bool           `json:"namesake,omitempty" doc:"Another head in the hamlet has the same name."`
	Deleted   bool           `json:"deleted,omitempty" doc:"One machine has deleted an entry that another edited."`
	Entries   []DamageEntry  `json:"entries" nullable:"false"`

	Ranges map[string]damages.Span `json:"ranges,omitempty" doc:"Its casualties that aren't settled, by field."`
}

// DamageEntry is a record of the collection damages.
type DamageEntry struct {
	ID      string         `json:"id"`
	Version string         `json:"version"`
	By      string         `json:"by" doc:"Who saved it last."`
	Values  map[string]any `json:"values"`
}

type reliefInput struct {
	ID string `path:"id" maxLength:"64"`
}

func (h Handlers) households(ctx context.Context, caller route.Caller, in *reliefInput) (ReliefList, error) {
	out := ReliefList{Households: []AffectedHousehold{}}
	list, disaster, err := h.desk().Households(ctx, in.ID)
	if err != nil {
		return out, err
	}
	c, _ := h.Pack().Collection(damages.Collection) // The list was read by it.
	out.Day, out.Disaster, out.Strays = disaster.FirstDay, disaster.ID, list.Strays
	for _, home := range list.Households {
		row := AffectedHousehold{
			ID: home.Entries[0].ID.String(), Hamlet: home.Hamlet, Values: jsonValues(c, home.Values),
			Differing: home.Differing, Namesake: home.Namesake, Ranges: map[string]damages.Span{},
		}
		for _, field := range []string{"Chet", "MatTich", "BiThuong"} {
			if count := home.Count(field); count.IsRange() {
				row.Ranges[field] = count
			}
		}
		for _, e := range home.Entries {
			row.Deleted = row.Deleted || e.Deleted
			v, err := caller.Records.Get(ctx, c.ID, e.ID) // The access log notes whom she has seen.
			if err != nil {
				return out, err
			}
			row.Entries = append(row.Entries, DamageEntry{v.ID.String(), v.Version, v.UpdatedBy, jsonValues(c, v.Values)})
		}
		out.Households = append(out.Households, row)
	}
	return out, nil
}

func jsonValues(c *schema.Collection, stored map[string]any) map[string]any {
	values := map[string]any{}
	for _, f := range c.Fields {
		if value := stored[f.Name]; value != nil {
			values[f.Name] = f.Present(value)
		}
	}
	return values
}
