package reports

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// A commune that is offline can't wait for a request, so every node has a built-in disaster form. Such a report's ID is
// the time at which the disaster began, which is also how earlier releases recognise it.
const (
	eventID = "tt0601021504"
	// The first report is due this long after the event began, and each further one after the
	// one before (TTLT 43/2015; whether it is still in force was not checked).
	disasterEvery = 24 * time.Hour
	// otherKind is stored if nobody has chosen a kind, so only an earlier release's records have none.
	otherKind = "other"
	// kindCell is where the built-in form asks for the kind.
	kindCell = "C4"
)

// kindNames is a closed list, so that a disaster's title has no typed text and may go into alarms and to the centre.
var kindNames = map[string]string{
	"storm": "bão", "flood": "lũ, ngập lụt", "flash_flood": "lũ quét", "landslide": "sạt lở đất", "hail": "mưa đá",
	"whirlwind": "lốc, sét", "cold": "rét hại", "drought": "hạn hán", "wildfire": "cháy rừng", "earthquake": "động đất",
}

func eventOf(id string) (began time.Time, is bool) {
	began, err := time.Parse(eventID, id)
	return began, err == nil
}

func (r *report) isEvent() bool { return !r.began.IsZero() }

// event returns an empty report on the disaster with an ID.
func (d *Desk) event(id string, kinds ...string) *report {
	began, _ := eventOf(id)
	r := &report{
		id: id, began: began.In(d.Pack().Zone()), template: stock.DisasterName, series: stock.DisasterName,
		disaster: true, parts: map[crdt.Scope]*part{},
	}
	r.from, r.to = r.began.Format(time.DateOnly), r.began.Format(time.DateOnly)
	kinds = filter(kinds, func(kind string) bool { return kindNames[kind] != "" })
	r.kinds = slices.Compact(slices.Sorted(slices.Values(kinds)))
	r.title = r.titleWith(form.DayLayout)
	return r
}

// kind returns the kind that is stored for a disaster. It has several only if they were begun for the same minute.
func (r *report) kind() string { return cmp.Or(cmp.Or(r.kinds...), otherKind) }

func (r *report) kindName() string {
	var names []string
	for _, kind := range r.kinds {
		names = append(names, kindNames[kind])
	}
	return strings.Join(names, " và ")
}

func (r *report) titleWith(layout string) string {
	return "Thiệt hại do " + cmp.Or(r.kindName(), "thiên tai") + " từ " + r.began.Format(layout)
}

// distinguishTitles adds the hour to the titles of disasters that would have the same one.
func distinguishTitles(all []*report) {
	uses := map[string]int{}
	for _, r := range all {
		uses[r.title]++
	}
	for _, r := range all {
		if r.isEvent() && uses[r.title] > 1 {
			r.title = r.titleWith(form.MomentLayout)
		}
	}
}

// unusedID returns the ID of the first minute from a time on that no report has.
func unusedID(all []*report, from time.Time) string {
	for holderOf(all, from.UTC().Format(eventID)) != nil {
		from = from.Add(time.Minute)
	}
	return from.UTC().Format(eventID)
}

// BeginDisasterOf opens the report on a disaster, on the form that every node has. An office tells the province at once
// that figures will follow; a province asks the given communes. The minute at which a known disaster began picks that
// one, unless it is of another kind.
func (d *Desk) BeginDisasterOf(
	ctx context.Context, officer, kind string, began time.Time, communes []crdt.Scope,
) (id string, err error) {
	all, err := d.events()
	if err != nil {
		return "", err
	}
	id = began.UTC().Format(eventID)
	r := findIn(all, id)
	switch {
	case kindNames[kind] == "" && kind != "" && kind != otherKind:
		return "", invalid("Không có loại thiên tai này.", "there is no such kind of disaster")
	case r == nil && (began.After(d.Now().Add(time.Hour)) || began.Before(d.Now().AddDate(-1, 0, 0))):
		return "", invalid("Lúc thiên tai bắt đầu phải nằm trong một năm qua.",
			"the disaster must have begun within the past year")
	case r == nil || kindNames[kind] != "" && len(r.kinds) > 0 && !slices.Contains(r.kinds, kind):
		r = d.event(unusedID(all, began), kind)
	}
	if d.SaveIn != nil {
		return r.id, d.ask(ctx, officer, r, r.began.Add(disasterEvery), communes, nil)
	}
	changes := []engine.Change{answers.Create(answers.Report.Set(r.id), answers.Kind.Set(r.kind()))}
	if len(r.parts) == 0 { // She has passed over the disasters that this machine knows.
		for _, other := range r.near(all) {
			changes = append(changes, keepSeparate(r.id, other.id))
		}
	}
	return r.id, d.saveAtOffice(ctx, officer, r, changes...)
}

// requestsFor returns the changes that set a value in a commune's requests for a report. A disaster has one for each
// ID under which the commune has it, because an earlier release doesn't follow a merge.
func (d *Desk) requestsFor(r *report, scope crdt.Scope, dueMS int64, value fields.Value) (changes []engine.Change) {
	if !r.isEvent() {
		return []engine.Change{r.request(dueMS, value)}
	}
	threads := []*thread{{id: r.id, kind: r.kind()}}
	if p := r.parts[scope]; p != nil && len(p.threads) > 0 {
		threads = p.threads
	}
	for _, t := range threads {
		change := d.event(t.id, t.kind).request(dueMS, value)
		if t.request == nil {
			change.Values[requests.Kind.Name()] = cmp.Or(t.kind, otherKind)
		}
		changes = append(changes, change)
	}
	return changes
}
