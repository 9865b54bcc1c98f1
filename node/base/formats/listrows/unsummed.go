package listrows

import "slices"

// settleTheRest decides by their place about the lines that no sum explains, or leaves them to a person.
func (o *outline) settleTheRest() {
	first, last, end := len(o.lines), -1, len(o.lines) // the entries, and the total below them
	for i, l := range o.all(down) {
		isEntry := l.depth > 0 || l.isEntry || l.isConfirmed || !o.isThin(l) && !o.lacksAmounts(l)
		if !l.kind.IsFrame() && isEntry {
			first, last, end = min(first, i), i, len(o.lines)
		} else if l.kind == Total && last >= 0 {
			end = min(end, i)
		}
	}
	o.findBareHeadings()
	beginsBare := false
	for i, l := range o.entries(down) {
		switch isBare := len(l.amounts) == 0; {
		case l.isEntry || l.kind != Data || l.doubt != noDoubt:
		case i <= first && l.countsColumns(), l.isTotalWord, o.mayHeadNumberedRows(i):
			l.doubt = isUnlike
		case l.depth > 0:
		case i < first && isBare && o.usualAmounts != 0 && o.usualAmounts&^l.words == 0:
			if l.doubt = isUnlike; o.isNumbered { // It has words above all numbers, as headings do.
				l.kind, l.doubt = Heading, noDoubt
			}
		case i > end && isBare && (o.isNumbered || o.isThin(l)) && o.lacksAmounts(l):
			l.kind = Foot
		case !o.isNumbered && (i < min(first, last) || beginsBare) && o.isBare(l) && o.isThin(l) && o.lacksAmounts(l):
			l.kind, l.doubt, beginsBare = Section, isLeftInDoubt, true
		case l.isApart && !isBare && o.isThin(l) && (i > end || i < first && end < len(o.lines)):
			l.kind, l.doubt = Remark, isLeftInDoubt // such as an opening balance
		case isBare && o.isBare(l), isBare && o.lacksAmounts(l) && (o.isThin(l) || i > last && o.isNumbered),
			l.isApart && !isBare && (i < first || i > last),
			l.isApart && !isBare && (l.words.size() < 2 || l.isHint || o.isNumbered && (l.labels < 2 || o.isThin(l))):
			l.doubt = isUnlike
		}
	}
	for _, l := range o.all(down) {
		if l.kind == Foot && len(l.amounts) > 0 && o.usualAmounts.has(l.amounts[0].column) {
			l.doubt = isLeftInDoubt // "Chủ tịch" with an amount is no signature.
		}
		if l.isConfirmed || l.isChosen {
			l.doubt = noDoubt
		}
	}
}

// doubtUncounted questions the entries that no sum covers, in a column that the list adds up. An advance below the
// total looks like any entry.
func (o *outline) doubtUncounted() {
	var summed columnSet
	edges := make([]int, len(o.lines)+1) // how many more sums cover a line than the one before it
	for i, l := range o.all(down) {
		first, last := min(i, i+l.reach), max(i, i+l.reach)
		switch {
		case !l.kind.IsFrame() || len(l.amounts) == 0:
		case l.reach != 0 && l.doubt == noDoubt:
			for _, a := range l.amounts {
				summed |= 1 << a.column
			}
		case l.reach != 0:
		case l.kind == Total: // One that doesn't add up has a question of its own.
			first = 0
		case l.kind == Section:
			last = len(o.lines) - 1
		}
		if first < last {
			edges[first]++
			edges[last+1]--
		}
	}
	covering, isSummed := 0, func(a figureCell) bool { return summed.has(a.column) }
	for i, l := range o.all(down) {
		covering += edges[i]
		if covering == 0 && l.kind == Data && l.doubt == noDoubt && !l.isChosen &&
			slices.ContainsFunc(l.amounts, isSummed) {
			l.doubt = isUncounted
		}
	}
}

func (o *outline) lacksAmounts(l *line) bool { return o.usualAmounts != 0 && len(l.amounts) == 0 }

// isBare reports whether a line has one text and nothing else, where entries have more.
func (o *outline) isBare(l *line) bool {
	return l.mayBeFrame() && len(l.amounts) == 0 && l.words.size() == 1 && (o.isThin(l) || o.lacksAmounts(l))
}

// mayHeadNumberedRows reports whether line i has only a serial and a text, and another numbering begins below it.
func (o *outline) mayHeadNumberedRows(i int) bool {
	l, next := &o.lines[i], o.at(i+1)
	return l.depth > 0 && len(l.amounts) == 0 && l.words.size() == 1 && next != nil && !next.kind.IsFrame() &&
		(next.depth != l.depth || next.isFirst) && (len(next.amounts) > 0 || next.words.size() > 1)
}

// findBareHeadings takes a lone text for a heading if the serials begin below it. If every entry has a serial, the
// lone texts of the same shape are headings too.
func (o *outline) findBareHeadings() {
	headings, allNumbered, begins := map[shape]bool{}, true, false
	for i, l := range o.all(up) {
		switch {
		case o.isBare(l) && (begins || l.mark != 0 && o.isPlain(i+1)):
			l.kind, headings[l.shape] = Section, true
			if o.isPlain(i-1) && !o.isPlain(i+1) { // It may also be the last entry of the group above.
				l.doubt = isLeftInDoubt
			}
		case o.isBare(l) && i > 0 && o.lines[i-1].number < l.number-1 && o.at(i+1) != nil && o.at(i+1).kind == Heading:
			l.kind, l.doubt = Remark, isLeftInDoubt // the title of a further table
		case !l.kind.IsFrame():
			begins, allNumbered = l.isFirst, allNumbered && (l.depth > 0 || o.isBare(l))
		case l.kind != Section:
			begins = false
		}
	}
	for i, l := range o.all(up) {
		next := o.at(i + 1)
		if allNumbered && o.isBare(l) && headings[l.shape] && next != nil && (next.depth > 0 || next.kind == Section) {
			l.kind = Section
		} else if !allNumbered && l.kind == Section && l.proposed == Data && l.mark == 0 && l.amounts == nil && i > 0 {
			l.doubt = isLeftInDoubt // It may be a household's last member.
		}
	}
}

// countsColumns reports whether a line's numbers go 1, 2, 3, like those that forms have below their headings.
func (l *line) countsColumns() bool {
	for i, a := range l.amounts {
		if a.written != l.amounts[0].written+float64(i) || a.written > float64(a.column+1) {
			return false
		}
	}
	return len(l.amounts) > 2
}
