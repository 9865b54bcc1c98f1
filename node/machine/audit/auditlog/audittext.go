package auditlog

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file turns an audit event into a sentence in both languages.
//
// An event stores its subject as one short text, such as "vungxa backup" or "Hồ sơ: 2 dòng, xlsx". Stored events never
// change, so the sentence is chosen by the event's kind and by the form of that text. A subject of an unknown form is
// quoted as it is.

// Sentence says who did what.
func Sentence(pack *schema.Pack, event audit.Act) node.Text {
	// The program records the centre's answer, after the event of the officer who asked.
	if event.Kind == audit.Join && event.By == "" && event.About == places.Country.Name {
		return node.Text{VI: "Trung ương đã chấp nhận kết nối của tỉnh.", EN: "The centre accepted the province."}
	}
	return node.Textf("%s %s.", "%s %s.", actor(event.By), predicate(pack, event))
}

// Postponed begins the stored reason of an event that has waited for the disk. The time of the action follows.
const Postponed = "ổ đĩa không ghi được lúc "

// Collected begins the stored reason of an event that a command has left in the data directory. Its time follows.
const Collected = "lệnh chạy lúc "

// Reason returns why it was done. A reason that a person typed stays in her words.
func Reason(event audit.Act) node.Text {
	if strings.HasPrefix(event.Why, "vungxa run: off") {
		return node.Text{
			VI: "Làm khi chương trình đang tắt, nên được ghi vào lần mở sau",
			EN: "Done while the program was stopped, and recorded at its next start",
		}
	}
	if at, ok := strings.CutPrefix(event.Why, Postponed); ok {
		return node.Textf("Làm lúc %s, ghi vào nhật ký khi ổ đĩa ghi được trở lại",
			"Done at %s, and recorded once the disk took writes again", at)
	}
	if at, ok := strings.CutPrefix(event.Why, Collected); ok {
		return node.Textf("Lệnh chạy lúc %s", "The command ran at %s", at)
	}
	if known, ok := reasons[event.Why]; ok {
		return known
	}
	return verbatim(event.Why)
}

func verbatim(text string) node.Text { return node.Text{VI: text, EN: text} }

func actor(by string) node.Text {
	if account, ok := strings.CutPrefix(by, "console:"); ok {
		return node.Textf("Người dùng tài khoản máy tính “%s”", "Someone using the computer's account “%s”", account)
	}
	if by == "" {
		return node.Text{VI: "Chương trình ghi nhận có người", EN: "The program noticed that someone"}
	}
	return verbatim(by)
}

func predicate(pack *schema.Pack, event audit.Act) node.Text {
	if command, ok := commandOf(event); ok {
		return command
	}
	if changed, ok := officerOf(pack, event); ok {
		return changed
	}
	for _, w := range wordings[event.Kind] {
		if match := w.subject.FindStringSubmatchIndex(event.About); match != nil {
			expand := func(template string) string {
				return string(w.subject.ExpandString(nil, template, event.About, match))
			}
			return node.Text{VI: expand(w.VI), EN: expand(w.EN)}
		}
	}
	return node.Textf("đã làm một việc mà phiên bản này chưa biết (%s)",
		"did something that this version doesn't know (%s)", strings.TrimSpace(event.Kind+" "+event.About))
}

// wording is what follows the actor's name if the subject has a certain form. It refers to its parts as $1 and so on.
type wording struct {
	subject *lazyregexp.Regexp
	node.Text
}

func when(subject, vi, en string) wording {
	return wording{lazyregexp.New("(?s)^(?:" + subject + ")$"), node.Text{VI: vi, EN: en}}
}
