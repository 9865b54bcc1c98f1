package definitions

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// storage says how a pack declares a type. Stored records depend on typ, so it never changes.
type storage struct {
	typ  schema.Type
	max  int
	list string // a built-in code list
}

var storedAs = map[Type]storage{
	Text:      {typ: schema.Text, max: 500},
	Multiline: {typ: schema.Multiline},
	Integer:   {typ: schema.Integer},
	Decimal:   {typ: schema.Decimal},
	Money:     {typ: schema.Money},
	Date:      {typ: schema.Date},
	Bool:      {typ: schema.Bool},
	OneChoice: {typ: schema.Code},
	Choices:   {typ: schema.List},
	Name:      {typ: schema.Text},
	Phone:     {typ: schema.Text, max: 32},
	Identity:  {typ: schema.Text, max: 20},
	Address:   {typ: schema.Text, max: 300},
	Hamlet:    {typ: schema.Code, list: "Thon"},
	Officer:   {typ: schema.Code, list: "CanBo"},
	Status:    {typ: schema.Code},
	Deadline:  {typ: schema.Datetime},
}

// The names of the fields that the program adds to a register.
const (
	enteredAt  = schema.ProvincePrefix + "ghi_luc"
	enteredBy  = schema.ProvincePrefix + "nguoi_vao_so"
	finishedAt = schema.ProvincePrefix + "xong_luc"
	secretFlag = schema.ProvincePrefix + "han_che"
	attached   = schema.ProvincePrefix + "tep"
	stepsTaken = schema.ProvincePrefix + "cac_buoc"
	endings    = schema.ProvincePrefix + "cac_lan_ket_thuc_truoc"
	reopenedAt = schema.ProvincePrefix + "mo_lai_lan_cuoi_luc"
	firstDue   = schema.ProvincePrefix + "han_ban_dau_truoc_khi_lui"
	extendedAt = schema.ProvincePrefix + "lui_han_lan_dau_luc"
)

var ownNames = []string{
	enteredAt, enteredBy, finishedAt, secretFlag, attached, stepsTaken, endings, reopenedAt, firstDue, extendedAt,
}

// ownField is a field that the program adds to a register.
type ownField struct {
	offset int // from schema.FirstProvinceField
	name   string
	label  node.Text
	keptBy string
	keys   string
}

// ownFields depend on retired fields too, so that no later version lacks one that an earlier one has written.
func (d Definition) ownFields() []ownField {
	has := func(t Type) bool { return slices.ContainsFunc(d.Fields, func(f Field) bool { return f.Type == t }) }
	fields := []ownField{
		{1, enteredAt, node.Text{VI: "Ghi lúc", EN: "Entered at"}, schema.KeeperEntry,
			"type: datetime, filter: true, sortable: true, policy: min"},
		{2, attached, node.Text{VI: "Tệp", EN: "Files"}, schema.KeeperFiles, "type: files, kind: set"},
	}
	if d.Restricted {
		fields = append(fields, ownField{3, secretFlag, node.Text{VI: "Hạn chế người xem", EN: "Restricted"},
			"restricted", "type: bool, policy: max"})
	}
	if d.Restricted || has(Deadline) {
		fields = append(fields, ownField{4, enteredBy, node.Text{VI: "Người vào sổ", EN: "Entered by"}, "",
			"type: code, list: CanBo, filter: true"})
	}
	if has(Deadline) {
		fields = append(fields, ownField{5, finishedAt, node.Text{VI: "Xong lúc", EN: "Finished at"}, "",
			"type: datetime, filter: true, sortable: true, policy: review"})
	}
	if has(Status) {
		fields = append(fields, ownField{6, stepsTaken, node.Text{VI: "Các bước", EN: "Steps"}, schema.KeeperSteps,
			"type: list, max: 8000"})
	}
	if has(Deadline) {
		fields = append(fields,
			ownField{7, endings, node.Text{VI: "Các lần kết thúc trước", EN: "Earlier endings"}, "reopenings",
				"type: list, max: 1000"},
			ownField{8, reopenedAt, node.Text{VI: "Mở lại lần cuối lúc", EN: "Last reopened at"}, "reopenings",
				"type: datetime, sortable: true"},
			ownField{9, firstDue, node.Text{VI: "Hạn ban đầu", EN: "First deadline"}, "", "type: datetime, policy: min"},
			ownField{10, extendedAt, node.Text{VI: "Gia hạn lúc", EN: "Extended at"}, schema.KeeperExtensions,
				"type: datetime, policy: min"})
	}
	return fields
}

// yamlWriter writes lines of YAML. Labels reach it only through text, so they can't add a key.
type yamlWriter struct {
	strings.Builder
	cleared []string // the roles that read a restricted register
}

func (w *yamlWriter) line(format string, args ...any) { fmt.Fprintf(w, format+"\n", args...) }

func text(label string) string { return bilingual(node.Text{VI: label, EN: label}) }

func bilingual(t node.Text) string {
	return fmt.Sprintf("{vi: %s, en: %s}", strconv.Quote(t.VI), strconv.Quote(t.EN))
}

func sequence(names []string) string { return "[" + strings.Join(names, ", ") + "]" }

// quotedSequence writes texts that people have typed, or nothing if there are none.
func quotedSequence(texts []string) string {
	if len(texts) == 0 {
		return ""
	}
	quoted := make([]string, len(texts))
	for i, text := range texts {
		quoted[i] = strconv.Quote(text)
	}
	return sequence(quoted)
}

// mapping writes pairs of keys and values, and leaves out those whose value is empty, false or 0.
func mapping(pairs ...any) string {
	var entries []string
	for i := 0; i < len(pairs); i += 2 {
		if value := pairs[i+1]; value != "" && value != false && value != 0 {
			entries = append(entries, fmt.Sprint(pairs[i], ": ", value))
		}
	}
	return "{" + strings.Join(entries, ", ") + "}"
}

// Overlay returns a definition that has no problems as the YAML of an overlay on the built-in pack.
func Overlay(d Definition, builtIn *schema.Pack) []byte {
	w := &yamlWriter{cleared: builtIn.ClearedRoles()}
	w.codeLists(d)
	if d.extends() {
		w.extension(d)
	} else {
		w.collection(d)
	}
	w.figures(d)
	return []byte(w.String())
}

func (d Definition) listOf(f Field) string {
	if !f.Type.hasChoices() {
		return storedAs[f.Type].list
	}
	return fmt.Sprint(schema.ProvincePrefix, f.ID, "_", strings.TrimPrefix(d.ID, schema.ProvincePrefix))
}

func (w *yamlWriter) codeLists(d Definition) {
	for _, f := range d.Fields {
		if !f.Type.hasChoices() {
			continue
		}
		if w.Len() == 0 {
			w.line("code_lists:")
		}
		w.line("  %s:\n    label: %s\n    items:", d.listOf(f), text(f.Label))
		w.items("      ", f.Choices)
		var spellings []any
		for _, c := range f.Choices {
			spellings = append(spellings, c.Code, quotedSequence(c.Also))
		}
		if also := mapping(spellings...); also != "{}" {
			w.line("    also: %s", also)
		}
		closing := slices.DeleteFunc(slices.Clone(f.Choices), func(c Choice) bool { return !c.Closes })
		if len(closing) > 0 {
			w.line("  %s:\n    label: {vi: Đã xong, en: Finished}\n    items:", closingListOf(d.listOf(f)))
			w.items("      ", closing)
		}
	}
}

// closingListOf names the code list that has those statuses of another list that finish a record. Only [ReadOverlay]
// reads it. A pack says the same in kpi.closed, but only for a register that has a deadline.
func closingListOf(statuses string) string {
	return schema.ProvincePrefix + "x" + strings.TrimPrefix(statuses, schema.ProvincePrefix)
}

func (w *yamlWriter) items(indent string, choices []Choice) {
	for _, c := range choices {
		w.line("%s- %s", indent, mapping("code", c.Code, "label", text(c.Label), "retired", c.Retired))
	}
}

func (w *yamlWriter) fields(d Definition) {
	w.line("    fields:")
	for _, f := range d.Fields {
		as, hint, unit := storedAs[f.Type], "", ""
		if f.Hint != "" {
			hint = text(f.Hint)
		}
		if f.Unit != "" {
			unit = strconv.Quote(f.Unit)
		}
		worded := as.typ == schema.Text || as.typ == schema.Multiline
		ordered := !f.Type.is(Multiline, Choices)
		w.line("      - %s", mapping("id", f.storedID(), "name", f.Name, "label", text(f.Label), "hint", hint,
			"type", as.typ, "list", d.listOf(f), "max", as.max, "unit", unit, "person", f.Type == Name,
			"required", f.Required, "retired", f.Retired, "search", worded, "filter", ordered && !worded,
			"sortable", ordered, "policy", schema.PolicyReview, "also", quotedSequence(f.Also)))
	}
}

// names returns the names of the fields for which keep reports true.
func (d Definition) names(keep func(Field) bool) (names []string) {
	for _, f := range d.Fields {
		if keep(f) {
			names = append(names, f.Name)
		}
	}
	return names
}

func anyField(Field) bool     { return true }
func isCurrent(f Field) bool  { return !f.Retired }
func isPersonal(f Field) bool { return f.Personal }
func isPublic(f Field) bool   { return !f.Personal }

// people groups the fields that describe persons: the first phone number goes with the first name, and so on. Retired
// fields come last, so that a field takes the place of the one that it replaces, and old values are still found.
func (d Definition) people() (people []string) {
	byID := Definition{Fields: slices.SortedFunc(slices.Values(d.Fields), func(a, b Field) int { return a.ID - b.ID })}
	nth := func(t Type, n int) string {
		names := append(byID.names(func(f Field) bool { return f.Type == t && !f.Retired }),
			byID.names(func(f Field) bool { return f.Type == t && f.Retired })...)
		return cmp.Or(names[min(n, len(names)):]...)
	}
	for n := 0; nth(Name, n) != ""; n++ {
		people = append(people, mapping("name", nth(Name, n), "number", nth(Identity, n), "phone", nth(Phone, n),
			"address", nth(Address, n)))
	}
	return people
}

func (w *yamlWriter) extension(d Definition) {
	w.line("extensions:\n  - collection: %s", d.ID)
	if len(d.Fields) > 0 {
		w.line("    section: %s", bilingual(node.Text{VI: "Tỉnh yêu cầu thêm", EN: "Added by the province"}))
		w.line("    database: %s", sequence(d.names(isPublic)))
		w.line("    personal: %s\n    people: %s", sequence(d.names(isPersonal)), sequence(d.people()))
		if len(d.people()) == 0 { // Otherwise the fields may be about somebody else.
			w.line("    disclosed: %s", sequence(d.names(isPersonal)))
		}
		w.fields(d)
	}
	for i, a := range d.Additions {
		if i == 0 {
			w.line("    items:")
		}
		w.line("      %s:", a.List)
		w.items("        ", a.Choices)
	}
}

// HasTitle reports whether lists have a field by which to call a record.
func (d Definition) HasTitle() bool { return d.title().ID != 0 }

// title returns the field by which lists call a record, or the zero Field if none is fit for that.
func (d Definition) title() Field {
	for _, types := range [][]Type{{Name, Text}, {Address, Identity, Phone, Hamlet, OneChoice}} {
		if f, ok := find(d.Fields, func(f Field) bool { return !f.Retired && f.Type.is(types...) }); ok {
			return f
		}
	}
	return Field{}
}

// columns returns the title, the next few fields, and the deadline and the status.
func (d Definition) columns() []string {
	const leading = 6
	title := d.title()
	columns := append([]string{title.Name}, d.names(func(f Field) bool {
		return !f.Retired && f.ID != title.ID && !f.Type.is(Multiline, Deadline, Status)
	})...)
	last := d.names(func(f Field) bool { return !f.Retired && f.Type.is(Deadline, Status) })
	return append(columns[:min(len(columns), leading+1-len(last))], last...)
}

func (w *yamlWriter) collection(d Definition) {
	w.line("collections:\n  - id: %s\n    label: %s", d.ID, text(d.Label))
	if d.Retired {
		w.line("    retired: true")
	}
	w.line("    title: %[1]s\n    columns: %[2]s\n    sort: {field: %[1]s}", d.title().Name, sequence(d.columns()))
	w.line("    printed:\n      title: %s\n      columns:", text(d.Label))
	for _, name := range d.names(isCurrent) {
		w.line("        - {field: %s}", name)
	}
	w.line("    database: %s", sequence(d.names(isPublic)))
	w.privacy(d)
	w.work(d)
	w.fields(d)
	var handling []string
	for _, f := range d.ownFields() {
		keys := mapping("id", schema.FirstProvinceField+f.offset, "name", f.name, "label", bilingual(f.label),
			"kept_by", f.keptBy)
		w.line("      - %s, %s}", strings.TrimSuffix(keys, "}"), f.keys)
		if f.keptBy == "" {
			handling = append(handling, f.name)
		}
	}
	w.line("    sections:\n      - {label: %s, fields: %s}", text(d.Label), sequence(d.names(anyField)))
	if len(handling) > 0 {
		w.line("      - {label: {vi: Theo dõi, en: Handling}, fields: %s}", sequence(handling))
		w.line("    asks: %s", sequence(d.names(isCurrent)))
	}
}

func (w *yamlWriter) privacy(d Definition) {
	people, disclosed := d.people(), anyField
	if len(people) > 1 {
		disclosed = isPublic // The personal fields may be about somebody else.
	}
	if d.inUse(Name).ID != 0 { // A citizen's page is opened from a record of hers.
		w.line("    person: %s", people[0])
		people = people[1:]
	}
	w.line("    privacy:\n      personal: %s", sequence(d.names(isPersonal)))
	w.line("      disclosed: %s\n      people: %s", sequence(d.names(disclosed)), sequence(people))
	if d.Restricted {
		w.line("    secret: {always: true, flag: %s, roles: %s}", secretFlag, sequence(w.cleared))
	}
}

// start returns the status of a new record.
func (f Field) start() Choice {
	first, _ := find(f.Choices, func(c Choice) bool { return !c.Retired })
	return first
}

// work writes the keys from which the program derives steps, reminders and who sees what.
func (w *yamlWriter) work(d Definition) {
	status, deadline, by, first := d.inUse(Status), d.inUse(Deadline), "", ""
	if deadline.ID != 0 {
		first = firstDue
	}
	if d.Restricted || deadline.ID != 0 {
		by = enteredBy
	}
	if work := mapping("hamlet", d.inUse(Hamlet).Name, "by", by, "first", first); work != "{}" {
		w.line("    work: %s", work)
	}
	if officer := d.inUse(Officer); officer.ID != 0 {
		w.line("    assigned: %s", officer.Name)
	}
	if status.ID == 0 {
		return
	}
	w.line("    status: %s\n    starts: %s", status.Name, status.start().Code)
	var open, closed, moves []string
	for _, c := range status.Choices {
		sets := ""
		if c.Closes && deadline.ID != 0 {
			sets = sequence([]string{finishedAt})
		}
		if len(open) > 0 && !c.Retired {
			moves = append(moves, mapping("id", fmt.Sprint("to-", c.ID), "label", text(c.Label), "from", sequence(open),
				"to", c.Code, "sets", sets))
		}
		if c.Closes {
			closed = append(closed, c.Code)
		} else {
			open = append(open, c.Code)
		}
	}
	if len(moves) > 0 {
		w.line("    moves:\n      - %s", strings.Join(moves, "\n      - "))
	}
	if deadline.ID != 0 {
		w.line("    kpi: %s",
			mapping("received", enteredAt, "resolved", finishedAt, "due", deadline.Name, "closed", sequence(closed)))
	}
}
