package reports

import (
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/numbers"
	"github.com/vungxa/vungxa/node/reports/form"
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
