package listrows

import "slices"

// maxRounds bounds how often groups and totals may alternate from the innermost level to the outermost.
const maxRounds = 4

// settle decides which lines are groups and totals, and which a person is asked about. DESIGN.md gives the reasons.
func (o *outline) settle() {
	o.learnTheUsual()
	o.setApart()
	levels := o.findLevels()
	o.confirm()
	o.proposeWrongSums(levels)
	o.findSums(levels)
	o.findSumsAmongPlainRows()
	o.doubtChanceSums()
	o.confirm()
	o.settleTheRest()
	o.chooseDefaults()
	o.doubtUncounted()
	o.doubtSumsOfOthers()
	o.doubtGroupsOfEntries(down)
	o.doubtGroupsOfEntries(up)
}

// learnTheUsual finds the columns that most entries fill. Numbered rows show that best, and else those with two texts.
func (o *outline) learnTheUsual() {
	numbered, worded := 0, 0
	for _, l := range o.entries(down) {
		numbered, worded = numbered+int(min(l.depth, 1)), worded+min(l.words.size()/2, 1)
	}
	o.isNumbered = numbered > 0
	var words, filled [64]int
	models := 0
	for _, l := range o.entries(down) {
		if l.depth > 0 && !l.isHint || !o.isNumbered && (l.words.size() > 1 || 4*worded < o.whole.rows) {
			models++
			for i := range min(len(o.whole.columns), len(words)) {
				words[i], filled[i] = words[i]+int(l.words>>i&1), filled[i]+int(l.filled&^l.words>>i&1)
			}
		}
	}
	for i := range min(len(o.whole.columns), len(words)) {
		if 3*words[i] > 2*models {
			o.usualWords |= 1 << i
		} else if 2*filled[i] >= models && o.whole.columns[i].numbers > 0 {
			o.usualAmounts |= 1 << i
		}
	}
}

// isThin reports whether a line lacks a text that entries have.
func (o *outline) isThin(l *line) bool { return o.usualWords&^l.words != 0 }

// mayBeFrame reports whether a line that is still data has nothing that only an entry has.
func (l *line) mayBeFrame() bool {
	return l.kind == Data && l.depth == 0 && !l.isEntry && l.labels <= maxLabels
}

// setApart marks the lines that don't look like entries. A heading with numbers has to prove itself like the others.
func (o *outline) setApart() {
	for _, l := range o.all(down) {
		if (l.kind == Section || l.kind == Remark) && len(l.amounts) > 0 {
			l.kind = Data
		}
		isYear := func(a figureCell) bool { return o.whole.columns[a.column].holdsYears() }
		if l.proposed == Data && !l.isHint && l.words.size() > 1 && slices.ContainsFunc(l.amounts, isYear) {
			l.isEntry = true // It may be a birth, under whatever heading.
		}
		if o.isUnattended && l.hasKey && !l.isHint {
			continue // No sum may drop it. If it equals one, that is reported.
		}
		l.isApart = l.kind == Total || l.kind == Data && l.isTotalWord && !l.isEntry ||
			l.mayBeFrame() && (o.isNumbered || o.isThin(l) || l.mark != 0 || l.isHint || l.proposed != Data)
	}
}

// level is what the lines of one shape have turned out to be.
type level struct {
	groups, totals, others int
	isProven               bool // one of them sums several rows
}

// findLevels finds the sums, and takes back those that are likely to be chance: most rows of their shape are no sums,
// or each of them merely equals its neighbour.
func (o *outline) findLevels() map[shape]level {
	levels := map[shape]level{}
	o.findSums(levels)
	o.keepUnnumberedEntries(levels)
	for _, l := range o.entries(down) {
		if l.isApart && len(l.amounts) > 0 {
			v := levels[l.shape]
			v.others++
			levels[l.shape] = v
		}
	}
	for _, l := range o.all(down) {
		v := levels[l.shape]
		isCommon := v.others > 2*(v.groups+v.totals)+2
		isOdd := l.isHint || l.proposed != Data ||
			!isCommon && o.isNumbered && (l.mark != 0 || o.isThin(l) && l.words.size() < 2)
		if l.isApart && len(l.amounts) > 0 && !isOdd && (isCommon || l.reach != 0 && !v.isProven) {
			if l.reach != 0 && (v.isProven || !isCommon) {
				l.doubt = mayBeSum
			} else if (o.isNumbered || 2*v.others <= o.whole.rows) && (l.words.size() < 2 || l.mark != 0) {
				l.doubt = isUnlike
			}
			l.kind, l.isApart = Data, false
		}
		isLikeEntries := l.proposed == Data && !o.isNumbered && !o.isThin(l)
		if isLikeEntries && l.isHint && !l.isTotalWord && v.totals == 1 && l.reach < 0 && l.reach > -3 {
			l.isApart, l.doubt = false, mayBeSum // "Tổng hợp báo cáo" may be a task.
		}
		if l.reach != 0 && l.proposed != Total {
			l.kind = Data
		}
		l.reach = 0
	}
	clear(levels)
	o.findSums(levels)
	return levels
}

// findSums takes the lines that stand apart and equal a sum out of the entries, from the innermost to the outermost.
func (o *outline) findSums(levels map[shape]level) {
	for range maxRounds {
		found := false
		for _, direction := range []int{down, up} {
			for i, l := range o.all(-direction) {
				if !l.isApart || l.reach != 0 || len(l.amounts) == 0 {
					continue
				}
				s := o.sumAt(i, direction)
				if s.rows == 0 || direction == down && o.isRatherTotal(i, s) {
					continue
				}
				v := levels[l.shape]
				if v.isProven = v.isProven || s.rows > 1; direction == down {
					v.groups++
				} else {
					v.totals++
				}
				if l.proposed != Total {
					l.kind = kindOfSum(direction)
				}
				levels[l.shape], l.reach, l.summed, found = v, s.reach, s.rows, true
				l.isFullSum, l.isFirmSum = s.isFull, s.isFirm
			}
		}
		if !found {
			return
		}
	}
}

// isRatherTotal reports whether a line that equals a sum below it fits the rows above it better.
func (o *outline) isRatherTotal(i int, below sum) bool {
	l, above := &o.lines[i], o.sumAt(i, up)
	return above.columns > below.columns || l.depth > 0 ||
		above.columns == below.columns && (l.isHint || l.proposed == Total || l.mark == 0 && o.isPlain(0))
}

// confirm marks the lines within a sum that would be wrong if they were anything else.
func (o *outline) confirm() {
	for i, l := range o.all(down) {
		if l.reach == 0 || l.doubt != noDoubt {
			continue
		}
		direction, summed := l.direction(), columnSet(0)
		for j, t := range o.stretches(i, direction) {
			if j == i+l.reach {
				for _, a := range l.amounts {
					if c := t.columns[a.column]; c.roundsTo(a.written, c.written) {
						summed |= 1 << a.column
					}
				}
				break
			}
		}
		isSummed := func(a figureCell) bool { return summed.has(a.column) }
		for j, other := range o.from(i, direction) {
			if summed == 0 || (j-i-l.reach)*direction > 0 && other.reach*direction >= 0 {
				break
			}
			other.isConfirmed = other.isConfirmed || slices.ContainsFunc(other.amounts, isSummed)
		}
	}
}

// direction returns where the rows are that a group or a total speaks of.
func (l *line) direction() int {
	if l.reach > 0 || l.reach == 0 && (l.kind == Section || l.kind == Remark) {
		return down
	}
	return up
}

// proposeWrongSums takes out the lines that look like groups or totals although they don't add up. Each is then
// compared with its rows, so a person hears of it.
func (o *outline) proposeWrongSums(levels map[shape]level) {
	for i, l := range o.entries(down) {
		if !l.isApart || l.isConfirmed || l.depth > 0 || len(l.amounts) == 0 && l.stated == nil {
			continue
		}
		v, next := levels[l.shape], o.at(i+1)
		switch {
		case l.isTotalWord, l.isHint && (o.isNumbered || o.isThin(l)) && l.labels == 1:
			l.kind = Total
		case l.proposed != Data && next != nil && next.shape != l.shape && next.kind < Total:
			l.kind = Section
		case v.groups > 0 && o.isPlain(i+1):
			l.kind, l.doubt = Section, isLeftInDoubt
		case v.totals > 0 && o.isPlain(i-1) && l.mark == 0:
			l.kind, l.doubt = Total, isLeftInDoubt
		}
	}
}

// findSumsAmongPlainRows handles the lists in which nothing but their numbers tells groups from entries.
func (o *outline) findSumsAmongPlainRows() {
	if !o.isNumbered && (o.divide(down) || o.divide(up)) {
		o.findSums(map[shape]level{})
	}
	for i, l := range o.entries(down) {
		switch {
		case l.isEntry || l.isApart || len(l.amounts) == 0:
		case l.depth > 0 && o.sumsItsParts(i),
			(l.isHint || !o.isPlain(i+1) && (l.depth == 0 || o.isThin(l))) && o.sumAt(i, up).rows > 1,
			l.depth == 0 && !o.isPlain(i-1) && o.sumAt(i, down).rows > 1,
			l.depth == 0 && (l.words.size() < 2 || l.hasKey && o.isThin(l)) &&
				max(o.sumAt(i, up).rows, o.sumAt(i, down).rows) > 1:
			l.doubt = mayBeSum
		}
	}
}

// divide proposes groups, or subtotals, if the entries fall into such without a remainder. It reports whether they do.
func (o *outline) divide(direction int) bool {
	reaches, covered, end := map[int]int{}, 0, -1
	for i, l := range o.entries(direction) {
		if end >= 0 && (end-i)*direction >= 0 || len(l.amounts) == 0 {
			continue
		}
		s := o.sumAt(i, direction)
		if s.rows == 0 || !l.mayBeFrame() || l.isConfirmed {
			return false
		}
		reaches[i], covered, end = s.reach, covered+s.rows, i+s.reach
	}
	if covered < len(reaches)+2 { // Equal pairs, or 1, 2 and 3, are too likely by chance.
		return false
	}
	for i, reach := range reaches {
		l := &o.lines[i]
		l.kind, l.reach, l.doubt = kindOfSum(direction), reach, isLeftInDoubt
	}
	return true
}

// sumsItsParts reports whether a numbered line equals the rows between it and the next serial, such as 2.1 and 2.2.
func (o *outline) sumsItsParts(i int) bool {
	l := &o.lines[i]
	isPart := func(j int) bool {
		part := o.at(j)
		return part != nil && !part.kind.IsFrame() && !part.isEntry &&
			(part.depth == 0 || part.depth > l.depth || part.isFirst && j == i+1 || o.isThin(l) && !o.isThin(part))
	}
	if !isPart(i + 1) {
		return false
	}
	for j, t := range o.stretches(i, down) {
		if 2*t.matches(l) >= len(l.amounts) && (t.rows > 1 || o.lines[j].depth > 0) {
			return true
		}
		if !isPart(j+1) && !o.lines[i+1].isFirst || o.reachable(l, t) == 0 {
			break
		}
	}
	return false
}
