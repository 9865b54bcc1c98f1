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
func (p *Plan) findReach() (err error) {
	if p.systems, err = portallists.Systems(p.by.Store); err != nil {
		return err
	}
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
	for _, d := range p.held.coded {
		isOurs := strings.TrimPrefix(d.system, gone) == p.System.ID || d.system == "" && agencies[agencyOf(d.code)]
		if day := p.list.day(p.list.dayInCode(d.code)); isOurs && d.open && !listed[d.code] && day < p.Exported {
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

// statedDay finds, in folded text, the day on which a list says that it ends or was exported.
var statedDay = lazyregexp.New(`\b(?:den|ngay xuat|xuat ngay|ngay in)\b[^0-9]{0,12}(\d\d?)[/.-](\d\d?)[/.-](\d{4})`)

// chooseDay takes the day of the export that the officer has given, or else the earliest that the title states, or else
// that of the latest event. No day lies after today, or after the last day in a code if the clock is behind that.
func (p *Plan) chooseDay(own []imports.Row) error {
	zone, lastMS := p.by.Desk.Pack().Zone(), p.by.Desk.Now().UnixMilli()
	var codeMS int64
	for _, row := range own {
		p.exportedMS, codeMS = max(p.exportedMS, p.list.latestEvent(row)), max(codeMS, p.list.dayInCode(row.Key))
	}
	if p.exportedMS == 0 {
		p.exportedMS, lastMS = codeMS, max(lastMS, codeMS)
	}
	var day time.Time
	for _, m := range statedDay.FindAllStringSubmatch(fold.Text(p.Preview.Title), -1) {
		stated, err := time.ParseInLocation("2/1/2006", strings.Join(m[1:], "/"), zone)
		if err == nil && stated.UnixMilli() <= lastMS && (day.IsZero() || stated.Before(day)) {
			day = stated
		}
	}
	if p.by.Exported != "" {
		var err error
		if day, err = pastDay(p.by.Exported, time.UnixMilli(max(lastMS, codeMS)).In(zone)); err != nil {
			return err
		}
	}
	if !day.IsZero() && day.Format(time.DateOnly) != p.list.day(p.exportedMS) {
		p.exportedMS = day.UnixMilli()
	}
	if p.exportedMS > 0 {
		p.Exported = p.list.day(p.exportedMS)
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
// first one's, unless the officer has moved the list.
func (p *Plan) takesSystem(row imports.Row, v *engine.View) bool {
	before, isKnown := p.system(systemField.Get(v.Values))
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

// rememberReach stores the list's system. Only a list that lacks no open dossier and skips no day advances its reach.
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
	if isComplete && p.exportedMS > s.UntilMS {
		s.UntilMS, s.Ended = p.exportedMS, false
	}
	return portallists.SaveSystem(ctx, p.by.Store, p.by.Officer, s)
}
