package definitions

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Problem is one reason why a definition can't be sent. Without Field, Count and List it is about the whole register.
type Problem struct {
	Field   int       `json:"field,omitempty" doc:"The id of the field that it is about."`
	Count   int       `json:"count,omitempty" doc:"The id of the count that it is about."`
	List    string    `json:"list,omitempty" doc:"The code list of the addition that it is about."`
	Message node.Text `json:"message"`
}

// checker collects the problems of one definition.
type checker struct {
	Definition
	at       Problem // what is being checked
	problems []Problem
}

// want notes a problem unless ok. The same arguments fill both texts.
func (c *checker) want(ok bool, vi, en string, args ...any) {
	if !ok {
		c.note(node.Textf(vi, en, args...))
	}
}

func (c *checker) note(message node.Text) {
	c.at.Message = message
	c.problems = append(c.problems, c.at)
}

// check returns the problems of a completed definition. sent is its latest version, or the zero Definition.
func check(d, sent Definition, builtIn *schema.Pack) []Problem {
	c := &checker{Definition: d}
	c.label(d.Label)
	c.want(len(d.Fields) <= MaxFields, "Một sổ có tối đa %d ô.", "A register has at most %d fields.", MaxFields)
	c.want(len(d.Counts) <= MaxCounts, "Một sổ có tối đa %d phép đếm.", "A register has at most %d counts.", MaxCounts)
	if len(c.problems) > 0 && d.Label != "" {
		return c.problems
	}
	var labels []string
	if d.extends() {
		labels = c.extension(builtIn)
	} else {
		labels = c.register(builtIn)
	}
	c.fields(labels)
	c.declaredUnits(sent)
	c.counts()
	c.changes(sent)
	return c.problems
}

// declaredUnits refuses an integer that would become money by its label alone. One that was sent so stays as it is.
func (c *checker) declaredUnits(sent Definition) {
	isMoneyByLabel := func(f Field) bool {
		stored := schema.Field{Type: schema.Integer, Label: node.Text{VI: f.Label}}
		return f.Type == Integer && f.Unit == "" && stored.IsMoney()
	}
	for _, f := range c.Fields {
		_, wasSent := sent.fieldNamed(f.Name)
		c.at = Problem{Field: f.ID}
		c.want(wasSent || !isMoneyByLabel(f), "Nếu ô này là tiền, hãy chọn kiểu Số tiền. Nếu không, hãy ghi đơn vị.",
			"If this field is money, choose the type Money. Otherwise enter its unit.")
	}
}

func (c *checker) label(label string) {
	c.want(label != "", "Hãy đặt tên.", "Give it a name.")
	c.want(utf8.RuneCountInString(label) <= MaxLabel, "Tên dài quá %d ký tự.", "The name is longer than %d characters.",
		MaxLabel)
}

// number checks the ID of a field, a choice or a count, and adds it to those that were seen.
func (c *checker) number(id int, seen map[int]bool) {
	c.want(id >= 1 && id <= maxNumber && !seen[id], "Mã số %d bị trùng, hoặc không nằm trong khoảng 1 đến %d.",
		"The id %d is used twice, or isn't between 1 and %d.", id, maxNumber)
	seen[id] = true
}

// register checks a register of the province's own, and returns the labels that its fields can't have.
func (c *checker) register(builtIn *schema.Pack) (labels []string) {
	c.want(c.title().ID != 0 || len(c.Fields) == 0,
		"Cần một ô chữ ngắn, họ tên hoặc chọn một, để gọi tên từng mục trong danh sách.",
		"Lists need a short text, a name or a choice by which to call each record.")
	c.want(len(c.Fields) > 0, "Hãy thêm ít nhất một ô.", "Add at least one field.")
	c.want(!c.Restricted || len(builtIn.ClearedRoles()) > 0,
		"Cơ quan này không có sổ hạn chế người xem.", "This organisation has no restricted registers.")
	c.want(len(c.Additions) == 0, "Chỉ thêm lựa chọn vào sổ có sẵn.", "Only a built-in register takes additions.")
	for _, other := range builtIn.Collections {
		c.want(!sameLabel(other.Label.VI, c.Label), "Đã có sổ tên là “%s”.", "There is a register called “%s”.", c.Label)
	}
	for _, own := range c.ownFields() {
		if own.keptBy == "" {
			labels = append(labels, own.label.VI)
		}
	}
	return labels
}

// extension checks what is added to a built-in register, and returns the labels of that register's own fields.
func (c *checker) extension(builtIn *schema.Pack) (labels []string) {
	base, ok := builtIn.Collection(c.ID)
	if !ok || !extendable(base) {
		c.want(false, "Không có sổ %.48q để thêm ô.", "There is no register %.48q to add to.", c.ID)
		return nil
	}
	c.want(!c.Restricted, "Không đổi được quyền xem của sổ có sẵn.", "A built-in register can't be restricted.")
	c.want(len(c.Fields)+len(c.Additions) > 0, "Hãy thêm một ô hoặc một lựa chọn.", "Add a field or a choice.")
	c.want(len(c.Counts) == 0 || base.KPI != nil, "Sổ này không có ngày tiếp nhận nên không đếm được.",
		"This register has no date of receipt, so it can't be counted.")
	lists := extendableLists(builtIn, base)
	for _, a := range c.Additions {
		c.at = Problem{List: a.List}
		i := slices.IndexFunc(lists, func(l List) bool { return l.ID == a.List })
		c.want(i >= 0, "Không thêm được lựa chọn vào danh mục này.", "Choices can't be added to this list.")
		if i >= 0 {
			c.choices(a.Choices, lists[i].Choices)
			lists = slices.Delete(lists, i, i+1)
		}
	}
	for _, f := range base.Fields {
		if !f.Answer {
			labels = append(labels, f.Label.VI)
		}
	}
	return labels
}

func (c *checker) fields(labels []string) {
	ids := map[int]bool{}
	for _, f := range c.Fields {
		c.at = Problem{Field: f.ID}
		c.number(f.ID, ids)
		c.label(f.Label)
		c.unique(f.Label, labels, "Đã có ô tên là “%s”.", "There is a field called “%s”.")
		labels = append(labels, f.Label)
		_, known := storedAs[f.Type]
		c.want(known, "Không có kiểu ô %.20q.", "There is no type %.20q.", f.Type)
		c.want(utf8.RuneCountInString(f.Hint) <= MaxHint, "Lời gợi ý dài quá %d ký tự.",
			"The hint is longer than %d characters.", MaxHint)
		c.want(utf8.RuneCountInString(f.Unit) <= MaxUnit, "Đơn vị dài quá %d ký tự.",
			"The unit is longer than %d characters.", MaxUnit)
		c.want(!f.Required || !c.extends(),
			"Ô thêm vào sổ có sẵn không thể bắt buộc, vì sổ đó còn được ghi từ nơi khác, như danh sách của Cổng.",
			"A field that is added to a built-in register can't be required: its records also come from elsewhere.")
		if f.Type.hasChoices() {
			c.choices(f.Choices, nil)
			c.want(f.Retired || slices.ContainsFunc(f.Choices, func(choice Choice) bool { return !choice.Retired }),
				"Hãy thêm ít nhất một lựa chọn.", "Add at least one choice.")
		}
		if f.Type.isUnique() && !f.Retired {
			c.role(f)
		}
	}
}

// role checks a field that has a part to play in the register.
func (c *checker) role(f Field) {
	c.want(c.inUse(f.Type).ID == f.ID, "Mỗi sổ chỉ có một ô kiểu này.", "A register has only one field of this type.")
	c.want(!f.Personal, "Ô kiểu này phải còn lại khi xóa dữ liệu cá nhân. Hãy bỏ dấu “dữ liệu cá nhân”.",
		"A field of this type has to stay after an erasure, so it can't be personal.")
	c.want(!c.extends() || !f.Type.is(Status, Deadline), "Không thêm được trạng thái hay hạn vào sổ có sẵn.",
		"A status or a deadline can't be added to a built-in register.")
	if f.Type == Status && len(f.Choices) > 0 {
		c.want(!f.start().Closes, "Trạng thái đầu tiên là của mục mới ghi, nên không thể là đã xong.",
			"A new record has the first status, so that one can't finish it.")
	}
	if f.Type == Deadline {
		c.want(slices.ContainsFunc(c.inUse(Status).Choices, func(s Choice) bool { return s.Closes && !s.Retired }),
			"Sổ có hạn cần một ô trạng thái, trong đó có trạng thái đã xong.",
			"A deadline needs a status field with a status that finishes the record.")
	}
}

func (c *checker) choices(choices []Choice, labels []string) {
	if len(choices) > MaxChoices {
		c.want(false, "Một ô có tối đa %d lựa chọn.", "A field has at most %d choices.", MaxChoices)
		return
	}
	ids := map[int]bool{}
	for _, choice := range choices {
		c.number(choice.ID, ids)
		c.want(choice.Label != "" && utf8.RuneCountInString(choice.Label) <= MaxLabel,
			"Mỗi lựa chọn cần một tên, tối đa %d ký tự.", "Each choice needs a name of at most %d characters.", MaxLabel)
		c.unique(choice.Label, labels, "Đã có lựa chọn “%s”.", "There is a choice called “%s”.")
		labels = append(labels, choice.Label)
	}
}

// unique refuses a label that is among others. An import couldn't tell the two apart.
func (c *checker) unique(label string, others []string, vi, en string) {
	c.want(label == "" || !slices.ContainsFunc(others, func(other string) bool { return sameLabel(label, other) }),
		vi, en, label)
}

func sameLabel(a, b string) bool { return strings.EqualFold(a, b) }

func (c *checker) counts() {
	ids, before := map[int]bool{}, len(c.problems)
	for _, count := range c.Counts {
		c.at = Problem{Count: count.ID}
		c.number(count.ID, ids)
		c.label(count.Label)
		c.count(count)
	}
	if c.at = (Problem{}); len(c.problems) == before {
		n := len(c.figures())
		c.want(n <= MaxFigures, "Các phép đếm cho ra %d con số, tối đa %d. Hãy bớt phép đếm chia theo ô.",
			"The counts come to %d figures, and at most %d are possible. Split fewer of them by a field.", n, MaxFigures)
	}
}

func (c *checker) count(count Count) {
	switch count.Kind {
	case CountRecords:
	case CountSum:
		c.counted(count.Field, "Hãy chọn một ô số hoặc tiền để cộng.", "Choose a number or money field to add up.",
			Integer, Decimal, Money)
	case CountShare:
		c.want(len(count.Where) > 0, "Tỷ lệ cần một điều kiện.", "A share needs a condition.")
		c.want(count.Target == nil || *count.Target <= 100, "Chỉ tiêu của tỷ lệ tối đa là 100.",
			"The target of a share is at most 100.")
	default:
		c.want(false, "Không có phép đếm %.20q.", "There is no kind of count %.20q.", count.Kind)
	}
	if count.By != 0 {
		c.counted(count.By, "Chỉ chia được theo ô chọn một, trạng thái, hoặc có, không.",
			"A count can be split only by a choice, a status, or yes and no.", OneChoice, Status, Bool)
	}
	c.want(count.Target == nil || *count.Target >= 0 && *count.Target <= 1e15, "Chỉ tiêu cần là một số từ 0 trở lên.",
		"The target has to be a number from 0, of at most 15 digits.")
	c.want(count.Better == "high" || count.Better == "low" || count.Better == "" && count.Target == nil,
		"Hãy cho biết số cao hay số thấp là tốt.", "Say whether a high or a low number is good.")
	c.want(len(count.Where) <= MaxConditions, "Một phép đếm có tối đa %d điều kiện.",
		"A count has at most %d conditions.", MaxConditions)
	for _, condition := range count.Where[:min(len(count.Where), MaxConditions)] {
		c.condition(condition)
	}
}

func (c *checker) condition(q Condition) {
	const vi, en = "Điều kiện không hợp với kiểu của ô.", "The condition doesn't fit the field's type."
	switch q.Is {
	case IsOneOf:
		f := c.counted(q.Field, vi, en, OneChoice, Status)
		missing := slices.ContainsFunc(q.Choices, func(id int) bool { _, ok := choiceOf(f.Choices, id); return !ok })
		c.want(len(q.Choices) > 0 && len(q.Choices) <= MaxChoices && !missing, "Hãy chọn lại giá trị của điều kiện.",
			"Choose the condition's values again.")
	case IsYes, IsNo:
		c.counted(q.Field, vi, en, Bool)
	case IsFilled, IsEmpty:
		c.counted(q.Field, vi, en)
	default:
		c.want(false, vi, en)
	}
}

// counted checks a field that a count reads. If any types are given, it must have one of them.
func (c *checker) counted(id int, vi, en string, types ...Type) Field {
	f, ok := c.field(id)
	if !ok || len(types) > 0 && !f.Type.is(types...) {
		c.note(node.Text{VI: vi, EN: en})
	}
	c.want(!f.Retired, "Ô “%s” đã ngừng dùng nên không đếm được.", "“%s” is retired, so it can't be counted.", f.Label)
	c.want(!f.Personal, "Ô “%s” là dữ liệu cá nhân, có thể bị xóa, nên không đếm được.",
		"“%s” is personal data, which may be erased, so it can't be counted.", f.Label)
	c.want(!c.Restricted || !f.Type.is(Text, Multiline, Choices),
		"Ô “%s” được mã hóa trong sổ hạn chế nên không đếm được.",
		"“%s” is encrypted in a restricted register, so it can't be counted.", f.Label)
	return f
}
