package succession

import (
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
)

// Describe says in one sentence what a step does, and from when.
func (s Step) Describe() node.Text {
	day := s.From
	if parsed, err := time.Parse(time.DateOnly, s.From); err == nil {
		day = parsed.Format("02/01/2006")
	}
	vi, en := "Từ %[1]s, %[2]s sáp nhập vào %[3]s, lấy tên là %[4]s.",
		"From %[1]s, %[2]s merged into %[3]s, renamed %[4]s."
	switch {
	case len(s.Merged) == 0:
		vi, en = "Từ %[1]s, %[3]s đổi tên thành %[4]s.", "From %[1]s, %[3]s is called %[4]s."
	case s.Name == "":
		vi, en = "Từ %[1]s, %[2]s sáp nhập vào %[3]s.", "From %[1]s, %[2]s merged into %[3]s."
	}
	return node.Textf(vi, en, day, strings.Join(s.MergedNames, ", "), s.FormerName, s.Name)
}
