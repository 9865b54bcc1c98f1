package communes

import (
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
)

// These patterns match the folded words of a heading.
var (
	communeHeading = lazyregexp.New(`^(?:(?:ten|ma|thuoc|ubnd|don vi|dia ban|cap) )*(?:xa|phuong|dac khu|commune)` +
		`(?: (?:xa|phuong|thi tran|dac khu|moi|hien nay|sau sap nhap|sau sap xep|code))*$`)
	vagueHeading = lazyregexp.New(`^(?:ten |ma )?(?:don vi|dvhc|dia ban|dia phuong|co quan|noi cong tac)\b`)
)

// ErrNoColumn refuses a list that can't be divided among the communes.
var ErrNoColumn = node.Errorf(node.Invalid,
	"Danh sách không có cột ghi xã. Hãy thêm cột “Xã” hoặc “Mã xã”.",
	"the list has no column of communes; add one with the heading “Xã” or “Mã xã”")

// Columns returns the indexes of a list's columns of communes. A heading such as "Đơn vị" counts only if most of the
// sample's rows name a commune below it.
func (x *Index) Columns(headings []string, sample []sheet.Row) (columns []int) {
	for i, heading := range headings {
		words := names.Folded(heading)
		if communeHeading.MatchString(words) || vagueHeading.MatchString(words) && x.mostlyNames(sample, i) {
			columns = append(columns, i)
		}
	}
	return columns
}

func (x *Index) mostlyNames(rows []sheet.Row, column int) bool {
	lead := 0
	for _, row := range rows {
		if text := row.At(column).Text; x.candidates(text) != nil {
			lead++
		} else if text != "" {
			lead--
		}
	}
	return lead > 0
}

// InRow returns the commune that a row names in some columns.
func (x *Index) InRow(row sheet.Row, columns []int) Match {
	var cells []string
	for _, i := range columns {
		cells = append(cells, row.At(i).Text)
	}
	return x.Find(cells...)
}

// IsElsewhere reports whether a match is another commune than the office's own.
func (x *Index) IsElsewhere(m Match) bool {
	return x.Office != "" && m.Code != "" && m.Code != x.Office
}

// Refusal returns why a row can't be taken, and false if it can. A province needs each row's commune. An office
// needs it only in a shared list, which is one with rows of other communes: each of them would take the unclear rows.
func (x *Index) Refusal(m Match, isShared bool) (why node.Text, refused bool) {
	if x.IsElsewhere(m) {
		return node.Text{VI: "dòng này của xã khác nên không nhập", EN: "the row belongs to another commune"}, true
	}
	return m.Why, m.Code == "" && (isShared || x.Office == "")
}
