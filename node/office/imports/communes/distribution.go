package communes

import (
	"fmt"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/jsontype"
)

// MaxListBytes is the size of the largest file in a [CommuneList].
const MaxListBytes = 24 << 20

// CommuneList is a province's file with the rows of several communes.
type CommuneList struct {
	Content []byte `json:"content" doc:"A workbook or CSV of at most 24 MiB, with a column of communes."`
	Send    bool   `json:"send,omitempty" doc:"Absent: only say what would be sent."`
	Similar bool   `json:"similar,omitempty" doc:"Of a register's rows: also send those that resemble a record."`

	Sheets listrows.Choices `json:"sheets,omitzero" maxItems:"1000" nullable:"false" required:"false"`
}

// Distribution says what each commune gets of a [CommuneList].
type Distribution struct {
	Communes jsontype.List[CommuneShare] `json:"communes"`
	Omitted  jsontype.List[OmittedRows]  `json:"omitted"`
	Notes    jsontype.List[node.Text]    `json:"notes"`
	Similar  int                         `json:"similar,omitempty" doc:"Rows that may be a changed version of a record."`

	Layout *listrows.FileLayout `json:"layout,omitempty" doc:"Present if the request has sheets, even none."`

	omitted map[omission]int // indexes of Omitted
}

type omission struct{ value, reason string }

// CommuneShare counts one commune's rows.
type CommuneShare struct {
	Code   string `json:"code"`
	Name   string `json:"name"`
	New    int    `json:"new"`
	Known  int    `json:"known" doc:"Rows that it has already."`
	Others int    `json:"others" doc:"What it has that the file lacks."`
}

// OmittedRows are the rows that no commune gets for one reason.
type OmittedRows struct {
	Value  string             `json:"value" doc:"The text or the column that is at fault."`
	Reason node.Text          `json:"reason"`
	Count  int                `json:"count"`
	Rows   jsontype.List[int] `json:"rows" doc:"The first ten, as a spreadsheet counts."`
}

// Omit notes that a row is sent to no commune.
func (d *Distribution) Omit(row int, value string, reason node.Text) {
	const listedRows = 10
	if d.omitted == nil {
		d.omitted = map[omission]int{}
	}
	key := omission{fmt.Sprintf("%.100s", value), reason.EN}
	if _, seen := d.omitted[key]; !seen {
		d.omitted[key], d.Omitted = len(d.Omitted), append(d.Omitted, OmittedRows{Value: key.value, Reason: reason})
	}
	group := &d.Omitted[d.omitted[key]]
	if group.Count++; group.Count <= listedRows {
		group.Rows = append(group.Rows, row)
	}
}
