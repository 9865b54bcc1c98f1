package lists

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/demo/sample/sampletest"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestGeneratedPovertyAndPaymentListsAreReadAsGenerated(t *testing.T) {
	t.Parallel()
	c := smallCommune()
	o := newOffice(t, c.Hamlets...)
	o.take(workbook(t, func(w io.Writer) error { return sampletest.WriteHouseholds(w, c, 0) }))
	var got, want []string
	for round, year := range c.Rounds {
		o.take(workbook(t, func(w io.Writer) error { return sampletest.WritePoverty(w, c, round) }))
		for _, h := range c.Households {
			if h.Classes[round] != "" {
				want = append(want, fmt.Sprint(h.Members[0].Name, year, h.Classes[round]))
			}
		}
	}
	testkit.Check(t, households.EachReview(o.Node, func(r households.Review) {
		if r.Class != households.NotPoor {
			head := testkit.Must(o.Get(t.Context(), households.Households, r.Household)).Values["ChuHo"]
			got = append(got, fmt.Sprint(head, r.Year, r.Class))
		}
	}))
	o.take(workbook(t, func(w io.Writer) error { return sampletest.WritePayments(w, c) }))
	for _, p := range c.Payments {
		if r := p.Person.Resident(scope); p.Until.IsZero() {
			want = append(want, fmt.Sprint(r.Name, r.Born, r.Number, r.Hamlet, p.Kind, p.From.Format("2006-01-02")))
		}
	}
	for _, p := range o.payments() {
		got = append(got, fmt.Sprint(p.Name, p.Born, p.Number, p.Hamlet, p.Kind, p.From))
	}
	slices.Sort(got)
	slices.Sort(want)
	testkit.Equal(t, "reviews and payments", got, want)
}

func TestPovertyListKeepsEarlierYearsAndGuessesNoHousehold(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(list("2025-12-01", first+"Cà Văn Xôm|Chủ hộ|1951||Đông\nCà Văn Xôm|Chủ hộ|02/03/1951||Đông"))
	const top = "STT|Họ và tên chủ hộ|Năm sinh|Thôn\nA|Hộ nghèo||\n"
	o.expect(o.take(list("2025-12-15", "Danh sách hộ nghèo năm 2026|||\n"+top+`1|Lò Văn Inh|1950|Đông
2|Cà Văn Xôm|1951|Đông
3|Giàng A Sử||Nà Ca`)), "new Lò Văn Inh", "unmatched Cà Văn Xôm", "unmatched Giàng A Sử")
	next := list("2026-12-15", "Danh sách hộ nghèo, cận nghèo|||\n"+top+`1|Cà Văn Hặc|1951|Đông
B|Hộ cận nghèo||
1|Giàng A Sử|1964|Nà Ca`)
	next.Choices.Take = []string{o.resident("Lò Văn Inh").Household.String()} // Hặc's row isn't his.
	o.expect(o.take(next), "unmatched Cà Văn Hặc", "new Giàng A Sử", "held Lò Văn Inh", "gone Lò Văn Inh")
	var got []string
	testkit.Check(t, households.EachReview(o.Node, func(r households.Review) {
		if r.Household != (households.ID{}) {
			got = append(got, fmt.Sprint(r.Year, " ", r.Class))
		}
	}))
	slices.Sort(got)
	testkit.Equal(t, "reviews", got, []string{"2025 poor", "2026 near_poor", "2026 not_poor"})
	testkit.Equal(t, "saves of the same list", o.look(next).Saves, 0)
}

func TestNamesakesInAdjacentRowsOfAPovertyListAreTwoHouseholds(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(list("2026-12-01", heading+"Cà Văn Xôm|Chủ hộ|1951||Đông\nCà Văn Xôm|Chủ hộ|1980||Đông"))
	poor := list("2026-12-15", "Chủ hộ|Năm sinh|Phân loại\nCà Văn Xôm|1951|Nghèo\nCà Văn Xôm|1980|Nghèo")
	o.expect(o.take(poor), "new Cà Văn Xôm", "new Cà Văn Xôm")
}

const (
	payees    = "Họ và tên|Năm sinh|Thôn|Loại trợ cấp|Số tiền\n"
	pensioner = "Giàng A Sử|1964|Nà Ca|Lương hưu|3.200.000\n"
	elder     = "Lò Văn Inh|1950|Đông|Hưu trí xã hội|540.000\n"
	widow     = "Vi Thị Lả|1948|Đông|Hưu trí xã hội|540.000\n"
)

func (o *office) paidFor(month string) (names []string) {
	for _, p := range o.payments() {
		if p.PaidFor(month) {
			names = append(names, p.Name)
		}
	}
	slices.Sort(names)
	return names
}

func TestPreviewNamesANewPaymentsKindAndAYearThatBecomesADate(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	details := func(preview ListPreview) (all []string) {
		for _, line := range preview.Lines {
			for _, d := range line.Changes {
				all = append(all, d.Field.VI+": "+d.Before.VI+" > "+d.After.VI)
			}
		}
		return all
	}
	testkit.Equal(t, "a new row", details(o.take(list("2026-10-01", payees+widow))),
		[]string{"Loại chi trả:  > Trợ cấp hưu trí xã hội", "Mức hằng tháng:  > 540000"})
	dated := strings.Replace(widow, "1948", "25/03/1948", 1)
	testkit.Equal(t, "a whole date", details(o.look(list("2026-11-01", payees+dated))),
		[]string{"Ngày sinh: 1948 > 25/03/1948"})
}

func TestPaymentEndsWhenAListOfItsKindLacksIt(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(list("2026-10-01", payees+pensioner+elder+widow))
	o.expect(o.take(list("2026-11-01", payees+elder)), "gone Vi Thị Lả")
	testkit.Equal(t, "October", len(o.paidFor("2026-10")), 3)
	testkit.Equal(t, "November", o.paidFor("2026-11"), []string{"Giàng A Sử", "Lò Văn Inh"})
	o.expect(o.take(list("2026-12-01", payees+widow+elder)), "changed Vi Thị Lả")
	testkit.Equal(t, "December", len(o.paidFor("2026-12")), 3)
}

func TestListNeitherResumesAStoppedPaymentNorEndsANamesakes(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(list("2026-10-01", payees+elder+elder))
	o.expect(o.take(list("2026-10-02", payees+elder)), "held Lò Văn Inh")
	testkit.Equal(t, "paid while it is unclear", len(o.paidFor("2026-10")), 2)

	o.Edit(households.Payments, o.payments()[0].ID, map[string]any{"DenNgay": "2026-10-31"})
	o.expect(o.take(list("2026-11-01", payees+elder+elder+widow)), "held Lò Văn Inh", "new Vi Thị Lả")
	o.expect(o.take(list("2026-12-01", payees+elder+widow)))
	testkit.Equal(t, "December", o.paidFor("2026-12"), []string{"Lò Văn Inh", "Vi Thị Lả"})
}

func TestPaymentListWithoutHamletsBringsBackNobodyWhoWasErased(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(list("2026-11-01", payees+pensioner))
	order, err := o.ErasureOf(t.Context(), "1", households.Payments, o.payments()[0].ID, "HoTen", "NamSinh")
	testkit.Check(t, err)
	testkit.Check(t, o.Erase(order))
	newer := list("2026-12-01", "Họ và tên|Năm sinh|Loại trợ cấp|Số tiền\nGiàng A Sử|1964|Lương hưu|3.200.000")
	o.expect(o.take(newer), "held Giàng A Sử")
}

func TestAPovertyListIsProposedForTheReviewInForceOnItsDay(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	for _, c := range []struct {
		day, title string
		want       int
	}{
		{"2026-01-01", "", 2025}, {"2026-01-01", " năm 2026", 2025}, {"2026-01-01", " năm 2024", 2024},
		{"2026-11-30", "", 2025}, {"2026-12-01", "", 2026},
		{"2026-11-20", " năm 2026", 2026}, {"2026-11-20", " năm 2027", 2026},
	} {
		poor := list(c.day, "Danh sách hộ nghèo"+c.title+"||\nChủ hộ|Năm sinh|Phân loại\nCà Văn Xôm|1951|Nghèo")
		if got := o.look(poor).Year; got != c.want {
			t.Errorf("a list%s of %s is proposed for %d, want %d", c.title, c.day, got, c.want)
		}
	}
}
