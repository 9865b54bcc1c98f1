package filetext_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/views/filetext"
	"github.com/vungxa/vungxa/node/testkit"
)

// textsOf keeps some texts as the files of one record, and opens them.
func textsOf(t *testing.T, texts ...string) filetext.Texts {
	box := testkit.NewWorld(t).Box("00001")
	var files []string
	for i, text := range texts {
		files = append(files, strings.Repeat("a", i+1))
		testkit.Check(t, filetext.Put(box.Store, crdt.RecordID{1}, files[i], text))
	}
	return testkit.Must(filetext.Open(box.Local, crdt.RecordID{1}, files))
}

func TestAPassageHasThePhraseAsItIsWritten(t *testing.T) {
	texts := textsOf(t, "Cầu treo - bản Mới.\nSố 47/QĐ-UBND",
		"Một hai ba bốn năm sáu bảy tám chín mười: làm\u00a0CẦU\ntre, một hai ba bốn năm sáu bảy tám chín mười hết")
	for typed, want := range map[string]filetext.Passage{
		"cau tre": {
			"… hai ba bốn năm sáu bảy tám chín mười: làm", "CẦU tre,", "một hai ba bốn năm sáu bảy tám chín mười …",
		},
		"cau tr":   {"", "Cầu treo", "- bản Mới. Số 47/QĐ-UBND"},
		"treo bản": {"Cầu", "treo - bản", "Mới. Số 47/QĐ-UBND"},
		"qd ubnd":  {"Cầu treo - bản Mới. Số", "47/QĐ-UBND", ""},
		"ubnd một": {}, "au treo": {}, "?": {},
	} {
		testkit.Equal(t, typed, testkit.Must(texts.Passage(filetext.NewPhrase(typed))), want)
	}
}

func TestLinesHaveANameOrANumberAsWholeWords(t *testing.T) {
	texts := textsOf(t,
		"Danh sách\n1 Cơ Lâu Thị\nMẫu 1950\n2 Cơlâu Thị Mẫun\n3 Lò Thuận, số 004.190.000.001\n4 1004190000002")
	for wanted, want := range map[string][]string{
		"Cơlâu Thị Mẫu": {"1 Cơ Lâu Thị Mẫu 1950"},
		"004190000001":  {"3 Lò Thuận, số 004.190.000.001"},
		"Lò Thu An":     nil, "004190000002": nil, "": nil,
	} {
		testkit.Equal(t, wanted, testkit.Must(texts.Lines(wanted)), want)
	}
}

func TestDropTakesOnlyTheTextsOfOneRecord(t *testing.T) {
	store := testkit.NewWorld(t).Box("00001").Store
	records := []crdt.RecordID{{1}, {2}, {3}}
	for _, record := range records {
		for file := range strings.SplitSeq("abcdefghij", "") {
			testkit.Check(t, filetext.Put(store, record, file, "Cầu treo"))
		}
	}
	testkit.Check(t, filetext.Drop(store, records[0], "j"))
	testkit.Check(t, filetext.Drop(store, records[1]))
	testkit.Equal(t, "of the first", testkit.Must(filetext.Held(store, records[0])), []string{"j"})
	testkit.Equal(t, "of the last", len(testkit.Must(filetext.Held(store, records[2]))), 10)
	testkit.Equal(t, "the records", testkit.Must(filetext.Records(store)), []crdt.RecordID{{1}, {3}})
	testkit.Equal(t, "texts as they were read", len(testkit.Must(store.LocalNames("text", "", 99))), 11)
}
