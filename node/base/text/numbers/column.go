package numbers

import (
	"math"
)

// Column settles an ambiguous number by the others in its column: beside 1.5 and 0.25, 2.125 is a fraction.
type Column struct {
	vietnamese, english bool    // some text can only be in this notation
	count, logSum       float64 // of the numbers that are clear and not zero
}

// Observe takes note of a typed text. A cell that is stored as a number shows no notation, and must be left out.
func (c *Column) Observe(text string) {
	if n, _, err := Cut(text, Unknown); err == nil && n.Float() != 0 {
		c.vietnamese, c.english = c.vietnamese || n.shows == Vietnamese, c.english || n.shows == English
		c.count, c.logSum = c.count+1, c.logSum+math.Log10(math.Abs(n.Float()))
	}
}

// NotationOf returns the notation of an ambiguous text, or Unknown. The column must show only one notation, and that
// must give the reading that is nearer to the column's usual size: 1.125 among 0,1 and 0,2 may be a slip of the hand.
func (c Column) NotationOf(text string) Notation {
	shown, other := Vietnamese, English
	if c.english {
		shown, other = other, shown
	}
	distance := func(notation Notation) float64 {
		n, _, _ := Cut(text, notation) // What is no number is equally far in both.
		return math.Abs(math.Log10(math.Abs(n.Float())) - c.logSum/c.count)
	}
	if c.vietnamese != c.english && distance(shown) < distance(other) {
		return shown
	}
	return Unknown
}
