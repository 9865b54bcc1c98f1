package benefits

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
)

// This file asks in the inbox about residents and payments on which machines have decided differently. It finds them
// through the index, and makes no survey.

const (
	paidUntil fields.Text = "DenNgay"
	// knownList is the date of the newest list that paid a row, as far as the officer knew who stopped it.
	knownList fields.Text = "DanhSachDaBiet"
)

// The fields that are decided together.
var (
	presenceFields = []string{households.FieldStatus, "TuNgay", households.FieldDossier}
	pensionFields  = []string{"QuyetDinh", "CanCuQuyetDinh", "LyDoQuyetDinh", "NguoiQuyetDinh", "NgayQuyetDinh"}
	paymentFields  = slices.Concat(pensionFields, []string{paidUntil.Name()})
)

// topic is a group of fields that an officer settles as a whole.
type topic struct {
	kind, collection string
	fields           []string
	question         Reason
	describe         func(values map[string]any) Reason
}

var topics = []topic{
	{"presence", households.Residents, presenceFields, Reason{
		"Hai nơi ghi tình trạng của người này khác nhau. Cách ghi nào đúng?",
		"Two places have recorded differently what has become of this person. Which is right?",
	}, describePresence},
	{"pension_decision", households.Residents, pensionFields, Reason{
		"Hai nơi quyết định khác nhau về trợ cấp hưu trí xã hội của người này. Giữ quyết định nào?",
		"Two places have decided differently about this person's social pension. Which decision stands?",
	}, describePension},
	{"payment_decision", households.Payments, paymentFields, Reason{
		"Hai nơi quyết định khác nhau về khoản chi trả này. Giữ quyết định nào?",
		"Two places have decided differently about this payment. Which decision stands?",
	}, describePayment},
}

func describePresence(values map[string]any) Reason {
	if p := (&person{Resident: households.ResidentOf(households.ID{}, values)}); p.isGone() {
		return departure(p)
	}
	return Reason{"Đang ở xã", "Lives here"}
}

func describePension(values map[string]any) Reason {
	return cmp.Or(residentDecisions.read(values).summary(), Reason{"vẫn được đề nghị hưởng", "may still apply"})
}

func describePayment(values map[string]any) Reason {
	r := Reason{"Tiếp tục chi trả", "Go on paying"}
	if until := paidUntil.Get(values); until != "" {
		r = say("Chi trả đến hết tháng %s", "Pay until the end of %s", showMonth(monthOf(until)))
	}
	if d := paymentDecisions.read(values); d.kind != keptPaying {
		return r.and(d.summary())
	}
	return r.and(verbatim(paymentDecisions.Why.Get(values)))
}

// decidedApart is the rule for the topics, and for stopped rows that a list still pays.
func (s *Service) decidedApart(ctx context.Context) ([]findings.Finding, error) {
	s.asking.Lock()
	defer s.asking.Unlock()
	revision := memo.Revision(s.cfg.Unfiltered, households.Residents, households.Payments, households.Copies)
	return s.disputed.Get(revision, func() (all []findings.Finding, err error) {
		for _, t := range topics {
			records, err := findings.Conflicted(ctx, s.cfg.Unfiltered, t.collection, t.fields...)
			if err != nil {
				return nil, err
			}
			for _, v := range records {
				if f := s.askAbout(t, v); len(f.Choices) > 0 {
					all = append(all, f)
				}
			}
		}
		confirmed, err := s.confirmedTwice(ctx)
		if err != nil {
			return nil, err
		}
		stillPaid, err := s.stoppedAndStillPaid(ctx)
		return slices.Concat(all, confirmed, stillPaid), err
	})
}

func (s *Service) askAbout(t topic, v *engine.View) findings.Finding {
	f := findings.Finding{
		Kind: t.kind, Records: []findings.Record{{Collection: t.collection, ID: v.ID}}, Fields: t.fields,
		Question: node.Text(t.question),
	}
	for i, side := range findings.Sides(v, t.fields...) {
		at := time.UnixMilli(side.AtMS).In(s.cfg.Pack().Zone()).Format("15:04 02/01/2006")
		text := say("%s ghi lúc %s: %s", "%s at %s: %s", side.Officer, at, t.describe(side.Values))
		f.Choices = append(f.Choices, s.choice(strconv.Itoa(i), text, rewrite(v, t.fields, side.Values)))
	}
	return f
}

// confirmedTwice asks about each row that machines have confirmed for different residents. Those are namesakes, whom
// only the households' page shows well enough to tell apart, so the one choice hands the question back to it.
func (s *Service) confirmedTwice(ctx context.Context) (all []findings.Finding, err error) {
	names := []string{households.FieldResident}
	rows, err := findings.Conflicted(ctx, s.cfg.Unfiltered, households.Payments, names...)
	for _, v := range rows {
		all = append(all, findings.Finding{
			Kind: "payee", Records: []findings.Record{{Collection: households.Payments, ID: v.ID}}, Fields: names,
			Question: node.Textf("Hai nơi trả lời khác nhau về việc dòng chi trả này là của ai.",
				"Two places have answered differently whose row of the payment list this is."),
			Choices: []findings.Choice{s.choice("forget", Reason{
				"Bỏ cả hai câu trả lời, rồi trả lời lại ở trang Hộ dân",
				"Take both answers back, and answer again on the page Households",
			}, rewrite(v, names, nil))},
		})
	}
	return all, err
}

// stoppedAndStillPaid asks about each stopped row that a list, imported without knowing of the stop, goes on paying.
func (s *Service) stoppedAndStillPaid(ctx context.Context) (all []findings.Finding, err error) {
	var rows []*engine.View
	var ids []households.ID
	query := engine.Query{Collection: households.Payments, Limit: engine.MaxPage, Filters: []engine.Filter{
		{Field: paymentDecisions.Kind.Name(), Op: search.AnyOf, Value: []string{stoppedGone, stoppedTwice}},
	}}
	for more := true; more; more = query.Cursor != "" {
		page, err := s.cfg.Unfiltered.Search(ctx, query)
		if err != nil {
			return nil, err
		}
		for _, v := range page.Items {
			rows, ids = append(rows, v), append(ids, v.ID)
		}
		query.Cursor = page.Next
	}
	if len(rows) == 0 {
		return nil, nil
	}
	lists, err := households.NewestListsPaying(s.cfg.Unfiltered, ids...)
	for _, v := range rows {
		list, d := lists[v.ID], paymentDecisions.read(v.Values)
		from, before, stopped := stopOf(households.PaymentOf(v.ID, v.Values), d)
		if !stopped || isDisputed(v, paymentFields) || list.Date <= knownList.Get(v.Values) || monthOf(list.Date) < from {
			continue
		}
		confirm := rewrite(v, paymentFields, v.Values)
		confirm.Values[knownList.Name()] = list.Date
		all = append(all, findings.Finding{
			Kind: "still_paid",
			Records: []findings.Record{
				{Collection: households.Payments, ID: v.ID}, {Collection: households.Copies, ID: list.ID},
			},
			Question: node.Text(say(
				"%s đã dừng khoản này từ tháng %s (%s), nhưng danh sách chi trả ngày %s vẫn có tên người này.",
				"%s stopped this payment from %s (%s), but the payment list of %s still has this person.",
				d.by, showMonth(from), d.summary(), showDay(list.Date))),
			Choices: []findings.Choice{
				s.choice("stop", Reason{
					"Vẫn dừng; tôi sẽ báo cho bên chi trả", "It stays stopped, and I will tell the paying service",
				}, confirm),
				s.choice("pay", Reason{"Thu hồi việc dừng, tiếp tục chi trả", "Take the stop back, and go on paying"},
					rewrite(v, paymentFields, fields.Values(paidUntil.Set(before)))),
			},
		})
	}
	return all, err
}

func isDisputed(v *engine.View, names []string) bool {
	return slices.ContainsFunc(v.Conflicts, func(name string) bool { return slices.Contains(names, name) })
}

// rewrite returns the change that saves a whole group of fields. It writes unchanged values too, so that it conflicts
// with another choice that is made meanwhile.
func rewrite(v *engine.View, names []string, values map[string]any) engine.Change {
	change := engine.Change{
		Collection: v.Collection, Record: new(v.ID), Seen: v.Version, Restate: true, Values: map[string]any{},
	}
	for _, name := range names {
		change.Values[name] = values[name]
	}
	return change
}

// choice returns a choice that saves a change, and needs the same right as any decision about residents.
func (s *Service) choice(id string, text Reason, change engine.Change) findings.Choice {
	return findings.Choice{
		ID: id, Text: node.Text(text),
		Check: func(ctx context.Context, caller route.Caller) error { return caller.Need(ctx, schema.SeeResidents) },
		Apply: func(ctx context.Context, caller route.Caller) error {
			defer s.decided.Notify()
			_, err := caller.Records.Save(ctx, engine.Save{
				Officer: caller.Officer.Name, Class: crdt.ClassRecords, Keeper: keeper, Changes: []engine.Change{change},
			})
			return err
		},
	}
}
