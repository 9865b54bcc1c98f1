package portalapi

import (
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
)

// listMemory is what the office remembers that bears on a list.
type listMemory struct {
	Familiar bool                  `json:"familiar" doc:"A list with these headings has been imported."`
	Dates    string                `json:"dates" doc:"The order of day and month, as chosen or as lists show it."`
	Guessed  jsontype.List[string] `json:"guessed" doc:"The letters of the columns whose fields should be confirmed."`

	AsksDates bool `json:"asks_dates,omitempty" doc:"The order of day and month is in doubt; reading.dates answers."`

	Agreeing jsontype.List[missingRow] `json:"agreeing" doc:"The first of the rows that change nothing."`
	Kept     jsontype.List[listLine]   `json:"kept" doc:"The first differences that an officer has left as they are."`
	Skipped  jsontype.List[skippedRow] `json:"skipped"`

	OfficerColumn string                     `json:"officer_column" doc:"A column that may name who did the work."`
	Officers      jsontype.List[officerName] `json:"officers" doc:"The names in the column that does."`
	Credited      jsontype.List[missingRow]  `json:"credited" doc:"The first agreeing rows that only give an officer."`
	CreditedRows  int                        `json:"credited_rows" doc:"How many those are."`
}

type skippedRow struct {
	Row  int    `json:"row"`
	Code string `json:"code"`
	Who  string `json:"who"`
	Key  string `json:"key" doc:"For taking the answer back."`
}

type officerName struct {
	Text     string  `json:"text"`
	Rows     int     `json:"rows"`
	Officer  *string `json:"officer,omitempty" doc:"Her sign-in name, once it is known. Empty: nobody here."`
	Proposed string  `json:"proposed" doc:"The only officer with that name, if there is one."`
}

func (h Handlers) memoryOf(plan *portal.Plan) listMemory {
	out := listMemory{
		Familiar: plan.Familiar, Dates: string(plan.Dates), Guessed: plan.Guessed, OfficerColumn: plan.OfficerColumn,
		AsksDates: plan.AsksDates,
	}
	isCredited := map[int]bool{}
	for _, m := range plan.Credited {
		isCredited[m.Row] = true
	}
	byCredit := map[bool][]portal.Missing{}
	for _, m := range plan.Agreeing {
		byCredit[isCredited[m.Row]] = append(byCredit[isCredited[m.Row]], m)
	}
	out.Agreeing, out.Credited = firstRows(byCredit[false]), firstRows(byCredit[true])
	out.CreditedRows = len(byCredit[true])
	for _, line := range plan.Kept[:min(mostLines, len(plan.Kept))] {
		out.Kept = append(out.Kept, h.listLineOf(line))
	}
	for _, s := range plan.Skipped {
		out.Skipped = append(out.Skipped, skippedRow{s.Row, s.Code, s.Who, s.Key})
	}
	for _, n := range plan.Officers {
		name := officerName{Text: n.Text, Rows: n.Rows, Proposed: n.Proposed}
		if n.Answered {
			name.Officer = &n.Officer
		}
		out.Officers = append(out.Officers, name)
	}
	return out
}
