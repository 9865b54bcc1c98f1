package portal

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/layouts"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// systemField has the ID of the system whose lists have a dossier. After gone, the system no longer has it.
const (
	systemField = fields.Text("NguonDanhSach")
	gone        = "-"
)

// Lacking is an open dossier of the list's system that the list doesn't have.
type Lacking struct {
	ID        crdt.RecordID
	Code, Day string // the official code, and the day of receipt
	Hidden    bool   // the officer may not see it
	Gone      bool   // somebody has said that the system no longer has it

	stored string // its systemField
}

// coded is a dossier that has an official code.
type coded struct {
	id           crdt.RecordID
	code, system string
	open, hidden bool
}

func agencyOf(code string) string {
	agency, _, _ := strings.Cut(code, "-")
	return agency
}

func codedOf(c *schema.Collection, id crdt.RecordID, values map[string]any) coded {
	code := schema.TypedOfficialCode(naturalkey.DossierOf(c, values).Code)
	return coded{id: id, code: code, system: systemField.Get(values), open: !c.Closed(values)}
}

// ownRows returns the commune's rows that have an official code.
func (p *Plan) ownRows() []imports.Row {
	return slices.DeleteFunc(slices.Clone(p.list.all), func(row imports.Row) bool {
		return schema.TypedOfficialCode(row.Key) == "" || p.isForeign(row)
	})
}

// findReach settles the list's system and day, and finds the open dossiers and the days that it lacks.
func (p *Plan) findReach() error {
	listed, agencies := map[string]bool{}, map[string]bool{}
	own := p.ownRows()
	for _, row := range own {
		listed[row.Key], agencies[agencyOf(row.Key)] = true, true
	}
	if err := cmp.Or(p.chooseSystem(listed, agencies), p.chooseDay(own)); err != nil || len(own) == 0 {
		p.NewSystem = p.NewSystem && p.wrongFile() == nil
		return err
	}
	for _, d := range p.held.coded { // A dossier that no list has had yet may be any system's that uses its agency.
		if other, ok := p.system(d.system); ok && !other.Ended && other.ID != p.System.ID && !listed[d.code] {
			delete(agencies, agencyOf(d.code))
		}
	}
	lastDay := p.list.day(p.exportedMS)
	for _, d := range p.held.coded {
		isOurs := strings.TrimPrefix(d.system, gone) == p.System.ID || d.system == "" && agencies[agencyOf(d.code)]
		if day := p.list.day(p.list.dayInCode(d.code)); isOurs && d.open && !listed[d.code] && day < lastDay {
			wasGone := strings.HasPrefix(d.system, gone) && !slices.Contains(p.by.Forget, d.code)
			isGone := wasGone || !d.hidden && slices.Contains(p.by.Gone, d.code)
			p.Lacking = append(p.Lacking, Lacking{d.id, d.code, day, d.hidden, isGone, d.system})
		}
	}
	slices.SortFunc(p.Lacking, func(a, b Lacking) int {
		return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.Code, b.Code))
	})
	return p.findGap(own)
}

func (p *Plan) system(id string) (portallists.System, bool) {
	if i := slices.IndexFunc(p.systems, func(s portallists.System) bool { return s.ID == id }); i >= 0 {
		return p.systems[i], true
	}
	return portallists.System{}, false
}

// chooseSystem takes the system that the officer has named, or else the likeliest. A new one's ID follows from the
// layout, so that two machines make the same.
func (p *Plan) chooseSystem(listed, agencies map[string]bool) error {
	id := layouts.ID(p.Preview)
	proposed, isKnown := p.system(p.likeliestSystem(listed, agencies))
	if !isKnown {
		proposed = portallists.System{ID: id, Name: portallists.PortalName}
		if names := slices.Sorted(maps.Keys(agencies)); len(p.systems) > 0 {
			proposed.Name = strings.TrimSpace("Hệ thống " + strings.Join(names[:min(1, len(names))], ""))
		}
	}
	chosen := proposed
	if p.by.System != "" {
		name, err := portallists.ParseName(p.by.Desk.Pack(), p.by.System)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(p.systems, func(s portallists.System) bool { return plain(s.Name) == plain(name) })
		switch _, isTaken := p.system(id); {
		case name == "" || isKnown && plain(name) == plain(proposed.Name):
		case i >= 0:
			chosen = p.systems[i]
		case isTaken:
			chosen = portallists.System{ID: digest(id, plain(name)), Name: name}
		default:
			chosen = portallists.System{ID: id, Name: name}
		}
	}
	_, exists := p.system(chosen.ID)
	p.System, p.movesDossiers = System{ID: chosen.ID, Name: chosen.Name, Ended: chosen.Ended}, chosen.ID != proposed.ID
	p.System.Channel = chosen.Channel
	if p.NewSystem, p.OtherSystems = !exists, len(p.systems); exists {
		p.OtherSystems--
	}
	if chosen.UntilMS > 0 {
		p.System.Until = p.list.day(chosen.UntilMS)
	}
	return nil
}

// likeliestSystem returns the layout's system, unless the list's known dossiers are all another's.
func (p *Plan) likeliestSystem(listed, agencies map[string]bool) string {
	usual, votes, isFormer := p.layouts.ByID[layouts.ID(p.Preview)].System, map[string]int{}, false
	for _, d := range p.held.coded {
		if _, ok := p.system(d.system); ok && listed[d.code] {
			votes[d.system]++
		}
		isFormer = isFormer || d.system == "" && agencies[agencyOf(d.code)]
	}
	for _, l := range p.layouts.ByID { // Only the first layout inherits what an earlier release has imported.
		isFormer = isFormer && l.System != portallists.Former
	}
	switch _, isKnown := p.system(usual); {
	case isKnown && (votes[usual] > 0 || len(votes) == 0):
		return usual
	case len(votes) > 0:
		return slices.MaxFunc(slices.Sorted(maps.Keys(votes)), func(a, b string) int { return votes[a] - votes[b] })
	case isFormer:
		return portallists.Former
	}
	return ""
}

// These find, in folded text, the last day that a list was asked for, and when it says that it was exported.
var (
	statedEnd    = lazyregexp.New(`\bden\b` + statedDay)
	statedExport = lazyregexp.New(`\b(?:ngay xuat|xuat ngay|ngay in)\b` + statedDay + `(?:\D{1,6}(\d\d?)[:h](\d\d))?`)
)

const statedDay = `[^0-9]{0,12}(\d\d?)[/.-](\d\d?)[/.-](\d{4})`

// stated returns the moment that a pattern finds in the list's title, or 0.
func (p *Plan) stated(pattern *lazyregexp.Regexp) int64 {
	const dayFirst, monthFirst = "2/1/2006 15:04", "1/2/2006 15:04"
	if p.Dates == imports.MonthFirst && p.distanceOfTitle(monthFirst) <= p.distanceOfTitle(dayFirst) {
		return p.statedAs(monthFirst, pattern)
	}
	return p.statedAs(dayFirst, pattern)
}

// distanceOfTitle returns how far one reading of the title's dates lies from the list's latest event. A spreadsheet
// that saves its cells month first leaves the title as it was, so the cells' order doesn't decide alone.
func (p *Plan) distanceOfTitle(layout string) (sumMS int64) {
	var latestMS int64
	for _, row := range p.list.all {
		latestMS = max(latestMS, p.list.latestEvent(row))
	}
	for _, pattern := range []*lazyregexp.Regexp{statedBeginning, statedEnd, statedExport} {
		ms := p.statedAs(layout, pattern)
		sumMS += max(ms-latestMS, latestMS-ms)
	}
	return sumMS
}

func (p *Plan) statedAs(layout string, pattern *lazyregexp.Regexp) int64 {
	m := pattern.FindStringSubmatch(fold.Text(p.Preview.Title))
	if m == nil {
		return 0
	}
	clock := "0:00"
	if len(m) > 4 && m[4] != "" {
		clock = m[4] + ":" + m[5]
	}
	at, err := time.ParseInLocation(layout, strings.Join(m[1:4], "/")+" "+clock, p.by.Desk.Pack().Zone())
	if err != nil {
		return 0
	}
	return at.UnixMilli()
}

// chooseDay takes the day of the export that the officer has given, or else the one that the title states, or else that
// of the latest event. No day lies after today, or after the last day in a code if the clock is behind that.
//
// The list reaches to the day before, unless the office had closed by then. A title's last day only limits that, since
// a list can be asked for up to a day that is still to come.
func (p *Plan) chooseDay(own []imports.Row) error {
	lastMS := p.by.Desk.Now().UnixMilli()
	var codeMS, madeMS int64
	for _, row := range own {
		madeMS, codeMS = max(madeMS, p.list.latestEvent(row)), max(codeMS, p.list.dayInCode(row.Key))
	}
	if madeMS == 0 {
		madeMS, lastMS = codeMS, max(lastMS, codeMS)
	}
	saidMS := p.stated(statedExport)
	if saidMS > lastMS {
		saidMS = 0
	}
	if p.by.Exported != "" && p.by.Exported != p.list.day(saidMS) {
		day, err := pastDay(p.by.Exported, p.list.at(max(lastMS, codeMS)))
		if err != nil {
			return err
		}
		saidMS = day.UnixMilli()
	}
	if saidMS > 0 && (saidMS > madeMS || p.list.day(saidMS) != p.list.day(madeMS)) {
		madeMS = saidMS
	}
	calendar, err := p.by.Desk.Calendar()
	if err != nil || madeMS == 0 {
		return err
	}
	p.Exported, p.exportedMS, p.reachMS = p.list.day(madeMS), madeMS, madeMS
	if made := p.list.at(madeMS); calendar.IsOpen(made) && made.Before(calendar.Closing(made)) {
		p.reachMS = made.AddDate(0, 0, -1).UnixMilli()
	}
	if endMS := p.stated(statedEnd); endMS > 0 && p.list.day(endMS) < p.Exported {
		p.exportedMS, p.reachMS = endMS, endMS
	}
	return nil
}

func pastDay(text string, now time.Time) (time.Time, error) {
	day, err := time.ParseInLocation(time.DateOnly, text, now.Location())
	if err != nil || day.After(now) || day.Year() < 2000 {
		return day, node.Errorf(node.Invalid,
			"Ngày xuất phải là một ngày đã qua hoặc hôm nay. Nếu đúng vậy, hãy xem lại ngày giờ của máy.",
			"the day of an export has to be today or earlier; if it is, check this machine's clock")
	}
	return day, nil
}

// takesSystem reports whether an open dossier becomes that of the list's system. One that two systems list stays the
// first one's, unless the officer has moved the list. A finished one is taken only if nothing else tells its system.
func (p *Plan) takesSystem(row imports.Row, v *engine.View) bool {
	before, isKnown := p.system(systemField.Get(v.Values))
	if !systemField.Has(v.Values) && p.OtherSystems > 0 && naturalkey.DossierOf(p.list.c, v.Values).FromList {
		return true
	}
	isOpen := !p.list.c.Closed(v.Values) && !p.list.c.Closed(row.Values)
	return isOpen && systemField.Get(v.Values) != p.System.ID && (!isKnown || before.Ended || p.movesDossiers)
}

func (p *Plan) noteLacking(notes dossierNotes) {
	for _, d := range p.Lacking {
		if wasGone := strings.HasPrefix(d.stored, gone); d.Gone && !wasGone {
			notes.set(d.ID, systemField.Set(gone+p.System.ID))
		} else if !d.Gone && wasGone {
			notes.set(d.ID, systemField.Set(p.System.ID))
		}
	}
}

// rememberReach stores the list's system. Only a list that lacks no open dossier and skips no day widens its reach.
// Any list takes back a reach that lies in the future. If this clock is the wrong one, reports merely warn until the
// next list.
func (p *Plan) rememberReach(ctx context.Context) error {
	s, _ := p.system(p.System.ID)
	s.ID, s.Name = p.System.ID, p.System.Name
	nowMS := p.by.Desk.Now().UnixMilli()
	if s.UntilMS > savetime.Horizon(nowMS) && 0 < p.exportedMS && p.exportedMS <= nowMS {
		s.UntilMS = 0
	}
	isComplete := p.Gap == Days{} && !slices.ContainsFunc(p.Lacking, func(d Lacking) bool { return !d.Gone })
	if isComplete && p.fromMS > 0 {
		s.FromMS = p.fromMS
	}
	if isComplete && p.reachMS > s.UntilMS {
		s.UntilMS, s.Ended = p.reachMS, false
	}
	return portallists.SaveSystem(ctx, p.by.Store, p.by.Officer, s)
}
