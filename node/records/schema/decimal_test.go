package schema

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestTypedNumbersAreReadOrRefused(t *testing.T) {
	area, money := &Field{Type: Decimal, Unit: "ha"}, &Field{Type: Money}
	for _, c := range []struct {
		field *Field
		given any
		want  any
		fault string
	}{
		{area, "1,5", Fixed(15000), ""},
		{area, "1.5 HA", Fixed(15000), ""},
		{area, "1,125", Fixed(11250), ""},
		{area, "0.125", Fixed(1250), ""},
		{area, "-0,0001", Fixed(-1), ""},
		{area, "1.500,25", Fixed(15002500), ""},
		{area, "1,500.25", Fixed(15002500), ""},
		{area, "1.500.000", 1500000 * FixedOne, ""},
		{area, 1.125, Fixed(11250), ""},
		{area, int64(2), 2 * FixedOne, ""},
		{area, " ", nil, ""},
		{area, "1.500", nil, "thousands or a fraction"},
		{area, "1,500", nil, "thousands or a fraction"},
		{area, "0,00001", nil, "decimal places"},
		{area, "1,5 m2", nil, "a number"},
		{area, "1.50.0", nil, "a number"},
		{area, 1e9, nil, "below a billion"},
		{money, "1.500.000 đ", int64(1500000), ""},
		{money, "1,500", int64(1500), ""},
		{money, "1 500 000,00", int64(1500000), ""},
		{money, 2000.0, int64(2000), ""},
		{money, "1,5", nil, "whole đồng"},
		{money, "1500.000", nil, "whole đồng"},
		{money, "2 triệu", nil, "whole đồng"},
		{money, 1e13, nil, "at most"},
	} {
		got, fault := c.field.Parse(c.given)
		if got != c.want || (fault == nil) != (c.fault == "") || fault != nil && !strings.Contains(fault.Message.EN, c.fault) {
			t.Errorf("%s %#v: got %#v, %v; want %#v, %q", c.field.Type, c.given, got, fault, c.want, c.fault)
		}
	}
}

func TestDecimalsSurviveEveryFormAndSortByValue(t *testing.T) {
	f, values := &Field{Type: Decimal}, rapid.Int64Range(int64(-maxFixed), int64(maxFixed))
	rapid.Check(t, func(t *rapid.T) {
		n, other := Fixed(values.Draw(t, "n")), Fixed(values.Draw(t, "other"))
		var sent any
		text, _ := json.Marshal(f.Present(n))
		if err := json.Unmarshal(text, &sent); err != nil {
			t.Fatal(err)
		}
		for _, form := range []any{sent, json.Number(text), n.String(), n.Float()} {
			if got, fault := f.Parse(form); got != n {
				t.Fatalf("%#v was read as %v, %v", form, got, fault)
			}
		}
		if got, err := f.Decode(f.Encode(n)); got != n {
			t.Fatalf("decoded %v, %v", got, err)
		}
		if less := bytes.Compare(f.SortKey(n), f.SortKey(other)) < 0; less != (n < other) {
			t.Fatal("the keys are in the wrong order")
		}
	})
}

func TestAnIntegerIsMoneyOnlyIfItsUnitIsDong(t *testing.T) {
	check := func(label, unit string, want bool) {
		f := &Field{Type: Integer, Unit: unit}
		if f.Label.VI = label; f.IsMoney() != want {
			t.Errorf("%q with the unit %q: IsMoney is %v", label, unit, !want)
		}
	}
	for _, label := range []string{
		"Phí (đồng)", "Mức hưởng (đồng/tháng)", "Mức hưởng đồng/tháng", "Số tiền, đồng", "Phí tính bằng đồng",
		"Giá trị hợp đồng (ĐVT: đồng)", "Dư nợ trên 50 triệu đồng [đồng]", "Phí (đồng, nếu có)", "Số tiền đồng",
		"Phí (đồng) đã thu", "Trợ cấp (đồng một tháng)", "Giá (đồng Việt Nam)", "Giá (Việt Nam đồng)", "Phí - đồng",
		"Lệ phí bằng đồng", "Hỗ trợ (bằng đồng)", "Vốn (triệu đồng)", "Phí (1.000 đồng)", "Chi (tr.đồng)",
		"Mức (ĐVT: nghìn đồng/tháng)", "Doanh số triệu đồng", "Thu nhập bình quân đồng/người", "Số dư đồng",
		"Kinh phí năm 2026 triệu đồng", "Phí (x1000 đồng)",
	} {
		check(label, "", true)
	}
	for _, label := range []string{
		"Số hộ vay trên 50 triệu đồng", "Số hộ (dưới 500.000 đồng/tháng)", "Số hợp đồng", "Số hợp đồng/năm",
		"Số hộ (đồng bào)", "Đồng bào", "Thành viên Hội đồng", "Số phiếu: đồng ý", "Nhà cộng đồng",
		"Số chiêng bằng đồng", "Vốn (tỷ đồng)", "Số hộ theo điểm (đ)", "Số hộ vay trên một triệu đồng",
		"Số hộ vay 1.000.000 đồng", "Số hộ (500.000-1.000.000 đồng)", "Vốn (triệu VND)", "Vốn tỷ đồng/năm",
	} {
		check(label, "", false)
	}
	check("Hỗ trợ", "đồng/tháng", true)
	check("Hỗ trợ", "đ", true)
	check("Hỗ trợ", "triệu đồng", false)
	check("Số hộ theo mức vay (đồng)", "hộ", false)
}
