package hamletquestions

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// HamletGrid is a request with all that its hamlets have answered. The page, Excel, paper and reports all read it.
type HamletGrid struct {
	Request  HamletRequest `json:"request"`
	Rows     []HamletRow   `json:"rows" nullable:"false" doc:"One for each hamlet that was asked."`
	Totals   []HamletTotal `json:"totals" nullable:"false" doc:"One for each question."`
	Answered int           `json:"answered" doc:"How many hamlets have answered."`
}

// HamletRow is what one hamlet has answered.
type HamletRow struct {
	Hamlet   string         `json:"hamlet" doc:"Its code."`
	Name     string         `json:"name"`
	Cells    []HamletCell   `json:"cells" nullable:"false" doc:"One for each question."`
	Answers  []HamletAnswer `json:"answers" nullable:"false" doc:"Those that nothing replaces, oldest first."`
	Replaced []HamletAnswer `json:"replaced" nullable:"false" doc:"Oldest first."`
	OpenedMS int64          `json:"opened_ms,omitempty" doc:"When its head first opened the request."`

	// Only the page's own route fills these in. An obstacle says why the phone of a silent hamlet can't have the request.
	Telephone string `json:"telephone,omitempty"`
	Obstacle  string `json:"obstacle,omitempty" enum:"no_phones,no_slip,not_sent,unconfirmed,not_shown"`
}

// HamletCell is a hamlet's answer to one question.
type HamletCell struct {
	Value   string   `json:"value,omitempty" doc:"As it is stored. None if it is unknown, which is never 0."`
	Number  *float64 `json:"number,omitempty" doc:"The value of a question for a number."`
	Differs bool     `json:"differs,omitempty" doc:"Answers differ, so the value is unknown until an officer settles it."`
}

// HamletTotal adds up one question.
type HamletTotal struct {
	Sum     float64 `json:"sum" doc:"Of the numbers, or how many have said yes. It means nothing without hamlets."`
	Hamlets int     `json:"hamlets" doc:"How many hamlets have a value."`
	AtLeast bool    `json:"at_least" doc:"Some hamlet has none."`
}

var errNoRequest error = node.Errorf(node.NotFound, "Không có lần hỏi này.", "there is no such request to the hamlets")

// having narrows records to the candidates with a value in a field.
func having[T string | int64 | bool | []string](records fields.Records, field fields.Field[T], value T) fields.Records {
	return fields.Candidates{Of: records, Subsets: []subset.Subset{subset.Equal{Field: field.Name(), Value: value}}}
}

// ReadGrid returns the grid of an office's request. Its rows are in the order in which the hamlets were asked.
func ReadGrid(records fields.Records, pack *schema.Pack, id string) (HamletGrid, error) {
	record, err := crdt.ParseRecordID(id)
	if err != nil {
		return HamletGrid{}, errNoRequest
	}
	named := fields.Candidates{Of: records, Subsets: []subset.Subset{subset.Named{IDs: []crdt.RecordID{record}}}}
	found, err := requests.Where(named, func(r engine.Placed) bool { return r.ID == record })
	if err != nil || len(found) == 0 {
		return HamletGrid{}, cmp.Or(err, errNoRequest)
	}
	return readGrid(records, pack, requestOf(found[0]))
}

// GridsFor returns the grids of the requests that were asked for a report and aren't withdrawn, the oldest first.
func GridsFor(records fields.Records, pack *schema.Pack, report string) ([]HamletGrid, error) {
	return gridsOf(having(records, requests.Report, report), records, pack, func(r HamletRequest) bool {
		return r.Report == report && !r.Withdrawn
	})
}

// gridsOf returns the grids of those candidates that are wanted, the oldest first.
func gridsOf(
	candidates, records fields.Records, pack *schema.Pack, wanted func(HamletRequest) bool,
) ([]HamletGrid, error) {
	found, err := requests.Where(candidates, func(r engine.Placed) bool { return wanted(requestOf(r)) })
	grids := make([]HamletGrid, len(found))
	for i := 0; i < len(found) && err == nil; i++ {
		grids[i], err = readGrid(records, pack, requestOf(found[i]))
	}
	slices.SortStableFunc(grids, func(a, b HamletGrid) int { return cmp.Compare(a.Request.AskedMS, b.Request.AskedMS) })
	return grids, err
}

func readGrid(records fields.Records, pack *schema.Pack, r HamletRequest) (HamletGrid, error) {
	changes := pack.Successors.Hamlets
	candidates := having(records, answers.Request, r.ID) // The field has one name in all three collections.
	isOurs := func(record engine.Placed) bool { return answers.Request.Get(record.Values) == r.ID }
	given := map[string][]HamletAnswer{}
	for _, c := range []fields.Collection{answers.Collection, typed.Collection} {
		found, err := c.Where(candidates, isOurs)
		if err != nil {
			return HamletGrid{}, err
		}
		for _, record := range found {
			if typed.TakenBack.Get(record.Values) {
				continue
			}
			a := answerOf(record)
			a.Officer, a.Late = typed.Officer.Get(record.Values), r.Closed && !slices.Contains(r.known, shortID(a.ID))
			hamlet := r.hamletFor(changes, a.hamlet)
			given[hamlet] = append(given[hamlet], a)
		}
	}
	opened, err := openings.Where(candidates, isOurs)
	grid := HamletGrid{Request: r, Rows: []HamletRow{}, Totals: []HamletTotal{}}
	for _, hamlet := range r.Hamlets {
		row := rowOf(r.Questions, given[hamlet])
		row.Hamlet, row.Name = hamlet, nameOf(pack, changes, hamlet)
		for _, o := range opened {
			if at := openings.Opened.Get(o.Values); r.hamletFor(changes, openings.Hamlet.Get(o.Values)) == hamlet {
				row.OpenedMS = min(at, cmp.Or(row.OpenedMS, at))
			}
		}
		grid.Rows, grid.Answered = append(grid.Rows, row), grid.Answered+min(len(row.Answers), 1)
	}
	for i := range r.Questions {
		grid.Totals = append(grid.Totals, totalOf(grid.Rows, i))
	}
	return grid, err
}

// nameOf returns today's name of an asked hamlet. One that has been merged since says which part it is.
func nameOf(pack *schema.Pack, changes *succession.Map, code string) string {
	name := code // A hamlet's code is its first name.
	for _, item := range pack.CodeLists[schema.HamletList].Items {
		if item.Code == code {
			name = item.Label.VI
		}
	}
	if changes.IsMerged(code) {
		return changes.PartName(code, name)
	}
	return name
}

// rowOf works out what the answers of one hamlet say together.
func rowOf(questions []HamletQuestion, given []HamletAnswer) HamletRow {
	slices.SortFunc(given, func(a, b HamletAnswer) int {
		return cmp.Or(cmp.Compare(a.ReceivedMS, b.ReceivedMS), cmp.Compare(len(a.replaces), len(b.replaces)),
			cmp.Compare(a.ID, b.ID))
	})
	replaced := map[string]bool{}
	for _, a := range given {
		for _, id := range a.replaces {
			replaced[id] = true
		}
	}
	row := HamletRow{Cells: []HamletCell{}, Answers: []HamletAnswer{}, Replaced: []HamletAnswer{}}
	for _, a := range given {
		if replaced[a.ID] {
			row.Replaced = append(row.Replaced, a)
		} else {
			row.Answers = append(row.Answers, a)
		}
	}
	for _, q := range questions {
		row.Cells = append(row.Cells, cellOf(q, row.Answers))
	}
	return row
}

func cellOf(q HamletQuestion, standing []HamletAnswer) HamletCell {
	cells := map[string]HamletCell{} // by what they mean, since 7 is 7.0
	for _, a := range standing {
		cell := HamletCell{Value: a.Values[q.Key]}
		if n, err := numbers.Read(cell.Value, numbers.English); q.Kind == Number && err == nil {
			cell.Number = new(n.Float())
			cells[strconv.FormatFloat(*cell.Number, 'f', -1, 64)] = cell
		} else if q.Kind != Number && cell.Value != "" {
			cells[cell.Value] = cell
		}
	}
	if len(cells) == 1 {
		return slices.Collect(maps.Values(cells))[0]
	}
	return HamletCell{Differs: len(cells) > 1}
}

func totalOf(rows []HamletRow, question int) (total HamletTotal) {
	for _, row := range rows {
		switch cell := row.Cells[question]; {
		case cell.Value == "":
			total.AtLeast = true
			continue
		case cell.Number != nil:
			total.Sum += *cell.Number
		case cell.Value == "true":
			total.Sum++
		}
		total.Hamlets++
	}
	// This makes 0.1 + 0.2 exactly 0.3. A number that was just formatted always parses.
	total.Sum, _ = strconv.ParseFloat(strconv.FormatFloat(total.Sum, 'f', maxDecimals, 64), 64)
	return total
}
