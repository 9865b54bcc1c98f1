// Package workorder defines the order of a person's queue, so that old arrears don't bury today's work.
//
// Urgent work comes first. The rest is ordered by the spans of [At], and within a span by its deadline.
package workorder

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// Span is the deadlines in [From, To), in Unix milliseconds.
type Span struct{ From, To int64 }

// Order is a sequence of spans that cover all time.
type Order []Span

// At returns the order for the day of now, in its zone: today, the last seven days, the next seven days, what is
// older, and what is later.
func At(now time.Time) Order {
	day := func(n int) int64 {
		return time.Date(now.Year(), now.Month(), now.Day()+n, 0, 0, 0, 0, now.Location()).UnixMilli()
	}
	return Order{
		{day(0), day(1)}, {day(-7), day(0)}, {day(1), day(8)}, {math.MinInt64, day(-7)}, {day(8), math.MaxInt64},
	}
}

// Item is what the order needs to know of a piece of work.
type Item struct {
	Urgent bool
	DueMS  *int64 // Work without a deadline comes last.
}

// Compare returns a negative number if a comes before b, and a positive one if it comes after.
func (o Order) Compare(a, b Item) int {
	rankA, dueA := o.place(a)
	rankB, dueB := o.place(b)
	return cmp.Or(cmp.Compare(rankA, rankB), cmp.Compare(dueA, dueB))
}

func (o Order) place(item Item) (rank int, due int64) {
	due = math.MaxInt64 - 1
	if item.DueMS != nil {
		due = min(due, *item.DueMS)
	}
	if item.Urgent {
		return -1, due
	}
	return slices.IndexFunc(o, func(s Span) bool { return s.From <= due && due < s.To }), due
}
