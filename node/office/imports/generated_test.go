package imports_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit/listcases"
)

var (
	listSeed  = flag.Uint64("lists.seed", 1, "the seed of the first generated list")
	listCount = flag.Uint64("lists.count", 300, "how many lists are generated")
)

// dressedList is a list whose entries are known, among titles, groups and totals in made-up words.
type dressedList struct {
	*rand.Rand
	lines   []string
	entries []int // their rows
	fees    int64
	serial  int

	hasSerials, restarts, hasPapers, hasCopies, isRound bool

	hasGaps bool // some entries lack their serial or their second text
	// By level, from the whole list inwards: how a part is headed, and whether a total follows it.
	heads       [3]int
	totals      [3]bool
	mistaken    int // counts the sums down to the one that is wrong
	hasWrongSum bool
}

// The ways to head a part.
const (
	noHead = iota
	bareHead
	plainHead
	romanHead
	dashedHead
)

func (l *dressedList) word() string {
	parts := []string{"Zơ", "Kru", "Blô", "Pră", "Gle", "Wi", "Dră", "Mnu", "Sre", "Tlo"}
	return parts[l.IntN(10)] + " " + parts[l.IntN(10)] + " " + parts[l.IntN(10)]
}

func (l *dressedList) line(serial, name, paper string, copies, fee any) string {
	var cells []string
	for i, cell := range []any{serial, name, paper, copies, fee} {
		if []bool{l.hasSerials, true, l.hasPapers, l.hasCopies, true}[i] {
			cells = append(cells, fmt.Sprint(cell))
		}
	}
	return strings.Join(cells, "|")
}

func (l *dressedList) sum(serial, name string, copies, fee int) string {
	if l.mistaken--; l.mistaken == 0 {
		fee += 7000
	}
	return l.line(serial, name, "", copies, fee)
}

func (l *dressedList) addEntries() (copies, fees int) {
	if l.restarts {
		l.serial = 0
	}
	name, paper, n, fee := "", "", 0, 0
	count := 1 + l.IntN(6)
	if !l.hasSerials && !l.hasPapers { // A group of one would be just two rows with the same numbers.
		count++
	}
	for i := range count {
		if name == "" || l.IntN(6) > 0 { // Otherwise it equals the row above.
			if name, paper, n, fee = l.word(), l.word(), 1+l.IntN(4), 1000*(1+l.IntN(900)); l.isRound {
				fee = 10_000 * (1 + l.IntN(4))
			}
		}
		serial, text := "", paper
		if !l.hasGaps || i == 0 || l.IntN(3) > 0 {
			l.serial++
			serial = fmt.Sprint(l.serial)
		}
		if l.hasGaps && i > 0 && l.IntN(3) == 0 {
			text = ""
		}
		l.lines = append(l.lines, l.line(serial, name, text, n, fee))
		l.entries, copies, fees = append(l.entries, len(l.lines)), copies+n, fees+fee
	}
	return copies, fees
}

func (l *dressedList) addPart(level, innermost, place int) (copies, fees int) {
	at := len(l.lines)
	if l.heads[level] != noHead {
		l.lines = append(l.lines, "")
	}
	if level == innermost {
		copies, fees = l.addEntries()
	} else {
		for i := range 2 + l.IntN(3) {
			n, fee := l.addPart(level+1, innermost, i)
			copies, fees = copies+n, fees+fee
		}
	}
	switch roman := []string{"I", "II", "III", "IV"}[place]; {
	case l.heads[level] == bareHead:
		l.lines[at] = l.line("", l.word(), "", "", "")
	case l.heads[level] == plainHead:
		l.lines[at] = l.sum("", l.word(), copies, fees)
	case l.heads[level] == romanHead && l.hasSerials:
		l.lines[at] = l.sum(roman, l.word(), copies, fees)
	case l.heads[level] == romanHead:
		l.lines[at] = l.sum("", roman+". "+l.word(), copies, fees)
	case l.heads[level] == dashedHead:
		l.lines[at] = l.sum("", fmt.Sprint(place+1, " - ", l.word()), copies, fees)
	}
	if l.totals[level] {
		l.lines = append(l.lines, l.sum("", l.word(), copies, fees))
	}
	return copies, fees
}

func newDressedList(seed uint64) *dressedList {
	l := &dressedList{Rand: rand.New(rand.NewPCG(seed, 0))}
	l.hasSerials, l.restarts, l.hasPapers = l.IntN(3) > 0, l.IntN(2) > 0, l.IntN(3) > 0
	l.hasCopies, l.isRound = l.IntN(2) > 0, l.IntN(3) == 0
	for level := range l.heads {
		l.heads[level], l.totals[level] = l.IntN(dashedHead+1), l.IntN(3) == 0
	}
	if l.IntN(6) == 0 && (l.hasSerials || l.hasPapers) { // Without either, nobody could tell it from an entry.
		l.mistaken = 1 + l.IntN(3)
	}
	l.hasGaps = seed%3 == 0 && l.mistaken == 0
	l.isRound = l.isRound || l.hasGaps // which makes sums by chance frequent
	for range l.IntN(3) {
		l.lines = append(l.lines, strings.ToUpper(l.word()))
	}
	l.lines = append(l.lines, l.line("STT", "Người yêu cầu", "Giấy tờ", "Số bản", "Lệ phí"))
	wouldErr := l.mistaken > 0
	_, fees := l.addPart(0, l.IntN(3), 0)
	l.fees, l.hasWrongSum = int64(fees), wouldErr && l.mistaken <= 0
	return l
}

func TestAGeneratedListEndsRightOrIsQuestioned(t *testing.T) {
	var sound, right, unasked int
	seeds := []uint64{681, 1692} // In these, entries equal sums by chance.
	for i := range testsize.Of(*listCount) {
		seeds = append(seeds, *listSeed+i)
	}
	for _, seed := range seeds {
		l := newDressedList(seed)
		text := strings.Join(l.lines, "\n") + "\n"
		file := []byte(strings.ReplaceAll(text, "|", ";"))
		if seed%10 == 0 {
			file = listcases.Workbook(t, l.lines...)
		}
		rows, fees, layout := importCopies(t, file)
		isRight := slices.Equal(rows, l.entries) && fees == l.fees
		if (!isRight || l.hasWrongSum) && len(layout.Questions) == 0 {
			t.Errorf("-lists.seed=%d: no question; rows %v, want %v\n%s", seed, rows, l.entries, text)
		}
		if !l.hasWrongSum && !l.hasGaps && (l.hasSerials || l.hasPapers) {
			if sound++; isRight {
				right, unasked = right+1, unasked+1-min(1, len(layout.Questions))
			}
		}
		if isRight {
			continue
		}
		choice := listrows.SheetChoice{Name: layout.Sheets[0].Name}
		for range 3 { // She corrects what she sees, and looks again.
			choice.TakeRows = append(choice.TakeRows, without(l.entries, rows)...)
			choice.LeaveRows = append(choice.LeaveRows, without(rows, l.entries)...)
			rows, fees, _ = importCopies(t, file, choice)
		}
		if !slices.Equal(rows, l.entries) || fees != l.fees {
			t.Errorf("-lists.seed=%d: after her corrections, rows %v, want %v\n%s", seed, rows, l.entries, text)
		}
	}
	t.Logf("of %d lists with right sums and a serial or a second text, %d are right at once, %d without a question",
		sound, right, unasked)
	if sound > 100 && (10*right < 9*sound || 10*unasked < 8*sound) {
		t.Error("asking about everything is no solution: nine in ten have to be right, and eight unasked")
	}
}

func without(rows, others []int) []int {
	return slices.DeleteFunc(slices.Clone(rows), func(row int) bool { return slices.Contains(others, row) })
}

// someLists calls f with a generator for each seed, and a name for its failures.
func someLists(f func(l *dressedList, name string)) {
	for i := range testsize.Of(*listCount) {
		f(&dressedList{Rand: rand.New(rand.NewPCG(*listSeed+i, 1))}, fmt.Sprint("-lists.seed=", *listSeed+i))
	}
}

func (l *dressedList) add(format string, cells ...any) {
	l.lines = append(l.lines, fmt.Sprintf(format, cells...))
}

func (l *dressedList) file() []byte { return []byte(strings.Join(l.lines, "\n") + "\n") }

func TestAGeneratedTotalThatLooksLikeAnEntryIsLeftOrQuestioned(t *testing.T) {
	someLists(func(l *dressedList, name string) {
		l.add("%s;Người yêu cầu;Giấy tờ;Số bản;Lệ phí;Tỉ lệ;Bình quân", []string{"Mã", "STT"}[l.IntN(2)])
		row := func(code, copies, fee int) string {
			return fmt.Sprintf("%02d;%s;%s;%d;%d;%d,%d;%d",
				code, l.word(), l.word(), copies, fee, 60+l.IntN(40), l.IntN(10), fee/copies)
		}
		groups, place := 1+l.IntN(3), l.IntN(3)
		for range groups {
			first, count, copies, fees := len(l.lines), 2+l.IntN(8), 0, 0
			for i := range count {
				n, fee := 1+l.IntN(130), 1000*(1+l.IntN(900))
				l.lines, copies, fees = append(l.lines, row(first+i, n, fee)), copies+n, fees+fee
			}
			at := first + []int{0, count, count / 2 * (1 / groups)}[place] // Only a whole list's total may be inside.
			l.lines, l.fees = slices.Insert(l.lines, at, row(99*l.IntN(2), copies, fees)), l.fees+int64(fees)
		}
		if _, fees, layout := importCopies(t, l.file()); fees != l.fees &&
			!strings.Contains(fmt.Sprint(layout.Questions), "equals the sum") {
			t.Errorf("%s: %d đồng, want %d; %v\n%s", name, fees, l.fees, layout.Questions, l.file())
		}
	})
}

func TestGeneratedPeopleWithoutASerialAreAllTaken(t *testing.T) {
	someLists(func(l *dressedList, name string) {
		l.add("STT;Người yêu cầu;Giấy tờ;Hệ số;Ưu đãi;Khác")
		count, layout, serial := 6+l.IntN(40), l.IntN(3), 0
		edge := 2 + l.IntN(count-3)
		for i := range count {
			number := ""
			if []bool{i < edge, i >= edge, i == 0 || l.IntN(4) > 0}[layout] {
				serial++
				number = fmt.Sprint(serial)
			}
			l.add("%s;%s;Học bạ;%s;%d;%d", number, l.word(), []string{"2,34", "2,67", "3,33", "3,66"}[l.IntN(4)],
				[]int{0, 25, 40, 40}[l.IntN(4)], []int{0, 5, 20}[l.IntN(3)])
		}
		if rows, _, _ := importCopies(t, l.file()); len(rows) != count {
			t.Errorf("%s: only the rows %v are taken\n%s", name, rows, l.file())
		}
	})
}

func TestAGeneratedShareUnderAUnitIsNotMultiplied(t *testing.T) {
	someLists(func(l *dressedList, name string) {
		unit := []string{"nghìn đồng", "triệu đồng", "tỷ đồng"}[l.IntN(3)]
		if l.IntN(2) == 0 {
			l.add("STT;Người yêu cầu;Lệ phí (%s);", unit)
		} else {
			l.add("ĐVT: %s;;;\nSTT;Người yêu cầu;Lệ phí;", unit)
		}
		l.add(";;%s;%s", fmt.Sprintf([]string{"%% %s", "%s %%", "%s (%%)", "Tỉ lệ %s"}[l.IntN(4)], l.word()), l.word())
		for i := range 2 + l.IntN(5) {
			share := 1 + l.IntN(100)
			l.add("%d;%s;%d;%d", i+1, l.word(), share, 1+l.IntN(900))
			l.fees += int64(share)
		}
		job := jobFor(t, string(l.file()), imports.Choices{
			Sheets: listrows.Choices{}, Values: map[string]string{"Giấy tờ": "Học bạ", "SoBan": "1"},
			Columns: map[string]string{"C": "Phi", "D": ""},
		})
		if _, fees, layout := runCopies(t, job); fees != l.fees || len(layout.Questions) == 0 {
			t.Errorf("%s: as a fee it gives %d, want %d and a question\n%s", name, fees, l.fees, l.file())
		}
	})
}
