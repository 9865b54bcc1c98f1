package listrows

// This file handles the rows whose looks mislead: entries without a serial, and sums that are filled like entries.

// lacksOnlySerial reports whether a line of a numbered list has no serial, but all the texts of an entry.
func (o *outline) lacksOnlySerial(l *line) bool {
	return o.isNumbered && l.depth == 0 && l.proposed == Data && l.mark == 0 && !l.isHint && l.words != 0 &&
		!o.isThin(l)
}

// keepUnnumberedEntries makes entries of the lines that lack only a serial, unless at least half of those of their
// shape are firm sums. Among many rows of small numbers, some always equal a sum of their neighbours.
func (o *outline) keepUnnumberedEntries(levels map[shape]level) {
	lead := map[shape]int{} // of the firm sums over the other lines
	for _, l := range o.all(down) {
		switch {
		case !l.isApart || !o.lacksOnlySerial(l) || len(l.amounts) == 0:
		case l.isFirmSum:
			lead[l.shape]++
		default:
			lead[l.shape]--
		}
	}
	for i, l := range o.all(down) {
		headsSerials := l.reach > 0 && l.isFullSum && o.lines[i+1].isFirst
		if l.reach == 0 || lead[l.shape] >= 0 || !o.lacksOnlySerial(l) || headsSerials {
			continue
		}
		if l.isFullSum {
			l.doubt = mayBeSum
		}
		l.kind, l.isApart, l.reach = Data, false, 0
		delete(levels, l.shape)
	}
}

// doubtSumsOfOthers questions an entry that is the sum of all others, whatever code, serial or rate it has. That takes
// two columns, or one large number.
func (o *outline) doubtSumsOfOthers() {
	all := tally{columns: make([]columnTally, len(o.whole.columns))}
	for _, l := range o.entries(down) {
		all.add(l)
	}
	for _, l := range o.entries(down) {
		evidence := 0
		for _, a := range l.amounts {
			c := all.columns[a.column]
			if c.numbers > 2 && (c.roundsTo(a.written, c.written-a.written) || agrees(a.written, c.certain-a.written)) {
				if evidence++; a.written >= unlikelyByChance && c.numbers > 3 {
					evidence++
				}
			}
		}
		if evidence > 1 && !l.isChosen && (!l.isConfirmed || all.rows > longSum) {
			l.doubt = mayBeSum
		}
	}
}

// doubtGroupsOfEntries questions the entries that sum their neighbours in two columns, if the list falls into several
// such groups. One row may be left over, such as their total.
func (o *outline) doubtGroupsOfEntries(direction int) {
	var sums []*line
	end, leftOver, groups := -1, 0, 0
	for i, l := range o.entries(direction) {
		if end >= 0 && (end-i)*direction >= 0 || len(l.amounts) == 0 {
			continue
		}
		end = -1
		for j, t := range o.stretches(i, direction) {
			if t.matches(l) > 1 {
				sums, end, groups = append(sums, l), j, groups+min(t.rows-1, 1)
			}
			if end >= 0 || o.reachable(l, t) < 2 {
				break
			}
		}
		if end < 0 {
			if leftOver++; leftOver > 1 {
				return
			}
		}
	}
	for _, l := range sums {
		if groups > 1 && !l.isChosen && !l.isConfirmed {
			l.doubt = mayBeSum
		}
	}
}
