package feebook

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
)

// replay merges a record's saves one by one, and books what each changes in the cash.
type replay struct {
	Book
	c        *schema.Collection
	heads    map[string][]Write // each field's concurrent values so far, the preferred one first
	versions []version
	standing []Entry // the payments that the fields hold so far
	dropped  []Entry // the payments that a choice took out of the fields; they stay in the cash
}

// version is a write of a payment's time.
type version struct {
	Write
	officer string
	payment crdt.Pos
}

// Read returns the book of a record, given all visible writes of its fields.
func Read(c *schema.Collection, writes func(*schema.Field) []Write) Book {
	r := replay{c: c, heads: map[string][]Write{}}
	list, last := Fields(c)
	reason := corrections.ReasonField(c)
	for _, s := range savesOf(c, writes, c.Fee.Paid, c.Fee.Amount, c.Fee.Officer, c.Fee.Receipt, list, last, reason) {
		by := Origin{s.first.Officer, savetime.OfWrite(s.first).MS, s.writes[reason].text()}
		added := slices.DeleteFunc(Parse(s.writes[list].Decoded), func(b Booking) bool {
			return slices.Contains(r.bookings, b)
		})
		if at, written := s.writes[last]; written && len(added) == 0 {
			r.redate(r.heads[last], at, by)
		}
		r.merge(s)
		r.bookPayments(by, slices.ContainsFunc(added, func(b Booking) bool { return b.Choice }))
		for _, b := range added {
			r.book(b, by)
		}
	}
	return r.Book
}

// merge applies a save to the fields. A time of payment that neither repeats nor replaces one is a new payment.
func (r *replay) merge(s save) {
	for name, w := range s.writes {
		if slices.Contains(corrections.PaymentFields(r.c), name) && slices.ContainsFunc(r.heads[name], w.overrules) {
			r.Presumed = true
		}
		r.heads[name] = slices.Insert(slices.DeleteFunc(r.heads[name], w.replaces), 0, w)
		slices.SortStableFunc(r.heads[name], func(a, b Write) int { return b.Rank - a.Rank })
	}
	paid, written := s.writes[r.c.Fee.Paid]
	if !written {
		return
	}
	next := version{paid, r.valueWith(r.c.Fee.Officer, paid).text(), paid.Pos()}
	i := slices.IndexFunc(r.versions, func(v version) bool {
		return v.Decoded == paid.Decoded && v.officer == next.officer
	})
	for j := len(r.versions) - 1; i < 0 && j >= 0; j-- {
		if paid.replaces(r.versions[j].Write) {
			i = j
		}
	}
	if i >= 0 && r.versions[i].Decoded != nil {
		next.payment = r.versions[i].payment
	}
	r.versions = append(r.versions, next)
}

// valueWith returns the value of a field that belongs to a payment: the one that was saved with it or after it, or else
// one that wasn't saved with another machine's payment.
func (r *replay) valueWith(name string, paid Write) Write {
	for _, w := range r.heads[name] {
		if w.Pos() == paid.Pos() || w.replaces(paid) {
			return w
		}
	}
	for _, w := range r.heads[name] {
		isRival := func(other Write) bool { return other.Pos() == w.Pos() }
		if name == r.c.Fee.Amount || !slices.ContainsFunc(r.heads[r.c.Fee.Paid], isRival) {
			return w
		}
	}
	return Write{}
}

// payments returns those that the fields hold now. An entry in a book of certification is paid only once.
func (r *replay) payments() (all []Entry) {
	fee := r.c.Fee
	for _, paid := range r.heads[fee.Paid] {
		i := slices.IndexFunc(r.versions, func(v version) bool { return v.Dot == paid.Dot })
		p := Entry{
			AtMS: paid.number(), Officer: r.valueWith(fee.Officer, paid).text(), payment: r.versions[i].payment,
			Amount: r.valueWith(fee.Amount, paid).number(), Receipt: r.valueWith(fee.Receipt, paid).text(),
		}
		if paid.Decoded != nil && !slices.ContainsFunc(all, p.samePayment) && (r.c.Copies == nil || all == nil) {
			all = append(all, p)
		}
	}
	return all
}

func (e Entry) samePayment(other Entry) bool { return e.payment == other.payment }

// bookPayments adds the entries that lead from the payments before a save to those after it.
func (r *replay) bookPayments(by Origin, isChoice bool) {
	now, booked := r.payments(), slices.Concat(r.standing, r.dropped)
	for _, old := range r.standing {
		if gone := !slices.ContainsFunc(now, old.samePayment); gone && isChoice {
			r.dropped = append(r.dropped, old)
		} else if gone {
			r.reverse(old, by)
		}
	}
	r.standing, r.Twice, r.Paid = now, len(now) > 1, 0
	for _, p := range now {
		r.Paid += p.Amount
		r.dropped = slices.DeleteFunc(r.dropped, p.samePayment)
		kind := Payment
		for i, e := range r.Entries {
			if p.samePayment(e) {
				kind, r.Entries[i].Receipt = Correction, p.Receipt // The receipt's number may come later.
			}
		}
		if i := slices.IndexFunc(booked, p.samePayment); i >= 0 && r.sameCash(booked[i], p) {
			p.Amount -= booked[i].Amount
		} else if i >= 0 {
			r.reverse(booked[i], by)
		}
		r.add(kind, p, by)
	}
}

// sameCash reports whether two entries count for the same officer and day.
func (r *replay) sameCash(a, b Entry) bool {
	return a.Officer == b.Officer && sameDay(r.c, a.AtMS, b.AtMS)
}

func sameDay(c *schema.Collection, aMS, bMS int64) bool {
	day := func(ms int64) string { return time.UnixMilli(ms).In(c.Zone()).Format(time.DateOnly) }
	return day(aMS) == day(bMS)
}

// book adds the entries of a new line in the list of refunds.
func (r *replay) book(b Booking, by Origin) {
	r.bookings = append(r.bookings, b)
	kind := Refund
	if b.Amount > 0 {
		kind = Payment
	}
	r.add(kind, Entry{AtMS: b.AtMS, Officer: b.Officer, Amount: b.Amount, Booking: b.ID}, by)
	i := slices.IndexFunc(r.Entries, func(e Entry) bool { return e.Booking == b.Cancels })
	if b.Cancels == "" || i < 0 {
		return
	}
	r.Entries[i].Booking = ""
	r.reverse(r.Entries[i], by)
	// If a payment that lost a choice wasn't given back after all, then it was never taken.
	r.dropped = slices.DeleteFunc(r.dropped, func(p Entry) bool {
		isExcess := r.Held()-p.Amount >= r.Paid
		if isExcess {
			r.reverse(p, by)
		}
		return isExcess
	})
}

// redate moves the last booking to the time that a leader has given in place of a wrong clock's.
func (r *replay) redate(old []Write, at Write, by Origin) {
	for i, e := range r.Entries {
		isMoved := func(w Write) bool { return at.replaces(w) && w.number() == e.AtMS }
		if e.Booking != "" && at.Decoded != nil && at.number() != e.AtMS && slices.ContainsFunc(old, isMoved) {
			r.reverse(e, by)
			r.Entries[i].Booking, e.AtMS = "", at.number()
			r.add(Correction, e, by)
		}
	}
}
