// Package handout sends each commune its own rows of a department's list, for a register that the province has made.
//
// The province reads the file as an office's import would, and writes each row as an ordinary record in its commune's
// scope, under the key that the import would give it. So the rows wait for a commune that is offline or hasn't joined,
// are the commune's own to edit, count once in the totals, and are erased like any record.
//
// A row that a commune has, or has deleted, is never written again (match.go). Sending a second time therefore finishes
// an interrupted attempt, and undoes nobody's work.
//
// All rows of one hand-out get the same time of entry, so the records alone say which hand-outs there were. Taking one
// back deletes the rows that no office has written in (withdraw.go). An edit that arrives later brings its row back,
// and package dedupe then asks the commune about it.
package handout

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxCells bounds a list, whose rows are all held in memory.
const maxCells = 2_000_000

var (
	errNoRegister = node.Errorf(node.NotFound,
		"Máy chủ chưa dùng sổ này. Hãy gửi sổ cho các xã, chờ một lát rồi thử lại.",
		"the server doesn't use this register yet; send it to the communes, wait a moment and try again")
	errRestricted = node.Errorf(node.Invalid,
		"Sổ hạn chế người xem chỉ ghi được ở xã. Hãy gửi riêng cho từng xã phần của xã đó.",
		"a restricted register is written only at the communes; give each its own part of the list")
	notSent   = node.Text{VI: "xã này chưa được gửi sổ", EN: "this commune hasn't been sent the register"}
	resembles = node.Text{
		VI: "xã đã có một mục cùng tên hoặc cùng số định danh, nhưng nội dung khác",
		EN: "the commune has a record with the same name or identity number, but other values",
	}
	mayBeErased = node.Text{
		VI: "dòng này giống một mục đã được xóa dữ liệu vĩnh viễn; chỉ gửi nếu đây là người khác",
		EN: "the row resembles a record whose data were erased for good; send it only if it is somebody else",
	}
)

// Service hands out lists at a province.
type Service struct {
	part.Env
	Communes func() *communes.Index
	// Detail is [definitions.Book.Detail].
	Detail func(register string) (definitions.Detail, error)
	SaveIn downlink.SaveIn

	mu sync.Mutex // lets one hand-out see the rows of the one before
}

type request struct {
	ID   string `path:"id" maxLength:"48"`
	Body communes.CommuneList
}

type registerInput struct {
	ID string `path:"id" maxLength:"48"`
}

type handoutInput struct {
	ID     string `path:"id" maxLength:"48"`
	SentMS int64  `path:"sent_ms"`
}

// Routes returns the routes.
func (s *Service) Routes() []route.Route {
	op := route.Post("/definitions/{id}/rows", schema.Manage, "hand-out-rows",
		"Send each commune its own rows of a list. Repeating it sends only what is missing.")
	op.MaxFileBytes, op.Slow = communes.MaxListBytes, true
	list := route.Get("/definitions/{id}/handouts", schema.Manage, "handouts",
		"The lists that were handed out for a register, the newest first.")
	withdraw := route.Post("/definitions/{id}/handouts/{sent_ms}/withdraw", schema.Manage, "withdraw-handout",
		"Take back the rows of a hand-out, except those that a commune has edited.")
	list.Slow, withdraw.Slow = true, true
	return route.Group(route.TagRules, route.Province,
		route.New(op, func(ctx context.Context, caller route.Caller, in *request) (communes.Distribution, error) {
			return s.Distribute(ctx, caller.Officer.Name, in.ID, in.Body)
		}),
		route.New(list, func(_ context.Context, _ route.Caller, in *registerInput) (jsontype.List[Handout], error) {
			return s.Handouts(in.ID)
		}),
		route.New(withdraw, func(ctx context.Context, caller route.Caller, in *handoutInput) (Handout, error) {
			return s.Withdraw(ctx, caller.Officer.Name, in.ID, in.SentMS)
		}),
	)
}

// division is an import's sink that divides the rows among the communes.
type division struct {
	communes.Distribution
	register *schema.Collection
	index    *communes.Index
	holders  map[string]bool // the communes that were sent the register
	rows     map[string][]imports.Row
}

// Distribute returns what each commune gets of a list, and sends it if the list says so.
func (s *Service) Distribute(
	ctx context.Context, officer, register string, list communes.CommuneList,
) (communes.Distribution, error) {
	d, err := s.newDivision(register)
	if err == nil {
		err = d.read(ctx, s.Pack(), list, s.Now())
	}
	if err != nil {
		return communes.Distribution{}, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	changes, err := s.plan(d, list.Similar)
	if err == nil && list.Send {
		err = s.send(ctx, officer, d.register, changes)
	}
	return d.Distribution, err
}

// register returns one of the province's own registers.
func (s *Service) register(id string) (*schema.Collection, error) {
	c, ok := s.Pack().Collection(id)
	if !ok || !strings.HasPrefix(id, schema.ProvincePrefix) {
		return nil, errNoRegister
	}
	return c, nil
}

func (s *Service) newDivision(register string) (*division, error) {
	c, err := s.register(register)
	switch {
	case err != nil:
		return nil, err
	case c.Secret != nil:
		return nil, errRestricted
	case c.Retired:
		return nil, c.RetiredError()
	}
	d := &division{register: c, index: s.Communes(), holders: map[string]bool{}, rows: map[string][]imports.Row{}}
	detail, err := s.Detail(register)
	for _, delivery := range detail.Communes {
		d.holders[delivery.Code] = delivery.Sent > 0
	}
	return d, err
}

func (d *division) read(ctx context.Context, pack *schema.Pack, list communes.CommuneList, now time.Time) error {
	// Hamlets and officers are taken as they are written, because each commune has its own.
	lists := maps.Clone(pack.CodeLists)
	maps.DeleteFunc(lists, func(_ string, list *schema.CodeList) bool { return list.Open })
	last := 0
	job := imports.Job{
		File: sheet.Bytes(list.Content), Collection: d.register, CodeLists: lists, Communes: d.index,
		Now: now.In(pack.Zone()), MaxCells: maxCells, Choices: imports.Choices{Sheets: list.Sheets},
		Found: func(e imports.RowError) error {
			if e.Level == imports.LeftOut && e.Row != last { // One reason for each row is enough.
				last = e.Row
				d.Omit(e.Row, faultOf(e), e.Reason)
			}
			return nil
		},
	}
	preview, err := job.Look()
	if err != nil {
		return err
	}
	report, err := job.Run(ctx, d)
	if node.CodeOf(err) == node.Invalid && preview.Layout != nil && !list.Send { // She may point the list out.
		d.Layout, d.Notes, d.rows = preview.Layout, []node.Text{node.Reason(err)}, nil
		return nil
	} else if err != nil {
		return err
	}
	d.Notes = slices.Concat(warningsOf(report), report.Notes, d.unreadColumns(preview))
	d.Layout = report.Layout
	return nil
}

// warningsOf returns all that an import says about rows, except why it leaves some out.
func warningsOf(report *imports.Report) (notes []node.Text) {
	for _, group := range report.Groups {
		first := group.First[0]
		if first.Level == imports.LeftOut {
			continue
		}
		var rows []string
		for _, e := range group.First {
			rows = append(rows, strconv.Itoa(e.Row))
		}
		if more := group.Count - len(rows); more > 0 {
			rows = append(rows, fmt.Sprintf("… (+%d)", more))
		}
		where := strings.Join(rows, ", ")
		if first.Column != "" {
			where += " (" + first.Column + ")"
		}
		notes = append(notes, node.Textf("dòng %s: %s", "row %s: %s", where, first.Reason))
	}
	return notes
}

// faultOf returns the commune's name that a finding is about, or else its column. Other cells may be personal.
func faultOf(e imports.RowError) string {
	if strings.HasSuffix(e.Kind, "-commune") {
		return e.Value.Reveal()
	}
	return e.Column
}

// unreadColumns returns a note of the columns whose values would be lost. Serial numbers and communes aren't.
func (d *division) unreadColumns(preview *imports.Preview) []node.Text {
	var headings []string
	for _, column := range preview.Columns {
		isSerial := slices.Contains([]string{"stt", "tt", "so tt", "so thu tu"}, fold.Text(column.Heading))
		isCommune := d.index.Columns([]string{column.Heading}, nil) != nil
		if column.Field == "" && len(column.Samples) > 0 && !isSerial && !isCommune {
			headings = append(headings, column.Heading)
		}
	}
	if headings == nil {
		return nil
	}
	return []node.Text{node.Textf("các cột không có trong sổ nên không được gửi: %s",
		"these columns aren't in the register, and aren't sent: %s", strings.Join(headings, ", "))}
}

// Upsert implements imports.Sink. It stores nothing.
func (d *division) Upsert(_ context.Context, rows []imports.Row) ([]imports.Outcome, error) {
	outcomes := make([]imports.Outcome, len(rows))
	for i, row := range rows {
		outcomes[i].Flags = d.register.Flags(row.Values)
		switch {
		case row.Commune == "":
			return nil, communes.ErrNoColumn
		case d.holders[row.Commune]:
			d.rows[row.Commune] = append(d.rows[row.Commune], row)
		default:
			d.Omit(row.Number, d.index.Name(row.Commune), notSent)
			outcomes[i].State = imports.Held // So the file's totals are compared without it.
		}
	}
	return outcomes, nil
}

// plan decides what each commune still needs, and counts its share. It returns the changes by the communes' codes.
func (s *Service) plan(d *division, sendSimilar bool) (map[string][]engine.Change, error) {
	records, times := map[crdt.Scope][]engine.HandoutRecord{}, map[int64]bool{}
	err := s.Unfiltered.EachHandoutRecord(d.register, func(r engine.HandoutRecord) {
		if times[r.SentMS] = true; d.rows[downlink.CommuneOf(r.Scope)] != nil {
			records[r.Scope] = append(records[r.Scope], r)
		}
	})
	if err != nil {
		return nil, err
	}
	changes, sentMS := map[string][]engine.Change{}, freeTime(s.Now().UnixMilli(), times)
	for _, code := range slices.Sorted(maps.Keys(d.rows)) {
		scope := downlink.ScopeOf(code)
		m, err := s.match(d.register, scope, d.rows[code], records[scope])
		if err != nil {
			return nil, err
		}
		share := communes.CommuneShare{Code: code, Name: d.index.Name(code), Others: m.others()}
		for _, row := range m.rows {
			if row.verdict == similar || row.verdict == erased {
				d.Similar++
			}
			switch {
			case row.verdict == known:
				share.Known++
			case row.verdict == similar && !sendSimilar:
				d.Omit(row.Number, "", resembles)
			case row.verdict == erased && !sendSimilar:
				d.Omit(row.Number, "", mayBeErased)
			default:
				share.New++
				changes[code] = append(changes[code], row.change(d.register, sentMS))
			}
		}
		d.Communes = append(d.Communes, share)
	}
	return changes, nil
}

func (s *Service) send(
	ctx context.Context, officer string, c *schema.Collection, all map[string][]engine.Change,
) error {
	if err := s.commit(ctx, officer, c, all, "%s: gửi %d dòng cho %d xã"); err != nil {
		return node.Errorf(node.Unavailable,
			"Chưa gửi xong. Hãy gửi lại cùng tệp này; xã sẽ không nhận dòng nào hai lần. Nguyên nhân: %w",
			"not everything was sent; send the same file again, and no commune will get a row twice: %w", err)
	}
	return nil
}

// commit saves changes by their communes' codes, after an audit event. Its text is a format for the register's label
// and the numbers of rows and communes.
func (s *Service) commit(
	ctx context.Context, officer string, c *schema.Collection, all map[string][]engine.Change, event string,
) error {
	var saves []engine.Save
	rows := 0
	for _, code := range slices.Sorted(maps.Keys(all)) {
		rows += len(all[code])
		for _, changes := range batches(c, all[code]) {
			saves = append(saves, engine.Save{
				Officer: officer, Class: crdt.ClassBulk, Keeper: engine.KeeperHandout,
				Scope: downlink.ScopeOf(code), Changes: changes,
			})
		}
	}
	if rows == 0 {
		return nil
	}
	about := fmt.Sprintf(event, c.Label.VI, rows, len(all))
	if err := s.Audit(ctx, audit.Act{Kind: audit.Register, By: officer, About: about}); err != nil {
		return err
	}
	_, err := s.SaveIn(ctx, saves)
	return err
}

// batches divides changes so that each part fits into one entry.
func batches(c *schema.Collection, changes []engine.Change) (all [][]engine.Change) {
	const structure = 48 // bytes around each value, as package imports reckons
	filled := 0
	for _, change := range changes {
		size := 3*structure + len(change.Key)
		for name, value := range change.Values {
			field, _ := c.Field(name)
			size += structure + len(field.Encode(value))
		}
		if len(all) == 0 || len(all[len(all)-1]) == imports.MaxBatchRows || filled+size > imports.MaxBatchSize {
			all, filled = append(all, nil), 0
		}
		all[len(all)-1], filled = append(all[len(all)-1], change), filled+size
	}
	return all
}
