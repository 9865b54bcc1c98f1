package lists

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

func paymentOf(s *record) households.Payment { return s.value.(households.Payment) }

// planPayments plans a payment list. Its rows are compared with those of earlier payment lists, never with residents.
func (p *planner) planPayments() error {
	payments, err := p.load(households.Payments)
	if err != nil {
		return err
	}
	p.matchPayments(payments)
	for r := range p.accepted {
		switch {
		case r.match != nil && r.match.isErased():
			p.refuseErased(r)
			continue
		case r.match != nil:
			p.planPayment(r)
		case p.admits(payments, r):
			p.create(payments, r, households.Payment{
				Name: r.name, Born: r.born, Sex: r.sex, Number: r.number, Hamlet: r.hamlet, PayeeNumber: r.payeeNumber,
				Kind: households.PaymentKind(r.group), Amount: r.amount, From: r.from, Until: r.until, Copy: p.copyID(),
				Note: r.death,
			})
			p.report(outcomeNew, p.newPaymentLine(r), nil)
		}
		if r.death != "" { // The households' page proposes to stop the payment.
			p.report(outcomeDied, p.lineOf(r), r.deathReason())
		}
	}
	p.planEndedPayments(payments)
	return nil
}

// newPaymentLine names a new row's kind and amount, so that an officer can see whether they were read correctly.
func (p *planner) newPaymentLine(r *row) ComparedLine {
	line := p.lineOf(r)
	c, _ := p.pack.Collection(households.Payments)
	kind, _ := c.Field("Loai")
	line.Changes = []ListDifference{p.difference(kind, nil, r.group)}
	if r.amount > 0 {
		amount, _ := c.Field("MucHuong")
		line.Changes = append(line.Changes, p.difference(amount, nil, r.amount))
	}
	return line
}

// matchPayments matches rows with payments of their kind. Of two namesakes, a row is the one who is still paid.
func (p *planner) matchPayments(payments *register) {
	byPayee := map[string][]*record{}
	for _, s := range payments.live {
		if number := paymentOf(s).PayeeNumber; number != "" {
			byPayee[number+s.key] = append(byPayee[number+s.key], s)
		}
	}
	index := indexOf(payments.live)
	for r := range p.accepted {
		if r.born == "" && r.number == "" && r.payeeNumber == "" {
			r.refuse(new(node.Textf("Chỉ có họ tên. Cần thêm năm sinh, số định danh hoặc mã số chi trả.",
				"There is only a name. It takes a birth, an identity number or a payee's number too.")))
		}
	}
	p.matchByKey(payments)
	var claims []claim
	for r := range p.accepted {
		for _, s := range slices.Concat(index.like(&r.person), byPayee[r.payeeNumber+r.key]) {
			stored, score := paymentOf(s), evidence(&r.person, &s.person)
			if r.payeeNumber != "" && r.payeeNumber == stored.PayeeNumber {
				score += byNumber
			}
			if string(stored.Kind) != r.group || differ(r.payeeNumber, stored.PayeeNumber) && score < byDate {
				continue
			}
			if score *= 4; stored.Until == r.until {
				score += 2
			}
			if stored.From == r.from {
				score++
			}
			claims = append(claims, claim{r, s, score})
		}
	}
	settle(claims)
}

func (p *planner) planPayment(r *row) {
	after, now := paymentOf(r.match), p.updated(r.match.person, r)
	after.Name, after.Born, after.Sex, after.Hamlet = now.name, now.born, now.sex, now.hamlet
	if now.number != schema.Number(after.Number) {
		after.Number = now.number
	}
	after.PayeeNumber, after.Amount = cmp.Or(r.payeeNumber, after.PayeeNumber), cmp.Or(r.amount, after.Amount)
	after.Note = p.noteAfter(r.match, after.Note, r.death)
	if after.From = cmp.Or(r.from, after.From); r.until != "" || !after.PaidFor(p.date[:7]) {
		after.Until = r.until
	}
	if paymentOf(r.match).PaidFor(p.date[:7]) && after.PaidFor(p.date[:7]) {
		p.stillPaid = append(p.stillPaid, r.match.id)
	}
	p.reportUpdate(r.match, after, p.lineOf(r))
}

// planEndedPayments ends the payments that the list lacks, with the month before its own. If the list has a namesake
// who might be either of two payees, the officer decides.
func (p *planner) planEndedPayments(payments *register) {
	var expected []listed
	var matched []*record
	for _, s := range payments.live {
		stored := paymentOf(s)
		if stored.PaidFor(p.date[:7]) && p.includes(p.covers, s.hamlet, string(stored.Kind)) {
			expected = append(expected, listed{s, s.matched})
		}
		if s.matched {
			matched = append(matched, s)
		}
	}
	day, _ := time.Parse(time.DateOnly, p.date) // It was checked.
	namesakes := indexOf(matched)
	for _, s := range p.absent(expected) {
		after, line := paymentOf(s), p.lineOfRecord(s)
		twin := slices.ContainsFunc(namesakes.like(&s.person), func(other *record) bool {
			return paymentOf(other).Kind == after.Kind && !differ(paymentOf(other).PayeeNumber, after.PayeeNumber)
		})
		switch {
		case twin && !p.hold(s.id.String(), line, node.Textf(
			"Có hai người hưởng giống nhau mà danh sách chỉ còn một. Chưa rõ ai thôi hưởng.",
			"Two payees are alike, and the list has only one. It isn't clear whose payment has ended.")):
		case !twin && (s.isByHand("Loai") || s.isByHand("DenNgay")) && !p.hold(s.id.String(), line, node.Textf(
			"Danh sách không có người này, nhưng cán bộ đã ghi là đang hưởng.",
			"The list lacks this person, but an officer has recorded that she is paid.")):
		default:
			after.Until = day.AddDate(0, 0, -day.Day()).Format(time.DateOnly)
			line.Changes = p.write(s, households.Update(s.value, after))
			p.report(outcomeGone, line, nil)
		}
	}
}
