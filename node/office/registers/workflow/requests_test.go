package workflow_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRequestDetailsNameNoHourThatNobodyGave(t *testing.T) {
	pack := testkit.Pack(t)
	c, _ := pack.Collection("dossiers")
	for hour, want := range map[int]string{0: "đến 30/12/2026", 15: "đến 15:00 30/12/2026"} {
		until := time.Date(2026, 12, 30, hour, 0, 0, 0, c.Zone()).UnixMilli()
		got := workflow.RequestDetails(c, "XinGiaHanLuc", values{"HanDeNghi": until})
		if len(got) != 1 || got[0].VI != want {
			t.Errorf("a request until hour %d reads %v, want %q", hour, got, want)
		}
	}
}
