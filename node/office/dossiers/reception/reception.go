// Package reception supports an officer at the counter. It computes due dates, finds returning citizens and their open
// applications, and determines a dossier's next steps and the slips to hand to the citizen. The pack defines which
// fields it uses, and the office's settings are stored as records.
package reception

import (
	"context"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/dossiers/holidays"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const hoursCollection = "office_hours"

// Engine is the access to records that this package needs.
type Engine interface {
	EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	Search(context.Context, engine.Query) (engine.Page, error)
	Work(context.Context, engine.Work) (engine.Page, error)
}

// Desk does the work of an office's reception counter: due dates, fees, searches, workflow steps and slips.
type Desk struct {
	Engine  Engine
	Pack    func() *schema.Pack
	Now     func() time.Time
	Commune string // its name, for slips while the office has set none

	Rand io.Reader // for the look-up codes on slips; the system's if nil

	// Merges makes one person of those whom an officer has merged. It may be nil.
	Merges *duplicates.Index
}

// Calendar returns the office's working calendar, from the pack's, the province's and its own settings.
func (d *Desk) Calendar() (*deadline.Calendar, error) { return d.CalendarSince(0) }

// CalendarSince is like [Desk.Calendar], but holds only for the days from a year on. It reads the year before too,
// so that neither the caller's time zone nor a term's look back over the New Year matters.
func (d *Desk) CalendarSince(year int) (*deadline.Calendar, error) {
	p := d.Pack()
	c := nationalCalendar(p)
	days, err := rules.DaysSince(d.Engine, p, year-1)
	if err != nil {
		return nil, err
	}
	for _, w := range days {
		c.Days[fields.Text("Ngay").Get(w.Values)] = fields.Flag("LamViec").Get(w.Values)
		if w.WholeYear {
			c.Years[holidays.YearOf(w.From)] = true
		}
	}
	hours, err := rules.Words(d.Engine, p, hoursCollection)
	c.Weeks = weeksOf(hours)
	return c, err
}

// nationalCalendar returns the days off by the pack alone, without office hours.
func nationalCalendar(p *schema.Pack) *deadline.Calendar {
	c := &deadline.Calendar{Zone: p.Zone(), Days: map[string]bool{}, Years: map[int]bool{}, Proposed: holidays.Proposed(p)}
	for _, day := range p.Days {
		c.Days[day.Day], c.Years[holidays.YearOf(day.Day)] = day.Work, true
	}
	return c
}

// weeksOf builds the working weeks from all settings of office hours. A weekday that a setting omits stays as it was.
func weeksOf(words []rules.Word) (weeks []deadline.Week) {
	since := []string{""}
	for _, w := range words {
		since = append(since, w.From)
		if last, err := time.Parse(time.DateOnly, w.Until); err == nil {
			since = append(since, last.AddDate(0, 0, 1).Format(time.DateOnly))
		}
	}
	slices.Sort(since)
	for _, day := range slices.Compact(since) {
		week, _ := WeekOn(words, day)
		weeks = append(weeks, week)
	}
	return weeks
}

// WeekOn returns the week that the settings of office hours give on a day, and the setting behind each weekday.
func WeekOn(words []rules.Word, day string) (deadline.Week, map[time.Weekday]rules.Word) {
	week, deciding := deadline.Week{Since: day, Open: map[time.Weekday][]deadline.Span{}}, map[time.Weekday]rules.Word{}
	for _, w := range words {
		for _, code := range fields.List("Thu").Get(w.Values) {
			if n, err := strconv.Atoi(code); err == nil && w.On(day) {
				weekday := time.Weekday(n % 7) // 7 is Sunday
				week.Open[weekday], deciding[weekday] = spansOf(w.Values), w
			}
		}
	}
	return week, deciding
}

// spansOf returns the hours that a setting gives to its weekdays.
func spansOf(values map[string]any) (spans []deadline.Span) {
	for _, half := range [][2]string{{"SangTu", "SangDen"}, {"ChieuTu", "ChieuDen"}} {
		from, errFrom := deadline.ParseClock(fields.Text(half[0]).Get(values))
		to, errTo := deadline.ParseClock(fields.Text(half[1]).Get(values))
		if errFrom == nil && errTo == nil && from < to {
			spans = append(spans, deadline.Span{From: from, To: to})
		}
	}
	return spans
}

// datedProcedure is one version of a procedure, with its first and its last day.
type datedProcedure struct {
	Own         procedures.Own
	From, Until string
}

// own returns the procedures that the province or the office has defined or changed as of a day, each once.
func (d *Desk) own(day string) (all []procedures.Own, err error) {
	versions, err := rules.Versions(d.Engine, d.Pack(), rules.Procedures, func(w rules.Word) datedProcedure {
		return datedProcedure{ownOf(w), w.From, w.Until}
	})
	for _, v := range versions {
		if !(rules.Word{From: v.From, Until: v.Until}).On(day) {
			continue
		}
		own := v.Own
		own.Papers = slices.Clone(own.Papers)
		if i := slices.IndexFunc(all, func(o procedures.Own) bool { return o.Code == own.Code }); i >= 0 {
			all[i] = all[i].Then(own)
		} else {
			all = append(all, own)
		}
	}
	return all, err
}

// OwnProcedures returns what the province and the office have set about procedures, as it holds today.
func (d *Desk) OwnProcedures() ([]procedures.Own, error) { return d.own(d.day(d.Now().UnixMilli())) }

func ownOf(w rules.Word) procedures.Own {
	text := func(name fields.Text) string { return name.Get(w.Values) }
	return procedures.Own{
		Code: text("Ma"), Name: text("Ten"), Field: text("LinhVuc"), Fee: text("Phi"), CutOff: text("GioChot"),
		Amount: int(fields.Number("ThoiHan").Get(w.Values)), Unit: deadline.Unit(text("DonVi")),
		Papers: fields.List("GiayTo").Get(w.Values), Ended: fields.Flag("Ngung").Get(w.Values),
		Basis: w.Basis, Province: w.Province,
	}
}

// Procedure returns today's version of the procedure with a code, or nil if it is unknown.
func (d *Desk) Procedure(code string) (*procedures.Procedure, error) {
	return d.procedure(code, d.day(d.Now().UnixMilli()))
}

// procedure returns the version of a procedure that applies to dossiers received on a day. If a rule has replaced it by
// then, it has its successor's term and fees.
func (d *Desk) procedure(code, day string) (*procedures.Procedure, error) {
	list, own, err := d.inForce(day)
	if err != nil {
		return nil, err
	}
	p, err := versionOf(list, own, code)
	current := d.Pack().Successors.Procedures.CurrentOn(day, code)
	if p == nil || err != nil || current == code {
		return p, err
	}
	successor, err := versionOf(list, own, current)
	if successor != nil {
		p = new(*p)
		p.Term, p.Fees = successor.Term, successor.Fees
	}
	return p, err
}

// inForce returns the procedures of a day, and the province's and the office's versions of them.
func (d *Desk) inForce(day string) (*procedures.List, []procedures.Own, error) {
	own, err := d.own(day)
	if err != nil {
		return nil, nil, err
	}
	return procedures.InForce(d.Pack(), day, own)
}

// versionOf returns a procedure with what overrides it, or nil if it is unknown.
func versionOf(list *procedures.List, own []procedures.Own, code string) (*procedures.Procedure, error) {
	p, _, err := list.Get(code)
	if i := slices.IndexFunc(own, func(o procedures.Own) bool { return o.Code == code }); i >= 0 {
		p = own[i].Over(p)
	}
	return p, err
}

// foldedWords normalizes an address or a number for comparison, removing accents and punctuation.
func foldedWords(s string) string {
	if n := schema.Number(s); n != "" {
		return n
	}
	return strings.Join(fold.Words(s), " ")
}
