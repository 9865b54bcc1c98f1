package listrows

import "slices"

// longSum is the number of rows whose sum an entry is unlikely to equal by chance.
const longSum = 5

// doubtChanceSums questions each row that nothing but a short sum takes out of the entries. A fee may well equal the
// one or two before it. Such a row confirms no other, but a surer sum may confirm it.
func (o *outline) doubtChanceSums() {
	type role struct {
		shape
		direction int
	}
	proofs, entries := map[role]int{}, map[shape]int{}
	for _, l := range o.all(down) {
		if l.isConfirmed = false; l.reach != 0 && l.summed > 1 {
			proofs[role{l.shape, l.direction()}]++
		} else if l.kind == Data && len(l.amounts) > 0 {
			entries[l.shape]++
		}
	}
	for i, l := range o.all(down) {
		if l.reach == 0 || l.doubt != noDoubt || l.proposed != Data || l.isHint || l.mark != 0 || o.lacksName(l) {
			continue
		}
		alike, next := proofs[role{l.shape, l.direction()}], o.at(i+l.direction())
		switch {
		case next.kind == Heading: // It is carried over from the page before.
		case alike > 0 && l.reach > 0 && next.isFirst:
		case entries[l.shape] == 0 && (l.summed >= longSum || alike > 1 && l.summed > 1):
		default:
			l.doubt, l.isEcho = isLeftInDoubt, alike == 0 && !next.kind.IsFrame()
		}
	}
}

// lacksName reports whether a line has no words of its own, and none where the entries have their first.
func (o *outline) lacksName(l *line) bool {
	return l.labels == 0 && l.words&o.usualWords&-o.usualWords == 0
}

// chooseDefaults decides what becomes of the doubted rows unless a person says otherwise. They stay doubted.
func (o *outline) chooseDefaults() {
	sure := map[shape]bool{}
	for _, l := range o.all(down) {
		sure[l.shape] = sure[l.shape] || l.reach != 0 && l.doubt == noDoubt
	}
	for i, l := range o.all(down) {
		isLikeEntries := o.lacksOnlySerial(l) && !sure[l.shape] && len(l.amounts) > 0 && o.usualAmounts&^l.filled == 0
		switch {
		case l.doubt == isLeftInDoubt && (l.isEcho || l.hasKey || isLikeEntries),
			o.isUnattended && l.hasKey && l.kind.IsFrame():
			if l.doubt = isUnlike; l.reach != 0 {
				l.doubt = mayBeSum
			}
			l.kind, l.reach = Data, 0
		case l.kind != Data:
		case o.isUnattended && l.doubt == mayBeSum && l.isHint && o.isThin(l):
			l.kind, l.doubt = Total, isLeftInDoubt
		case l.doubt == isUnlike && l.isApart && !l.hasKey && (!isLikeEntries || l.words.size() < 2) && o.isMean(i):
			l.kind, l.doubt = Remark, isLeftInDoubt
		}
	}
}

// isMean reports whether line i ends a run of unequal entries, and has their mean.
func (o *outline) isMean(i int) bool {
	if o.isPlain(i+1) && !o.lines[i+1].isFirst {
		return false
	}
	for j, t := range o.stretches(i, up) {
		if !o.isPlain(j - 1) {
			return slices.ContainsFunc(o.lines[i].amounts, func(a figureCell) bool {
				c := t.columns[a.column]
				return c.least < c.largest && agrees(a.written, c.written/float64(c.numbers))
			})
		}
	}
	return false
}
