package auditlog

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/records/schema"
)

// officerSubject matches an officer's name, the IDs of her roles, her limits, and the day on which she leaves.
var officerSubject = lazyregexp.New(
	`^(.+): ([a-z][a-z0-9-]*(?:, [a-z][a-z0-9-]*)*)((?: [−+]\w+)*(?: \(theo lĩnh vực\))?)(?:, (\d{4})-(\d\d)-(\d\d))?$`)

var limits = map[string]node.Text{
	"−" + string(schema.Export):       {VI: "không được xuất danh sách", EN: "may not export lists"},
	"−" + string(schema.Delete):       {VI: "không được xóa hồ sơ", EN: "may not delete records"},
	"−" + string(schema.SeeDeleted):   {VI: "không được xem hồ sơ đã xóa", EN: "may not see deleted records"},
	"−" + string(schema.ChangeFee):    {VI: "không được sửa phí", EN: "may not change fees"},
	"+" + string(schema.SeeResidents): {VI: "được xem danh sách dân cư", EN: "may see the list of residents"},
	"(theo":                           {VI: "chỉ xem lĩnh vực của mình", EN: "sees only their own fields of work"},
}

// officerOf says which roles and limits an officer was given.
func officerOf(pack *schema.Pack, event audit.Act) (node.Text, bool) {
	match := officerSubject.FindStringSubmatch(event.About)
	if event.Kind != audit.Officer || match == nil {
		return node.Text{}, false
	}
	name, roles, year, month, day := match[1], roleLabels(pack, match[2]), match[4], match[5], match[6]
	if year != "" {
		return node.Textf("đã ghi cán bộ %s (%s) thôi làm việc từ ngày %s/%s/%s",
			"recorded that %s (%s) stops working here on %s/%s/%s", name, roles, day, month, year), true
	}
	text := node.Textf("đã giao cho cán bộ %s vai trò %s", "gave %s the role of %s", name, roles)
	for word := range strings.FieldsSeq(match[3]) {
		if limit, known := limits[word]; known {
			text = node.Textf("%s; %s", "%s; %s", text, limit)
		}
	}
	return text, true
}

func roleLabels(pack *schema.Pack, ids string) node.Text {
	var vi, en []string
	for id := range strings.SplitSeq(ids, ", ") {
		label := verbatim(id)
		if i := slices.IndexFunc(pack.Roles, func(role *schema.Role) bool { return role.ID == id }); i >= 0 {
			label = pack.Roles[i].Label
		}
		vi, en = append(vi, label.VI), append(en, label.EN)
	}
	return node.Text{VI: strings.Join(vi, ", "), EN: strings.Join(en, ", ")}
}
