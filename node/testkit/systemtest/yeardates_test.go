//go:build linux && integration

package systemtest

import (
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/office/registers/redating"
	"github.com/vungxa/vungxa/node/records/schema"
)

// givenDate is a date that a machine has filled in from its time.
type givenDate struct {
	register, record, field string
	value                   any
	right                   time.Time
	by                      string
	forgotten               bool // see forgetFault
}

// isAt reports whether a field's value is a given moment, or its day.
func isAt(value any, t time.Time) bool {
	if moment, err := time.Parse(time.RFC3339, fmt.Sprint(value)); err == nil {
		return moment.Sub(t).Abs() <= clock.Tolerance
	}
	return value == t.In(vietnam).Format(time.DateOnly)
}

// noteDates remembers the dates that a save has given, and when it really was.
func (m *yearMachine) noteDates(register yearRegister, before, after record) {
	c, now := register.collection(), m.now()
	for _, f := range c.Fields {
		fromClock := f.Type == schema.Datetime && !c.IsDeadline(f.Name) || c.Numbering != nil && f.Name == c.Numbering.Date
		if value := after.Values[f.Name]; fromClock && value != before.Values[f.Name] && isAt(value, now) {
			d := &givenDate{
				register: register.id, record: fmt.Sprint(after.Values[register.name]), field: f.Name, value: value,
				right: m.clock.right().In(vietnam), by: m.name,
			}
			m.office.dates = append(m.office.dates, d)
			if m.fault != nil {
				m.fault.dates = append(m.fault.dates, d)
			}
		}
	}
}

// proposal is what the list says about one date.
type proposal struct {
	at      time.Time
	reason  redating.Reason
	certain bool
}

// checkDates wants each date that still stands to be right or listed, and a proposal that is given as certain to be
// right.
func (y *year) checkDates(o *yearOffice) {
	byWord := map[string]record{}
	for _, register := range yearRegisters {
		for _, r := range o.main().records(register.id) {
			byWord[fmt.Sprint(r.Values[register.name])] = r
		}
	}
	proposals, counts := o.main().proposals(), map[string]int{}
	for _, d := range o.dates {
		r := byWord[d.record]
		p, listed := proposals[[3]string{r.ID, d.field, dayOf(d.value)}]
		proposesRightly := p.at.Sub(d.right).Abs() <= clock.Tolerance
		switch {
		case r.Values[d.field] != d.value: // It was replaced, or its record was erased.
		case isAt(d.value, d.right) && !listed:
			counts["right"]++
		case d.forgotten && (!listed || p.certain && !proposesRightly):
			counts["unlisted or wrongly proposed, since the disk was lost"]++
		case !listed:
			y.Errorf("a wrong date isn't listed: %v", d)
		case p.certain && !proposesRightly:
			y.Errorf("%v is proposed as certain for %v", p.at, d)
		case isAt(d.value, d.right):
			counts["right, but listed as "+string(p.reason)]++
		case proposesRightly:
			counts["listed with the right date"]++
		default:
			counts["listed for the leader to date"]++
		}
	}
	if counts["right"] == 0 {
		y.Errorf("no date of %s was found to be right", o.code)
	}
	y.say("the dates of %s: %v", o.code, counts)
}

func (d givenDate) String() string {
	return fmt.Sprintf("%s of %s in %s, which %s gave as %v on %s",
		d.field, d.record, d.register, d.by, d.value, d.right.Format(time.DateTime))
}

// proposals returns the listed dates by record, field and day. The list goes on only once its beginning is decided.
func (m *yearMachine) proposals() map[[3]string]proposal {
	all := map[[3]string]proposal{}
	for {
		var list redating.MisdatedRecords
		m.do("GET", "redating", nil, &list)
		decision := redating.DateDecision{Keep: true}
		for _, r := range list.Records {
			decision.Keys = append(decision.Keys, r.Key)
			for _, d := range r.Dates {
				certain := r.Reason == redating.Wrong && !r.Estimated
				day := time.UnixMilli(d.RecordedMS).In(vietnam).Format(time.DateOnly)
				all[[3]string{r.ID, d.Field, day}] = proposal{time.UnixMilli(d.ProposedMS).In(vietnam), r.Reason, certain}
			}
		}
		if len(list.Records) == 0 {
			return all
		}
		var outcome redating.DatesDecided
		if m.do("POST", "redating", decision, &outcome); outcome.Decided == 0 {
			m.t.Fatalf("the leader at %s can't decide: %+v", m.name, outcome)
		}
	}
}
