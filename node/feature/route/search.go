package route

// SearchBody is a list as the page asks for it. [Caller.Query] turns it into a query.
type SearchBody struct {
	Text       string   `json:"text,omitempty" maxLength:"500" doc:"Words to find, with or without accents. The last may be incomplete."`
	Filters    []Filter `json:"filters,omitempty" maxItems:"32" nullable:"false" doc:"Conditions that all have to hold."`
	Status     string   `json:"status,omitempty" maxLength:"80" doc:"Only records that show this status: a code of the status field, one of the register's derived_statuses, or _none. A filter on that field finds what is stored instead."`
	IDs        []string `json:"ids,omitempty" maxItems:"200" nullable:"false" doc:"Only these records."`
	Flagged    bool     `json:"flagged,omitempty" doc:"Only records that fail a check."`
	Conflicted bool     `json:"conflicted,omitempty" doc:"Only records in which a person has to settle something."`
	Tick       string   `json:"tick,omitempty" enum:"here,office,province" doc:"Only records that have got exactly this far: this machine, the office, or the province."`
	Overdue    bool     `json:"overdue,omitempty" doc:"Only open records whose deadline had passed at the answer's as_of_ms."`
	Open       bool     `json:"open,omitempty" doc:"Only records that aren't finished."`
	Whose      string   `json:"whose,omitempty" enum:"mine,concerning" doc:"Given to the officer; or naming them, their department or their hamlet. Absent: the whole office."`
	Progress   bool     `json:"progress,omitempty" doc:"Count what came from each record."`
	Tasks      bool     `json:"tasks,omitempty" doc:"Give each record as a task too, with its next step."`
	Derived    bool     `json:"derived,omitempty" doc:"Give the values of the register's derived_fields, and a tally."`
	Commune    string   `json:"commune,omitempty" maxLength:"16" doc:"At a province: only the records of the commune with this code."`
	Sort       *Sort    `json:"sort,omitempty" doc:"The order. Without it, the register's own order applies."`
	Cursor     string   `json:"cursor,omitempty" maxLength:"4096" doc:"The value of next in the previous page."`
	Limit      int      `json:"limit,omitempty" minimum:"1" maximum:"200" doc:"The most records on a page. The default is 50."`
	Whole      bool     `json:"whole,omitempty" doc:"All pages are read for a print, which is logged as an export."`
}

// Filter is a condition on one field.
type Filter struct {
	Field string `json:"field" doc:"The field's name."`
	Op    string `json:"op" enum:"eq,from,to,empty" doc:"The field equals the value, is at least the value, is at most the value, or is empty."`
	Value any    `json:"value,omitempty" doc:"As in a record; none for empty."`
}

// Sort is the order of a list.
type Sort struct {
	Field string `json:"field" doc:"The name of a field that /schema marks as sortable."`
	Desc  bool   `json:"desc" doc:"The highest or latest comes first."`
}
