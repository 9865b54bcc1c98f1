package feebook

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Booking is one line of a record's list of refunds. Lines are only ever added.
type Booking struct {
	ID      string `json:"id"` // random, so that equal refunds on two machines stay two
	AtMS    int64  `json:"at"`
	Officer string `json:"by"`
	Amount  int64  `json:"amount,omitempty"`  // in đồng; negative for a refund, positive for a further payment
	Cancels string `json:"cancels,omitempty"` // the ID of a booking that was a mistake
	Choice  bool   `json:"choice,omitempty"`  // its save settles a disputed fee
	Paid    int64  `json:"paid,omitempty"`    // the payment that its officer saw
}

// Fields returns the names of a register's list of refunds, and of the time of the last one. Both are empty if the
// register takes no refunds.
func Fields(c *schema.Collection) (list, last string) {
	for _, f := range c.Fields {
		if f.KeptBy == schema.KeeperRefunds && f.Type == schema.List {
			list = f.Name
		} else if f.KeptBy == schema.KeeperRefunds && f.Type == schema.Datetime {
			last = f.Name
		}
	}
	if c.Fee == nil || list == "" || last == "" {
		return "", ""
	}
	return list, last
}

// Parse returns the bookings in a value of the list, without those that it can't read.
func Parse(value any) (all []Booking) {
	lines, _ := value.([]string)
	for _, line := range lines {
		var b Booking
		if json.Unmarshal([]byte(line), &b) == nil && b.ID != "" {
			all = append(all, b)
		}
	}
	return all
}

// Append adds a booking to a change of the record, after those that any machine has made.
func (b Book) Append(c *schema.Collection, change map[string]any, booking Booking) error {
	list, last := Fields(c)
	if list == "" || len(b.bookings) >= schema.MaxItems {
		return node.Errorf(node.Conflict, "Mục này không ghi thêm được khoản hoàn tiền nào.",
			"no further refund can be booked for this record")
	}
	booking.ID, booking.Paid = rand.Text()[:12], b.Paid
	var lines []string
	for _, one := range append(slices.Clone(b.bookings), booking) {
		line, err := json.Marshal(one)
		if err != nil {
			return fmt.Errorf("encode a refund: %w", err)
		}
		lines = append(lines, string(line))
	}
	if change[list] = lines; booking.Amount != 0 {
		change[last] = booking.AtMS
	}
	return nil
}

// FellAfterRefund reports whether a record's payment is lower than it was when the last of its refunds was booked. One
// machine refuses that, because the same money may then have left the cash twice.
func FellAfterRefund(c *schema.Collection, values map[string]any) bool {
	list, _ := Fields(c)
	all := Parse(values[list])
	if refunded(all) <= 0 {
		return false
	}
	paid, _ := values[c.Fee.Amount].(int64)
	if values[c.Fee.Paid] == nil {
		paid = 0
	}
	last := all[len(all)-1]
	return !last.Choice && paid < last.Paid
}

// refunded returns how much some bookings have given back of the payment that stands.
func refunded(all []Booking) (sum int64) {
	for _, b := range all {
		if !b.Choice && !slices.ContainsFunc(all, func(other Booking) bool { return other.Cancels == b.ID }) {
			sum -= b.Amount
		}
	}
	return sum
}

// Diverge reports whether each of two versions of the list changes the cash in a way that the other doesn't know.
func Diverge(a, b any) bool {
	hasOwn := func(mine, theirs []Booking) bool {
		return slices.ContainsFunc(mine, func(x Booking) bool {
			same := func(y Booking) bool { return x.ID == y.ID || x.Cancels != "" && x.Cancels == y.Cancels }
			return (x.Amount != 0 || x.Cancels != "") && !slices.ContainsFunc(theirs, same)
		})
	}
	x, y := Parse(a), Parse(b)
	return hasOwn(x, y) && hasOwn(y, x)
}
