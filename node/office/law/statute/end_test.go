package statute

import (
	"strings"
	"testing"
)

func TestAnEndWithExceptionsIsToldFromAPlainOne(t *testing.T) {
	const end = "Nghị định này hết hiệu lực kể từ ngày 01 tháng 3 năm 2033"
	for text, want := range map[string]bool{
		"@.":   false,
		"@./.": false,
		"@.\nBộ trưởng chịu trách nhiệm thi hành.":                                        false,
		"1. Nghị định này có hiệu lực từ ngày 01/3/2031, trừ Điều 5.\n2. @.":              false,
		"Nghị định này có hiệu lực từ ngày 01/3/2031 đến hết ngày 31/12/2033.":            false,
		"@.\nĐiều 2. Chuyển tiếp\nHồ sơ đã nộp tiếp tục được giải quyết.":                 false,
		"Nghị định này được áp dụng cho các khoản vay đến hết ngày 31/12/2033.":           false,
		"Nghị định này có hiệu lực từ ngày 01/3/2031.":                                    false,
		"Kể từ ngày Nghị định này có hiệu lực, Quyết định số 5/2020/QĐ-TTg hết hiệu lực.": false,
		"Các quy định tại Nghị định này hết hiệu lực từ 01/3/2027.":                       false,
		"Mức chi là 60% từ ngày Nghị định này có hiệu lực đến hết năm 2032.":              false,

		"Các quy định tại Nghị định này hết hiệu lực từ 01/3/2027, trừ Điều 5.":       true,
		"Chính sách theo nghị định này được áp dụng đến hết năm 2033, trừ Điều 5.":    true,
		"Nghị định này hết hiệu lực sau hai năm, trừ Điều 5.":                         true,
		"@.\nĐiều 2. Chuyển tiếp\nĐiều 5 Nghị định này có hiệu lực đến hết năm 2035.": true,
		"Điều 5 có hiệu lực đến hết năm 2035.\nĐiều 2. Thi hành\n@.":                  true,

		"2. @ trừ các trường hợp sau:\na) Được luật cho phép.":                                  true,
		"1. @.\n2. Khoản 1 Điều này không áp dụng đối với Điều 5.":                              true,
		"@, ngoại trừ Điều 5.":                                                                  true,
		"@ (trừ Điều 5).":                                                                       true,
		"@ hoặc khi có văn bản mới.":                                                            true,
		"@ nếu Quốc hội không quyết định khác.":                                                 true,
		"@. Riêng Điều 5 áp dụng đến hết năm 2035.":                                             true,
		"Trừ trường hợp tại khoản 3, @.":                                                        true,
		"@.\nTrừ các trường hợp sau:":                                                           true,
		"1. @.\n2. Điều 5 có hiệu lực đến hết năm 2035.":                                        true,
		"1. @.\n2. Chính phủ có thể kéo dài thời hạn trên.":                                     true,
		"@.\nĐiều 2. Chuyển tiếp\nĐiều 5 của Nghị định này tiếp tục có hiệu lực.":               true,
		"Nghị định này có hiệu lực từ ngày ký và được thực hiện đến hết năm 2033, trừ Điều 5.":  true,
		"Nghị định này có hiệu lực từ ngày 01/3/2031, hết hiệu lực ngày 01/3/2033, trừ Điều 5.": true,
	} {
		got := EndExceptions(read(t, decreeHead+"Điều 1. Hiệu lực\n"+strings.ReplaceAll(text, "@", end)).Articles)
		if (got != "") != want {
			t.Errorf("%s: got the exception %q, want one: %t", text, got, want)
		}
	}
}
