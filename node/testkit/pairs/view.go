package pairs

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// view is what users see of a subject, as named facts. Empty and false ones are left out.
type view map[string]string

var (
	timePattern = regexp.MustCompile(`\d{4}-\d\d-\d\d(T[\d:.]+Z)?|\d\d?/\d\d?/\d{4}|\d\d?:\d\d`)
	idPattern   = regexp.MustCompile(`\b[0-9a-f]{32}\b|\b[0-9a-z]{26}\b|\b[0-9a-f-]{36}\b`)
)

// look returns what a side's officer sees at her machine.
func (r *run) look(side int) view {
	u, v := r.user(side), view{}
	for role, path := range r.records {
		u.showRecord(v, role, u.peek(u.officer, path))
	}
	if r.subject.show != nil {
		r.subject.show(u, v)
	}
	u.mustSucceed("look")
	return v
}

// show adds a fact without what differs from run to run.
func (u *user) show(v view, name string, value any) {
	if value == nil {
		return
	}
	text := fmt.Sprint(value)
	if label, typed := u.labels[text]; typed {
		text = label
	}
	text = strings.ReplaceAll(strings.ReplaceAll(text, u.word, "X"), strings.ToLower(u.word), "x")
	if strings.ContainsAny(text, "0123456789") {
		text = timePattern.ReplaceAllString(idPattern.ReplaceAllString(text, "ID"), "TIME")
	}
	if text != "" && text != "false" && text != "[]" {
		v[name] = text
	}
}

// showRows adds some columns of a list whose order doesn't matter.
func (u *user) showRows(v view, name string, rows []answer, columns ...string) {
	var all []view
	for _, row := range rows {
		one := view{}
		for _, column := range columns {
			u.show(one, "."+column, row.at(column).value)
		}
		all = append(all, one)
	}
	v.addSorted(name, all)
}

// showFound adds the records that a search for the run's word finds.
func (u *user) showFound(v view, collection string) {
	var all []view
	for _, record := range u.search(collection).list("items") {
		one := view{}
		u.showRecord(one, "", record)
		all = append(all, one)
	}
	v.addSorted(collection, all)
}

func (v view) addSorted(name string, parts []view) {
	slices.SortFunc(parts, func(a, b view) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	for i, part := range parts {
		for key, value := range part {
			v[fmt.Sprint(name, i+1, key)] = value
		}
	}
}

func (u *user) showRecord(v view, role string, record answer) {
	c, exists := u.machine.Pack().Collection(record.text("collection"))
	if !exists {
		return
	}
	if record.text("deleted") != "" {
		v[role+".deleted"] = "true"
		return
	}
	v[role+".exists"] = "true"
	for name, value := range record.at("values").value.(object) {
		f, _ := c.Field(name)
		switch items, isList := value.([]any); {
		case value == nil:
		case f.Generated != "" || c.Numbering != nil && name == c.Numbering.Number || name == "ThuTu" && !isList:
			v[role+"."+name] = "NUMBER"
		case c.Clock != nil && name == c.Clock.Steps: // It explains a time.
		case isList:
			u.show(v, role+"."+name, sorted(answer{items}.each("", "")))
		default:
			u.show(v, role+"."+name, value)
		}
	}
	for _, step := range record.list("steps") {
		// A step that the program wrote for a form only repeats the values above.
		if move := step.text("move"); move != "" && step.text("back") == "" && step.text("edit") == "" {
			v[role+".step:"+move] = "true"
		}
	}
	requests := slices.Concat(record.each("requests", "field"), record.each("requests", "details"))
	u.show(v, role+".requests", sorted(requests))
	u.show(v, role+".flags", sorted(record.each("flags", "check")))
	u.show(v, role+".files", sorted(record.each("files", "name")))
	u.show(v, role+".printed", slices.Compact(sorted(record.each("printed", "form"))))
	u.show(v, role+".secret", record.at("secret").value)
}

func sorted(texts []string) []string { return slices.Sorted(slices.Values(texts)) }

// differences returns the names of the facts in which two views differ.
func (v view) differences(other view) []string {
	both := maps.Clone(v)
	maps.Copy(both, other)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(both)), func(name string) bool { return v[name] == other[name] })
}

func (v view) describe(other view) string {
	var lines []string
	for _, name := range v.differences(other) {
		lines = append(lines, fmt.Sprintf("%s is %q, not %q", name, v[name], other[name]))
	}
	return strings.Join(lines, "; ")
}
