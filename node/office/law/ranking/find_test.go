package ranking

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node/office/law/statute"
)

// All texts in these tests are made up.
func library() *Index {
	var x Index
	x.Add("Quy chế nhà văn hóa", []statute.Article{
		{Heading: "Mượn loa", Text: "Thôn được mượn loa trong 03 ngày."},
		{Heading: "Mượn loa và đèn"},
		{Heading: "Hòa giải", Text: "Tổ hòa giải họp ở phòng nhỏ, do Ủy ban nhân dân quản lý."},
		{Heading: "Giờ mở cửa", Text: "Cửa mở từ bảy giờ."},
	})
	x.Add("Quy chế chợ phiên", []statute.Article{
		{Heading: "Giờ mở cửa", Text: "Cửa mở từ sáu giờ."},
		{Heading: "Chỗ ngồi", Text: "Người bán xuất trình thẻ BHYT và giấy chứng nhận quyền sử dụng đất."},
		{Heading: "Bảng tin", Text: "Bản sao dán ở cổng, có thể thay nếu rách."},
		{Heading: "Cân", Text: "Tiểu thương được vay quả cân."},
	})
	return &x
}

func TestFindPutsTheNearestArticleFirst(t *testing.T) {
	x := library()
	for question, want := range map[string]Hit{
		"Thôn có được mượn loa không?": {0, 0},
		"muon loa bao lau":             {0, 0},
		"3":                            {0, 0},
		"hoà":                          {0, 2},
		norm.NFD.String("HÒA GIẢI"):    {0, 2},
		"ubnd":                         {0, 2},
		"lí":                           {0, 2},
		"bảo hiểm y tế":                {1, 1},
		"sổ đỏ":                        {1, 1},
		"so do":                        {1, 1},
		"bán":                          {1, 1},
		"bản":                          {1, 2},
		"co duoc vay khong":            {1, 3},
		"giờ mở cửa chợ phiên":         {1, 0},
		"gio mo cua nha van hoa":       {0, 3},
	} {
		if got := x.Find(question, nil, 1); !slices.Equal(got, []Hit{want}) {
			t.Errorf("%q finds %v, want %v", question, got, want)
		}
	}
}

func TestFindReturnsNothingWithoutAMeaningfulWord(t *testing.T) {
	for _, question := range []string{"", " ?! ", "hộ chiếu", "có thể là gì", "thì có được không", "\xff\u0301"} {
		if got := library().Find(question, nil, 10); got != nil {
			t.Errorf("%q finds %v", question, got)
		}
	}
	if got := new(Index).Find("loa", nil, 10); got != nil {
		t.Errorf("an empty index finds %v", got)
	}
}

func TestFindLeavesOutUnwantedTextsAndEmptyParts(t *testing.T) {
	got := library().Find("giờ mở cửa, đèn", func(h Hit) bool { return h.Text == 0 }, 10)
	if want := []Hit{{0, 3}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestFindPrefersWordsThatStandInOneParagraph(t *testing.T) {
	var x Index
	x.Add("", []statute.Article{{Text: "Trâu ăn cỏ.\nDê uống nước."}, {Text: "Dê ăn cỏ.\nTrâu uống nước."}})
	if got, want := x.Find("nước cho trâu", nil, 2), []Hit{{0, 1}, {0, 0}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestATableOfNumbersLeavesRoomForLaterWords(t *testing.T) {
	var table strings.Builder
	for n := range 70_000 {
		fmt.Fprint(&table, n, " ")
	}
	var x Index
	x.Add("", []statute.Article{{Text: table.String()}, {Text: "Giá thóc"}})
	if got, want := x.Find("thóc", nil, 5), []Hit{{0, 1}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if got, want := x.Find(table.String(), nil, 5), []Hit{{0, 0}}; !slices.Equal(got, want) {
		t.Errorf("a very long question finds %v, want %v", got, want)
	}
}

func TestConcurrentQuestionsGetTheSameHits(t *testing.T) {
	x := library()
	want := x.Find("giờ mượn loa", nil, 10)
	var all sync.WaitGroup
	for range 8 {
		all.Go(func() {
			if got := x.Find("giờ mượn loa", nil, 10); !slices.Equal(got, want) {
				t.Errorf("got %v, want %v", got, want)
			}
		})
	}
	all.Wait()
}
