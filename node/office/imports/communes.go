package imports

import (
	"maps"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/schema"
)

// findCommuneColumns looks for columns of communes, but only in a list for one of the province's registers. Elsewhere
// such a column is part of an address, and says nothing about whose record it is.
func (v *converter) findCommuneColumns() {
	if v.Communes == nil || v.basic || !strings.HasPrefix(v.Collection.ID, schema.ProvincePrefix) {
		return
	}
	headings := append([]string(nil), v.table.headings...)
	for i, path := range v.table.paths {
		_, headings[i] = split(path)
	}
	v.communeColumns = v.Communes.Columns(headings, v.table.sample)
}

// observeCommune notes, during the first pass, whether the list has rows of other communes.
func (v *converter) observeCommune(row sheet.Row) {
	if v.communeColumns != nil && v.Communes.IsElsewhere(v.Communes.InRow(row, v.communeColumns)) {
		v.isShared = true
	}
}

// assignCommune sets a row's commune, or rejects the row. A row that the office itself has exported stays its own.
func (v *converter) assignCommune(row sheet.Row, j *judged) {
	if v.communeColumns == nil || j.Mark != "" && v.Communes.Office != "" {
		return
	}
	match := v.Communes.InRow(row, v.communeColumns)
	j.Commune = match.Code
	if why, refused := v.Communes.Refusal(match, v.isShared); refused {
		finding := RowError{Level: LeftOut, Kind: "unclear-commune", Reason: why}
		if match.Code != "" {
			finding.Kind = "other-commune"
		}
		j.note(&finding, v.table.headings[v.communeColumns[0]], match.Text)
	} else if match.Code == "" && match.Text != "" { // It may be one of the office's communes from before July 2025.
		finding := RowError{Level: Doubtful, Kind: "unknown-commune", Reason: node.Text{
			VI: "không nhận ra tên xã này; dòng vẫn được nhập cho xã mình, hãy xem lại",
			EN: "this commune isn't recognised; the row is taken as this office's, so check it",
		}}
		j.note(&finding, v.table.headings[v.communeColumns[0]], match.Text)
	}
}

func (v *converter) communeNotes() []node.Text {
	if v.communeColumns == nil || v.Communes.Office == "" {
		return nil
	}
	return []node.Text{node.Textf(
		"cột %q cho biết mỗi dòng thuộc xã nào, nên các dòng của xã khác không được nhập; nếu cột này mang nghĩa "+
			"khác, hãy đổi tên cột trong tệp",
		"the column %q says which commune a row belongs to, so rows of other communes are held back; if it means "+
			"something else, rename it in the file", v.table.headings[v.communeColumns[0]])}
}

// keyAtProvince returns the key that a row without a number has if the province has handed it out. The province takes
// hamlets and officers as they are written, since it doesn't have the office's lists. It returns "" for other rows.
func (v *converter) keyAtProvince(row sheet.Row, r Row) string {
	if v.communeColumns == nil || !isContentKey(r.Key) {
		return ""
	}
	r.Values = maps.Clone(r.Values)
	for _, c := range v.cells {
		if list := v.CodeLists[c.field.List]; list != nil && list.Open && r.Values[c.field.Name] != nil {
			r.Values[c.field.Name], _ = c.field.Parse(oneLine(v.gather(c, row).Text))
		}
	}
	return v.contentKey(row, r)
}
