package route

// SearchBody is a list as the page asks for it. [Caller.Query] turns it into a query.
type SearchBody struct {
	Text       string   `json:"text,omitempty" maxLength:"500" doc:"Words, with or without diacritics; the last as far as it goes."`
	Filters    []Filter `json:"filters,omitempty" maxItems:"32" nullable:"false"`
	IDs        []string `json:"ids,omitempty" maxItems:"200" nullable:"false" doc:"Only these records."`
	Flagged    bool     `json:"flagged,omitempty"`
	Conflicted bool     `json:"conflicted,omitempty"`
	Tick       string   `json:"tick,omitempty" enum:"here,office,province"`
	Overdue    bool     `json:"overdue,omitempty" doc:"Judged at as_of_ms."`
	Open       bool     `json:"open,omitempty"`
	Whose      string   `json:"whose,omitempty" enum:"mine,concerning" doc:"Given to the officer; or naming them, their department or their hamlet. Absent: the whole office."`
	Progress   bool     `json:"progress,omitempty" doc:"Count what came from each record."`
	Tasks      bool     `json:"tasks,omitempty" doc:"Give each record as a task too, with its next step."`
	Commune    string   `json:"commune,omitempty" maxLength:"16" doc:"At a province: only the records of the commune with this code."`
	Sort       *Sort    `json:"sort,omitempty"`
	Cursor     string   `json:"cursor,omitempty" maxLength:"4096" doc:"next of the page before."`
	Limit      int      `json:"limit,omitempty" minimum:"1" maximum:"200" doc:"50 if absent."`
}

// Filter is a condition on one field.
type Filter struct {
	Field string `json:"field"`
	Op    string `json:"op" enum:"eq,from,to,empty"`
	Value any    `json:"value,omitempty" doc:"As in a record; none for empty."`
}

// Sort is the order of a list.
type Sort struct {
	Field string `json:"field"`
	Desc  bool   `json:"desc"`
}
