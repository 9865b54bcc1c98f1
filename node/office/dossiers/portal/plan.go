package portal

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/layouts"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// importerName keeps the layouts of official lists apart from those of the ordinary import of dossiers.
const importerName = ":portal"

// Store holds all of an office's records, whoever may see them. The engine implements it.
type Store interface {
	portallists.Records
	EachHeld(*schema.Collection, crdt.Scope, func(engine.Held)) error
	EachHeldContext(context.Context, *schema.Collection, crdt.Scope, func(engine.Held)) error
	GetHeld(*schema.Collection, crdt.RecordID) (engine.Held, error)
	IsReinterpreted(c *schema.Collection, id crdt.RecordID, field string) (bool, error)
	Books() (closedbooks.Books, error)
	EachBookEntry(*schema.Collection, func(closedbooks.Entry), ...crdt.RecordID) error
	Upsert(ctx context.Context, officer, collection string, rows []engine.Row, dry bool) ([]engine.Outcome, error)
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
}

// Importer brings the portal's list into an office on behalf of one officer.
type Importer struct {
	Desk    *reception.Desk // reads what she may see
	Store   Store
	Officer string
	Machine string // identifies this machine
	Commune string // the office's code
	// Choices are her answers about the file's sheets, columns and words.
	Choices imports.Choices
	// Procedures are her answers about written names: the code that each means, or "" for none of the catalogue's.
	Procedures map[string]string
	// Officers are her answers about the officers' names: the sign-in name that each means, or "" for nobody here.
	Officers map[string]string
	// System is the name of the official system that the list is from, and Exported the day of its export, such as
	// 2026-12-31. Where they are empty, the plan proposes them.
	System, Exported string
	// Skip has the numbers of the rows that aren't to be imported, from this list or a later one.
	Skip []int
	// Gone has the codes of the Lacking dossiers that the system no longer has.
	Gone []string
	// NoReceipts says that the system received nothing on the days that the list skips.
	NoReceipts bool
	// Forget has the codes of the dossiers, and the keys of the skipped rows, whose answers she takes back.
	Forget []string
	// Sees reports whether she may see a dossier.
	Sees func(values map[string]any) bool
	// Save changes a dossier by the rules of its page.
	Save func(ctx context.Context, v *engine.View, values map[string]any) error
}

// Plan says what importing a list would do. Its Missing rows are those that would become new dossiers.
type Plan struct {
	*Comparison
	Sources []Source
	// Doubtful rows may be a dossier that has no code, and is deleted, erased or hidden from the officer.
	Doubtful []Missing
	Deleted  int  // rows whose dossier was deleted
	Repeated int  // rows that equal an earlier one
	Rejected int  // rows that can't be taken; Faults has the first reasons
	Older    bool // it differs from the dossiers, and a newer list has been imported
	// Remarks are the first doubtful values that would be taken, and Notes concern the whole file.
	Remarks []imports.RowError
	Notes   []node.Text
	// Preview shows how the file was read, and Fields are those that can be chosen for a column.
	Preview *imports.Preview
	Fields  []string
	// Names are the written names that the catalogue lacks, in this list and in those before it.
	Names []Name

	Dates     imports.Order // as it was chosen, or else as this list or an earlier one of its layout shows it, or ""
	AsksDates bool          // the list's dates and codes disagree about that, with each other or with the earlier list

	Familiar bool     // a list with these headings has been imported
	Guessed  []string // the letters of the columns whose fields a person should confirm
	Kept     []Line   // the differences that an officer has left as they are
	Skipped  []SkippedRow
	Agreeing []Missing // the rows that Same counts

	// OfficerColumn is the letter of a column that may name who did the work, if nobody has said whether it does.
	OfficerColumn string
	Officers      []OfficerName
	Credited      []Missing // the rows whose known dossier gets another officer

	System       System
	NewSystem    bool
	OtherSystems int    // how many others the office has
	Exported     string // the list's day, or "" if nothing tells it
	Lacking      []Lacking
	Gap          Days // between the system's reach and the list's beginning, if it skips any
	// NewFrom and NewUntil are the first and the last day of receipt among the Missing rows.
	NewFrom, NewUntil string

	// Followed is set by [Plan.Apply]. It counts the updated dossiers that no row announced: they only follow what the
	// name of a procedure or an officer means.
	Followed int

	by         Importer
	list       *comparing
	held       dossiers
	mayBeOlder bool  // a list with later events has been imported, and no shared dossier shows this one to be newer
	untilMS    int64 // the list's latest event, if that is later than those of all imported lists
	byHand     map[crdt.RecordID][]string
	procedures map[string]string // the codes of the office's dossiers by name, or "" for a name with several
	unknown    map[int]bool      // the rows whose code no dossier has
	hidden     map[string]bool   // the codes of the dossiers that she may not see
	refused    map[int]bool      // the rows that were read, but can't be saved

	foreignAgencies map[string]bool // by the first part of a code

	*glossary                  // with her answers
	followers []follower       // the dossiers whose procedure may follow its name
	names     map[string]*Name // by their plain words
	wasHeld   map[string]bool  // the IDs of the dossiers that were here before the import

	skipped   map[int]bool      // by a row's number
	skips     map[string]string // what changes of portallists.Skipped
	confirmed map[int]bool      // the rows that she has said are their dossiers'

	officersKey string          // the columnKey of the list's officers
	recredited  map[string]bool // by ID: whether a row gives its dossier another officer

	exportedMS    int64 // or the title's last day, if that is earlier
	reachMS       int64 // a moment of the last day that the list has whole
	fromMS        int64 // where the system's reach begins with this list, or 0 if that stays
	movesDossiers bool  // she has given the list to another system than was proposed
}

// Plan reads a list and writes nothing. ours has the officer's answers on whether a Source is the commune's.
func (im Importer) Plan(ctx context.Context, content []byte, ours map[string]bool) (*Plan, error) {
	known, err := layouts.Read(im.Store, importerName)
	if err != nil {
		return nil, err
	}
	list, err := read(ctx, im.Desk, content, im.Choices, known)
	if err != nil {
		return nil, err
	}
	p := &Plan{
		Comparison: list.out, Repeated: list.report.Repeated, Rejected: list.report.Rejected,
		Remarks: list.report.Remarks, Notes: list.report.Notes, by: im, list: list,
		byHand: map[crdt.RecordID][]string{}, procedures: map[string]string{}, unknown: map[int]bool{},
		refused: map[int]bool{}, hidden: map[string]bool{}, Fields: slices.Clone(listFields),
		names: map[string]*Name{}, wasHeld: map[string]bool{}, recredited: map[string]bool{},
		skipped: map[int]bool{}, skips: map[string]string{}, confirmed: map[int]bool{},
	}
	if p.glossary, err = im.readGlossary(); err != nil {
		return nil, err
	}
	if err := p.preview(); err != nil {
		return nil, err
	}
	if err := cmp.Or(p.readMeanings(), p.readOfficers()); err != nil {
		return nil, err
	}
	if p.held, err = p.readDossiers(); err != nil {
		return nil, err
	}
	list.followsLists, list.byHand, list.meanings, list.forget = p.followsLists, p.byHand, p.meanings, im.Forget
	open, err := list.matchCodes(ctx)
	if err != nil {
		return nil, err
	}
	if err := p.wrongFile(); err != nil && len(p.Preview.Sheets) <= 1 { // Otherwise she may choose another sheet.
		return nil, err
	}
	open = slices.DeleteFunc(open, func(row imports.Row) bool { return !p.isUnknown(row) })
	missing, err := p.ofCommune(list.propose(open, p.held.waiting), ours)
	if err != nil {
		return nil, err
	}
	err = p.create(ctx, missing, true, func(row imports.Row) {
		if p.mayBeUnavailable(row) {
			p.Doubtful = append(p.Doubtful, list.missing(row))
		} else {
			p.Missing = append(p.Missing, list.missing(row))
			p.checkDates(row.Number, nil, row.Values)
		}
	})
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(p.Faults, func(a, b imports.RowError) int { return a.Row - b.Row })
	if err := cmp.Or(p.holdSkipped(), p.findReach(), p.compareAge()); err != nil {
		return nil, err
	}
	p.holdKept()
	p.listOfficers()
	p.reviewLines()
	return p, p.listNames()
}

// reviewLines points out the doubtful dates and deadlines of the lines, and sums the other rows up.
func (p *Plan) reviewLines() {
	differs := map[int]bool{}
	for _, line := range p.Lines {
		differs[line.Row] = true
		after := maps.Clone(line.Record.Values)
		for _, change := range line.Changes {
			if change.Take || !line.IsCertain() && slices.Contains(line.Safe, change.Field) {
				after[change.Field] = change.Theirs
			}
		}
		p.checkDates(line.Row, line.Record.Values, after)
	}
	p.noteDeadlines()
	for _, m := range p.Missing {
		if day, _, _ := strings.Cut(p.list.receipt(p.list.row(m.Row)), " "); day != "" {
			p.NewFrom, p.NewUntil = min(cmp.Or(p.NewFrom, day), day), max(p.NewUntil, day)
		}
	}
	for _, m := range p.list.shared {
		if !differs[m.row.Number] {
			p.Agreeing = append(p.Agreeing, p.list.missing(m.row))
		}
	}
}

// checkDates points out the doubts that a row would add to a dossier.
func (p *Plan) checkDates(row int, before, after map[string]any) {
	for _, why := range p.doubtsAboutDates(after) {
		if len(p.Remarks) < imports.MaxListed && !slices.Contains(p.doubtsAboutDates(before), why) {
			p.Remarks = append(p.Remarks, imports.RowError{Row: row, Level: imports.Doubtful, Reason: why})
		}
	}
}

// doubtsAboutDates returns the reasons why the figures and reports couldn't count a dossier rightly.
func (p *Plan) doubtsAboutDates(values map[string]any) (doubts []node.Text) {
	c := p.list.c
	switch received, ended, _ := c.Fact(values); {
	case received != nil && *received > p.by.Desk.Now().AddDate(0, 0, 1).UnixMilli():
		return []node.Text{receivedLater}
	case ended == nil && c.Closed(values):
		return []node.Text{noEnding}
	}
	for _, flag := range c.Flags(values) {
		if slices.ContainsFunc(c.Checks, func(k schema.Check) bool { return k.ID == flag.Check && len(k.Order) > 0 }) {
			doubts = append(doubts, flag.Message)
		}
	}
	return doubts
}

// dossiers describes all that the office has ever held.
type dossiers struct {
	exists  map[string]bool // by official code; false if the dossier was deleted
	open    map[string]bool // likewise
	coded   []coded         // those with such a code that aren't deleted
	waiting []*engine.View  // those without a code that a row can be linked to
	// unavailable are the others without a code, by their person's keys or, once those are erased, their procedure.
	unavailable map[string][]*engine.View
}

func (p *Plan) readDossiers() (dossiers, error) {
	c, all := p.list.c, dossiers{exists: map[string]bool{}, unavailable: map[string][]*engine.View{}}
	all.open = map[string]bool{}
	err := p.by.Store.EachHeld(c, "", func(h engine.Held) {
		p.byHand[h.ID], p.wasHeld[h.ID.String()] = h.ByHand, true
		p.noteFollower(h)
		if d := codedOf(c, h.ID, h.Values); d.code != "" && !h.Deleted {
			d.hidden = d.open && !p.by.Sees(h.Values)
			all.coded, all.open[d.code] = append(all.coded, d), all.open[d.code] || d.open
		}
		name, procedure := plain(p.list.asked(h.Values)), fields.Text(c.Clock.Procedure).Get(h.Values)
		switch other, seen := p.procedures[name]; {
		case procedure == unlisted:
		case name == "" || seen && other != procedure:
			p.procedures[name] = ""
		default:
			p.procedures[name] = procedure
		}
		for _, field := range []string{c.OfficialField, c.CodeField} {
			if code := schema.TypedOfficialCode(fields.Text(field).Get(h.Values)); code != "" {
				all.exists[code] = all.exists[code] || !h.Deleted
				return
			}
		}
		v := &engine.View{
			ID: h.ID, Collection: c.ID, Scope: h.Scope, Version: h.Version, Values: h.Values, Erased: h.Erased,
		}
		switch {
		case h.Values[c.Person.Name] == nil:
			for _, key := range append(p.procedureKeys(h.Values), unlisted) {
				all.unavailable[key] = append(all.unavailable[key], v)
			}
		case h.Deleted || !p.by.Sees(h.Values):
			for _, key := range p.list.keys(h.Values) {
				all.unavailable[key] = append(all.unavailable[key], v)
			}
		case h.Values[c.OfficialField] == nil:
			all.waiting = append(all.waiting, v)
		}
	})
	return all, err
}

// isUnknown reports whether a row has an official code that no dossier has had. It accounts for any other row.
func (p *Plan) isUnknown(row imports.Row) bool {
	switch exists, known := p.held.exists[row.Key]; {
	case schema.TypedOfficialCode(row.Key) == "":
		p.reject(row.Number, noCode)
	case exists:
		p.reject(row.Number, notHers)
		p.hidden[row.Key] = true
	case known:
		p.Deleted++
	default:
		p.unknown[row.Number] = true
	}
	return p.unknown[row.Number]
}

func (p *Plan) mayBeUnavailable(row imports.Row) bool {
	mayMean := func(v *engine.View) bool {
		_, may := p.list.mayMean(row, v)
		return may
	}
	keys := slices.Concat(p.list.keys(row.Values), p.procedureKeys(row.Values), p.procedureKeys(row.Defaults))
	return slices.ContainsFunc(keys, func(key string) bool {
		return slices.ContainsFunc(p.held.unavailable[key], mayMean)
	})
}

// procedureKeys returns the code and the name by which two dossiers can be of one procedure.
func (p *Plan) procedureKeys(values map[string]any) []string {
	code := naturalkey.NationalCode(fields.Text(p.list.c.Clock.Procedure).Get(values))
	return []string{code, plain(p.list.asked(values))}
}

const unlisted = schema.UnlistedProcedure

// newValues returns the dossier that a row describes. A name that has a meaning gets its code in follow.
func (p *Plan) newValues(row imports.Row) map[string]any {
	c, values := p.list.c, map[string]any{}
	if name := plain(p.list.asked(row.Values)); name != "" {
		if _, isExplained := p.meanings[name]; isExplained || p.procedures[name] == "" {
			values[c.Clock.Procedure] = unlisted
		} else {
			values[c.Clock.Procedure] = p.procedures[name]
		}
	}
	maps.Copy(values, row.Defaults)
	for name, value := range row.Values {
		if f, _ := c.Field(name); f.Type == schema.Datetime {
			value = p.list.moment(f, fields.Number(name).Get(row.Values), row.Values)
		}
		values[name] = value
	}
	return values
}

func (p *Plan) reject(row int, why node.Text) {
	p.refused[row] = true
	if p.Rejected++; len(p.Faults) < imports.MaxListed {
		p.Faults = append(p.Faults, imports.RowError{Row: row, Level: imports.LeftOut, Reason: why})
	}
}

// These are reasons why a row isn't taken, or is pointed out.
var (
	receivedLater = node.Text{
		VI: "ngày tiếp nhận sau ngày hôm nay; hãy xem lại năm",
		EN: "the day of receipt is still to come; check its year",
	}
	noEnding = node.Text{
		VI: "hồ sơ đã kết thúc nhưng thiếu ngày kết thúc; hãy ghi ngày đó vào hồ sơ để báo cáo khớp số",
		EN: "the dossier has ended, but has no day for that; enter the day there, so that the reports add up",
	}
	noCode = node.Text{
		VI: "mã này không có dạng mã của Cổng, như H01.23-261223-0001",
		EN: "the code doesn't look like one of the portal's, such as H01.23-261223-0001",
	}
	notHers = node.Text{
		VI: "bạn không có quyền xem hồ sơ này; hãy nhờ người phụ trách lĩnh vực đó nhập cùng tệp",
		EN: "you may not see this dossier; ask whoever works in its field to import the same file",
	}
	noProcedure = node.Text{
		VI: "thiếu cả tên và mã thủ tục; hãy chọn cột ghi thủ tục, hoặc điền vào tệp",
		EN: "the procedure is missing; choose the column with its name or code, or fill it in",
	}
	noName = node.Text{
		VI: "thiếu tên người nộp; hãy chọn cột ghi chủ hồ sơ, hoặc điền vào tệp",
		EN: "the applicant's name is missing; choose its column, or fill it in",
	}
	noStatus = node.Text{
		VI: "chưa rõ trạng thái; hãy chọn nghĩa của chữ này ở bảng các cột",
		EN: "its status is unknown; say what the word means in the table of columns",
	}
	changedMeanwhile = node.Text{
		VI: "hồ sơ vừa được sửa sau lúc bạn xem trước; hãy xem lại",
		EN: "the dossier has changed since the preview; look at it again",
	}
)

// AwaitsWord reports whether a row was rejected only because nobody has explained its status.
func AwaitsWord(fault imports.RowError) bool { return fault.Reason == noStatus }
