package auditlog

import (
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
)

// purpose is what a command is for. English needs both forms of its verb.
type purpose struct{ vi, did, do, object string }

var purposes = map[string]purpose{
	"audit":                   {"kiểm tra nhật ký quản trị", "checked", "check", "the audit log"},
	"backup":                  {"sao lưu dữ liệu", "backed up", "back up", "the data"},
	"backup daily":            {"bật tự sao lưu hằng ngày", "turned on", "turn on", "daily backups"},
	"backup stop daily":       {"tắt tự sao lưu hằng ngày", "turned off", "turn off", "daily backups"},
	"dump":                    {"xuất toàn bộ dữ liệu", "exported", "export", "all the data"},
	"erase":                   {"yêu cầu xóa dữ liệu cá nhân", "requested", "request", "an erasure of personal data"},
	"export":                  {"xuất dữ liệu", "exported", "export", "data"},
	"import":                  {"nhập dữ liệu từ tệp", "imported", "import", "a file"},
	"join":                    {"xin kết nối với cấp trên", "asked", "ask", "to join the level above"},
	"join yes":                {"đồng ý kết nối với cấp trên", "agreed", "agree", "to join the level above"},
	"protect":                 {"bật bảo vệ cho máy", "turned on", "turn on", "the machine's protection"},
	"province certify":        {"chứng nhận các đơn vị xin kết nối", "certified", "certify", "those who asked to join"},
	"province invite":         {"tạo thư mời kết nối", "issued", "issue", "invitations to connect"},
	"province key enter":      {"gõ lại khóa ký của máy chủ", "entered", "enter", "the server's signing key"},
	"province key move":       {"chuyển khóa ký của máy chủ", "moved", "move", "the server's signing key"},
	"province key print":      {"in khóa ký của máy chủ", "printed", "print", "the server's signing key"},
	"province member add":     {"thêm một máy chủ", "added", "add", "a server"},
	"province member recover": {"khôi phục các máy chủ", "recovered", "recover", "the servers"},
	"province member remove":  {"bỏ một máy chủ", "removed", "remove", "a server"},
	"rescue":                  {"cứu dữ liệu của máy ra tệp", "rescued", "rescue", "the machine's data to a file"},
	"scans use":               {"đổi nơi lưu các bản quét", "changed", "change", "where scans are kept"},
	"signin":                  {"lấy đường dẫn đăng nhập", "got", "get", "a link to sign in"},
	"tokens":                  {"thao tác với mã truy cập", "worked on", "work on", "the access tokens"},
	"update":                  {"thao tác với bản cập nhật", "worked on", "work on", "the program's updates"},
	"verify":                  {"kiểm tra dữ liệu", "checked", "check", "the data"},
}

// commandOf says what a command of the command line was for, and how it ended.
func commandOf(event audit.Act) (node.Text, bool) {
	name, isCommand := strings.CutPrefix(event.About, "vungxa ")
	// An event about an officer begins with her name, which may be typed to look like a command.
	if !isCommand || strings.HasPrefix(name, "signin: ") || event.Kind == audit.Officer {
		return node.Text{}, false
	}
	p, known := purposes[name]
	if !known {
		p = purpose{"chạy lệnh “" + event.About + "”", "ran", "run", "the command “" + event.About + "”"}
	}
	switch event.Kind {
	case audit.Failed:
		return node.Text{VI: "đã thử " + p.vi + " nhưng không thành công", EN: "failed to " + p.do + " " + p.object}, true
	case audit.CommandRefused:
		return node.Text{
			VI: "đã thử " + p.vi + " nhưng bị từ chối vì sai mật khẩu hoặc mã",
			EN: "tried to " + p.do + " " + p.object + ", but gave a wrong password or token",
		}, true
	}
	return node.Text{VI: "đã " + p.vi, EN: p.did + " " + p.object}, true
}
