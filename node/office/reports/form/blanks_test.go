package form

import (
	"bytes"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

func nationalTotalOf(f *Form, answers ...string) *Book {
	var communes []Part
	for _, answer := range answers {
		communes = append(communes, f.Screen()(Part{Values: must(Decode(answer))}, nil))
	}
	return must(f.NationalTotal("Toàn quốc", day, []Part{{Commune: "Tỉnh A", Values: f.Sums(communes)}}, nil))
}

func TestARatioWithABlankIsMarkedUpToTheCentre(t *testing.T) {
	f := asProposed(sampleForm("plan-left-empty"))
	for second, want := range map[string]string{
		"D4=90":      "C4=≥ 100|D4=170|E4=170 (chưa đủ)",
		"C4=100":     "C4=200|D4=≥ 80|E4=≥ 40",
		"C4=0|D4=90": "C4=100|E4=170",
		"C5=10|D5=5": "C4=100|E4=80;50",
	} {
		shows(t, total(f, "C4=100|D4=80", second), want)
		shows(t, nationalTotalOf(f, "C4=100|D4=80", second), want)
		merged := f.Merge("Xã Mới", []Part{{Values: must(Decode("C4=100|D4=80"))}, {Values: must(Decode(second))}})
		shows(t, must(f.Total(day, []Part{merged}, nil)), want)
	}
}

func TestABlankMarksRatiosOfRowsAndOfLists(t *testing.T) {
	for _, c := range []struct{ sketch, answers, want string }{
		{"!Việc|Số\n|Giao|\n|Làm|\n|Đạt|=B3/B2", "B2=10;8 & B3=9", "B4=1,7 (chưa đủ)"},
		{"!Tên xã|Số giao|Số làm|Đạt\n||||=C2/B2", "B2=10|C2=8 & C2=9", "D2=0,8|D2+2=1,7 (chưa đủ)"},
		{"!Thôn|Số giao|Số làm|Đạt\n||||=C2/B2\n||||=C3/B3", "A2=Một;Hai|B2=10|C2=8;9 & A2=Ba|B2=10|C2=5",
			"D2=1,7 (chưa đủ);0,5|D3+1=1,1 (chưa đủ)"},
	} {
		shows(t, total(asProposed(drawn(c.sketch)), strings.Split(c.answers, " & ")...), c.want)
	}
}

func TestAPrintedTargetDoesNotLookLikeASum(t *testing.T) {
	f := asProposed(sampleForm("printed-target"))
	const want = "A4=1|C4=1000 (in sẵn)|D4=1300|E4=700"
	sum := total(f, "D4=600", "D4=700")
	shows(t, sum, want)
	shows(t, nationalTotalOf(f, "D4=600", "D4=700"), want)
	shows(t, must(f.Fill("", day, nil)), "C4=1000")
	file := must(excelize.OpenReader(bytes.NewReader(must(sum.Bytes()))))
	style := must(file.GetStyle(must(file.GetCellStyle(file.GetSheetName(0), "C4"))))
	if format := style.CustomNumFmt; format == nil || !strings.Contains(*format, printedMark) {
		t.Error("the workbook has a plain number")
	}
}

func TestEachCommunesRowHasThePrintedTarget(t *testing.T) {
	f := asProposed(drawn("!Tên xã|Số giao|Số làm|Số thiếu\n||1000||=B2-C2"))
	shows(t, total(f, "C2=600", "C2=700"), "B2=1000|B2+1=1000|D2=400|D2+1=300|D2+2=700")
}

func TestCountsFormattedAsTextAddUpOnceTheSenderSaysSo(t *testing.T) {
	content := sampleForm("counts-formatted-as-text")
	chosen := must(Read(content, nil)).Proposed().Retyped(map[string]Type{"column:C4": TypeAmount})
	shows(t, total(must(ReadStored(content, chosen.Marks())), "C4=12", "C4=30"), "C4=42")
}

func TestTheFormatTextAloneDoesNotKeepAColumnFromBeingAdded(t *testing.T) {
	content := sampleForm("counts-formatted-as-text")
	shows(t, total(asProposed(content), "C4=12|D4=1", "C4=30|D4=2"), "C4=42|D4=3")
	others := asProposed(drawn("!Việc|Số điện thoại|Số CCCD|Ghi chú\n|Trực|{@}|{@}|{@}"))
	for _, f := range []*Form{must(Read(content, nil)), others} { // A stored request is read as before.
		for _, in := range f.Inputs(nil) {
			if in.Kind != Text {
				t.Errorf("%s is a %s", in.Name(), in.Kind)
			}
		}
	}
}
