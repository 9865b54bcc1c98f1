package printed

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const dayLayout = "02/01/2006"

var answers = map[bool]node.Text{true: {VI: "Có", EN: "Yes"}, false: {VI: "Không", EN: "No"}}

// Cell converts a field's value to nil, a string, an int64, a float64 or a time.Time.
func (l *Layout) Cell(f *schema.Field, value any) any {
	switch v := value.(type) {
	case bool:
		return l.Say(answers[v])
	case []string:
		labels := make([]string, len(v))
		for i, code := range v {
			labels[i] = l.label(f, code)
		}
		if l.Importable {
			return strings.Join(labels, "\n")
		}
		return strings.Join(labels, "; ")
	case schema.Fixed:
		return v.Float()
	case int64:
		if f.Type == schema.Datetime {
			return time.UnixMilli(v).In(l.Pack.Zone())
		}
		return v
	case string:
		if f.Type != schema.Date {
			return l.label(f, v)
		}
		if day, err := time.Parse(time.DateOnly, v); err == nil {
			return day
		}
		return v
	}
	return nil
}

// IsYear reports whether a field holds a calendar year, whose digits aren't grouped.
func (l *Layout) IsYear(f *schema.Field) bool {
	return fields.IsYear(f) ||
		slices.ContainsFunc(l.Register.Fields, func(date *schema.Field) bool { return date.Year == f.Name })
}

// readable is like Cell, but makes a text of everything except a whole amount.
func (l *Layout) readable(f *schema.Field, value any) any {
	cell := l.Cell(f, value)
	if n, isWhole := cell.(int64); !isWhole {
		return l.Text(cell)
	} else if l.IsYear(f) {
		return strconv.FormatInt(n, 10)
	}
	return cell
}

// Text returns a cell as it is printed.
func (l *Layout) Text(cell any) string {
	switch v := cell.(type) {
	case string:
		return v
	case time.Time:
		return v.Format(dayLayout)
	case int64:
		return l.grouped(strconv.FormatInt(v, 10))
	case float64:
		return l.grouped(strconv.FormatFloat(v, 'f', -1, 64))
	}
	return ""
}

// Texts returns a row as it is printed.
func (l *Layout) Texts(cells []any) (texts []string) {
	for _, cell := range cells {
		texts = append(texts, l.Text(cell))
	}
	return texts
}

// Day returns the day of a moment as it is printed.
func (l *Layout) Day(ms int64) string { return l.Text(time.UnixMilli(ms).In(l.Pack.Zone())) }

func (l *Layout) grouped(number string) string {
	group, point := ".", ","
	if l.English {
		group, point = point, group
	}
	whole, fraction, _ := strings.Cut(number, ".")
	for i := len(whole) - 3; i > 0 && whole[i-1] != '-'; i -= 3 {
		whole = whole[:i] + group + whole[i:]
	}
	return strings.TrimSuffix(whole+point+fraction, point)
}

func (l *Layout) label(f *schema.Field, code string) string {
	list := l.Pack.CodeLists[f.List]
	if list == nil {
		return code
	}
	if l.labels == nil {
		l.labels = map[*schema.Field]map[string]string{}
	}
	if l.labels[f] == nil {
		l.labels[f] = l.labelsOf(f, list)
	}
	return cmp.Or(l.labels[f][code], code)
}

// labelsOf returns the labels by code. An importable cell keeps a code whose label is ambiguous or has its own field.
func (l *Layout) labelsOf(f *schema.Field, list *schema.CodeList) map[string]string {
	labels, uses := map[string]string{}, map[string]int{}
	hasOwn := slices.ContainsFunc(l.Register.Fields, func(other *schema.Field) bool { return other.LabelOf == f.Name })
	for _, item := range list.Items {
		for word := range map[string]bool{item.Code: true, item.Label.VI: true, item.Label.EN: true} {
			uses[word]++
		}
	}
	for _, item := range list.Items {
		if label := l.Say(item.Label); !l.Importable || !hasOwn && uses[label] == 1 {
			labels[item.Code] = label
		}
	}
	return labels
}
