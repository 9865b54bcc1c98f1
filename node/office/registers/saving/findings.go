package saving

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Findings returns a record's disputes as questions that this officer can settle. The view must be a whole one.
func (s Saver) Findings(c *schema.Collection, v *engine.View) (all []findings.Finding) {
	for _, d := range v.Disputes {
		f := findings.Finding{
			Kind: string(d.Kind), Records: []findings.Record{{Collection: c.ID, ID: v.ID}}, Question: questionOf(d),
		}
		for i, side := range d.Sides {
			f.Fields = slices.AppendSeq(f.Fields, maps.Keys(side.Values))
			choice := s.choice(c, v, d.Kind, side)
			choice.ID, choice.Values = strconv.Itoa(i), differences(c, d, side)
			f.Choices = append(f.Choices, choice)
		}
		if d.Kind == conflicts.Refunds {
			f.Fields = slices.Clone(d.Fields)
		}
		slices.Sort(f.Fields)
		f.Fields = slices.Compact(f.Fields)
		all = append(all, f)
	}
	return all
}

func (s Saver) choice(c *schema.Collection, v *engine.View, kind conflicts.Kind, side conflicts.Side) findings.Choice {
	var refund int64
	var failed error // It refuses the choice.
	if kind == conflicts.Fee || kind == conflicts.Refunds {
		side.Values = maps.Clone(side.Values)
		refund, failed = s.moneyChoice(c, v, kind, side.Values)
	}
	prepare := func(ctx context.Context) ([]engine.Change, error) {
		change, err := s.Office.Choose(v, kind, side)
		if err = cmp.Or(err, failed); err != nil {
			return nil, err
		}
		if s.Fees != nil && (refund > 0 || kind == conflicts.Refunds) {
			return nil, s.Fees.Refuse(c)
		}
		if err := s.checkClosedDates(c, v, change.Values); err != nil {
			return nil, err
		}
		changes := []engine.Change{change}
		return changes, s.Fees.CheckChanges(ctx, changes)
	}
	return findings.Choice{
		Text: withRefund(describe(c, kind, side), refund),
		Check: func(ctx context.Context, _ route.Caller) error {
			_, err := prepare(ctx)
			return err
		},
		Apply: func(ctx context.Context, _ route.Caller) error {
			changes, err := prepare(ctx)
			if err == nil {
				_, err = s.SaveUnfiltered(ctx, engine.Save{
					Officer: s.Author, Class: crdt.ClassRecords, Changes: changes,
				})
			}
			return err
		},
	}
}

func questionOf(d conflicts.Dispute) node.Text {
	switch d.Kind {
	case conflicts.Steps:
		return node.Text{
			VI: "Việc này được xử lý ở hai nơi mà không biết nhau. Giữ quyết định nào?",
			EN: "This was handled in two places, each unaware of the other. Which decision stands?",
		}
	case conflicts.PassedOver:
		return node.Text{
			VI: "Hai nơi đã quyết định trái nhau, và hồ sơ vẫn được xử lý tiếp khi chưa ai chọn. " +
				"Hãy xem lại, sửa nếu cần, rồi bấm Chọn để giữ hồ sơ như hiện tại.",
			EN: "Two decisions contradicted each other, and the work went on before anybody had chosen. " +
				"Check the record, correct it if need be, and press Choose to keep it as it then stands.",
		}
	case conflicts.Refunds:
		return node.Text{
			VI: "Một nơi ghi hoàn tiền, nơi khác cũng hoàn hoặc giảm số đã thu, và khoản nào cũng đã được tính. " +
				"Nếu một lần hoàn bị ghi hai lần, hãy mở mục này và hủy một khoản.",
			EN: "A refund has met another refund or a lowered payment, and all of them count. " +
				"If one payout was recorded twice, open the record and cancel one entry.",
		}
	case conflicts.Fee:
		return node.Text{
			VI: "Phí được ghi khác nhau ở hai nơi. Giữ cách ghi nào? Nếu phải hoàn tiền, hãy chọn vào lúc trả lại tiền.",
			EN: "The fee was recorded differently in two places. Which stands? Choose when any refund is paid out.",
		}
	}
	return node.Textf("Thay đổi từ hai máy gộp lại thì không khớp nhau. %s.",
		"The changes of two machines don't fit together. %s.", d.Message)
}

// describe says who did what on one side of a dispute, when and why.
func describe(c *schema.Collection, kind conflicts.Kind, side conflicts.Side) node.Text {
	if kind == conflicts.Refunds {
		return node.Text{VI: "Các khoản đã ghi đều đúng", EN: "All entries are right"}
	}
	var vi, en []string
	add := func(officer string, action node.Text, atMS int64, note string) {
		at := time.UnixMilli(atMS).In(c.Zone()).Format("15:04 02/01/2006")
		if note != "" {
			note = " — “" + note + "”"
		}
		vi = append(vi, fmt.Sprintf("%s: %s lúc %s%s", officer, action.VI, at, note))
		en = append(en, fmt.Sprintf("%s: %s at %s%s", officer, action.EN, at, note))
	}
	for _, step := range steps.Parse(side.Steps) {
		add(step.Officer, actionOf(c, step), step.AtMS, step.Note)
	}
	if kind == conflicts.Fee { // The side's last save may be a colleague's choice.
		side.Officer = cmp.Or(fields.Text(c.Fee.Officer).Get(side.Values), side.Officer)
		side.AtMS = cmp.Or(fields.Number(c.Fee.Paid).Get(side.Values), side.AtMS)
	}
	if len(vi) == 0 {
		add(side.Officer, editOf(c, kind, side.Values), side.AtMS, "")
	}
	return node.Text{VI: strings.Join(vi, "; "), EN: strings.Join(en, "; ")}
}

func actionOf(c *schema.Collection, step steps.Step) node.Text {
	switch {
	case step.Back && !step.Settles:
		return node.Textf("Thu hồi bước “%s”", "Take back “%s”", undo.Label(c, step))
	case step.To != "":
		return node.Textf("%s cho %s", "%s to %s", undo.Label(c, step), step.To)
	}
	return undo.Label(c, step)
}

// ChoiceLabel names a save that has settled disputed steps, by the last step that it kept and another side lacked.
func ChoiceLabel(c *schema.Collection, save engine.Saved) node.Text {
	for _, wrote := range save.Wrote {
		if f, ok := c.Field(wrote.Field); !ok || f.KeptBy != schema.KeeperSteps {
			continue
		}
		kept, _ := wrote.Value.([]string)
		for _, step := range slices.Backward(steps.Parse(kept)) {
			lacks := func(side engine.Past) bool {
				lines, ok := side.Value.([]string)
				return ok && !slices.Contains(steps.Parse(lines), step)
			}
			if !step.Settles && slices.ContainsFunc(wrote.Replaced, lacks) {
				return node.Textf("Chọn giữ “%s”", "Chose to keep “%s”", actionOf(c, step))
			}
		}
	}
	return undo.Label(c, steps.Step{Settles: true})
}

// editOf names a save that is no step of a workflow.
func editOf(c *schema.Collection, kind conflicts.Kind, values map[string]any) node.Text {
	switch {
	case kind != conflicts.Fee:
		return node.Text{VI: "Cập nhật", EN: "Update"}
	case values[c.Fee.Paid] != nil:
		return node.Text{VI: "Thu phí", EN: "Take the fee"}
	case values[c.Fee.Exemption] != nil:
		return node.Text{VI: "Miễn phí", EN: "Exempt"}
	}
	return node.Text{VI: "Sửa phí", EN: "Change the fee"}
}

// differences returns the values of the form in which a side differs from another.
func differences(c *schema.Collection, d conflicts.Dispute, side conflicts.Side) map[string]any {
	values := map[string]any{}
	for name, value := range side.Values {
		f, _ := c.Field(name)
		differs := func(other conflicts.Side) bool { return !reflect.DeepEqual(value, other.Values[name]) }
		explains := c.Clock != nil && name == c.Clock.Steps
		if f.KeptBy == "" && !explains && value != nil && slices.ContainsFunc(d.Sides, differs) {
			values[name] = f.Present(value)
		}
	}
	return values
}
