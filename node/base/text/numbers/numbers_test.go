package numbers_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"strings"
	"testing"

	"golang.org/x/text/language"
	"golang.org/x/text/message"
	"pgregory.net/rapid"

	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The page's reader passes the same cases, in base/schema/numbers.test.ts.
func TestFieldsReadTheSharedCases(t *testing.T) {
	var cases []struct {
		Text           string
		Whole, Decimal any
	}
	content, err := os.ReadFile("testdata/cases.json")
	if err := errors.Join(err, json.Unmarshal(content, &cases)); err != nil || len(cases) == 0 {
		t.Fatal("no cases: ", err)
	}
	for _, c := range cases {
		var whole, decimal any
		if n, fault := (&schema.Field{Type: schema.Money}).Parse(c.Text); fault == nil {
			whole = float64(n.(int64))
		}
		switch n, fault := (&schema.Field{Type: schema.Decimal}).Parse(c.Text); {
		case fault == nil:
			decimal = n.(schema.Fixed).Float()
		case strings.Contains(fault.Message.EN, "thousands or a fraction"):
			decimal = "ambiguous"
		case strings.Contains(fault.Message.EN, "places"):
			decimal = "places"
		}
		if whole != c.Whole || decimal != c.Decimal {
			t.Errorf("%q: got %v and %v, want %v and %v", c.Text, whole, decimal, c.Whole, c.Decimal)
		}
	}
}

func TestANumberOfEitherLocaleIsReadRightOrAskedAbout(t *testing.T) {
	locales := map[numbers.Notation]language.Tag{
		numbers.Vietnamese: language.Vietnamese, numbers.English: language.English,
	}
	rapid.Check(t, func(t *rapid.T) {
		places := rapid.IntRange(0, 4).Draw(t, "places")
		want := float64(rapid.Int64Range(-1e13, 1e13).Draw(t, "digits")) / math.Pow10(places)
		for notation, locale := range locales {
			text := message.NewPrinter(locale).Sprintf(fmt.Sprintf("%%.%df m2", places), want)
			if n, unit, err := numbers.Cut(text, notation); err != nil || n.Float() != want || unit != "m2" {
				t.Fatalf("%q became %v %q, %v", text, n.Float(), unit, err)
			}
			if n, _, _ := numbers.Cut(text, numbers.Unknown); n.Float() != want && !numbers.IsAmbiguous(text) {
				t.Fatalf("%q silently became %v", text, n.Float())
			}
		}
	})
}

func TestAColumnSettlesANumberOnlyIfNotationAndSizeAgree(t *testing.T) {
	for others, want := range map[string]numbers.Notation{
		"1.5 0.25": numbers.English, "850,5 900": numbers.Vietnamese, "1.200.000": numbers.Vietnamese,
		"0,1 0,2": numbers.Unknown, "850.5 900": numbers.Unknown, "1.5 1,5": numbers.Unknown,
		"3 4": numbers.Unknown, "3.500": numbers.Unknown, "": numbers.Unknown,
	} {
		var column numbers.Column
		for text := range strings.FieldsSeq(others) {
			column.Observe(text)
		}
		if got := column.NotationOf("2.125"); got != want {
			t.Errorf("beside %q: got notation %d, want %d", others, got, want)
		}
	}
}

func TestUsualCellsAreReadWithoutAllocating(t *testing.T) {
	for text, want := range map[string]error{
		"Lò Văn Thử": numbers.ErrNoNumber, "2026-12-01": numbers.ErrNoNumber, "15000": nil, "2,5 ha": nil,
	} {
		var err error
		allocations := testing.AllocsPerRun(10, func() { _, _, err = numbers.InCell(text, false, numbers.Whole) })
		if allocations > 0 || !errors.Is(err, want) {
			t.Errorf("%q: %v allocations, %v", text, allocations, err)
		}
	}
}
