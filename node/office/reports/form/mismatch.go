package form

import (
	"archive/zip"
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/upload"
	"github.com/vungxa/vungxa/node/base/text/units"
)

// Mismatch returns a conflict if a filled-in copy of the template seems to be for another period than the days from and
// to, or in another unit. Its numbers fit the cells, so a person may still take them. If the form recurs, a copy that
// tells no period may be an earlier one.
func (f *Form) Mismatch(content []byte, from, to string, recurs bool) error {
	sheets, b, err := f.readCopy(content)
	if err != nil || len(f.Tables) == 0 {
		return err
	}
	copied := &Form{}
	copied.readTitle(sheets[f.Tables[0].Sheet], f.Tables[0].top)
	stamp, err := periodIn(content)
	namesPeriod := copied.From == from && copied.To == to
	switch {
	case err != nil:
		return err
	case namesPeriod:
	case copied.From != "" && (copied.From != f.From || copied.To != f.To):
		return differs(showPeriod(copied.From, copied.To), showPeriod(from, to))
	case Plain(copied.Title) != Plain(f.Title) && !strings.Contains(f.Title, "…") && !strings.Contains(f.Title, ".."):
		return differs(copied.Title, f.Title)
	case stamp != nil && (stamp[0] != from || stamp[1] != to):
		return node.Errorf(node.Conflict, "Tệp này được tải về từ báo cáo kỳ %s, còn báo cáo này là kỳ %s.",
			"this file was downloaded from the report for %s, and this one is for %s",
			showPeriod(stamp[0], stamp[1]), showPeriod(from, to))
	}
	for _, t := range f.Tables {
		own, ownText := f.sheets[t.Sheet].unitAbove(t.top, t.left)
		if other, text := sheets[t.Sheet].unitAbove(b.rowOf(t.Sheet, t.top), t.left); other != own {
			return differs(text, ownText)
		}
	}
	for _, in := range f.idle { // These include the column of units.
		c, other := f.cell(in.Ref), sheets[in.Sheet].at(b.rowOf(in.Sheet, in.Row), in.Col)
		if in.Unit != "" && oneLine(c.text) == oneLine(in.Unit) && Plain(other.text) != Plain(c.text) {
			return differs(other.text, c.text)
		}
	}
	if recurs && !namesPeriod && stamp == nil { // It comes last, since one confirmation ends all checks.
		return node.Errorf(node.Conflict, "Tệp này không ghi kỳ báo cáo. Hãy xem lại có đúng là số liệu kỳ %s không.",
			"this file names no period; check that its figures are those for %s", showPeriod(from, to))
	}
	return nil
}

// SetPeriod notes a report's days in the file's properties, which spreadsheets keep.
func (b *Book) SetPeriod(from, to string) {
	b.try(b.file.SetCustomProps(excelize.CustomProperty{Name: "Kỳ báo cáo", Value: "vungxa " + from + " " + to}))
}

var periodStamp = lazyregexp.New(`>vungxa ([\d-]{0,10}) ([\d-]{0,10})<`)

// periodIn returns the two days that [Book.SetPeriod] has noted in a workbook, or nil.
func periodIn(content []byte) ([]string, error) {
	z, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(z.File, func(part *zip.File) bool { return part.Name == "docProps/custom.xml" })
	if i < 0 {
		return nil, nil
	}
	xml, err := upload.ReadPart(z.File[i])
	if m := periodStamp.FindStringSubmatch(string(xml)); m != nil {
		return m[1:], err
	}
	return nil, err
}

// unitAbove returns the nearest unit that is stated above the table with a corner, and the text that states it.
func (s *sheet) unitAbove(top, left int) (units.Unit, string) {
	for row := top - 1; row > 0 && !s.at(row, left).boxed; row-- {
		for _, c := range s.row(row) {
			if unit := units.In(oneLine(c.text)); unit.Base != "" {
				return unit, c.text
			}
		}
	}
	return units.Unit{}, ""
}

func showPeriod(from, to string) string {
	days := []string{from, to}
	for i, day := range days {
		if t, err := time.Parse(time.DateOnly, day); err == nil {
			days[i] = t.Format(DayLayout)
		}
	}
	return strings.Join(days, " – ")
}

func differs(inFile, inReport string) error {
	return node.Errorf(node.Conflict,
		"Tệp này ghi “%.150s”, còn báo cáo ghi “%.150s”. Hãy xem lại kỳ báo cáo và đơn vị tính của tệp.",
		"this file says “%.150s” where the report says “%.150s”; check the file's period and unit",
		cmp.Or(oneLine(inFile), "…"), cmp.Or(oneLine(inReport), "…"))
}
