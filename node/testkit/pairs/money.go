package pairs

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/records/constraints/corrections"
)

// addRefunds adds what the page does with a dossier's money. takeFee is the action that records its payment.
func (r register) addRefunds(takeFee func(u *user, path string)) {
	book := func(u *user, path string, body object) {
		body["version"], body["reason"] = u.open(path).text("version"), u.says()
		u.post(path+"/refunds", body)
	}
	r.add("refund", minor, func(u *user, path string) { book(u, path, object{"amount": 15_000}) })
	r.add("cancel-refund", minor, func(u *user, path string) {
		id := u.get(path+"/cash").first("entries", "booking").text("booking")
		u.need(id != "", "a refund")
		book(u, path, object{"cancels": id})
	})
	r.add("take-fee-and-hand-over", minor, func(u *user, path string) {
		u.need(len(u.open(path).having("moves", "hand-over")) > 0, "the step to be offered")
		takeFee(u, path)
		u.move(path, "hand-over")
	})
	r.addState("take-fee", "refund")
}

// showCash adds a record's refunds, and what its other entries come to. How many corrections led there depends on the
// order of the actions.
func (u *user) showCash(v view, entries []answer) {
	var taken float64
	var receipts, refunded []string
	for _, entry := range entries {
		amount, err := strconv.ParseFloat(entry.text("amount"), 64)
		u.need(err == nil, "an amount")
		if entry.text("kind") == "refund" {
			refunded = append(refunded, entry.text("amount"))
		} else {
			taken, receipts = taken+amount, append(receipts, entry.text("receipt"))
		}
	}
	u.show(v, "cash.refunds", strings.Join(sorted(refunded), " "))
	if taken != 0 {
		u.show(v, "cash.taken", taken)
		u.show(v, "cash.receipts", strings.Join(slices.Compact(sorted(receipts)), ""))
	}
}

func refunds(v view) int { return len(strings.Fields(v["cash.refunds"])) }

// addDateCorrection adds the moving of the date at which the work ended.
func (r register) addDateCorrection() {
	if len(corrections.Dates(r.c)) == 0 {
		return
	}
	name := r.c.KPI.Resolved
	r.add("correct-date", ordinary, func(u *user, path string) {
		record := u.open(path)
		u.need(record.text("values."+name) != "", "work that has ended")
		at := u.Now().UTC().Add(time.Duration(1+u.side) * time.Minute).Format(time.RFC3339)
		u.call("PATCH", path, object{
			"version": record.text("version"), "values": object{name: u.typed(at)}, "reason": u.says(),
		})
	})
}
