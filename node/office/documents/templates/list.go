package templates

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const figuresPrefix = "SoLieu"

// addList adds the placeholders that describe a whole list.
func (c *catalogue) addList() {
	list := c.group("DanhSach", text("Cả danh sách", "The whole list"), nil)
	list.add("Ten", text("Tên sổ", "The register's name"), func(*page, item) any { return c.register.Label.VI })
	list.add("TongSo", text("Số dòng", "The number of rows"), func(p *page, _ item) any { return counted(len(p.rows)) })
	list.add("DieuKien", text("Điều kiện lọc", "The filters"), func(p *page, _ item) any { return c.describe(p.query) })

	figures := c.group(figuresPrefix, text("Từng số liệu của danh sách", "Each figure of the list"), c.figures)
	figures.add("Ten", text("Chỉ tiêu", "Name"), func(_ *page, i item) any { return i.name })
	figures.add("GiaTri", text("Số liệu", "Value"), func(_ *page, i item) any { return i.value }).fromRecord = true

	rows := c.group(rowsPrefix, text("Từng dòng của danh sách", "Each row of the list"), func(p *page) []item {
		return c.itemsOf(p.rows[:min(len(p.rows), p.shownRows)])
	})
	c.addFields(rows, c.register, itemValues)
}

// figures counts the list's rows, also by their status, and adds up the numbers in its columns.
func (c *catalogue) figures(p *page) []item {
	items := []item{{name: "Tổng số", value: counted(len(p.rows))}}
	if status, ok := c.register.Field(c.register.StatusField); ok {
		counts := map[string]int{}
		var labels []string
		for _, row := range p.rows {
			code := fields.Text(status.Name).Get(row.Values)
			label := cmp.Or(labelOf(c.pack, status, code), "Chưa ghi trạng thái")
			if counts[label]++; counts[label] == 1 {
				labels = append(labels, label)
			}
		}
		for _, label := range labels {
			items = append(items, item{name: "- " + label, value: counted(counts[label])})
		}
	}
	for _, f := range c.register.Fields {
		if c.isSummed(f) {
			if sum := sumOf(c.itemsOf(p.rows), f); sum != nil {
				value := fieldValue(c.pack, c.register, f, map[string]any{f.Name: sum})
				items = append(items, item{name: "Cộng " + inline(f.LabelWithUnit().VI), value: value})
			}
		}
	}
	return items
}

func (c *catalogue) isSummed(f *schema.Field) bool {
	if c.register.Fee != nil && c.register.Fee.Amount == f.Name {
		return true
	}
	isCounter := slices.ContainsFunc(c.register.Fields, func(link *schema.Field) bool {
		return link.Link != nil && link.Link.Counts == f.Name
	})
	return f.Type.IsNumber() && slices.Contains(c.register.Columns, f.Name) && !isCounter && !isYear(c.register, f)
}

// sumOf returns nil if no row has a value.
func sumOf(rows []item, f *schema.Field) (sum any) {
	for _, row := range rows {
		switch n := row.values[f.Name].(type) {
		case int64:
			before, _ := sum.(int64)
			sum = before + n
		case schema.Fixed:
			before, _ := sum.(schema.Fixed)
			sum = before + n
		}
	}
	return sum
}

// describe says which records a list has, so that its figures aren't taken for those of the whole register.
func (c *catalogue) describe(q *engine.Query) string {
	if q == nil {
		return "một hồ sơ"
	}
	var conditions []string
	add := func(applies bool, condition string) {
		if applies {
			conditions = append(conditions, condition)
		}
	}
	add(q.Scope != "", overview.OfficeName(c.pack, downlink.CommuneOf(q.Scope)))
	for _, filter := range q.Filters {
		if f, ok := c.register.Field(filter.Field); ok {
			add(true, inline(f.Label.VI)+" "+c.describeFilter(f, filter))
		}
	}
	add(q.Text != "", fmt.Sprintf("có từ “%s”", q.Text))
	add(q.Open, "chưa xong")
	add(q.Overdue, "quá hạn")
	add(q.Flagged, "có cảnh báo")
	add(q.Conflicted, "có xung đột")
	add(q.Tick != nil, "lọc theo tình trạng gửi lên tỉnh")
	add(q.Tags != nil, "việc liên quan đến người lập")
	return cmp.Or(strings.Join(conditions, "; "), "toàn bộ sổ")
}

func (c *catalogue) describeFilter(f *schema.Field, filter engine.Filter) string {
	if filter.Op == engine.Missing {
		return "để trống"
	}
	value, _ := show(fieldValue(c.pack, c.register, f, map[string]any{f.Name: filter.Value}), nil)
	return cmp.Or(map[engine.Op]string{engine.From: "từ ", engine.To: "đến "}[filter.Op], "là ") + value
}
