package staff

import (
	"slices"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
)

// These patterns match folded words.
var (
	unmarked = lazyregexp.New(`^(?:khong|ko|chua|0)?$`)
	// plannedRetirement matches the heading of a column that may give everybody's day of retirement, years ahead.
	plannedRetirement = lazyregexp.New(`^(?:ngay|thang|nam|thoi|tuoi|du kien)\b.*\bhuu\b`)
)

func isMarked(cell sheet.Cell) bool { return !unmarked.MatchString(names.Folded(cell.Text)) }

// columnsOfTheGone returns the headings of the columns in which a tick or a date says that somebody has left.
func columnsOfTheGone(headings []string, rows []listrows.Row) map[int]string {
	gone := map[int]string{}
	for i, heading := range headings {
		if listrows.Mentioned(heading) == 0 {
			continue
		}
		hasNone := func(row listrows.Row) bool { return row.Kind == listrows.Data && !isMarked(row.At(i)) }
		if !plannedRetirement.MatchString(names.Folded(heading)) || slices.ContainsFunc(rows, hasNone) {
			gone[i] = heading
		}
	}
	return gone
}

// doubtAbout returns why a row's person may not hold her post, or the zero Text. Any of its cells may say so.
func (l layout) doubtAbout(row listrows.Row, besideName string) node.Text {
	note := row.Context.Absence(listrows.AnyCause).Text
	for i, cell := range row.Cells {
		switch {
		case l.gone[i] != "" && isMarked(cell):
			note = l.gone[i]
		case !slices.Contains(l.name, i) && listrows.Mentioned(cell.Text) != 0:
			note = cell.Text
		}
	}
	if listrows.Mentioned(besideName) != 0 {
		note = besideName
	}
	isStruck := func(i int) bool { return row.At(i).Struck != sheet.NotStruck }
	switch {
	case note != "":
		return node.Textf("danh sách ghi “%.60s”", "the list notes “%.60s”", note)
	case l.otherPost != "":
		return node.Textf("danh sách chỉ có cột “%.60s”", "the list has only the column “%.60s”", l.otherPost)
	case row.IsChosen: // She has seen how it looks.
	case row.Hidden:
		return node.Text{VI: "dòng này đang bị ẩn trong Excel", EN: "the row is hidden in Excel"}
	case slices.ContainsFunc(slices.Concat(l.name, l.post), isStruck):
		return node.Text{VI: "họ tên hoặc chức vụ bị gạch", EN: "the name or the post is struck through"}
	}
	return node.Text{}
}
