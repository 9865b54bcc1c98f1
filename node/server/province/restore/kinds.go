package restore

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/rules"
)

type values = map[string]any

// kind says how to treat the records of one collection that a province writes. A collection without an entry is held
// and listed like any other, but can only be kept as it is.
type kind struct {
	// noDecision is set for what only accompanies a decision, or is worked out from the record itself.
	noDecision bool
	// title names the fields that tell people which decision it is. The first with a value counts.
	title []string
	// titleOf, unless nil, is used instead.
	titleOf func(values) string
	// note, unless nil, says what confirming recovers, for a decision of which a part may stay lost.
	note func(v values, holders []HandBackCommune) node.Text
	// key returns the key that all communes' copies of one decision have. If it is nil, nothing is passed on.
	key func(values) string
	// own names the fields that differ between the copies.
	own []string
	// everyone is set if a decision for the whole province also goes to the communes that have yet to join.
	everyone bool
	// files is the collection with the pieces of a file, and digest the field that names the file.
	files, digest string
	// adapt, unless nil, changes one commune's values to suit another.
	adapt func(values)
	// withdrawal, unless nil, returns the values that withdraw a copy on a day.
	withdrawal func(v values, today string) values
}

var kinds = map[string]kind{
	"report_requests": {
		title: []string{"Ten"}, key: keyOf("Ma"), own: []string{"Nhac"}, files: "report_forms", digest: "Mau",
		withdrawal: flag("Dong"), adapt: func(v values) { delete(v, "Nhac") },
	},
	"province_directives": {
		title: []string{"NoiDung"}, key: keyOf("Ma"), own: []string{"MucTieu", "Nhac"},
		adapt:      func(v values) { dropBaselines(v); delete(v, "Nhac") },
		withdrawal: func(_ values, today string) values { return values{"NgayRut": today} },
	},
	"province_rules": {
		titleOf: rules.TitleOf, key: rules.KeyOf, everyone: true, withdrawal: endBeforeFirstDay,
	},
	"province_templates": {
		title: []string{"Ten"}, key: keyOf("Ma"), files: "province_template_files", digest: "Tep",
		withdrawal: flag("DaXoa"),
	},
	"province_certificates": {title: []string{"Ten"}, key: keyOf("Ma"), everyone: true, withdrawal: flag("DaXoa")},
	"province_law_texts": {
		title: []string{"Ten"}, key: keyOf("Ma"), everyone: true, withdrawal: flag("DaRut"), note: lawNote,
	},
	"program_offers": {
		title: []string{"PhienBan"}, key: keyOf("PhienBan"), own: []string{"Luot"}, withdrawal: flag("DaRut"),
	},
	"province_asks":      {title: []string{"NoiDung", "Han"}, key: keyOf("Dot"), withdrawal: flag("DaRut")},
	"province_registers": {title: []string{"Ten"}, key: keyOf("So", "Ban"), everyone: true, note: registerNote},
	"server_addresses":   {title: []string{"DiaChi"}, key: keyOf("MayChu", "Luc")},
	"protection_policy":  {key: func(values) string { return "policy" }, everyone: true},
	"officer_proposals":  {withdrawal: flag("DaRut")},

	"roadmap_targets": {
		title:      []string{"HanKhuVucIII", "HanXaKhac"},
		withdrawal: func(values, string) values { return values{"HanKhuVucIII": nil, "HanXaKhac": nil} },
	},
	"province_catalogues": {title: []string{"CanCu"}, key: keyOf("TuNgay"), everyone: true},

	// These have a Source, which passes them on. Their key only tells which copies belong together.
	"commune_successors": {title: []string{"Ten"}, key: keyOf("TuNgay", "MaXa"), note: successorNote},
	"lookup_address":     {title: []string{"DiaChi"}, key: keyOf("DiaChi")},

	"hamlet_forms":               {noDecision: true},
	"hamlet_answers":             {noDecision: true},
	"hamlet_openings":            {noDecision: true},
	"report_acknowledgements":    {noDecision: true},
	"report_approvals":           {noDecision: true},
	"disaster_consents":          {noDecision: true},
	"province_disaster_filings":  {noDecision: true},
	"report_forms":               {noDecision: true},
	"province_template_files":    {noDecision: true},
	"province_erasure_receipts":  {noDecision: true},
	"province_restricted_access": {noDecision: true},
	"roadmap_phases":             {noDecision: true},
	"rollout_news":               {noDecision: true},
	"restore_probes":             {noDecision: true},
}

func lawNote(values, []HandBackCommune) node.Text {
	return node.Text{
		VI: "Việc này chỉ khôi phục ở các xã. Sau đó hãy thêm, sửa hoặc rút lại văn bản ở trang Tra cứu quy định.",
		EN: "This recovers it only for the communes. Then add, edit or withdraw the text again in the library.",
	}
}

func registerNote(values, []HandBackCommune) node.Text {
	return node.Text{
		VI: "Việc này chỉ khôi phục mẫu sổ. Các dòng tỉnh đã chia mà xã chưa nhận có thể đã mất: hãy kiểm tra, " +
			"và gửi lại tệp nếu thiếu.",
		EN: "This recovers only the register's definition. Rows that were handed out to a commune that hadn't " +
			"received them may be lost: check them, and send the file again if some are missing.",
	}
}

// successorNote says what the holders know of a change. Each knows only its own part, so the commune that continues
// hands a merger back as a mere new name.
func successorNote(v values, holders []HandBackCommune) node.Text {
	var vi, en []string
	for _, c := range holders {
		if c.Code == v["MaXa"] {
			vi = append(vi, fmt.Sprint(c.Name, " mang tên ", v["Ten"]))
			en = append(en, fmt.Sprint(c.Name, " is called ", v["Ten"]))
		} else {
			vi = append(vi, fmt.Sprint(c.Name, " thuộc ", v["Ten"]))
			en = append(en, fmt.Sprint(c.Name, " is part of ", v["Ten"]))
		}
	}
	return node.Text{
		VI: "Chỉ khôi phục được: " + strings.Join(vi, "; ") + ". Việc sáp nhập một xã chưa nhận được quyết định " +
			"sẽ không tự về. Sau khi xác nhận, hãy kiểm tra các lần sáp nhập trong Cài đặt, và các dòng tỉnh đã " +
			"chia cho xã.",
		EN: "Only this is recovered: " + strings.Join(en, "; ") + ". The merger of a commune that hadn't received " +
			"it doesn't come back. After confirming, check the mergers under Settings, and the rows that were " +
			"handed out to communes.",
	}
}

// keyOf returns a function that joins the values of some fields with slashes.
func keyOf(fields ...string) func(values) string {
	return func(v values) string {
		parts := make([]string, len(fields))
		for i, field := range fields {
			parts[i] = fmt.Sprint(v[field])
		}
		return strings.Join(parts, "/")
	}
}

func flag(field string) func(values, string) values {
	return func(values, string) values { return values{field: true} }
}

func endBeforeFirstDay(v values, _ string) values {
	first, _ := time.Parse(time.DateOnly, fmt.Sprint(v["TuNgay"])) // The pack requires a date.
	return values{"DenNgay": first.AddDate(0, 0, -1).Format(time.DateOnly)}
}

// dropBaselines takes a commune's own figures on the day of issue out of a directive's aims.
func dropBaselines(v values) {
	var aims []values
	if json.Unmarshal(fmt.Append(nil, v["MucTieu"]), &aims) != nil {
		return // No office reads such aims either.
	}
	for _, aim := range aims {
		delete(aim, "baseline")
	}
	encoded, _ := json.Marshal(aims) // What came from JSON can be encoded.
	v["MucTieu"] = string(encoded)
}
