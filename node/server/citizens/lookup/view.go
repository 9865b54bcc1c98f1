package lookup

import (
	_ "embed"
	"fmt"
	"html/template"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/server/citizens"
)

//go:embed page.html
var pageText string

var pageTemplate = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("lookup").Parse(pageText))
})

// view is what page.html shows: the empty form, the form with a notice, or an answer.
type view struct {
	Language citizens.Language
	Typed    string
	Notice   *message
	Answer   *Answer
	Links    []Link
}

// message is a headline with advice.
type message struct {
	Tone             string // a class of the layout, or ""
	Headline, Advice node.Text
}

func say(tone, headlineVI, headlineEN, adviceVI, adviceEN string) *message {
	return &message{tone, node.Text{VI: headlineVI, EN: headlineEN}, node.Text{VI: adviceVI, EN: adviceEN}}
}

var (
	wrongLength = say("warn", "Mã chưa đúng.", "That isn't the code.",
		"Mã tra cứu có 16 chữ và số, in ở cuối phiếu hẹn. Đó không phải là mã hồ sơ.",
		"The look-up code has 16 letters and digits, at the foot of your slip. It isn't the dossier's number.")
	mistyped = say("warn", "Mã bị gõ nhầm.", "The code is mistyped.",
		"Xin so lại từng chữ với phiếu hẹn.", "Please compare each character with your slip.")
	unknown = say("warn", "Tỉnh chưa có tin về mã này.", "The province has no news of this code.",
		"Có thể xã đang mất mạng nên chưa gửi lên. Xin giữ phiếu hẹn, rồi xem lại sau hoặc hỏi xã.",
		"The commune may be offline. Please keep your slip, and look again later or ask the commune.")
	busy = say("warn", "Đang có nhiều người tra cứu.", "Many people are asking just now.",
		"Xin chờ một phút rồi thử lại.", "Please try again in a minute.")
	failed = say("warn", "Lúc này chưa tra cứu được.", "Look-ups don't work just now.",
		"Xin thử lại sau, hoặc hỏi xã.", "Please try again later, or ask the commune.")
	overdue = say("warn", "Đã qua ngày hẹn, chưa có tin hồ sơ xong.", "It is overdue, and not known to be ready.",
		"Xin hỏi xã trước khi đi.", "Please ask the office before you set out.")
)

var stateMessages = [...]*message{
	InProgress: say("", "Hồ sơ đang được giải quyết.", "It is being worked on.",
		"Xã đã nhận hồ sơ, chưa có kết quả.", "The office has your dossier. There is no result yet."),
	NeedsPapers: say("warn", "Hồ sơ cần bổ sung giấy tờ.", "More papers are needed.",
		"Xin hỏi xã cần mang thêm giấy gì.", "Please ask the office what to bring."),
	NeedsPayment: say("warn", "Hồ sơ đang chờ nộp tiền.", "A payment is needed.",
		"Xin hỏi xã số tiền và cách nộp.", "Please ask the office how much, and how to pay."),
	Ready: say("good", "Hồ sơ đã xong.", "It is ready.",
		"Mời đến Bộ phận một cửa nhận kết quả. Xin mang theo phiếu hẹn và thẻ căn cước.",
		"Please collect the result at the one-stop counter. Bring your slip and your identity card."),
	HandedOver: say("", "Xã đã trả kết quả.", "The result was handed over.",
		"Nếu chưa nhận được, xin hỏi xã.", "If you haven't received it, please ask the office."),
	Stopped: say("warn", "Hồ sơ đã dừng giải quyết.", "Work on it has stopped.",
		"Xin hỏi xã để biết lý do.", "Please ask the office why."),
}

// T returns the text of the page's language.
func (v view) T(vi, en string) string { return v.Language.Of(node.Text{VI: vi, EN: en}) }

// Message returns what the page says first, or nil.
func (v view) Message() *message {
	switch {
	case v.Answer == nil:
		return v.Notice
	case v.Answer.Overdue && v.Answer.State == InProgress:
		return overdue
	}
	return stateMessages[v.Answer.State]
}

// Step returns how many of the steps received, finished and handed over are done. It is 0 for a stopped dossier.
func (v view) Step() int {
	return [...]int{InProgress: 1, NeedsPapers: 1, NeedsPayment: 1, Ready: 2, HandedOver: 3, Stopped: 0}[v.Answer.State]
}

// Due returns the promised time.
func (v view) Due() string {
	due := v.Answer.Due
	day := v.weekday(due.Weekday()) + due.Format(v.T(" 02/01/2006", " 2 Jan 2006"))
	if v.Answer.AllDay {
		return day
	}
	return due.Format("15:04, ") + day
}

// AsOf returns the time of the last news.
func (v view) AsOf() string {
	return v.T(v.Answer.AsOf.Format("15:04 ngày 02/01/2006"), v.Answer.AsOf.Format("15:04 on 2 Jan 2006"))
}

func (v view) weekday(day time.Weekday) string {
	names := [...]string{"Chủ nhật", "thứ Hai", "thứ Ba", "thứ Tư", "thứ Năm", "thứ Sáu", "thứ Bảy"}
	return v.T(names[day], day.String())
}

// openDays are consecutive weekdays with the same hours.
type openDays struct{ Days, Hours string }

// Hours returns the office's week from Monday on, without the days on which it is closed.
func (v view) Hours() (week []openDays) {
	hours := v.Answer.Office.Hours
	for first := time.Monday; first <= 7; first++ {
		last, spans := first, hours[first%7]
		for last < 7 && slices.Equal(hours[(last+1)%7], spans) {
			last++
		}
		days := v.weekday(first % 7)
		if last > first {
			days += v.T(" đến ", " to ") + v.weekday(last%7)
		}
		var times []string
		for _, span := range spans {
			times = append(times, fmt.Sprint(span.From, "–", span.To))
		}
		if len(times) > 0 {
			week = append(week, openDays{days, strings.Join(times, v.T(" và ", " and "))})
		}
		first = last
	}
	return week
}

// DaysOff returns the coming holidays, or "".
func (v view) DaysOff() string {
	var days []string
	for _, day := range v.Answer.Office.DaysOff {
		days = append(days, v.T(day.Format("02/01"), day.Format("2 Jan")))
	}
	return strings.Join(days, ", ")
}

var (
	phoneSeparators = strings.NewReplacer(" ", "", ".", "", "-", "", "(", "", ")", "")
	phoneNumber     = lazyregexp.New(`^\+?[0-9]{7,12}$`)
)

// Dial returns a link that calls the office, or "" unless the office has entered a single number.
func (v view) Dial() template.URL {
	if number := phoneSeparators.Replace(v.Answer.Office.Phone); phoneNumber.MatchString(number) {
		return template.URL("tel:" + number)
	}
	return ""
}
