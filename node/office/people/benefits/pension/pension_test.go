package pension

import (
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func outlookOn(t *testing.T, box *testkit.Node, day string) Outlook {
	t.Helper()
	return testkit.Must(Read(box, testkit.Pack(t), testkit.Must(time.Parse(time.DateOnly, day))))
}

func TestTheAmountFollowsTheDate(t *testing.T) {
	box := testkit.NewWorld(t).Box("03646")
	testkit.Check(t, stored.Check(testkit.Pack(t)))
	testkit.Equal(t, "in June", outlookOn(t, box, "2026-06-30").Today().Amount, int64(500_000))
	testkit.Equal(t, "in July", outlookOn(t, box, "2026-07-01").Today().Amount, int64(540_000))
}

func TestEntitlement(t *testing.T) {
	outlook := outlookOn(t, testkit.NewWorld(t).Box("03646"), "2027-01-31")
	for _, c := range []struct {
		born  Birth
		class households.Class
		want  string // the age, the birthday and the first day; empty if she isn't entitled
	}{
		{Birth{Day: "1940-05-06"}, "", "75 2015-05-06 2027-01-31"},
		{Birth{Day: "1952-02-28"}, "", "75 2027-02-28 2027-02-28"},
		{Birth{Day: "1952-02-29"}, "", ""},
		{Birth{Year: 1952}, "", "75 2027-01-01 2027-01-31"},
		{Birth{Day: "1957-02-10"}, households.NearPoor, "70 2027-02-10 2027-02-10"},
		{Birth{Day: "1957-02-10"}, "not_poor", ""},
		{Birth{Day: "1952-02-10"}, households.Poor, "70 2022-02-10 2027-01-31"},
		{Birth{Day: "1950-02-10"}, households.Poor, "75 2025-02-10 2027-01-31"},
		{Birth{}, households.Poor, ""},
	} {
		got := ""
		if e, ok := outlook.Entitlement(c.born, c.class); ok {
			got = fmt.Sprint(e.Age, " ", e.Birthday, " ", e.From)
		}
		testkit.Equal(t, fmt.Sprint(c.born, c.class), got, c.want)
	}
}

func TestARowChangesOnlyWhatItFillsIn(t *testing.T) {
	box := testkit.NewWorld(t).Box("03646")
	box.Create(Collection, map[string]any{
		"TuNgay": "2027-01-01", "CanCu": "NQ 1", "LoaiHo": "poor", "ChiCoNamSinh": "12-31", "SoThangXemTruoc": int64(0),
	})
	outlook := outlookOn(t, box, "2027-01-15")
	rule := outlook.Today()
	testkit.Equal(t, "the ages", []int{rule.AgeFor(households.Poor), rule.AgeFor(households.NearPoor)}, []int{70, 75})
	testkit.Equal(t, "a year alone", rule.Reaches(Birth{Year: 1952}, rule.Age), "2027-12-31")
	testkit.Equal(t, "the last day", outlook[len(outlook)-1].Until, "2027-01-31")
}

func TestImpossibleValuesAreRefused(t *testing.T) {
	box := testkit.NewWorld(t).Box("03646")
	for field, value := range map[string]int64{
		"Tuoi": 7, "MucTroCap": 540, "ThangRaSoat": 13, "SoThangXemTruoc": 99, "NgayGuiDanhSach": 31,
	} {
		values := map[string]any{"TuNgay": "2027-01-01", "CanCu": "NQ 1", field: value}
		_, err := box.Save(t.Context(), engine.Save{
			Officer: "a", Changes: []engine.Change{{Collection: Collection, Values: values}},
		})
		testkit.Refused(t, field, err, node.Invalid)
	}
}

func TestAnAgeBeginsOnTheDayOnWhichItIsReached(t *testing.T) {
	rule := Rule{YearOnly: "07-01"}
	for _, born := range []Birth{{Day: "1948-02-29"}, {Day: "1950-01-01"}, {Day: "1950-12-31"}, {Year: 1950}} {
		for day := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC); day.Year() < 2029; day = day.AddDate(0, 0, 1) {
			today := day.Format(time.DateOnly)
			if age := rule.AgeOn(born, today); rule.Reaches(born, age) > today || rule.Reaches(born, age+1) <= today {
				t.Fatalf("who was born in %v is %d on %s", born, age, today)
			}
		}
	}
	if age := rule.AgeOn(Birth{}, "2027-01-01"); age != -1 {
		t.Errorf("somebody without a birth is %d", age)
	}
}
