package pairs

import (
	"fmt"
	"maps"
	"path"
	"slices"

	"github.com/vungxa/vungxa/node/records/schema"
)

// primary is the role of the record that a subject is about.
const primary = "record"

func recordPath(collection, id string) string { return "collections/" + collection + "/records/" + id }

// record returns the path of the record with a role.
func (u *user) record(role string) string {
	u.need(u.records[role] != "", "a "+role)
	return u.records[role]
}

func (u *user) id(role string) string { return path.Base(u.record(role)) }

// create saves a record. The view shows it under a role, unless that is empty.
func (u *user) create(role, collection string, values object) {
	id := u.post("collections/"+collection+"/records", object{"values": values}).text("id")
	if id != "" && role != "" {
		u.records[role] = recordPath(collection, id)
	}
}

// open reads a record that an officer is about to work on.
func (u *user) open(path string) answer {
	record := u.get(path)
	u.need(record.text("deleted") == "", "a record that isn't deleted")
	return record
}

func (u *user) edit(path string, values object) {
	u.call("PATCH", path, object{"version": u.open(path).text("version"), "values": values})
}

func (u *user) withVersion(path, verb string) {
	u.post(path+verb, object{"version": u.get(path).text("version")})
}

func (u *user) remove(path string) {
	u.post(path+"/delete", object{"version": u.open(path).text("version")})
}

func (u *user) restore(path string) {
	u.need(u.get(path).text("deleted") != "", "a deleted record")
	u.withVersion(path, "/restore")
}

// move takes a step if the record offers it. It fills in what the step asks for, and a holder if it offers one.
func (u *user) move(path, id string) {
	record := u.open(path)
	i := slices.Index(record.each("moves", "id"), id)
	if holder := u.holderOf(record, id); i < 0 && u.inOrder && holder != "" {
		record = u.peek(holder, path) // A holder's step is offered only to her, but a colleague may take it too.
		i = slices.Index(record.each("moves", "id"), id)
	}
	if u.need(i >= 0, "the step to be offered"); u.refusal != "" {
		return
	}
	c, _ := u.machine.Pack().Collection(record.text("collection"))
	move := record.list("moves")[i]
	names := move.each("asks", "")
	if slices.Contains(move.each("offers", ""), c.AssignedField) {
		names = append(names, c.AssignedField)
	}
	u.post(path+"/moves/"+id, object{"version": record.text("version"), "values": u.values(c, names...)})
}

// holderOf returns a record's holder, if a move is hers to take.
func (u *user) holderOf(record answer, move string) string {
	if c, exists := u.machine.Pack().Collection(record.text("collection")); exists {
		if m, known := c.Move(move); known && m.By == schema.ByHolder {
			return record.text("values." + c.AssignedField)
		}
	}
	return ""
}

// search returns the page of a collection's records that have the run's word.
func (u *user) search(collection string) answer {
	acting := u.acting
	defer func() { u.acting = acting }()
	u.acting = false
	return u.post("collections/"+collection+"/search", object{"text": u.word})
}

// find returns the path of one of those records that mentions a text.
func (u *user) find(collection, text string) string {
	id := u.search(collection).first("items", text).text("id")
	u.need(id != "", "a record in "+collection)
	return recordPath(collection, id)
}

// values returns what this side types into some fields.
func (u *user) values(c *schema.Collection, names ...string) object {
	values := object{}
	for _, name := range names {
		f, _ := c.Field(name)
		values[name] = u.value(c, f)
	}
	return values
}

func (u *user) value(c *schema.Collection, f *schema.Field) any {
	later := (u.side + 1) % 3 // What is typed apart is later or larger than what was typed before.
	var text string
	switch {
	case f.Name == c.AssignedField:
		return u.Clerks[u.side]
	case c.Numbering != nil && f.Name == c.Numbering.Number:
		return fmt.Sprint(100_000+3*u.runs+later, "/UBND")
	case c.Numbering != nil && f.Name == c.Numbering.Date:
		return u.day(0)
	case f.Form == schema.FormTime:
		return fmt.Sprint("07:1", later)
	case f.Type == schema.Date:
		return u.typed(u.day(-3 - 3*(u.runs%1000) + later))
	case f.Type == schema.Datetime:
		return u.typed(u.day(70+7*later) + "T03:21:00Z")
	case f.Type == schema.Bool:
		return u.side == 0
	case f.Type.IsNumber():
		return 1 + later
	case f.List != "":
		items := u.machine.Pack().CodeLists[f.List].Items
		text = items[later%len(items)].Code
	default:
		text = u.says()
	}
	if f.Type == schema.List {
		return []string{text}
	}
	return text
}

// newValues returns the values of a new record.
func (u *user) newValues(c *schema.Collection) object {
	values := u.values(c, c.TitleField)
	for _, f := range c.Fields {
		if f.Required && f.Link == nil {
			values[f.Name] = u.value(c, f)
		}
	}
	if c.KPI != nil && c.KPI.Due != "" { // Every side's extension is later.
		values[c.KPI.Due] = u.day(63) + "T03:21:00Z"
		u.labels[u.day(63)+"T03:21:00Z"] = "the first deadline"
	}
	maps.Copy(values, firstValues[c.ID])
	return values
}

// firstValues are those of a new record that its fields' types don't suggest.
var firstValues = map[string]object{
	"dossiers":        {"MaTTHC": "1.004873", "Phi": 20_000},
	"outgoing":        {"NguoiKy": "Lý Thị Huệ", "ChucVu": "Chủ tịch"},
	"score_rules":     {"DiemChung": "3 3 3 3 3 3 3 3 3 3"},
	"poverty_reviews": {"Nam": 2026},
	"office_hours":    {"SangDen": "11:30"},
}
