// Package handout sends each commune its own rows of a department's list, for a register that the province has made.
//
// The province reads the file as an office's import would, and writes each row as an ordinary record in its commune's
// scope, under the key that the import would give it. So the rows wait for a commune that is offline or hasn't joined,
// are the commune's own to edit, count once in the totals, and are erased like any record. A row whose key has a record
// is never written again. Sending a second time therefore finishes an interrupted attempt, and undoes nobody's work.
package handout

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/communes"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/office/definitions"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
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
	notSent = node.Text{VI: "xã này chưa được gửi sổ", EN: "this commune hasn't been sent the register"}
)

// Service hands out lists at a province.
type Service struct {
	Engine   *engine.Engine
	Pack     func() *schema.Pack
	Communes func() *communes.Index
	// Detail is [definitions.Book.Detail].
	Detail func(register string) (definitions.Detail, error)
	SaveIn downlink.SaveIn
	Audit  *acts.Log
	Now    func() time.Time
}

type request struct {
	ID   string `path:"id" maxLength:"48"`
	Body communes.CommuneList
}

// Routes returns the routes. s may be nil if they are only described.
func Routes(s *Service) []route.Route {
	op := route.Post("/definitions/{id}/rows", schema.Manage, "hand-out-rows",
		"Send each commune its own rows of a list. Repeating it sends only what is missing.")
	op.MaxFileBytes, op.Slow = communes.MaxListBytes, true
	return []route.Route{route.New(op,
		func(ctx context.Context, caller route.Caller, in *request) (communes.Distribution, error) {
			return s.Distribute(ctx, caller.Officer.Name, in.ID, in.Body)
		})}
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
		err = d.read(ctx, s.Pack(), sheet.Bytes(list.Content), s.Now())
	}
	if err == nil {
		err = s.dropKnown(ctx, d)
	}
	if err == nil && list.Send {
		err = s.send(ctx, officer, d)
	}
	if err != nil {
		return communes.Distribution{}, err
	}
	return d.Distribution, nil
}

func (s *Service) newDivision(register string) (*division, error) {
	c, ok := s.Pack().Collection(register)
	switch {
	case !ok || !strings.HasPrefix(register, schema.ProvincePrefix):
		return nil, errNoRegister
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

func (d *division) read(ctx context.Context, pack *schema.Pack, file sheet.Opener, now time.Time) error {
	// Hamlets and officers are taken as they are written, because each commune has its own.
	lists := maps.Clone(pack.CodeLists)
	maps.DeleteFunc(lists, func(_ string, list *schema.CodeList) bool { return list.Open })
	last := 0
	job := imports.Job{
		File: file, Collection: d.register, CodeLists: lists, Communes: d.index, Now: now.In(pack.Zone()),
		MaxCells: maxCells,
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
	if err != nil {
		return err
	}
	d.Notes = slices.Concat(warningsOf(report), report.Notes, d.unreadColumns(preview))
	return nil
}

// warningsOf returns an import's warnings about rows that are sent, and the rows that it passes over as no entries.
func warningsOf(report *imports.Report) (notes []node.Text) {
	for _, group := range report.Groups {
		first := group.First[0]
		if first.Level != imports.Doubtful && first.Level != imports.Flagged && first.Kind != "passed-over" {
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
		isSerial := slices.Contains([]string{"stt", "tt", "so tt", "so thu tu"}, schema.Fold(column.Heading))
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
	for _, row := range rows {
		switch {
		case row.Commune == "":
			return nil, communes.ErrNoColumn
		case d.holders[row.Commune]:
			d.rows[row.Commune] = append(d.rows[row.Commune], row)
		default:
			d.Omit(row.Number, d.index.Name(row.Commune), notSent)
		}
	}
	return make([]imports.Outcome, len(rows)), nil
}

// dropKnown leaves only the rows that their communes don't have and haven't deleted, and counts each commune's share.
func (s *Service) dropKnown(ctx context.Context, d *division) error {
	stored, counts := map[crdt.RecordID]bool{}, map[crdt.Scope]int{}
	err := s.Engine.EachPlaced(d.register.ID, func(record engine.Placed) error {
		stored[record.ID] = true
		counts[record.Scope]++
		return nil
	})
	if err != nil {
		return err
	}
	for _, code := range slices.Sorted(maps.Keys(d.rows)) {
		scope := downlink.ScopeOf(code)
		share := communes.CommuneShare{Code: code, Name: d.index.Name(code), Others: counts[scope]}
		var missing []imports.Row
		for _, row := range d.rows[code] {
			id := crdt.RefByKey(scope, d.register.ID, row.Key).ID()
			if stored[id] {
				share.Others--
			} else if _, err := s.Engine.DeletedRecord(ctx, d.register.ID, id); node.CodeOf(err) == node.NotFound {
				missing = append(missing, row)
			} else if err != nil {
				return err
			}
		}
		share.New, share.Known = len(missing), len(d.rows[code])-len(missing)
		d.rows[code], d.Communes = missing, append(d.Communes, share)
	}
	return nil
}

func (s *Service) send(ctx context.Context, officer string, d *division) error {
	var saves []engine.Save
	rows, recipients := 0, 0
	for _, share := range d.Communes {
		rows, recipients = rows+share.New, recipients+min(share.New, 1)
		for _, changes := range d.batches(d.rows[share.Code]) {
			saves = append(saves, engine.Save{
				Officer: officer, Class: crdt.ClassBulk, Keeper: engine.KeeperHandout,
				Scope: downlink.ScopeOf(share.Code), Changes: changes,
			})
		}
	}
	if rows == 0 {
		return nil
	}
	about := fmt.Sprintf("%s: gửi %d dòng cho %d xã", d.register.Label.VI, rows, recipients)
	if err := s.Audit.Note(ctx, acts.Act{Kind: acts.Register, By: officer, About: about}); err != nil {
		return err
	}
	if _, err := s.SaveIn(ctx, saves); err != nil {
		return node.Errorf(node.Unavailable,
			"Chưa gửi xong. Hãy gửi lại cùng tệp này; xã sẽ không nhận dòng nào hai lần. Nguyên nhân: %w",
			"not everything was sent; send the same file again, and no commune will get a row twice: %w", err)
	}
	return nil
}

// batches divides rows so that each part fits into one entry.
func (d *division) batches(rows []imports.Row) (all [][]engine.Change) {
	const structure = 48 // bytes around each value, as package imports reckons
	filled := 0
	for _, row := range rows {
		size := 3*structure + len(row.Key)
		for name, value := range row.Values {
			field, _ := d.register.Field(name)
			size += structure + len(field.Encode(value))
		}
		if len(all) == 0 || len(all[len(all)-1]) == imports.MaxBatchRows || filled+size > imports.MaxBatchSize {
			all, filled = append(all, nil), 0
		}
		change := engine.Change{Collection: d.register.ID, Key: row.Key, Values: row.Values}
		all[len(all)-1], filled = append(all[len(all)-1], change), filled+size
	}
	return all
}
