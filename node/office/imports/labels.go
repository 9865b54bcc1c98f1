package imports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/ml/tokenize"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxLookups limits how many different codes and labels one import looks up in code lists and procedures.
const maxLookups = 2000

// defaults returns the values that a form would fill in for a new record: the code of a procedure that the row only
// names, or the name of one that it only has the code of.
func (v *converter) defaults(values map[string]any) (filled map[string]any) {
	for _, label := range v.Collection.Fields {
		if label.LabelOf == "" {
			continue
		}
		code, ok := v.Collection.Field(label.LabelOf)
		if !ok || (values[code.Name] == nil) == (values[label.Name] == nil) {
			continue
		}
		given, _ := cmp.Or(values[code.Name], values[label.Name]).(string)
		item, known := v.items[given]
		if !known && len(v.items) < maxLookups {
			item = v.lookUp(code, given)
			v.items[given] = item
		}
		if name, fault := label.Parse(item.Label.VI); name != nil && fault == nil {
			return map[string]any{code.Name: item.Code, label.Name: name}
		}
	}
	return nil
}

// lookUp finds the one item with a code or a label: in the field's list, or among the procedures.
func (v *converter) lookUp(f *schema.Field, given string) (item schema.Item) {
	if code, ok := v.newCell(f).list.find(given); ok {
		item, _ = v.CodeLists[f.List].Item(code)
		return item
	}
	all, err := procedures.All()
	if clock := v.Collection.Clock; err != nil || clock == nil || clock.Procedure != f.Name {
		return item
	}
	if p, ok, _ := all.Get(given); ok { // an old dossier keeps its code, even if that has been replaced
		item.Code, item.Label.VI = p.Code, p.Name
		return item
	}
	if item = procedureCalled(all, given, fold.Text); item.Code == "" && !v.basic {
		item = procedureCalled(all, writtenOut(given), writtenOut)
	}
	return item
}

// procedureCalled returns the only procedure whose full or short name equals name after spell has normalised both, or
// else the zero Item.
func procedureCalled(all *procedures.List, name string, spell func(string) string) (item schema.Item) {
	wanted := spell(name)
	for _, p := range all.Find(name, nil, maxLookups) {
		if wanted != "" && (spell(p.Name) == wanted || spell(p.Short) == wanted) {
			if item.Code != "" {
				return schema.Item{}
			}
			item.Code, item.Label.VI = p.Code, p.Name
		}
	}
	return item
}

// IsProcedureName reports whether an import would take a written name for a procedure's.
func IsProcedureName(name string, p *procedures.Procedure) bool {
	isSame := func(own string) bool {
		return own != "" && (fold.Text(own) == fold.Text(name) || writtenOut(own) == writtenOut(name))
	}
	return isSame(p.Name) || isSame(p.Short)
}

// procedureAbbreviations writes out the abbreviations in procedures' names, beside those that package tokenize knows,
// such as ĐK. Some mean other things elsewhere. That does no harm, because the whole name has to match.
var procedureAbbreviations = map[string]string{
	"ct": "chung thuc", "ks": "khai sinh", "kh": "ket hon", "kt": "khai tu", "tthn": "tinh trang hon nhan",
	"dkks": "dang ky khai sinh", "dkkh": "dang ky ket hon", "dkkt": "dang ky khai tu",
}

// writtenOut returns the name of a procedure without accents, punctuation, abbreviations and a leading "Thủ tục".
func writtenOut(name string) string {
	all := tokenize.Split(name, len(name))
	for i, w := range all {
		all[i].Plain = cmp.Or(procedureAbbreviations[w.Plain], w.Plain)
	}
	return strings.TrimPrefix(tokenize.Plain(all), "thu tuc ")
}

var unknownName = cause{LeftOut, "unknown-name",
	"máy không nhận ra tên này; hãy viết đủ tên như trong danh mục, hoặc thêm cột “%[1]s” vào tệp",
	"this name is not recognised; write it in full as the catalogue does, or add a column “%[2]s” to the file"}

// unrecognised returns a finding about the cell that names something, such as a procedure, for which no code was found.
// It returns nil if the row has no such name for the code field.
func (v *converter) unrecognised(r Row, field string) *RowError {
	if v.Mapping != nil {
		return nil // names aren't looked up
	}
	for _, label := range v.Collection.Fields {
		name := fields.Text(label.Name).Get(r.Values)
		if label.LabelOf == field && name != "" && r.Values[field] == nil && r.Defaults[field] == nil {
			code, _ := v.Collection.Field(field)
			finding := unknownName.found(code.Label.VI, code.Label.EN)
			finding.Column, finding.Value = v.columnOf(label.Name), Private{name}
			return finding
		}
	}
	return nil
}

// explainRefusal points at the name that wasn't recognised, if the sink has refused a row for lack of its code. Only
// the sink knows whether the record exists and has a code already, and its outcome names the fields at fault.
func (v *converter) explainRefusal(r Row, o Outcome, findings []RowError) []RowError {
	for _, f := range v.Collection.Fields {
		if o.State == Refused && slices.Contains(o.Fields, f.Name) {
			if finding := v.unrecognised(r, f.Name); finding != nil {
				return []RowError{*finding}
			}
		}
	}
	return findings
}
