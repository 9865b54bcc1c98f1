package watch

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/alarms"
	"github.com/vungxa/vungxa/node/internal/base/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

// sentences are the alarms' texts by kind. They name no machines, which are often named after their owners. Announced
// outages and shutdowns have no text, since somebody knows of them already.
var sentences = map[string]node.Text{
	needLost:    {VI: "một máy được báo mất và chưa bị cắt", EN: "a machine was reported lost and isn't revoked"},
	needReplace: {VI: "máy chính đã bị cắt và chưa được thay", EN: "the main machine is revoked and not yet replaced"},
	needVersion: {VI: "mất liên lạc ngay sau khi cập nhật phiên bản {name}", EN: "silent since the update to {name}"},
	needSilent:  {VI: "mất liên lạc quá lâu, chưa rõ lý do", EN: "silent for too long, for no known reason"},
	needMissing: {VI: "máy chính mất liên lạc, máy khác vẫn kết nối", EN: "the box is silent, while other machines are in touch"},
	needLocked:  {VI: "máy chính đang khóa, chờ nhập mật khẩu", EN: "the main machine is locked, and waits for a password"},
	needUnheard: {VI: "một máy vắng tin lâu hơn thường lệ", EN: "a machine has been unheard for longer than usual"},
	"disk":      {VI: "đĩa đầy {n} %", EN: "a disk is {n} % full"},
	"refused":   {VI: "máy khác không nhận việc lưu ở đây", EN: "other machines refuse its saves"},
	"files":     {VI: "một máy bị mất {n} tệp đính kèm", EN: "attachments have vanished from a machine: {n}"},
	"clock":     {VI: "đồng hồ sai", EN: "a clock is wrong"},
	"power":     {VI: "mất điện nhiều lần trong tuần", EN: "several power cuts within a week"},
	"backup":    {VI: "bản sao lưu đã cũ {n} ngày", EN: "the newest backup is {n} days old"},

	"damage":     {VI: "kho dữ liệu của một máy bị hỏng", EN: "a machine's store is damaged"},
	needNoBackup: {VI: "chưa sao lưu lần nào", EN: "it has never made a backup"},
	needDrive: {
		VI: "ổ sao lưu bị rút hoặc hỏng, đã {n} ngày chưa sao lưu",
		EN: "a backup drive is missing or doesn't work; its last backup is {n} days old",
	},
	needOutdated: {
		VI: "một máy chạy chương trình cũ, không dùng được thứ tỉnh đã gửi",
		EN: "a machine's program is too old for what the province has sent",
	},

	"outage-power":    {VI: "{n} xã cùng mất liên lạc, có lẽ mất điện ({name})", EN: "{n} offices are silent, perhaps from a power cut ({name})"},
	"outage-line":     {VI: "{n} xã cùng mất liên lạc, có lẽ đứt đường truyền ({name})", EN: "{n} offices are silent, perhaps from a broken connection ({name})"},
	"outage-together": {VI: "{n} xã mất liên lạc cùng một lúc", EN: "{n} offices fell silent at the same moment"},
	"outage-province": {VI: "không xã nào kết nối được; hãy kiểm tra đường truyền của tỉnh", EN: "no office is heard; check the province's own connection"},
	"server-disk":     {VI: "đĩa của máy chủ {tỉnh} đầy {n} %", EN: "the disk of the {province}'s server is {n} % full"},
	"member":          {VI: "máy chủ {name} của {tỉnh} không làm việc", EN: "the {province}'s member {name} isn't at work"},
	"centre":          {VI: "không có gì lên trung ương; hãy xem Cài đặt → Trung ương", EN: "nothing goes to the centre; see Settings → The centre"},
}

// alarms returns the active alarms: one for each problem of an office or a server, and one for each shared outage.
func (s *survey) alarms() (all []alarms.Alarm) {
	raise := func(kind, of, where, name string, n int, communes []string) {
		if text, known := sentences[kind]; known {
			text = node.Text{VI: s.level.Fill(text.VI), EN: s.level.Fill(text.EN)}
			fill := strings.NewReplacer("{name}", name, "{n}", strconv.Itoa(n)).Replace
			all = append(all, alarms.Alarm{ID: kind + "/" + of, Kind: kind, Communes: communes, Text: where + ": " + fill(text.VI) + ".", English: where + ": " + fill(text.EN) + "."})
		}
	}
	names := map[string]string{}
	for _, o := range s.offices {
		names[o.Code] = o.Name
		for _, need := range o.Needs {
			raise(need.Kind, o.Code+"/"+need.Device, o.Name, need.Version, need.Value, []string{o.Code})
		}
	}
	for _, g := range s.alarming() {
		raise("outage-"+g.Cause, g.Name, names[g.Communes[0]]+", …", g.Name, len(g.Communes), g.Communes)
	}
	if _, full := s.Hub.Troubles[fleet.TroubleDisk]; full {
		raise("server-disk", "", "Vùng Xa", "", int(s.Hub.Last.Full), []string{})
	}
	for _, name := range s.MembersOut {
		raise("member", name, "Vùng Xa", name, 0, []string{})
	}
	if s.CentreSilent {
		raise("centre", "", "Vùng Xa", "", 0, []string{})
	}
	return all
}

// alarming returns the silences that are worth an alarm. One whose cause is over isn't: an office
// that is only due next week would keep the alarm open, and so hide the next outage.
func (s *survey) alarming() []officestatus.Silence {
	gone := map[string]bool{}
	for _, o := range s.offices {
		gone[o.Code] = o.is(fleet.Explained) && !o.over && o.trulyGone(s.Now)
	}
	return slices.DeleteFunc(s.silences(), func(g officestatus.Silence) bool {
		_, unannounced := sentences["outage-"+g.Cause]
		return !unannounced || !slices.ContainsFunc(g.Communes, func(code string) bool { return gone[code] })
	})
}

// lateStart is how late neighbours may open on the same morning without an alarm.
const lateStart = 3 * time.Hour

func (o *office) trulyGone(now time.Time) bool {
	w := o.witness(now)
	return w.Dropped || now.Sub(w.Missed) >= lateStart
}
