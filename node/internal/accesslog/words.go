package accesslog

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/access"
	"github.com/vungxa/vungxa/node/schema"
)

var kindWords = map[access.Kind]node.Text{
	access.SignIn:       {VI: "Đăng nhập", EN: "Signed in"},
	access.SignInFailed: {VI: "Đăng nhập không thành", EN: "Failed to sign in"},
	access.Open:         {VI: "Mở hồ sơ", EN: "Opened a record"},
	access.Search:       {VI: "Tìm hoặc xem danh sách", EN: "Searched or read a list"},
	access.Listed:       {VI: "Thấy trong danh sách", EN: "Saw it in a list"},
	access.Export:       {VI: "Xuất dữ liệu", EN: "Exported data"},
	access.Download:     {VI: "Tải tệp hoặc in", EN: "Downloaded or printed"},
	access.Refused:      {VI: "Bị từ chối", EN: "Was refused"},
	access.Lost:         {VI: "Không ghi được vì đĩa đầy", EN: "Not logged, because the disk was full"},
}

var reasonWords = map[string]node.Text{
	access.ReasonRestricted:   {VI: "mở hồ sơ hạn chế", EN: "opening a restricted record"},
	access.ReasonField:        {VI: "mở hồ sơ ngoài lĩnh vực", EN: "opening a record of another field"},
	access.ReasonEnded:        {VI: "dùng phiên hoặc mã đã hết hiệu lực", EN: "using a session or token that has ended"},
	string(schema.Read):       {VI: "xem hồ sơ", EN: "reading records"},
	string(schema.Write):      {VI: "sửa hồ sơ", EN: "changing records"},
	string(schema.Figures):    {VI: "xem số liệu", EN: "reading figures"},
	string(schema.Export):     {VI: "xuất dữ liệu", EN: "exporting data"},
	string(schema.Delete):     {VI: "xóa hoặc khôi phục hồ sơ", EN: "deleting or restoring a record"},
	string(schema.SeeDeleted): {VI: "xem hồ sơ đã xóa", EN: "seeing deleted records"},
	string(schema.ChangeFee):  {VI: "sửa phí", EN: "changing a fee"},
	string(schema.Manage):     {VI: "làm việc quản trị", EN: "administering"},
}

// backupOperations export everything that the machine holds.
var backupOperations = []string{"back-up", "add-daily-backup", "vungxa backup", "vungxa backup-daily"}

// AccessLine is an event as the page and the command line show it.
type AccessLine struct {
	access.Event
	What    AccessWords `json:"what"`
	About   AccessWords `json:"about" doc:"The register's name; empty: none."`
	Machine string      `json:"machine,omitempty" doc:"Of an event from a digest: its machine and office."`
}

// AccessWords is a text in both languages.
type AccessWords struct {
	VI string `json:"vi"`
	EN string `json:"en"`
}

func describe(pack *schema.Pack, event access.Event) AccessLine {
	out := AccessLine{Event: event, What: AccessWords(kindWords[event.Kind])}
	if reason, known := reasonWords[event.Reason]; known {
		out.What = AccessWords{out.What.VI + ": " + reason.VI, out.What.EN + ": " + reason.EN}
	}
	if c, known := pack.Collection(event.Collection); known {
		out.About = AccessWords(c.Label)
	} else if event.Kind == access.Export && slices.Contains(backupOperations, event.Operation) {
		out.About = AccessWords{"Bản sao lưu", "A backup"}
	}
	return out
}
