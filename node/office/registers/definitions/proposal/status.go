package proposal

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
)

// statusWords matches a heading's folded words.
var statusWords = lazyregexp.New(`^(?:trang thai|tinh trang|tien do|ket qua (?:xu ly|giai quyet|thuc hien))\b`)

// The stages of a record, and how the name of a state begins in each.
const (
	stageWaiting = iota
	stageUnknown
	stageWorking
	stageFinished
)

var stageWords = map[int]*lazyregexp.Regexp{
	stageWaiting: lazyregexp.New(`^(?:chưa|chờ|mới)(?: |$)`),
	stageFinished: lazyregexp.New(`^(?:(?:đã )?(?:hoàn thành|hoàn tất|xong|hủy|huỷ|từ chối)$|đã (?:nộp|thu|trả|chi|` +
		`cấp|đóng|miễn|thanh toán|giải quyết|xử lý|thực hiện|khắc phục|di dời|nghiệm thu|kết thúc)(?: đủ| xong)?$)`),
	// An unknown step isn't taken for the last one, since a finished record is out of sight.
	stageWorking: lazyregexp.New(`^(?:đang|đã|tạm dừng|quá hạn)(?: |$)`),
}

func stageOf(state string) int {
	for _, stage := range []int{stageWaiting, stageFinished, stageWorking} {
		if stageWords[stage].MatchString(strings.ToLower(state)) {
			return stage
		}
	}
	return stageUnknown
}

// holdsStates reports whether a column says how far each row has got.
func (c column) holdsStates(cells []sheet.Cell) bool {
	isState := func(cell sheet.Cell) bool { return stageOf(cell.Text) != stageUnknown }
	isFree := func(cell sheet.Cell) bool {
		return len([]rune(cell.Text)) > maxChoiceRunes || isNumber(cell) || identifiesPerson(cell)
	}
	if sensitiveWords.MatchString(c.words) || slices.ContainsFunc(cells, isFree) || len(choicesIn(cells)) > maxChoices {
		return false
	}
	return nearlyAll(cells, isState) || statusWords.MatchString(c.words)
}

// statuses orders a column's states from the first to those that finish a record. A row without a state gets the first
// one, so that is "unknown" if the list has such rows.
func (c column) statuses() []definitions.Choice {
	states := c.choices()
	slices.SortStableFunc(states, func(a, b definitions.Choice) int { return stageOf(a.Label) - stageOf(b.Label) })
	isUnknown := func(state definitions.Choice) bool { return state.Label == "Chưa rõ" }
	if i := slices.IndexFunc(states, isUnknown); i >= 0 {
		states[0], states[i] = states[i], states[0]
	} else if slices.ContainsFunc(c.cells, isBlank) || stageOf(states[0].Label) == stageFinished {
		states = slices.Insert(states, 0, definitions.Choice{Label: "Chưa rõ"})
	}
	for i := range states {
		states[i].ID, states[i].Closes = i+1, stageOf(states[i].Label) == stageFinished
	}
	return states
}
