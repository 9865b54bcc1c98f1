package reports_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func TestTheSenderSeesWhichCellsCountAsCasualties(t *testing.T) {
	w := newApart(t)
	template := must(stock.Bytes("THIỆT HẠI\n!Chỉ tiêu|Số lượng\n|Người chết|\n|Người bị lũ cuốn|"))
	var got []string
	for _, line := range must(w.hub.Try(t.Context(), reports.Order{Template: template})).Tying.Casualties {
		got = append(got, line.EN)
	}
	want := []string{"The dead: Người chết, Số lượng", "The missing: no cell", "The injured: no cell"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
