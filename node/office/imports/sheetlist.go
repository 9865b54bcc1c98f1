package imports

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// SheetList is the table of one sheet, for a caller whose rows aren't one record each.
type SheetList struct {
	Name    string       // empty unless the file is a workbook
	Above   []string     // the texts above the headings, such as the letterhead and the title
	Columns []ListColumn // without Cells; none if no headings were found
	// LeftOut may be set by the caller, to say why it doesn't take this sheet.
	LeftOut node.Text

	v       *converter
	wasRead bool
}

// RowKind classifies a row below a list's headings, so that data can be told from the rows around it.
type RowKind int

// The kinds of row.
const (
	DataRow    RowKind = iota
	FrameRow           // a total, a subheading, a signature or the headings again
	StruckRow          // most of it is struck through
	ShiftedRow         // of delimited text, with more or fewer values than there are headings
)

// ReadSheets calls f with the table of every sheet that isn't empty, and accounts for the whole file. The headings tell
// a header from the letterhead above it. A sheet whose rows f doesn't read counts as left out.
func ReadSheets(file Opener, headings []string, f func(*SheetList) error) (summary listrows.Summary, err error) {
	read, err := Job{File: file}.ReadSheets(headings, f)
	return read.Summary(), err
}

// ReadSheets is like the function [ReadSheets], and follows the job's Choices.Sheets. The result is never nil.
func (j Job) ReadSheets(headings []string, f func(*SheetList) error) (*listrows.File, error) {
	read, names := &listrows.File{}, lexicon{}
	for _, heading := range append(entries(commonHeadings), headings...) {
		names.add(heading, 0, heading)
	}
	book, err := sheet.Open(j.File, sheet.Hint{IsHeading: names.knows})
	if err != nil {
		return read, err
	}
	defer book.Close()
	for _, s := range book.Sheets {
		if j.Choices.Sheets.Of(s.Name).IsLeft() {
			read.LeaveOut(s.Name, listrows.IsUnticked, nil)
			continue
		}
		one := &sheet.Book{Delimiter: book.Delimiter, Sheets: []*sheet.Sheet{s}}
		list, err := sheetListOf(one, names, Choices{Sheets: listrows.Choices{j.Choices.Sheets.Of(s.Name)}})
		if err == nil && list != nil {
			list.v.table.isUnattended = j.Choices.Sheets == nil
			err = f(list)
		}
		switch {
		case err != nil:
			return read, err
		case list == nil:
		case !list.wasRead || list.LeftOut != node.Text{}:
			first := list.v.classifier()
			first.ClassifyAll(list.v.table.sample)
			read.LeaveOut(s.Name, cmp.Or(list.LeftOut, listrows.HasNoList), first)
		default:
			read.Take(list.v.rows)
		}
	}
	for _, name := range book.Hidden {
		read.LeaveOut(name, listrows.IsHidden, nil)
	}
	return read, nil
}

// sheetListOf returns the table in a book of one sheet, or nil if that is empty.
func sheetListOf(book *sheet.Book, names lexicon, chosen Choices) (*SheetList, error) {
	head, err := book.Sheets[0].Head()
	if err != nil || len(head) == 0 {
		return nil, err
	}
	v := Job{Collection: &schema.Collection{}}.converter()
	if v.table, err = findTable(book, names, chosen, false); err != nil {
		return nil, err
	}
	if err := v.table.lostHeadings(); err != nil {
		return nil, err
	}
	v.stackHeadings(names)
	return &SheetList{Name: v.table.sheet.Name, Above: v.table.above(), Columns: v.table.listColumns(), v: v}, nil
}

// HasGivenNames reports whether a column without a heading seems to have the last words of the names on its left.
func (l *SheetList) HasGivenNames(column int) bool {
	if column < 1 || len(l.Columns[column].Headings) > 0 {
		return false
	}
	filled, given, short := 0, 0, 0
	for _, row := range l.v.table.sample {
		if left, text := row.At(column-1).Text, row.At(column).Text; left != "" && text != "" {
			if filled++; capitalWord.MatchString(text) && !noGivenName.MatchString(fold.Text(text)) {
				given++
			}
			if len(strings.Fields(left)) <= 2 {
				short++
			}
		}
	}
	return 2*given > filled && 3*short >= filled
}

var (
	capitalWord = lazyregexp.New(`^\p{Lu}[\pL\pM'’]*$`)
	// noGivenName matches, folded, the usual ticks, sexes, relations and ethnic groups.
	noGivenName = lazyregexp.New(`^(?:x|nam|nu|vo|chong|con|chau|bo|me|kinh|tay|nung|h?'?mong|dao|thai|muong)$`)
)

// MoneyUnit returns how many đồng an amount in a column stands for, by its heading or a line above the list.
func (l *SheetList) MoneyUnit(column int) float64 { return l.v.table.scaleOf(column) }

// PassOver notes, after [SheetList.Rows], that the caller has taken a row of data for a heading.
func (l *SheetList) PassOver(row int) { l.v.rows.PassOver(row) }

// Each calls f with every row below the headings. A ditto mark is replaced by the value above it.
func (l *SheetList) Each(ctx context.Context, f func(sheet.Row, RowKind) error) error {
	return l.Rows(ctx, func(row listrows.Row) error {
		switch {
		case row.Kind.IsFrame():
			return f(row.Row, FrameRow)
		case row.Kind == listrows.Struck:
			return f(row.Row, StruckRow)
		case row.Kind == listrows.Shifted:
			return f(row.Row, ShiftedRow)
		}
		return f(row.Row, DataRow)
	})
}

// Rows is like [SheetList.Each], with all that is known of each row.
func (l *SheetList) Rows(ctx context.Context, f func(listrows.Row) error) error {
	l.wasRead = true
	return l.v.eachOfList(ctx, f)
}

func (v *converter) eachOfList(ctx context.Context, f func(listrows.Row) error) error {
	if err := v.table.checkHalves(); err != nil {
		return err
	}
	if err := v.learnStructure(ctx); err != nil {
		return err
	}
	var above sheet.Row
	_, err := v.each(ctx, func(row listrows.Row, _ string) error {
		if row.Kind == listrows.Data || row.Kind == listrows.Left {
			row.Cells = slices.Clone(row.Cells)
			for i, c := range row.Cells {
				if v.isDitto(nil, c.Text) {
					row.Cells[i] = above.At(i)
				}
			}
			above = row.Row
		}
		return f(row)
	})
	return err
}

// HasLostLetters reports whether a text shows that it went through the wrong encoding.
func HasLostLetters(text string) bool {
	return garbled.MatchString(text) || lostInWord.MatchString(webAddress.ReplaceAllString(text, ""))
}

// Days parses a list's dates, which lie in the past. Observe must see all of them first, to learn whether the list
// writes the day or the month first. The zero value is ready for use.
type Days struct {
	Order  Order // a person's choice; empty leaves it to the dates
	column dateColumn
	typed  bool // some cells are a workbook's own dates
}

// Observe notes what a cell shows about the list's order of day and month. The cell need not be a date.
func (d *Days) Observe(c sheet.Cell) {
	d.column.observe(c)
	d.typed = d.typed || c.Kind == sheet.Date
}

// MaybeSwapped reports whether Excel, set to the other order, seems to have swapped day and month in some cells.
func (d *Days) MaybeSwapped() bool { return d.typed && d.column.maySwap() }

// Read returns the day in a cell, at midnight UTC. A year of two digits is the latest one up to thisYear. It isn't ok
// for anything but a day, or if the list leaves open which number is the month; then eitherWay is set.
func (d *Days) Read(c sheet.Cell, thisYear int) (day time.Time, ok, eitherWay bool) {
	w, ok := d.column.read(c)
	order, sure := d.column.order(d.Order)
	switch {
	case !ok:
		return day, false, false
	case w.Swappable && !sure && max(w.Day, w.Month) <= 12 && w.Day != w.Month:
		return day, false, true
	case w.Swappable && order == MonthFirst:
		w.Day, w.Month = w.Month, w.Day
	}
	if w.ShortYear {
		w.Year = thisYear - (thisYear-w.Year)%100
	}
	w.Clock = 0
	day, ok = w.Wall()
	return day, ok, false
}
