package scores

import "testing"

func TestWorkWithoutAReceiptIsLateOnlyForADeadlineAfterItsEntry(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(10)
	m.task("lan", "DC.01", 0, 5, 0, values{"NgayGiao": nil})
	m.task("son", "DC.01", 0, 15, 0, values{"NgayGiao": nil})
	m.goTo(40)
	for officer, late := range map[string]int{"lan": 0, "son": 1} {
		sheet := m.sheet(officer)
		if sheet.Late != late || sheet.Received != 0 || sheet.NoReceipt != 1 || sheet.Lines[0].DayMS != 0 {
			t.Errorf("%s: got %+v with %+v, want %d late and one unknown receipt", officer, sheet.ScoreRow, sheet.Lines, late)
		}
	}
}

func TestWorkThatEndedOnAnUnknownDayIsListedAndNotScored(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(10)
	m.task("lan", "DC.01", 1, 5, 4)
	m.task("son", "DC.01", 0, 5, 0, values{"TrangThai": "done", "NgayGiao": nil})
	m.goTo(40)
	m.settle(december, "lan")
	id := m.task("lan", "DC.05", 2, 5, 0, values{"TrangThai": "done"})

	sheet := m.sheet("lan")
	if sheet.NoEnding != 1 || sheet.Finished != 1 || sheet.Late != 0 || sheet.Outdated || len(sheet.Lines) != 1 {
		t.Errorf("the confirmed sheet: got %+v with %d lines", sheet.ScoreRow, len(sheet.Lines))
	}
	if lines := m.sheet("son").Lines; len(lines) != 1 || !lines[0].NoEnding || !lines[0].NoReceipt || lines[0].Counts {
		t.Errorf("without either day, in the month of its entry: got %+v", lines)
	}
	for _, officer := range []string{"lan", "son"} {
		if lines := m.sheetIn("2027-01", officer).Lines; len(lines) > 0 {
			t.Errorf("%s in the next month: got %+v", officer, lines)
		}
	}
	m.node.Edit("tasks", id, values{"NgayXong": day(4)})
	if sheet = m.sheet("lan"); sheet.NoEnding != 0 || sheet.Finished != 2 || !sheet.Outdated {
		t.Errorf("once the day is known: got %+v", sheet.ScoreRow)
	}
}
