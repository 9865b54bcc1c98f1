package trial

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/clockhours"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/office/people/benefits/pension"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// scenes has the example for each of rules.Kinds.
var scenes = map[string]func(*visit) error{
	"own_procedures": (*visit).procedure,
	"office_days":    (*visit).calendar,
	"office_hours":   (*visit).calendar,
	"terms":          (*visit).terms,
	"copy_fees":      (*visit).copyFee,
	"pension_rules":  (*visit).socialPension,
	"slip_forms":     (*visit).print,
	"code_items":     (*visit).codeItem,

	"attestation_fees":     (*visit).setting,
	"attestation_wordings": (*visit).setting,
}

func (v *visit) procedure() error {
	rule := v.draft.Values
	hasTerm := procedureRule.Amount.Has(rule) || procedureRule.Cutoff.Get(rule) != ""
	if hasTerm && procedureRule.Unit.Get(rule) == "" {
		return refuse(procedureRule.Unit, "Hãy chọn thời hạn tính theo gì.", "choose the unit of the term")
	}
	if err := clockhours.Check(procedureRule.Name(), nil, rule, nil); err != nil {
		return err
	}
	code, old := procedureRule.Code.Get(rule), procedureRule.Replaces.Get(rule)
	if old != "" { // The citizen asks for the same thing with the rule and without it.
		code = v.desk.Pack().Successors.Procedures.CurrentOn(v.Received.Format(time.DateOnly), old)
		v.tell("Tiếp nhận theo mã", "Received under the code", plain(code))
	}
	p, err := v.desk.Procedure(code)
	if err != nil {
		return err
	}
	p = cmp.Or(p, &procedures.Procedure{})
	v.tell("Thủ tục", "Procedure", plain(p.Name))
	if err := v.offered(code); err != nil {
		return err
	}
	if err := v.due(code); err != nil {
		return err
	}
	var fees, papers []string
	for _, f := range p.Fees {
		if f.Amount != nil {
			f.Text = reception.Money(*f.Amount)
		}
		fees = append(fees, strings.Trim(f.When+": "+f.Text, ": "))
	}
	for _, c := range p.Cases[:min(1, len(p.Cases))] {
		for _, paper := range c.Papers {
			papers = append(papers, paper.Name)
		}
	}
	v.tell("Phí, lệ phí", "Fee", plain(strings.Join(fees, "\n")))
	v.tell("Giấy tờ", "Papers", plain(strings.Join(papers, "\n")))
	if old != "" {
		v.tell("Số câu hỏi khi tiếp nhận", "Questions at the counter", plain(fmt.Sprint(len(p.Asks))))
	}
	return v.charged(p)
}

// charged shows what the counter makes of a rule's fee, which is free text: for one page, and after any free period.
func (v *visit) charged(p *procedures.Procedure) error {
	c, ok := v.desk.Pack().Collection("dossiers")
	if !ok || c.Clock == nil || c.Fee == nil || procedureRule.Fee.Get(v.draft.Values) == "" {
		return nil
	}
	values := map[string]any{c.Clock.Procedure: p.Code, c.Fee.Pages: int64(1)}
	for _, f := range p.Fees {
		if f.WithinDays > 0 {
			values[f.Since] = v.Received.AddDate(0, 0, -2*f.WithinDays).Format(time.DateOnly)
		}
	}
	quote, err := v.desk.Fee(c, values)
	amount := node.Text{VI: "không tính được; cán bộ tự ghi", EN: "none; the officer has to type it"}
	if quote.Amount != nil {
		amount = plain(reception.Money(*quote.Amount))
	}
	v.tell("Mức thu máy tự điền", "Amount that the counter fills in", amount)
	return err
}

// offered reports in the result whether an officer finds a procedure at the counter.
func (v *visit) offered(code string) error {
	found, err := v.desk.Procedures(code, 100)
	offered := node.Text{VI: "không", EN: "no"}
	for _, f := range found {
		if f.Code == code {
			offered = node.Text{VI: "có", EN: "yes"}
		}
	}
	v.tell("Còn tiếp nhận", "Received at the counter", offered)
	return err
}

func (v *visit) due(procedure string) error {
	d, err := v.desk.Due(reception.Ask{Procedure: procedure, Received: v.Received})
	if err != nil || d.Term == nil {
		v.tell("Thời hạn", "Term", node.Text{VI: "chưa quy định", EN: "none is set"})
		return err
	}
	v.promise(*d.Term, d.Answer)
	return nil
}

func (v *visit) promise(term deadline.Term, a deadline.Answer) {
	v.tell("Thời hạn", "Term", term.Text())
	v.tell("Hẹn trả", "Due", v.moment(a.At))
	for _, s := range a.Steps {
		v.steps = append(v.steps, s.Says)
	}
}

func (v *visit) calendar() error {
	if v.Procedure != "" {
		return v.due(v.Procedure)
	}
	calendar, err := v.desk.Calendar()
	if err != nil {
		return err
	}
	term := deadline.Term{Amount: 3, Unit: deadline.WorkingDays}
	answer, err := deadline.Compute(term, v.Received, calendar)
	if err == nil {
		v.promise(term, answer)
	}
	return err
}

func (v *visit) terms() error {
	c, kept := v.desk.Pack().Collection(cmp.Or(termsRule.Register.Get(v.draft.Values), "petitions"))
	if !kept { // The Party and the Front keep no petitions.
		c, _ = v.desk.Pack().Collection("tasks")
	}
	v.tell("Sổ", "Register", c.Label)
	marks, err := workflow.Milestones(v.desk, c, termsRule.Topic.Get(v.draft.Values))
	for _, m := range marks {
		says := m.Term.Text()
		if !m.At.IsZero() {
			at := "\n" + v.moment(m.At).VI
			says = node.Text{VI: says.VI + at, EN: says.EN + at}
		}
		v.tell(m.Label.VI, m.Label.EN, says)
	}
	return err
}

func (v *visit) copyFee() error {
	fee, err := v.desk.CopyFee()
	amount := min(v.Pages, 2)*fee.First + max(v.Pages-2, 0)*fee.More
	if fee.Most > 0 {
		amount = min(amount, fee.Most)
	}
	v.tell(fmt.Sprintf("Một bản sao %d trang", v.Pages), fmt.Sprintf("One copy, pages: %d", v.Pages), plain(reception.Money(amount)))
	v.tell("Căn cứ", "Basis", plain(fee.Basis))
	return err
}

// setting shows the amounts or texts of a setting that is replaced as a whole.
func (v *visit) setting() error {
	w, err := rules.On(v.desk.Engine, v.desk.Pack(), v.draft.Kind, v.Received.Format(time.DateOnly))
	kind, _ := rules.KindOf(v.draft.Kind)
	c, _ := v.desk.Pack().Collection(v.draft.Kind)
	for _, name := range append(kind.Fields(c), kind.Basis) {
		text := fields.Text(name).Get(w.Values)
		if amount, ok := fields.Number(name).Lookup(w.Values); ok {
			text = reception.Money(amount)
		}
		f, _ := c.Field(name)
		v.tell(f.Label.VI, f.Label.EN, plain(text))
	}
	return err
}

func (v *visit) socialPension() error {
	outlook, err := pension.Read(v.desk.Engine, v.desk.Pack(), v.Received)
	if err != nil {
		return err
	}
	rule := outlook.Today()
	number := func(n int) node.Text { return plain(fmt.Sprint(n)) }
	day := func(iso string) node.Text { return plain(iso[8:] + "/" + iso[5:7] + "/" + iso[:4]) }
	v.tell("Tuổi được hưởng", "Age", number(rule.Age))
	v.tell("Tuổi, nếu thuộc hộ nghèo", "Age in a poor household", number(rule.AgeFor(households.Poor)))
	v.tell("Tuổi, nếu thuộc hộ cận nghèo", "Age in a near-poor household", number(rule.AgeFor(households.NearPoor)))
	v.tell("Mỗi tháng", "A month", plain(reception.Money(rule.Amount)))
	if from := rule.Reaches(pension.Birth{Year: 1955}, rule.Age); from != "" {
		v.tell("Người chỉ biết sinh năm 1955 được hưởng từ", "Born in 1955, day unknown: entitled from", day(from))
	}
	v.tell("Đợt rà soát hộ nghèo mới nhất", "Latest poverty review", number(rule.LatestRound(v.Received)))
	v.tell("Báo trước đến ngày", "Looks ahead until", day(outlook[len(outlook)-1].Until))
	v.tell("Gửi danh sách chi trả trước ngày", "The payment list is due before the day", number(rule.ListDay))
	return nil
}

func (v *visit) print() error {
	forms, _ := v.desk.Pack().Collection(v.draft.Kind)
	if err := reception.CheckForm(forms, v.draft.Values); err != nil {
		return err
	}
	return v.fillSlip(slipRule.Slip.Get(v.draft.Values))
}

// Slip returns a slip as an office with these records would print it for an example, as a whole HTML document.
func Slip(records rules.Records, pack *schema.Pack, form string, e Example) (string, error) {
	v := &visit{Example: e, desk: deskOf(pack, records, e)}
	err := v.fillSlip(form)
	return v.slip, err
}

func (v *visit) fillSlip(form string) error {
	c, _ := v.desk.Pack().Collection("dossiers")
	values := map[string]any{c.CodeField: "VD-" + v.Received.Format("060102") + "-1001"}
	for name, value := range map[string]any{
		"name": "Nguyễn Văn Ví Dụ", "address": v.Commune.Name, "procedure": "Đăng ký khai sinh", "reason": "Lý do ví dụ", "fee": int64(0),
		"papers": []string{"Tờ khai"}, "missing": []string{"Giấy chứng sinh"}, "received": v.Received.UnixMilli(), "due": v.Received.AddDate(0, 0, 7).UnixMilli(),
	} {
		values[c.Slips[name]] = value
	}
	slip, err := v.desk.Slip(c, values, form, "Cán bộ tiếp nhận")
	if err != nil {
		return err
	}
	html, err := slips.Render(slip)
	v.slip = string(html)
	return err
}

func (v *visit) codeItem() error {
	items, err := rules.Items(v.desk.Engine, v.desk.Pack(), v.Received.Format(time.DateOnly))
	list := v.desk.Pack().WithItems(items).CodeLists[codeItemRule.CodeList.Get(v.draft.Values)]
	code := codeItemRule.Code.Get(v.draft.Values)
	var name node.Text
	if item, ok := list.Item(code); ok && !item.Ended {
		name = item.Label
	}
	v.tell("Mã "+code, "Code "+code, name)
	v.tell("Số mục trong danh mục", "Items in the list", plain(fmt.Sprint(len(list.Items))))
	return err
}

func (v *visit) moment(t time.Time) node.Text {
	return plain(t.In(v.Received.Location()).Format("15:04 02/01/2006"))
}

func plain(s string) node.Text { return node.Text{VI: s, EN: s} }
