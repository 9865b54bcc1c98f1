package dvcqg

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
)

func TestDeadlineWithoutAnHourIsSentAsTheEndOfItsDay(t *testing.T) {
	midnight := time.Date(2026, 12, 25, 0, 0, 0, 0, deadline.Vietnam).UnixMilli()
	o := encode(submit.Dossier{Values: map[string]any{"NgayTiepNhan": midnight, "NgayHenTra": midnight}})
	if o["NgayTiepNhan"] != "20261225000000" || o["NgayHenTra"] != "20261225235959" {
		t.Errorf("received %v, due %v", o["NgayTiepNhan"], o["NgayHenTra"])
	}
}
