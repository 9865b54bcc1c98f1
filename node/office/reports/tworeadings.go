package reports

import (
	"math"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// mayBeThousands returns a question about a fraction such as 1,125, which is how an English Excel shows 1125, or nil.
func mayBeThousands(in *form.Input, value string) *ReportText {
	_, err := numbers.Read(value, numbers.Typed)
	if err != nil || in.Kind != form.Number || !numbers.IsAmbiguous(value) {
		return nil
	}
	return new(ReportText(node.Textf("%s được hiểu là số có phần lẻ; nếu dấu phẩy là hàng nghìn thì cần ghi %s",
		"%s is read as a fraction; if the comma groups thousands, it should be %s",
		value, strings.ReplaceAll(value, ",", ""))))
}

// doubtfulFraction returns a question about a fraction that may be thousands or stands in a count, or nil. An English
// Excel stores a typed 4.250 as 4.25, and a count's format hides that.
func doubtfulFraction(in *form.Input, value string) *ReportText {
	n, ok := numberIn(in, value)
	if says := mayBeThousands(in, value); says != nil || !ok || in.Type != form.TypeCount || n == math.Trunc(n) {
		return says
	}
	return new(ReportText(node.Textf("%s có phần lẻ, nhưng ô này có vẻ là số đếm; hãy xem lại dấu chấm, dấu phẩy",
		"%s has a fraction, but this cell seems to be a count; check its point or comma", value)))
}

// impossibleCasualties returns the fault of a number of dead, missing or injured people that can't be one, or nil.
func impossibleCasualties(in *form.Input, value string) *node.Text {
	if n, ok := numberIn(in, value); !ok || n >= 0 && n == math.Trunc(n) || !topicOf(in).isCasualty() {
		return nil
	}
	return &node.Text{VI: "Số người phải là số nguyên, từ 0 trở lên.", EN: "Write a whole number of people, 0 or more."}
}
