package lists

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// ListUpload is a list with what the officer has said about it.
type ListUpload struct {
	Content []byte      `json:"content" doc:"A workbook or CSV file of at most 8 MiB and 30,000 rows."`
	Choices ListChoices `json:"choices"`
	Source  string      `json:"source,omitempty" maxLength:"200" doc:"Who made the list. An import needs it."`
	Expect  string      `json:"expect,omitempty" doc:"A preview's plan, from which the import may not differ."`
}

// ListChoices are an officer's answers. The node finds out whatever is missing.
type ListChoices struct {
	Kind       households.CopyKind          `json:"kind,omitempty" enum:"residents,poverty,payments"`
	Date       string                       `json:"date,omitempty" doc:"Of the list. An import needs it."`
	Year       int                          `json:"year,omitempty" doc:"Of a poverty review."`
	Dates      string                       `json:"dates,omitempty" enum:"dmy,mdy"`
	SkipSheets []string                     `json:"skip_sheets,omitempty"`
	Columns    map[string]Role              `json:"columns,omitempty" doc:"Roles by heading."`
	Words      map[string]map[string]string `json:"words,omitempty" doc:"Answers by topic and word."`
	Take       []string                     `json:"take,omitempty" doc:"The lines for which the list counts."`
	Ethnicity  bool                         `json:"ethnicity,omitempty" doc:"Store the residents' ethnicity."`
	// Absent decides about those whom the list lacks. Without it they are gone, except where it lacks most of a hamlet.
	Absent string `json:"absent,omitempty" enum:"gone,stay" doc:"What becomes of those whom the list lacks."`

	Sheets listrows.Choices `json:"sheets,omitzero" maxItems:"1000" nullable:"false" required:"false"`
}

// ListPreview is what an import would do.
type ListPreview struct {
	Kind    households.CopyKind           `json:"kind" enum:"residents,poverty,payments"`
	Year    int                           `json:"year" doc:"Of a poverty review; else 0."`
	Sheets  jsontype.List[ListSheet]      `json:"sheets"`
	Columns jsontype.List[ListFileColumn] `json:"columns"`
	Words   jsontype.List[ListWord]       `json:"words"`
	Problem *node.Text                    `json:"problem,omitempty" doc:"Why the list can't be imported as it is."`
	Notes   jsontype.List[node.Text]      `json:"notes"`
	Account jsontype.List[node.Text]      `json:"account" doc:"The sheets and rows that are no people, and totals that agree."`
	Counts  ListCounts                    `json:"counts"`
	Lines   jsontype.List[ComparedLine]   `json:"lines" doc:"The first 1,000 of each outcome."`
	Saves   int                           `json:"saves" doc:"Records to write; 0 if the list is imported already."`
	Plan    string                        `json:"plan"`
	Source  string                        `json:"source" doc:"As named when this list was imported before; else empty."`
	Date    string                        `json:"date" doc:"The same for its date."`

	Layout *listrows.FileLayout `json:"layout,omitempty" doc:"Present if the request has sheets, even none."`
}

// ListSheet is a sheet of a workbook.
type ListSheet struct {
	Name string `json:"name"`
	Used bool   `json:"used"`
}

// ListFileColumn is a column of the file.
type ListFileColumn struct {
	Heading string                `json:"heading"`
	Role    Role                  `json:"role"`
	Samples jsontype.List[string] `json:"samples"`
}

// ListWord is a word of the list that has to mean a code.
type ListWord struct {
	Topic  string `json:"topic" enum:"hamlet,class,kind"`
	Word   string `json:"word" doc:"Empty for the rows that don't say."`
	Rows   int    `json:"rows"`
	Answer string `json:"answer" doc:"A code; + for a new hamlet; - for none; empty while it is open."`
}

// ListCounts count a list's households and people, and the lines of each outcome.
type ListCounts struct {
	Households int `json:"households"`
	People     int `json:"people"`
	Unchanged  int `json:"unchanged"`
	New        int `json:"new"`
	Changed    int `json:"changed"`
	Gone       int `json:"gone"`
	Held       int `json:"held"`
	Refused    int `json:"refused"`
	Noted      int `json:"noted"`
	Died       int `json:"died"`
	Unmatched  int `json:"unmatched"`
	Doubtful   int `json:"doubtful"`
}

// The outcomes of a [ComparedLine].
const (
	outcomeNew     = "new"
	outcomeChanged = "changed"
	outcomeGone    = "gone"
	outcomeHeld    = "held" // the list differs from what the office knows, and changes nothing unless it is taken
	outcomeRefused = "refused"
	outcomeNoted   = "noted" // imported, but worth a look

	outcomeDied      = "died"      // the list says so; the death is recorded only if the line is taken
	outcomeUnmatched = "unmatched" // kept until an officer gives it to a household
	outcomeDoubtful  = "doubtful"  // she may have died or left; the row changes nothing unless it is taken
)

// ComparedLine says what becomes of one person or household.
type ComparedLine struct {
	Outcome string                        `json:"outcome" enum:"new,changed,gone,held,refused,noted,died,unmatched,doubtful"`
	Take    string                        `json:"take,omitempty" doc:"Names a line that can be taken."`
	Sheet   string                        `json:"sheet,omitempty"`
	Row     int                           `json:"row,omitempty" doc:"Absent for somebody whom the list lacks."`
	Name    string                        `json:"name"`
	Born    string                        `json:"born" doc:"A date, a year or nothing."`
	Hamlet  string                        `json:"hamlet"`
	Head    string                        `json:"head,omitempty"`
	Reason  *node.Text                    `json:"reason,omitempty"`
	Changes jsontype.List[ListDifference] `json:"changes"`
}

// ListDifference is a field in which a list differs from the record.
type ListDifference struct {
	Field  node.Text `json:"field"`
	Before node.Text `json:"before"`
	After  node.Text `json:"after"`
}

// ListProgress is the answer to one step of an import.
type ListProgress struct {
	Saved     int `json:"saved"`
	Remaining int `json:"remaining" doc:"Send the list again, without expect, until this is 0."`
}
