package imports

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
)

// A file's totals may agree with its rows while the register's sum is wrong. These questions cover such cases.
// Each follows a row's number.
var (
	storedGroup = node.Text{
		VI: "là dòng nhóm hoặc dòng cộng, nhưng lần nhập trước đã ghi thành một mục trong sổ; " +
			"hãy xóa mục đó để không bị tính hai lần",
		EN: "is a group or a total, but an earlier import stored it as a record; " +
			"delete that record, or it counts twice",
	}
	equalsLeftRow = node.Text{
		VI: "không được thêm vì sổ đã có mục giống hệt; " +
			"nếu dòng giống nó mà bạn bỏ chọn là một mục khác, hãy chọn cả hai",
		EN: "isn't added, because the register has an equal record; " +
			"if the equal row that you have unticked is another entry, tick both",
	}
	equalsOtherSheet = node.Text{
		VI: "không được thêm vì sổ đã có mục giống hệt; nếu mục đó nhập từ trang tính khác, " +
			"hãy ghi thêm điểm khác biệt vào dòng này (như tên đợt) rồi nhập lại",
		EN: "isn't added, because the register has an equal record; if that came from another sheet, " +
			"write into the row what tells them apart, and import it again",
	}
)

// skippedRows is what the second pass keeps of the rows that it doesn't store. It is read once that pass has ended.
type skippedRows struct {
	left      map[string]bool // the keys of those that a person has unticked
	dropped   []sheet.Row     // see listrows.Row.IsDropped
	asEntries []Row           // the dropped rows, as they would have been stored
}

// convertDropped comes after all entries, so that a group never gets the key of an entry that says the same.
func (v *converter) convertDropped(seen map[digest]firstRow) {
	for _, row := range v.skipped.dropped {
		v.above = sheet.Row{}
		j := v.convert(listrows.Row{Row: row}, "")
		if j.fate == taken {
			v.once(&j, row, seen)
		}
		if j.fate == taken {
			v.addFormerKeys(&j, row, j.read, seen)
			v.skipped.asEntries = append(v.skipped.asEntries, j.Row)
		}
	}
}

// askAboutStoredGroups finds the dropped rows that have a record, by a dry run. Other sinks offer no such run.
func (s *saver) askAboutStoredGroups(ctx context.Context) error {
	const rowsAtOnce = 50
	sink, ok := s.sink.(EngineSink)
	if !ok {
		return nil
	}
	sink.Dry, sink.Overwrite = true, true
	for rows := range slices.Chunk(s.skipped.asEntries, rowsAtOnce) {
		outcomes, err := sink.Upsert(ctx, rows)
		if err != nil {
			return fmt.Errorf("look for groups that were stored earlier: %w", err)
		}
		for i, o := range outcomes {
			if o.State == Unchanged || o.State == Changed && isContentKey(rows[i].Key) {
				s.rows.Ask(rows[i].Number, storedGroup)
			}
		}
	}
	return nil
}

// askAboutEqualRows names the rows whose record may have been made from an equal row. Their keys can't tell: if those
// counted sheets or unticked rows, a list that was tidied up and imported again would be doubled.
func (s *saver) askAboutEqualRows() error {
	if len(s.known) == 0 {
		return nil
	}
	hasSimilarSheet, err := s.hasSimilarSheet()
	for _, row := range s.known {
		if content, _, _ := strings.Cut(row.Key, "#"); s.skipped.left[content] {
			s.rows.Ask(row.Number, equalsLeftRow)
		} else if hasSimilarSheet {
			s.rows.Ask(row.Number, equalsOtherSheet)
		}
	}
	return err
}

// hasSimilarSheet reports whether another sheet has most of the headings of the one that is read.
func (v *converter) hasSimilarSheet() (bool, error) {
	names := lexicon{}
	for _, heading := range v.table.header.Filled() {
		names.add(heading, 0, heading)
	}
	for _, other := range v.book.Sheets {
		if other == v.table.sheet {
			continue
		}
		head, err := other.Head()
		if node.CodeOf(err) == node.Invalid { // Nothing can have been imported from it.
			continue
		} else if err != nil {
			return false, err
		}
		if len(head) > 0 && 2*len(names.tableIn(head, listrows.SheetChoice{}, false).columns) > len(names) {
			return true, nil
		}
	}
	return false, nil
}

// unstoredSums returns a question if the file adds up columns that the register won't have as numbers.
func (v *converter) unstoredSums() []node.Text {
	var names []string
	for _, i := range v.rows.SummedColumns() {
		if c := v.cellAt(i); c == nil || !c.field.Type.IsNumber() {
			names = append(names, fmt.Sprintf("%s (%s)", v.table.headings[i], sheet.Letter(i)))
		}
	}
	if names == nil || v.Mapping != nil || v.Sparse {
		return nil
	}
	return []node.Text{node.Textf(
		"tệp có số tổng của cột %s, nhưng cột đó không được nhập hoặc chỉ nhập dạng chữ, nên sổ không cộng được",
		"the file adds up column %s, but that is left out or stored as text, so the register can't add it up",
		strings.Join(names, ", "))}
}

// doubtfulNumbers returns a question for each column whose numbers may be wrong a thousandfold. It quotes a cell.
func (r *Report) doubtfulNumbers() (questions []node.Text) {
	for _, g := range r.Groups {
		if e := g.First[0]; e.Kind == twoReadings.kind || e.Kind == amountLarge.kind || e.Kind == unitDiffers.kind {
			questions = append(questions, node.Textf(
				"cột %s: “%s” ở dòng %d được đọc là %s (số ô như vậy: %d); %s",
				"column %s: “%s” in row %d is read as %s (such cells: %d); %s",
				e.Column, e.Value.text, e.Row, cmp.Or(e.Became.text, e.Value.text), g.Count, e.Reason))
		}
	}
	return questions
}
