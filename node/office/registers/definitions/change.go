package definitions

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/records/schema"
)

// changes holds a definition to the rules of change. A commune may still write under any earlier version, so whatever
// was sent keeps its meaning for ever. Fields and choices are compared by name, as records know them.
func (c *checker) changes(sent Definition) {
	if sent.ID == "" {
		return
	}
	c.at = Problem{}
	c.want(c.Restricted == sent.Restricted, "Sổ đã gửi nên không đổi được quyền xem. Hãy tạo sổ mới.",
		"Who sees a register can't change once it was sent. Make a new register.")
	for _, before := range sent.Fields {
		f, kept := c.fieldNamed(before.Name)
		if !kept {
			c.at = Problem{}
			c.want(false, "Ô “%s” đã gửi nên không xóa được. Hãy cho nó ngừng dùng.",
				"The field “%s” was sent, so it can't be removed. Retire it.", before.Label)
			continue
		}
		c.at = Problem{Field: f.ID}
		c.want(f.Type == before.Type && f.Unit == before.Unit,
			"Ô đã gửi nên không đổi được kiểu hay đơn vị. Hãy cho nó ngừng dùng và thêm ô mới.",
			"The type and unit of a field that was sent can't change. Retire it and add a new one.")
		c.want(f.Personal || !before.Personal, "Ô đã gửi là dữ liệu cá nhân thì vẫn phải là dữ liệu cá nhân.",
			"A field that was sent as personal data has to stay so.")
		c.want(!c.Restricted || f.Type != Officer || f.Retired == before.Retired,
			"Ô này quyết định ai được xem, nên không ngừng dùng được.",
			"This field decides who sees a record, so it can't be retired.")
		if f.Type == before.Type {
			c.keptChoices(f.Choices, before.Choices)
		}
	}
	for _, before := range sent.Additions {
		c.at = Problem{List: before.List}
		c.keptChoices(c.addition(before.List).Choices, before.Choices)
	}
}

func (c *checker) keptChoices(choices, sent []Choice) {
	for _, before := range sent {
		choice, kept := choiceCoded(choices, before.Code)
		c.want(kept, "Lựa chọn “%s” đã gửi nên không xóa được. Hãy cho nó ngừng dùng.",
			"The choice “%s” was sent, so it can't be removed. Retire it.", before.Label)
		c.want(!kept || choice.Closes == before.Closes,
			"Trạng thái “%s” đã gửi nên không đổi được giữa xong và chưa xong.",
			"The status “%s” was sent, so whether it finishes a record can't change.", before.Label)
	}
}

// BuiltIn is a register of the program that a province can add to.
type BuiltIn struct {
	ID        string              `json:"id"`
	Label     node.Text           `json:"label"`
	Countable bool                `json:"countable" doc:"An extension may have counts."`
	Lists     jsontype.List[List] `json:"lists" doc:"The code lists that take further choices."`
}

// List is a built-in code list.
type List struct {
	ID      string                `json:"id"`
	Label   node.Text             `json:"label" doc:"Of the field that uses it."`
	Choices jsontype.List[string] `json:"choices" doc:"The labels of its own choices."`
}

func builtIns(pack *schema.Pack) (all []BuiltIn) {
	for _, c := range pack.Collections {
		if extendable(c) {
			all = append(all, BuiltIn{c.ID, c.Label, c.KPI != nil, extendableLists(pack, c)})
		}
	}
	return all
}

// extendable reports whether officers fill in a register with the ordinary form. The books of certification have
// forms of their own.
func extendable(c *schema.Collection) bool {
	return c.Place == "" && c.KeptBy == "" && c.Copies == nil && !c.Confidential && c.WrittenBy(schema.FromOffice)
}

// extendableLists leaves out the lists whose codes mean something to the program or to the national portal: statuses,
// answers, the lists that the program fills, and those of a register whose records are submitted.
func extendableLists(pack *schema.Pack, c *schema.Collection) (lists []List) {
	for _, f := range c.Fields {
		l := pack.CodeLists[f.List]
		if l == nil || l.Fill != "" || l.Records != "" || f.Name == c.StatusField || f.Answer || f.KeptBy != "" ||
			c.OfficialField != "" || slices.ContainsFunc(lists, func(other List) bool { return other.ID == l.ID }) {
			continue
		}
		list := List{ID: l.ID, Label: f.Label}
		for _, item := range l.Items {
			list.Choices = append(list.Choices, item.Label.VI)
		}
		lists = append(lists, list)
	}
	return lists
}
