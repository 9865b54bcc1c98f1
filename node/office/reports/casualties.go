package reports

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// topic is what makes a cell urgent. A province may use its own form, so it is read from the headings.
type topic int

const (
	topicNone topic = iota
	topicDead
	topicMissing
	topicInjured
	topicHelp
)

func (t topic) isCasualty() bool { return t.isUrgent() || t == topicInjured }

// isUrgent reports whether a rise of this number alerts the province.
func (t topic) isUrgent() bool { return t == topicDead || t == topicMissing }

// These match texts in the form that [form.Plain] gives them.
var (
	deadWords    = lazyregexp.New(`\b(chet|tu vong|thiet mang)\b`)
	missingWords = lazyregexp.New(`\bmat tich\b`)
	injuredWords = lazyregexp.New(`\bbi thuong\b`)
	peopleWords  = lazyregexp.New(`\bnguoi\b|^(so )?(chet|tu vong|thiet mang|mat tich|bi thuong)( so luong)?$`)
	moneyWords   = lazyregexp.New(`\b(gia tri|kinh phi|(so|thanh) tien)\b`)
	helpWords    = lazyregexp.New(
		`\b(can|de nghi|de xuat|kien nghi|yeu cau|nhu cau)\b.*\b(ho tro|cuu tro|cuu ho)\b`)
	// Only a whole answer is a no: "Không có nước sạch" (no clean water) asks for help.
	nothingYet = lazyregexp.New(
		`^(0|(khong|chua)( co| can| ro| phat sinh| ghi nhan)?` +
			`( ho tro| nhu cau| de nghi| de xuat| kien nghi| so lieu| thong tin| thiet hai| nguoi (chet|mat tich))?|` +
			`(dang|chua) (thong ke|kiem tra|xac minh|xac dinh|cap nhat|ra soat))?$`)
	digits = lazyregexp.New(`\d+`)
)

func topicOf(in *form.Input) topic {
	name := form.Plain(in.Name())
	if in.Kind == form.Text && helpWords.MatchString(name) {
		return topicHelp
	}
	var t topic
	switch {
	case deadWords.MatchString(name):
		t = topicDead
	case missingWords.MatchString(name):
		t = topicMissing
	case injuredWords.MatchString(name):
		t = topicInjured
	default:
		return topicNone
	}
	context := []string{form.Plain(in.Unit)}
	if in.Unit == "" {
		context = []string{name, form.Plain(in.Section)}
	}
	if in.Kind != form.Number || moneyWords.MatchString(name) || units.Money(in.Name()) > 1 ||
		!slices.ContainsFunc(context, peopleWords.MatchString) {
		return topicNone
	}
	return t
}

func topicsOf(f *form.Form) (all []topic) {
	for _, in := range f.Inputs(nil) {
		all = append(all, topicOf(in))
	}
	return all
}

// casualtyCells names the cells of the dead, the missing and the injured, so that a form's sender sees what the
// headings have missed.
func casualtyCells(f *form.Form) (lines []ReportText) {
	for _, t := range []topic{topicDead, topicMissing, topicInjured} {
		var names []string
		for _, in := range f.Inputs(nil) {
			if topicOf(in) == t && !slices.Contains(names, in.Name()) {
				names = append(names, in.Name())
			}
		}
		cells := node.Text{VI: "không có ô nào", EN: "no cell"}
		if names != nil {
			cells = node.Textf("%s", "%s", strings.Join(names, "; "))
		}
		lines = append(lines, ReportText(node.Textf("Số %s: %s", "The %s: %s", topicNames[t], cells)))
	}
	return lines
}

// some is the amount of words without a number, such as "vài người" (a few people): more than none, and less than one.
const some = 0.5

// amount returns how much a value of the cell reports. It reads "khoảng 20" (about 20) as 20.
func (c *mergedCell) amount(value string) float64 {
	if n, ok := form.ParseNumber(value); ok {
		return n
	}
	if value == c.input.Preset || nothingYet.MatchString(form.Plain(value)) {
		return 0
	}
	n, _ := form.ParseNumber(digits.FindString(value))
	return max(n, some)
}
