package listrows

import (
	"cmp"
	"iter"
	"math"
	"slices"
)

// The directions in which a row may sum others: a total those above it, and a group those below.
const up, down = -1, 1

// stepsPerLine bounds the search for sums, so that its cost grows no faster than the list.
const stepsPerLine, baseSteps = 200, 2_000_000

// tally adds up the entries of a stretch of lines.
type tally struct {
	columns             []columnTally
	rows, plain, stored int // all entries, those that don't stand apart, and those that will be stored
	bare                int // those that stand apart without a number, and so make no sum more likely
}

type columnTally struct {
	// written sums all entries. certain lacks those that are struck or chosen, which a total may or may not count.
	written, certain, stored  float64
	least, largest, negatives float64
	smallest, step            float64 // the least magnitude, and the least result of stepOf
	numbers, filled           int
}

func (t *tally) add(l *line) {
	if t.rows++; !l.isApart {
		t.plain++
	} else if len(l.amounts) == 0 {
		t.bare++
	}
	if !l.isOmitted {
		t.stored++
		for i := range min(len(t.columns), 64) {
			if l.filled.has(i) {
				t.columns[i].filled++
			}
		}
	}
	for _, a := range l.amounts {
		c := &t.columns[a.column]
		if c.numbers++; c.numbers == 1 {
			c.least, c.largest, c.smallest, c.step = a.written, a.written, math.Abs(a.written), a.step
		}
		c.smallest, c.step = min(c.smallest, math.Abs(a.written)), min(c.step, a.step)
		c.written, c.least, c.largest = c.written+a.written, min(c.least, a.written), max(c.largest, a.written)
		c.negatives += min(a.written, 0)
		if l.kind == Data && !l.isChosen {
			c.certain += a.written
		}
		if !l.isOmitted {
			c.stored += a.stored
		}
	}
}

// agrees allows for a total that is shown with two decimals, and for a large one that is rounded to a whole number.
func agrees(theirs, ours float64) bool {
	return math.Abs(theirs-ours) < 0.006+1e-14*math.Abs(theirs) || theirs > 10_000 && theirs == math.Round(ours)
}

// matches counts the numbers of a line that are their columns' sums. It returns 0 unless they are most of its numbers
// or include its largest, because one small number among several often matches by chance.
func (t *tally) matches(l *line) (n int) {
	var matched, missed float64
	for _, a := range l.amounts {
		c := t.columns[a.column]
		// A near match is too weak to take a row out that looks like an entry.
		isRounded := (l.isTotalWord || l.proposed != Data || l.isApart && (l.isHint || l.mark != 0)) &&
			c.roundsTo(a.written, c.written)
		if c.numbers > 0 && (isRounded || agrees(a.written, c.written) || agrees(a.written, c.certain)) {
			n, matched = n+1, max(matched, math.Abs(a.written))
		} else {
			missed = max(missed, math.Abs(a.written))
		}
	}
	if 2*n <= len(l.amounts) && matched < min(missed, unlikelyByChance) {
		return 0
	}
	return n
}

// givesLargest reports whether a line's largest number is the sum of several.
func (t *tally) givesLargest(l *line) bool {
	a := slices.MaxFunc(l.amounts, func(a, b figureCell) int { return cmp.Compare(a.written, b.written) })
	c := t.columns[a.column]
	return c.numbers > 1 && (agrees(a.written, c.written) || agrees(a.written, c.certain))
}

// unlikelyByChance is the size from which one matching number is enough, as beside a balance.
const unlikelyByChance = 10_000

func (c columnTally) holdsYears() bool { return c.least > 1900 && c.largest < 2100 }

// outline is a list's lines while their structure is sought or their totals are compared.
type outline struct {
	lines []line
	whole tally // of all that were entries at first
	steps int   // that are left

	isUnattended             bool
	isNumbered               bool
	usualWords, usualAmounts columnSet // what most entries have
}

func newOutline(lines []line, width int) *outline {
	o := &outline{lines: lines, steps: baseSteps + stepsPerLine*len(lines)}
	o.whole.columns = make([]columnTally, width)
	for _, l := range o.entries(down) {
		o.whole.add(l)
	}
	return o
}

// from yields the lines beyond line i in a direction.
func (o *outline) from(i, direction int) iter.Seq2[int, *line] {
	return func(yield func(int, *line) bool) {
		for j := i + direction; o.at(j) != nil && yield(j, &o.lines[j]); j += direction {
		}
	}
}

// all yields every line in a direction.
func (o *outline) all(direction int) iter.Seq2[int, *line] {
	if direction == up {
		return o.from(len(o.lines), up)
	}
	return o.from(-1, down)
}

func (o *outline) entries(direction int) iter.Seq2[int, *line] {
	return func(yield func(int, *line) bool) {
		for i, l := range o.all(direction) {
			if !l.kind.IsFrame() && !yield(i, l) {
				return
			}
		}
	}
}

func (o *outline) at(i int) *line {
	if i < 0 || i >= len(o.lines) {
		return nil
	}
	return &o.lines[i]
}

// isPlain reports whether line i looks like any entry. A group ends before a line that doesn't.
func (o *outline) isPlain(i int) bool {
	l := o.at(i)
	return l != nil && !l.kind.IsFrame() && !l.isApart
}

// stretches yields each entry beyond line i, with the tally of the entries up to it.
func (o *outline) stretches(i, direction int) iter.Seq2[int, *tally] {
	return func(yield func(int, *tally) bool) {
		t := &tally{columns: make([]columnTally, len(o.whole.columns))}
		for j, l := range o.from(i, direction) {
			if o.steps--; o.steps < 0 {
				return
			}
			if !l.kind.IsFrame() {
				if t.add(l); !yield(j, t) {
					return
				}
			}
		}
	}
}

// sum says that a line equals the sum of some entries next to it. The zero value says that it doesn't.
type sum struct {
	reach, rows, columns int
	isFull, isFirm       bool // see line
}

// sumAt finds the stretch beside line i that gives most of its numbers, and the shortest of those. A line that stands
// apart needs some of them, and a stretch that ends where a group can. Any other needs all its numbers.
func (o *outline) sumAt(i, direction int) (best sum) {
	l := &o.lines[i]
	for j, t := range o.stretches(i, direction) {
		n := t.matches(l)
		fits := n == len(l.amounts)
		if l.isApart {
			fits = !o.isPlain(j+direction) && (t.rows-t.bare > 1 || t.plain > 0 && 2*n > len(l.amounts))
		}
		if fits && n > best.columns {
			best = sum{reach: j - i, rows: t.rows - t.bare, columns: n}
			best.isFull = n == len(l.amounts) && best.rows > 1 || t.givesLargest(l)
			best.isFirm = (best.isFull || n == len(l.amounts)) && t.plain == best.rows
		}
		if open := o.reachable(l, t); open <= best.columns || !l.isApart && open < len(l.amounts) {
			break
		}
	}
	return best
}

// reachable counts the numbers of a line that a longer stretch could still give.
func (o *outline) reachable(l *line, t *tally) (n int) {
	for _, a := range l.amounts {
		all, seen := o.whole.columns[a.column], t.columns[a.column]
		if all.numbers > 0 && seen.certain+min(all.negatives-seen.negatives, 0) < a.written+1 {
			n++
		}
	}
	return n
}

// kindOfSum returns what a row is that sums others in a direction.
func kindOfSum(direction int) Kind {
	if direction < 0 {
		return Total
	}
	return Section
}
