package imports

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Job describes the import of one file into a collection. Only File and Collection are required.
type Job struct {
	File       Opener
	Collection *schema.Collection
	CodeLists  map[string]*schema.CodeList // the office's, by which labels become codes
	Now        time.Time                   // in the office's zone, which is the file's unless a mapping says another
	Choices    Choices
	Remembered []Word // from earlier imports; a choice takes their place
	// UsualDates is the order of day and month in earlier files of this kind. It counts only if the file shows none.
	UsualDates Order

	Mapping *Mapping // nil: columns are proposed
	// Sparse means that a row may lack any value but its key. Without a mapping, a word that has no meaning yet then
	// counts as no value.
	Sparse bool
	// Rewrite changes a text before it is read. Its keys are a mapping's columns or, without a mapping, fields.
	Rewrite map[string]func(string) string
	// Revise, unless it is nil, may change the proposed fields before a person's choices apply.
	Revise func([]Proposal)
	// Read, unless it is nil, gets each row of data with its texts by field, even one that is rejected or unticked.
	// It runs on another goroutine than the sink.
	Read func(row Row, texts map[string]string)

	// Communes, unless it is nil, is how the rows for a province's register are assigned to communes. An office
	// then takes only its own rows, and a province learns each Row.Commune.
	Communes *communes.Index

	// Stored walks the records that the importing person may see, and Scope is theirs. Choices.Similar needs both.
	Stored func(ctx context.Context, collection string, f func(crdt.RecordID, map[string]any) error) error
	Scope  crdt.Scope
	// NamesSimilar, without Choices.Similar, adds the rows that resemble records, and names them in a note.
	NamesSimilar bool

	// MaxCells, unless it is 0, refuses a larger table before any row is converted.
	MaxCells int

	Progress func(Progress)
	Found    func(RowError) error // called with every finding, in the order of rows
}

// Progress counts the rows that an import has processed. Total is 0 during the first pass, which determines it.
type Progress struct{ Done, Total int }

func (j Job) tell(p Progress) {
	if j.Progress != nil {
		j.Progress(p)
	}
}

// Run sends the file's rows to the sink. A broken file or an unsuitable mapping gives a node.Invalid error and no
// report. If the sink fails, the report shows how far the import got. Saved rows stay, and running again resumes.
func (j Job) Run(ctx context.Context, sink Sink) (*Report, error) {
	v, err := j.open()
	if err != nil {
		return nil, nothingWentIn(err)
	}
	defer v.book.Close()
	if j.Mapping == nil && len(v.cells) == 0 {
		return nil, nothingWentIn(cmp.Or(v.table.lostHeadings(), refuse("không nhận ra cột nào trong %s; hãy chọn trường cho từng cột (trên trang, hoặc --column)",
			"none of the columns %s is recognised; choose their fields (on the page, or with --column)", quoted(v.table.headings))))
	}
	s := &saver{converter: v, sink: sink, report: newReport(j.Collection)}
	s.report.Notes, s.report.Learned = v.notes(), v.learned
	if j.Mapping == nil && !j.Sparse {
		v.former, v.otherwise = v.basicReader(), v.otherReaders()
	}
	total, sum, err := v.survey(ctx, s.report)
	if err != nil {
		return nil, nothingWentIn(err)
	}
	if err := s.compareWithRecords(ctx); err != nil {
		return nil, nothingWentIn(err)
	}
	s.progress.Total = total
	return s.report, s.saveAll(ctx, func(ctx context.Context, batches chan<- batch) error { return v.produce(ctx, batches, sum) })
}

func (j Job) converter() *converter {
	return &converter{
		Job: j, numbers: j.numberFields(), zone: j.Now.Location(), person: *cmp.Or(j.Collection.Person, &schema.PersonFields{}),
		constants: map[string]any{}, missing: map[string]bool{"": true}, items: map[string]schema.Item{},
	}
}

// open opens the job's file, finds its table and assigns fields to its columns. The caller closes v.book.
func (j Job) open() (v *converter, err error) {
	if order := j.Choices.Dates; order != "" && usualFormats[order] == "" {
		return nil, refuse("thứ tự ngày tháng là dmy hoặc mdy", "the order of dates is dmy or mdy")
	}
	if j.Collection.Single {
		return nil, refuse("sổ này chỉ có một mục; hãy sửa trên trang của mục đó", "this register has a single record; change it on its page")
	}
	v = j.converter()
	if m := j.Mapping; m != nil {
		if err := v.bind(); err != nil {
			return nil, err
		}
		return v, v.openTable(m.lexicon(), m.comma, v.locate)
	}
	names := fullLexiconOf(j.Collection)
	return v, v.openTable(names, 0, func() error {
		v.stackHeadings(names)
		v.proposeFully(names)
		if j.Revise != nil {
			j.Revise(v.proposed)
		}
		return cmp.Or(v.table.checkHalves(), v.choose(), v.checkWords(), v.chooseImplied())
	})
}

// openTable opens the file, finds its table by the headings in names, and calls assign to match columns to fields. It
// leaves the book open unless it fails.
func (v *converter) openTable(names lexicon, delimiter byte, assign func() error) (err error) {
	if v.book, err = sheet.Open(v.File, sheet.Hint{Delimiter: delimiter, IsHeading: names.knows}); err != nil {
		return err
	}
	if v.table, err = findTable(v.book, names, v.Choices, false); err == nil {
		err = assign()
	}
	if err != nil {
		return errors.Join(err, v.book.Close())
	}
	v.readUnits()
	v.findCommuneColumns()
	return nil
}

// nothingWentIn adds to the error of a rejected file that nothing was imported.
func nothingWentIn(err error) error {
	var e *node.Error
	if !errors.As(err, &e) || e.Code != node.Invalid {
		return err
	}
	said := *e
	said.Message.VI += ". Chưa dòng nào của tệp được ghi."
	said.Message.EN += "; nothing of the file went in"
	return &said
}
