package lookup

import (
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// settingsCollections are those from which an [Office] follows.
var settingsCollections = []string{"office", "office_hours", "office_days", rules.Collection, "commune_successors"}

// office returns a commune's office. It reads the settings only after they have changed. The caller holds f.mu.
func (f *Finder) office(pack *schema.Pack, scope crdt.Scope, now time.Time) (Office, error) {
	key := memo.Daily{Revision: memo.Revision(f.Records, settingsCollections...), Day: now.Format(time.DateOnly)}
	offices, err := f.offices.Get(key, func() (map[crdt.Scope]Office, error) {
		return readOffices(f.Records, pack, f.Scopes, now)
	})
	if err != nil {
		return Office{}, err
	}
	return offices[scope], nil
}

func readOffices(
	records fields.Records, pack *schema.Pack, scopes []crdt.Scope, now time.Time,
) (map[crdt.Scope]Office, error) {
	all := map[crdt.Scope]officeSettings{}
	for _, collection := range settingsCollections {
		err := records.EachPlaced(collection, func(record engine.Placed) error {
			if all[record.Scope].records == nil {
				all[record.Scope] = officeSettings{records: map[string][]engine.Placed{}}
			}
			if own := all[record.Scope].records; !record.Forged {
				own[collection] = append(own[collection], record)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	offices := map[crdt.Scope]Office{}
	for _, scope := range scopes {
		office, err := all[scope].office(pack, downlink.CommuneOf(scope), now)
		if err != nil {
			return nil, err
		}
		offices[scope] = office
	}
	return offices, nil
}

// officeSettings presents one commune's settings as its own machines see them, so that the public page and the slip
// get the office's name and hours from the same code.
type officeSettings struct {
	reception.Engine // nil: reading the settings needs no search
	records          map[string][]engine.Placed
}

func (s officeSettings) EachPlaced(collection string, f func(engine.Placed) error) error {
	for _, record := range s.records[collection] {
		if err := f(record); err != nil {
			return err
		}
	}
	return nil
}

func (s officeSettings) EachRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	return s.EachPlaced(collection, func(r engine.Placed) error { return f(r.ID, r.MadeMS, r.Values) })
}

func (s officeSettings) office(pack *schema.Pack, commune string, now time.Time) (Office, error) {
	today := now.Format(time.DateOnly)
	name := pack.Successors.Communes.Name(commune, overview.CommuneName(commune))
	own, err := mergers.AddTo(pack, s, today, false)
	if err != nil {
		return Office{}, err
	}
	desk := reception.Desk{Engine: s, Pack: func() *schema.Pack { return own }, Commune: name}
	letterhead, err := desk.Office()
	if err != nil {
		return Office{}, err
	}
	calendar, err := desk.Calendar()
	if err != nil {
		return Office{}, err
	}
	office := Office{Name: letterhead["name"], Address: letterhead["address"], Phone: letterhead["phone"]}
	for _, week := range calendar.Weeks {
		if week.Since <= today {
			office.Hours = week.Open
		}
	}
	office.calendar = calendar
	office.DaysOff = office.daysOff(now)
	return office, nil
}

// isDayOff reports whether a day has been declared off.
func (o Office) isDayOff(day time.Time) bool {
	works, listed := o.calendar.Exception(day)
	return listed && !works
}

// daysOff returns the days of the coming week on which an office is closed against its usual hours.
func (o Office) daysOff(now time.Time) (days []time.Time) {
	for ahead := range 8 {
		day := now.AddDate(0, 0, ahead)
		if o.isDayOff(day) && len(o.Hours[day.Weekday()]) > 0 {
			days = append(days, day)
		}
	}
	return days
}
