package definitions

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// How many bytes of its label go into a register's ID, a field's name and a choice's code.
const idSize, nameSize, codeSize = 28, 36, 32

// freeName makes a name such as tinh_ho_ten from a label. It keeps at most size bytes of the label, and adds a number
// if the name is taken.
func freeName(prefix, label string, size int, taken []string) string {
	words := strings.FieldsFunc(fold.Text(label), func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9')
	})
	for len(words) > 1 && len(strings.Join(words, "_")) > size {
		words = words[:len(words)-1]
	}
	stem := cmp.Or(strings.Join(words, "_"), "x")
	base := prefix + stem[:min(size, len(stem))]
	name := base
	for n := 2; slices.Contains(taken, name); n++ {
		name = fmt.Sprint(base, "_", n)
	}
	return name
}

// firstField is the lowest id that a definition's field has in the pack. Those below it are the program's own fields.
const firstField = schema.FirstProvinceField + 100

// storedID returns the id under which records store the field. It follows from all that gives a value its meaning, so
// the formula never changes. The pack's own check refuses the rare register in which two fields get the same id.
func (f Field) storedID() uint32 {
	return firstField + crc32.ChecksumIEEE(fmt.Appendf(nil, "%s %s %s", f.Name, f.Type, f.Unit))>>2
}

// FigureID returns the id of a count's figure within a completed definition. Report cells and targets are tied to it,
// and the page may give a count's number again. So the id also follows from what is counted, though not from the label,
// the target or the order of the conditions. The formula never changes.
func (d Definition) FigureID(count Count) string {
	var tests []string
	for _, q := range count.Where {
		f, _ := d.field(q.Field)
		var codes []string
		for _, choice := range f.Choices {
			if q.Is == IsOneOf && slices.Contains(q.Choices, choice.ID) {
				codes = append(codes, choice.Code)
			}
		}
		slices.Sort(codes)
		tests = append(tests, fmt.Sprintf("%s %s %v", f.Name, q.Is, codes))
	}
	slices.Sort(tests)
	summed, _ := d.field(count.Field)
	meaning := fmt.Sprintf("%s %s %v", count.Kind, summed.Name, tests)
	return fmt.Sprint(schema.ProvincePrefix, count.ID, "_", fingerprint(meaning))
}

// fingerprint returns up to five letters and digits that stand for a text. More would make the longest id of a figure
// exceed the 64 characters that the API takes.
func fingerprint(text string) string {
	const base = 36
	return strconv.FormatUint(uint64(crc32.ChecksumIEEE([]byte(text))%(base*base*base*base*base)), base)
}

// numberedLike returns a copy whose numbers mean what they do in a version that was sent. A field or a choice gets the
// number that its name has there, and a new one gets a number that is free. That matters for a definition that wasn't
// made from that version: one from a file, or a draft from a backup.
func (d Definition) numberedLike(sent Definition) Definition {
	d = d.clone()
	var free int // above all numbers in use
	for _, f := range slices.Concat(d.Fields, sent.Fields) {
		free = max(free, f.ID)
	}
	fields, choices := map[int]int{}, map[int]map[int]int{} // the new numbers by the old ones
	for i, f := range d.Fields {
		before, wasSent := sent.fieldNamed(f.Name)
		if _, taken := sent.field(f.ID); wasSent {
			d.Fields[i].ID = before.ID
		} else if taken {
			free++
			d.Fields[i].ID = free
		}
		fields[f.ID], choices[f.ID] = d.Fields[i].ID, numberChoices(f.Choices, before.Choices)
	}
	for _, a := range d.Additions {
		numberChoices(a.Choices, sent.addition(a.List).Choices)
	}
	for i, count := range d.Counts {
		d.Counts[i].Field, d.Counts[i].By = fields[count.Field], cmp.Or(fields[count.By], count.By)
		for j, q := range count.Where {
			count.Where[j].Field = fields[q.Field]
			for k, id := range q.Choices {
				q.Choices[k] = choices[q.Field][id]
			}
		}
	}
	return d
}

// numberChoices does for some choices what numberedLike does for fields, and returns the new numbers by the old ones.
func numberChoices(choices, sent []Choice) map[int]int {
	var free int
	for _, c := range slices.Concat(choices, sent) {
		free = max(free, c.ID)
	}
	numbers := map[int]int{}
	for i, c := range choices {
		before, wasSent := choiceCoded(sent, c.Code)
		if _, taken := choiceOf(sent, c.ID); wasSent {
			choices[i].ID = before.ID
		} else if taken {
			free++
			choices[i].ID = free
		}
		numbers[c.ID] = choices[i].ID
	}
	return numbers
}
