package households

import (
	"encoding/base64"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/records/fields"
)

// FieldPaidRows is the field of a payment list's copy that names the stored rows which the list went on paying. An
// import doesn't write an unchanged row, so nothing else could tell a machine that had stopped it meanwhile.
const FieldPaidRows = "CacDongVanChi"

// marksPerItem is how many marks fit into the 8,000 characters of an item of that field.
const marksPerItem = 1000

// rowMark returns the first 40 bits of an ID, as seven characters.
func rowMark(id ID) string { return base64.RawURLEncoding.EncodeToString(id[:5]) }

// PaidRows returns the value of [FieldPaidRows].
func PaidRows(rows []ID) (items []string) {
	for chunk := range slices.Chunk(rows, marksPerItem) {
		var marks []string
		for _, id := range chunk {
			marks = append(marks, rowMark(id))
		}
		items = append(items, strings.Join(marks, " "))
	}
	return items
}

// NewestListsPaying returns, for each of some rows, the newest payment list that went on paying it, if any did.
func NewestListsPaying(from Reader, rows ...ID) (map[ID]Copy, error) {
	newest, byMark := map[ID]Copy{}, map[string]ID{}
	for _, id := range rows {
		byMark[rowMark(id)] = id
	}
	err := each(from, Copies, func(id ID, values map[string]any) {
		list := CopyOf(id, values)
		for _, item := range fields.List(FieldPaidRows).Get(values) {
			for mark := range strings.FieldsSeq(item) {
				if row, wanted := byMark[mark]; wanted && list.Date > newest[row].Date {
					newest[row] = list
				}
			}
		}
	})
	return newest, err
}
