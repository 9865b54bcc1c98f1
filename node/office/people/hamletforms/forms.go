package hamletforms

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/records/schema"
)

// The ids of forms. That of a province's register is RegisterForm followed by the id of its collection.
const (
	DangerForm   = "danger"
	DamageForm   = "damage"
	RegisterForm = "register:"
)

// The names of the answers that are no field of a register.
const (
	DangerKind = "NguyHiem"
	DangerText = "MoTa"
	HouseText  = "MoTaNha" // The head describes the house, and the officer grades it.
)

// longestAnswer is in characters. It keeps a form well within what the province accepts.
const longestAnswer = 4000

// mostHectares is more than a household farms, and less than most fields measure in square metres.
const mostHectares = 99

// Form is what a phone asks for one record, in Vietnamese. It names no citizen and no officer.
type Form struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	Hint  string `json:"hint"`
	// NameField is the answer by which lists call the form. For a choice they show its label.
	NameField  string  `json:"name_field"`
	Fields     []Field `json:"fields"`
	Collection string  `json:"-"` // the register in which it is entered
}

// Field is one question of a form. Every answer travels as a string.
type Field struct {
	Name     string   `json:"name"`
	Label    string   `json:"label"`
	Type     string   `json:"type"` // text, long, count, number, date, choice or flag
	Required bool     `json:"required,omitempty"`
	Unit     string   `json:"unit,omitempty"`
	Max      int      `json:"max,omitempty"` // the most characters of a text, or the highest count
	Choices  []Choice `json:"choices,omitempty"`
	Group    string   `json:"group,omitempty"`    // the row behind which it is folded
	Casualty string   `json:"casualty,omitempty"` // what it counts, if a count above 0 calls for the telephone
}

// Choice is one answer that a question offers.
type Choice struct {
	Code  string `json:"code"`
	Label string `json:"label"`
}

var dangerKinds = []Choice{
	{"landslide", "Sạt lở"}, {"flood", "Lũ, ngập"}, {"fire", "Cháy"}, {"road", "Mất đường, sập cầu"},
	{"power", "Đứt dây điện"}, {"disease", "Dịch bệnh"},
}

// DangerLabel returns the name of a kind of danger, or a general word for a code that this release doesn't know.
func DangerLabel(code string) string {
	if i := slices.IndexFunc(dangerKinds, func(c Choice) bool { return c.Code == code }); i >= 0 {
		return dangerKinds[i].Label
	}
	return "Nguy hiểm"
}

// Forms returns the forms that a slip can offer: a danger, a household's damage, and the province's registers.
func Forms(pack *schema.Pack) (forms []Form) {
	ids := []string{DangerForm, DamageForm}
	for _, c := range pack.Collections {
		if !c.Retired {
			ids = append(ids, RegisterForm+c.ID)
		}
	}
	for _, id := range ids {
		if form, ok := FormOf(pack, id); ok {
			forms = append(forms, form)
		}
	}
	return forms
}

// FormOf finds a form by its id. It also finds that of a retired register, whose forms may still be waiting.
func FormOf(pack *schema.Pack, id string) (Form, bool) {
	collection, build := "", registerForm
	switch {
	case id == DangerForm:
		collection, build = "petitions", dangerForm
	case id == DamageForm:
		collection, build = "damages", damageForm
	case strings.HasPrefix(id, RegisterForm+schema.ProvincePrefix):
		collection = strings.TrimPrefix(id, RegisterForm)
	}
	c, ok := pack.Collection(collection)
	if !ok || c.Secret != nil && c.Secret.Always {
		return Form{}, false
	}
	form := build(pack, c)
	form.ID, form.Collection = id, c.ID
	return form, len(form.Fields) > 0
}

func dangerForm(*schema.Pack, *schema.Collection) Form {
	return Form{Title: "Báo nguy hiểm", Hint: "Sạt lở, lũ, cháy, mất đường…", NameField: DangerKind, Fields: []Field{
		{Name: DangerKind, Label: "Có chuyện gì?", Type: "choice", Required: true, Choices: dangerKinds},
		{Name: DangerText, Label: "Ở đâu, thế nào?", Type: "text", Max: longestAnswer - 100}, // A petition has a lead.,
	}}
}

func damageForm(pack *schema.Pack, c *schema.Collection) Form {
	form := Form{Title: "Thiệt hại do thiên tai", Hint: "Mỗi hộ một phiếu", NameField: c.TitleField}
	ask := func(group string, highest int, names ...string) {
		for _, field := range questions(pack, c, func(name string) bool { return slices.Contains(names, name) }) {
			field.Group = group
			if field.Type == "count" {
				field.Max = highest // as in the register's checks
			} else if field.Type == "number" {
				field.Max = mostHectares
			}
			if slices.Contains([]string{"Chet", "MatTich", "BiThuong"}, field.Name) {
				field.Casualty = strings.ToLower(field.Label)
			}
			form.Fields = append(form.Fields, field)
		}
	}
	ask("", 0, "ChuHo")
	form.Fields = append(form.Fields, Field{Name: "Ngay", Label: "Ngày xảy ra", Type: "date", Required: true})
	ask("", 99, "Chet", "MatTich", "BiThuong")
	house := Field{Name: HouseText, Label: "Nhà bị thế nào?", Type: "text"}
	if note, ok := c.Field("GhiChu"); ok {
		house.Max = min(note.Max, longestAnswer) - len([]rune("Nhà: ; ")) // It is entered there, with these letters.
	}
	form.Fields = append(form.Fields, house)
	ask("Lúa, hoa màu, vật nuôi", 999_999, "Lua", "HoaMau", "Ao", "GiaSuc", "GiaCam")
	ask("Sơ tán, số khẩu, ghi chú", 0, "SoTan")
	ask("Sơ tán, số khẩu, ghi chú", 99, "SoKhau", "SoDienThoai", "GhiChu")
	return form
}

func registerForm(pack *schema.Pack, c *schema.Collection) Form {
	form := Form{Title: c.Label.VI, Hint: "Tỉnh yêu cầu", Fields: questions(pack, c, fromProvince)}
	if slices.ContainsFunc(form.Fields, func(f Field) bool { return f.Name == c.TitleField }) {
		form.NameField = c.TitleField
	}
	return form
}

func fromProvince(name string) bool { return strings.HasPrefix(name, schema.ProvincePrefix) }

var questionTypes = map[schema.Type]string{
	schema.Text: "text", schema.Multiline: "long", schema.Integer: "count", schema.Money: "count",
	schema.Decimal: "number", schema.Date: "date", schema.Code: "choice", schema.List: "choice", schema.Bool: "flag",
}

// questions returns those of the wanted fields that a hamlet can answer, in the register's order. A field that
// takes several choices becomes a flag for each, named FIELD.CODE.
func questions(pack *schema.Pack, c *schema.Collection, wanted func(name string) bool) (asked []Field) {
	for _, f := range c.Fields {
		if !wanted(f.Name) || !answerable(c, f) {
			continue
		}
		q := question(pack, f)
		if f.Type != schema.List {
			asked = append(asked, q)
			continue
		}
		for _, choice := range q.Choices {
			asked = append(asked, Field{Name: f.Name + "." + choice.Code, Label: choice.Label, Type: "flag", Group: q.Label})
		}
	}
	return asked
}

// answerable admits only lists that the province has typed in: the others may name officers or citizens.
func answerable(c *schema.Collection, f *schema.Field) bool {
	return questionTypes[f.Type] != "" && !f.Retired && f.KeptBy == "" && f.Link == nil && f.Name != c.StatusField &&
		(f.List == "" && f.Type != schema.List || fromProvince(f.List))
}

func question(pack *schema.Pack, f *schema.Field) Field {
	field := Field{Name: f.Name, Label: f.Label.VI, Type: questionTypes[f.Type], Required: f.Required, Unit: f.Unit}
	switch f.Type {
	case schema.Text, schema.Multiline:
		field.Max = min(f.Max, longestAnswer)
	case schema.Money:
		field.Unit = "đồng"
	case schema.Code, schema.List:
		for _, item := range pack.CodeLists[f.List].Items {
			if !item.Ended {
				field.Choices = append(field.Choices, Choice{item.Code, item.Label.VI})
			}
		}
	}
	return field
}
