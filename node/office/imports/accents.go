package imports

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/ml/accents"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

var (
	accentsAdded  = cause{Noted, "accents", "dấu do máy gợi ý", "the machine suggested these accents"}
	accentsUnsure = cause{Doubtful, "accents-unsure", "dấu do máy gợi ý; hãy xem lại chữ trong [ ]: máy chưa chắc, hoặc là tên riêng nên giữ nguyên",
		"the machine suggested these accents; check the words in [ ], which are uncertain, or names and left as they were"}
)

// takesAccents reports whether a field holds free text, and not a name, number or code.
func (v *converter) takesAccents(f *schema.Field) bool {
	return (f.Type == schema.Text || f.Type == schema.Multiline) && !f.Person && f.List == "" && f.Link == nil &&
		!slices.Contains(v.numberFields(), f) && !slices.Contains([]string{v.person.Name, v.person.Number, v.person.Email}, f.Name)
}

// chooseAccents turns on accent restoration for the fields that the user has listed in Choices.Accents.
func (v *converter) chooseAccents() error {
	for _, name := range v.Choices.Accents {
		f, err := Field(v.Collection, name)
		if err != nil {
			return err
		}
		if !v.takesAccents(f) {
			return refuse("máy không đoán dấu cho %[1]s: chỉ thêm dấu cho lời văn, không cho họ tên, số hay mã",
				"%[2]s gets no accents: they are guessed for free text, not for names, numbers or codes", f.Label.VI, f.Label.EN)
		}
		if c := v.cellOf(f.Name); c != nil {
			if c.accents, err = accents.Shipped(); err != nil {
				return err
			}
		}
	}
	return nil
}

// lacksAccents reports whether accents are worth offering for a column.
func (v *converter) lacksAccents(p Proposal) bool {
	c := v.cellOf(p.Field)
	return c != nil && v.takesAccents(c.field) && slices.ContainsFunc(p.Samples, func(s sheet.Cell) bool {
		return strings.Contains(s.Text, " ") && strings.ContainsAny(s.Text, "aeiouAEIOU") && accents.Strip(s.Text) == s.Text
	})
}

// addAccents restores the accents of values that have none. It runs after the row has got its key, so that the row
// identifies the same record with and without accents.
func (v *converter) addAccents(j *judged) {
	for _, c := range v.cells {
		text := fields.Text(c.field.Name).Get(j.Values)
		if c.accents == nil || text == "" || j.fate != taken || accents.Strip(text) != text {
			continue
		}
		restored := c.accents.Restore(text).Value
		finding := accentsAdded.found()
		if len(restored.Doubts) > 0 {
			finding = accentsUnsure.found()
		}
		j.Values[c.field.Name], finding.Became.text = restored.Text, restored.Marked()
		if finding.Became.text != text {
			j.note(finding, c.name, text)
		}
	}
}
