package sources

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

var terms = map[string]node.Text{
	received:  {VI: "nhận trong kỳ", EN: "received in the period"},
	carried:   {VI: "chưa xong lúc đầu kỳ", EN: "open when the period began"},
	load:      {VI: "nhận trong kỳ hoặc từ kỳ trước", EN: "received in the period or carried over"},
	done:      {VI: "kết thúc trong kỳ", EN: "ended in the period"},
	open:      {VI: "chưa xong lúc cuối kỳ", EN: "open when the period ended"},
	early:     {VI: "trước ngày hẹn", EN: "before the day due"},
	punctual:  {VI: "không trễ hạn", EN: "not late"},
	late:      {VI: "quá hạn (kể cả đã gia hạn)", EN: "past the first deadline"},
	sector:    {VI: "lĩnh vực", EN: "sector"},
	procedure: {VI: "thủ tục", EN: "procedure"},
	"year":    {VI: "kỳ tính từ đầu năm", EN: "since the year began"},
	"today":   {VI: "đang ở xã hôm nay", EN: "living here today"},
	"not":     {VI: "trừ", EN: "except"},
	"true":    {VI: "có", EN: "yes"},
	"false":   {VI: "không", EN: "no"},
	"within":  {VI: "trong kỳ", EN: "in the period"},
	"share":   {VI: "tỷ lệ % của", EN: "the percentage of"},
	"among":   {VI: "trong số", EN: "among"},

	previousPeriod: {VI: "tính cho kỳ trước", EN: "for the previous period"},
	lastYear:       {VI: "tính cho cùng kỳ năm trước", EN: "for the same period a year earlier"},

	"": {VI: "không ghi", EN: "not given"},
}

// Describe says what a source counts, so that a person can check the program's reading.
func (p *Plan) Describe(s *Source) node.Text {
	if s.Figure != nil {
		return s.Figure.Label
	}
	return node.Text{VI: p.describe(s, func(t node.Text) string { return t.VI }), EN: p.describe(s, func(t node.Text) string { return t.EN })}
}

func (p *Plan) describe(s *Source, in func(node.Text) string) string {
	c := s.register.collection
	name := func(word string) string {
		if f, ok := c.Field(word); ok {
			return strings.ToLower(in(f.Label))
		}
		return in(terms[word])
	}
	parts := []string{in(c.Label)}
	if c.Confidential {
		parts = append(parts, name("today"))
	}
	for _, b := range s.books.registers {
		parts[0] += in(node.Text{VI: ", sổ ", EN: ", the register "}) + in(b.collection.Label)
	}
	for _, word := range []string{s.shows, s.sum, s.stage} {
		if word != "" {
			parts = append(parts, name(word))
		}
	}
	if s.unit > 1 {
		multiple, ok := units.NameOfMultiple(s.unit)
		if !ok {
			multiple = node.Textf("%d", "units of %d đồng", s.unit)
		}
		parts = append(parts, in(node.Text{VI: "đổi ra " + multiple.VI + " đồng", EN: "in " + multiple.EN}))
	}
	if s.date != "" {
		parts = append(parts, name(s.date)+" "+name("within"))
	}
	if s.shift != "" {
		parts = append(parts, name(s.shift))
	}
	if s.year {
		parts = append(parts, name("year"))
	}
	if s.besideEarly && slices.Equal(s.timing, []string{punctual}) {
		parts = append(parts, name(punctual)+", "+name("not")+" "+name(early))
	} else if s.timing != nil {
		parts = append(parts, name(slices.Max(s.timing)))
	}
	for _, cond := range s.where {
		var labels []string
		for _, code := range cond.codes {
			if code != "" || !needsChannel(cond) {
				labels = append(labels, in(p.label(c, cond.field, code)))
			}
		}
		between := ": "
		if cond.not {
			between += name("not") + " "
		}
		separator := ", "
		if slices.ContainsFunc(labels, func(label string) bool { return strings.Contains(label, ",") }) {
			separator = "; "
		}
		parts = append(parts, name(cond.field)+between+strings.Join(labels, separator))
	}
	for _, option := range s.Options() {
		parts = append(parts, in(option))
	}
	said := strings.Join(slices.Compact(parts), " · ")
	if s.whole != nil {
		return fmt.Sprintf("%s (%s) %s (%s)", name("share"), said, name("among"), p.describe(s.whole, in))
	}
	return said
}

func (p *Plan) label(c *schema.Collection, field, code string) node.Text {
	if f, ok := c.Field(field); ok && p.pack.CodeLists[f.List] != nil {
		if item, ok := p.pack.CodeLists[f.List].Item(code); ok {
			return item.Label
		}
	}
	if label, ok := rangeLabel(code); ok && c.Confidential {
		return label
	}
	if code == "" || code == "true" || code == "false" {
		return terms[code]
	}
	return node.Text{VI: code, EN: code}
}

// text formats a record's field for a report's cell.
func (p *Plan) text(r *register, field string, values map[string]any) string {
	f, ok := r.collection.Field(field)
	if !ok || values[field] == nil {
		return ""
	}
	if f.Type == schema.Date || f.Type == schema.Datetime {
		return time.UnixMilli(*r.collection.Moment(field, values)).In(p.pack.Zone()).Format(form.DayLayout)
	}
	codes, several := fields.List(field).Lookup(values)
	if !several {
		codes = []string{fmt.Sprint(values[field])}
	}
	var labels []string
	for _, code := range codes {
		labels = append(labels, p.label(r.collection, field, code).VI)
	}
	return strings.Join(strings.Fields(strings.Join(labels, ", ")), " ")
}
