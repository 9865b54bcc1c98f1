package imports_test

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestWordsAroundADateAreReadOrPointedOut(t *testing.T) {
	const head = "Ngày tiếp nhận;Người gửi;Nội dung\n"
	for cell, want := range map[string]struct{ stored, finding string }{
		"16/11/2026 lúc 15:30":    {stored: "16/11 15:30"},
		"Nhận ngày 16/11/2026":    {stored: "16/11 00:00"},
		"Thứ Hai, 11/2/2026 8h":   {stored: "02/11 08:00", finding: "month-first"},
		"Thứ Ba, 16/11/2026":      {stored: "16/11 00:00", finding: "other-weekday"},
		"trước ngày 16/11/2026":   {finding: "not-a-date"},
		"ngày 16/10/2026 âm lịch": {finding: "not-a-date"},
	} {
		t.Run(cell, func(t *testing.T) {
			o := newOffice(t)
			job, _ := o.job("petitions", head+cell+";Lò Văn Một;Đèn đường hỏng\n", imports.Choices{})
			var findings []string
			job.Found = func(e imports.RowError) error {
				if e.Column == "Ngày tiếp nhận" {
					findings = append(findings, e.Kind)
				}
				return nil
			}
			sink := imports.EngineSink{Engine: o.Node, Officer: "lan", Collection: "petitions"}
			testkit.Must(job.Run(t.Context(), sink))
			var stored string
			for _, r := range o.All("petitions") {
				ms := r.Values[job.Collection.KPI.Received].(int64)
				stored = time.UnixMilli(ms).In(job.Now.Location()).Format("02/01 15:04")
			}
			if stored != want.stored || strings.Join(findings, " ") != want.finding {
				t.Errorf("stored %q with the findings %q; want %+v", stored, findings, want)
			}
		})
	}
}
