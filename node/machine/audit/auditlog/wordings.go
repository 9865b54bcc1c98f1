package auditlog

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
)

// wordings lists those of each kind. The first that fits is used, and the last fits every subject.
var wordings = map[string][]wording{
	audit.Found: {when(`.*`, "đã thiết lập hệ thống cho $0", "set up the system for $0")},
	audit.InviteMachine: {
		when(`.*`, "đã mời thêm một máy vào văn phòng", "invited another machine into the office"),
	},
	audit.CertifyMachine: {when(`.*`, "đã nhận máy “$0” vào văn phòng", "took the machine “$0” into the office")},
	audit.Join:           {when(`.*`, "đã kết nối cơ quan với $0", "connected the office to $0")},
	audit.Invite: {
		when(`(\d+) xã`, "đã mời $0 kết nối", "invited $1 communes to connect"),
		when(`(\d+) tỉnh`, "đã mời $0 kết nối", "invited $1 provinces to connect"),
		when(`.*`, "đã mời $0 kết nối", "invited $0 to connect"),
	},
	audit.Certify: {
		when(`1`, "đã chứng nhận 1 văn phòng", "certified 1 office"),
		when(`\d+`, "đã chứng nhận $0 văn phòng", "certified $0 offices"),
		when(`.*`, "đã chứng nhận văn phòng $0", "certified the office of $0"),
	},
	audit.Cut: {
		when(``, "đã cắt một máy khỏi hệ thống", "revoked a machine"),
		when(`.*`, "đã cắt máy “$0” khỏi hệ thống", "revoked the machine “$0”"),
	},
	audit.Block: {when(`.*`, "đã chặn máy “$0”", "blocked the machine “$0”")},
	audit.Erase: {
		when(`1 hồ sơ: (.*)`, "đã ra lệnh xóa dữ liệu cá nhân trong $0", "ordered personal data erased in 1 record: $1"),
		when(`(\d+) hồ sơ: (.*)`, "đã ra lệnh xóa dữ liệu cá nhân trong $0",
			"ordered personal data erased in $1 records: $2"),
		when(`.*`, "đã ra lệnh xóa dữ liệu cá nhân: $0", "ordered personal data erased: $0"),
	},
	audit.Mark: {when(`.*`, "đã cho máy “$0” đọc hồ sơ hạn chế", "let the machine “$0” read restricted records")},
	audit.Unmark: {
		when(`.*`, "đã thôi cho máy “$0” đọc hồ sơ hạn chế", "stopped the machine “$0” from reading restricted records"),
	},
	audit.Officer: {
		when(`Cho đọc hồ sơ hạn chế “(.*)”`, "đã cho $1 đọc hồ sơ hạn chế", "let $1 read restricted records"),
		when(`Thôi cho đọc hồ sơ hạn chế “(.*)”`, "đã thôi cho $1 đọc hồ sơ hạn chế",
			"stopped $1 from reading restricted records"),
		when(`Tách (“.*”) thành (.*)`, "đã tách tài khoản $1 thành $2", "separated the account $1 into $2"),
		when(`Cùng một người (“.*”)`, "đã xác nhận tài khoản $1 là của một người",
			"confirmed that the account $1 belongs to one person"),
		when(`Đề xuất cán bộ cho 1 xã`, "đã gửi danh sách cán bộ đề xuất cho 1 xã", "proposed officers to 1 commune"),
		when(`Đề xuất cán bộ cho (\d+) xã`, "đã gửi danh sách cán bộ đề xuất cho $1 xã",
			"proposed officers to $1 communes"),
		when(`.*`, "đã thêm hoặc sửa cán bộ $0", "added or changed the officer $0"),
	},
	audit.OfficerCode: {
		when(`vungxa signin: (.*)`, "đã cấp đường dẫn đăng nhập cho $1", "gave $1 a link to sign in"),
		when(`(.*), phiếu đăng nhập`, "đã in phiếu đăng nhập cho $1", "printed a sign-in slip for $1"),
		when(`(.*?), (.*)`, "đã cấp mã cho cán bộ “$1” đăng nhập trên máy “$2”",
			"gave the officer “$1” a code to sign in on the machine “$2”"),
		when(`.*`, "đã cấp mã đăng nhập cho cán bộ “$0”", "gave the officer “$0” a code to sign in"),
	},
	audit.Token: {
		when(`Mã QR của (“.*”)`, "đã in mã QR cho $1", "printed a QR slip for $1"),
		when(`(.*?): .*`, "đã cấp mã truy cập cho chương trình “$1”", "gave the program “$1” an access token"),
		when(`.*`, "đã cấp mã truy cập cho chương trình “$0”", "gave the program “$0” an access token"),
	},
	audit.TokenRevoked: {
		when(`Mã QR của (“.*”)`, "đã thu hồi mã QR của $1", "withdrew a QR slip of $1"),
		when(`.*`, "đã thu hồi mã truy cập của chương trình “$0”", "revoked the access token of the program “$0”"),
	},
	audit.Trust: {
		when(`.*`, "đã thêm chứng thư số tin cậy có dấu vân tay $0", "trusted the certificate with the fingerprint $0"),
	},
	audit.Distrust: {
		when(`.*`, "đã thôi tin cậy chứng thư số có dấu vân tay $0",
			"stopped trusting the certificate with the fingerprint $0"),
	},
	audit.Disaster: {
		when(`gộp vào (.*)`, "đã gộp các đợt thiên tai vào $1", "merged disasters into $1"),
		when(`chuyển báo cáo sang (.*)`, "đã $0", "moved a report to $1"),
		when(`hoàn tác việc gộp, chuyển (.*)`, "đã $0", "undid a merge or a move of $1"),
		when(`giữ riêng (.*)`, "đã $0", "kept $1 separate"),
		when(`báo trung ương số thương vong của (.*)`, "đã duyệt $0",
			"approved telling the centre the casualties of $1"),
		when(`ngừng báo trung ương về (.*)`, "đã $0", "stopped telling the centre about $1"),
		when(`.*`, "đã quyết định về thiên tai: $0", "decided on a disaster: $0"),
	},
	audit.ReportSum: {
		when(`không cộng (“.*”) trong (“.*”)`, "đã chọn $0", "switched off the sum of $1 in $2"),
		when(`cộng lại (“.*”) trong (“.*”)`, "đã chọn $0", "switched the sum of $1 in $2 on again"),
		when(`.*`, "đã đổi cách cộng một báo cáo: $0", "changed what a report adds up: $0"),
	},
	audit.Merger: {
		when(`Thu hồi: (.*)`, "đã thu hồi một thay đổi về xã, thôn: $1", "withdrew a change of communes or hamlets: $1"),
		when(`.*`, "đã ghi một thay đổi về xã, thôn: $0", "recorded a change of communes or hamlets: $0"),
	},
	audit.Register: {
		when(`(.*): gửi (\d+) dòng cho (\d+) xã`, "đã gửi $2 dòng của sổ “$1” cho $3 xã",
			"sent a list for the register “$1” (rows: $2, communes: $3)"),
		when(`(.*) \((\d+)\)`, "đã ban hành phiên bản $2 của sổ “$1”", "issued version $2 of the register “$1”"),
		when(`.*`, "đã tạo hoặc sửa sổ “$0”", "made or changed the register “$0”"),
	},
	audit.OpenData: {
		when(`Công bố \S+: (\d+) chỉ số, (\S+) đến (\S+), .*`, "đã công bố dữ liệu mở gồm $1 chỉ số, từ $2 đến $3",
			"published open data from $2 to $3 (figures: $1)"),
		when(`Thu hồi .*`, "đã thu hồi dữ liệu mở đã công bố", "withdrew the published open data"),
		when(`.*`, "đã thay đổi dữ liệu mở: $0", "changed the open data: $0"),
	},
	audit.Export: {
		when(`(.*) năm (\d+), bản in`, "đã in “$1” năm $2", "printed “$1” of $2"),
		when(`(.*) năm (\d+), thư mục`, "đã xuất thư mục lưu trữ “$1” năm $2", "exported the folder of “$1” of $2"),
		when(`số tổng hợp (“.*”)`, "đã duyệt gửi trung ương số tổng hợp $1", "approved the total of $1 for the centre"),
		when(`(.*): 1 dòng, \w+`, "đã xuất 1 dòng của “$1” ra tệp", "exported 1 row of “$1” to a file"),
		when(`(.*): (\d+) dòng, \w+`, "đã xuất $2 dòng của “$1” ra tệp", "exported $2 rows of “$1” to a file"),
		when(`e-mail, webhook`, "đã đổi nơi nhận cảnh báo", "changed where alarms are sent"),
		when(`liên thông: off`, "đã tắt việc gửi hồ sơ liên thông", "stopped sending dossiers to another system"),
		when(`liên thông: \S+, (.*)`, "đã cho gửi hồ sơ liên thông đến $1", "had dossiers sent to the system at $1"),
		when(`/metrics`, "đã cho một hệ thống giám sát đọc tình trạng máy chủ",
			"let a monitoring system read the server's condition"),
		when(`PostgreSQL (.*)`, "đã cho chép dữ liệu sang cơ sở dữ liệu PostgreSQL “$1”",
			"had data copied to the PostgreSQL database “$1”"),
		when(`(.*): (\d+)`, "đã gửi số liệu lên $1 ($2 mục)", "sent figures to $1 (items: $2)"),
		when(`.*`, "đã xuất dữ liệu: $0", "exported data: $0"),
	},
	audit.Update: {
		when(`release (.*)`, "đã bắt đầu gửi bản $1 theo đợt", "began to send release $1 in waves"),
		when(`offer (.*)`, "đã gửi bản $1 cho xã", "offered release $1 to communes"),
		when(`pause (.*)`, "đã tạm dừng gửi bản $1", "paused the waves of release $1"),
		when(`resume (.*)`, "đã tiếp tục gửi bản $1", "resumed the waves of release $1"),
		when(`onward (.*)`, "đã kết thúc sớm một đợt gửi bản $1", "ended a wave of release $1 early"),
		when(`(?:back|withdraw) (.*)`, "đã thu hồi bản $1", "withdrew release $1"),
		when(`.*`, "đã cập nhật chương trình lên phiên bản $0", "updated the program to version $0"),
	},
	audit.Backup: {when(`.*`, "đã sao lưu dữ liệu vào $0", "backed up the data to $0")},
	audit.Clock: {when(`(.*) → (.*) \((.*)\)`, "đã đặt ngày giờ là $2; trước đó Vùng Xa tính là $1, đồng hồ máy chỉ $3",
		"set the time to $2; Vùng Xa had taken it to be $1, and the system's clock said $3"),
		when(`.*`, "đã đặt ngày giờ: $0", "set the time: $0")},
	audit.FilesLost: {when(`.*`, "đã chấp nhận mất $0 tệp đính kèm", "accepted the loss of attachments: $0")},
	audit.DailyBackup: {
		when(`\+ (.*)`, "đã cho tự sao lưu hằng ngày vào $1", "turned on daily backups to $1"),
		when(`− (.*)`, "đã thôi tự sao lưu hằng ngày vào $1", "turned off daily backups to $1"),
		when(`.*`, "đã đổi nơi tự sao lưu: $0", "changed the places for daily backups: $0"),
	},
	audit.Restore: {
		when(``, "đã khôi phục dữ liệu, hoặc chép dữ liệu sang chỗ khác", "restored the data, or copied it elsewhere"),
		when(`Chỉ chuyển chỗ, không mất gì`, "đã xác nhận dữ liệu chỉ được chuyển chỗ, không mất gì",
			"confirmed that the data was only moved, and that nothing was lost"),
		when(`Đã kiểm tra sau khi dữ liệu lùi về (.*)`, "đã kiểm tra lại công việc sau khi dữ liệu lùi về $1",
			"checked the work after the data went back to $1"),
		when(`.*`, "đã xử lý một việc sau khi khôi phục dữ liệu: $0", "settled a matter after a restore: $0"),
	},
	audit.Keys: {
		when(`bật bảo vệ`, "đã bật bảo vệ cho máy", "turned on the machine's protection"),
		when(`yêu cầu các xã bật bảo vệ`, "đã $0", "required the communes to turn on protection"),
		when(`thôi yêu cầu các xã bật bảo vệ`, "đã $0", "stopped requiring the communes to turn on protection"),
		when(`tờ khôi phục mới`, "đã lập $0", "made a new recovery sheet"),
		when(`tờ khôi phục mới của văn phòng`, "đã lập $0", "made a new recovery sheet for the office"),
		when(`nhận tờ khôi phục của văn phòng`, "đã cho máy dùng tờ khôi phục của văn phòng",
			"had the machine use the office's recovery sheet"),
		when(`Tạo khóa tiếp nhận`, "đã bật tự tiếp nhận đơn vị được mời", "turned on admission by invitation"),
		when(`Thu hồi khóa tiếp nhận`, "đã tắt tự tiếp nhận đơn vị được mời", "turned off admission by invitation"),
		when(`.*`, "đã đổi cách mở khóa dữ liệu của máy", "changed what unlocks the machine's data"),
	},
	audit.Protect: {when(`.*`, "đã bật xong bảo vệ cho máy “$0”", "finished protecting the machine “$0”")},
	audit.Recover: {when(`.*`, "đã cấp hoặc dùng mã khôi phục cho “$0”", "made or used a recovery code for “$0”")},
	audit.SignInRules: {
		when(`(\d+) phút`, "đã đặt màn hình tự khóa sau $0 không dùng", "set the screen to lock after $1 idle minutes"),
		when(`.*`, "đã đổi thời gian tự khóa: $0", "changed the time after which the screen locks: $0"),
	},
	audit.Connection: {
		when(`Tra cứu hồ sơ: ngừng`, "đã ngừng trang tra cứu hồ sơ", "closed the page for looking up dossiers"),
		when(`Tra cứu hồ sơ: (.*)`, "đã đặt địa chỉ tra cứu hồ sơ là $1", "set the address for looking up dossiers to $1"),
		when(`Phiếu từ điện thoại của thôn: nhận`, "đã bật nhận phiếu từ điện thoại của thôn", "switched hamlets' phones on"),
		when(`Phiếu từ điện thoại của thôn: ngừng`, "đã ngừng nhận phiếu từ điện thoại của thôn",
			"switched hamlets' phones off"),
		when(`Hạn mức dữ liệu: 0 MB`, "đã bỏ hạn mức dữ liệu di động", "removed the allowance of mobile data"),
		when(`Hạn mức dữ liệu: (.*)`, "đã đặt hạn mức dữ liệu di động là $1", "set the allowance of mobile data to $1"),
		when(`proxy ".*`, "đã đổi địa chỉ web của máy chủ", "changed the server's web addresses"),
		when(``, "đã bỏ địa chỉ kết nối đã đặt", "removed the address that was set for connecting"),
		when(`.*`, "đã đổi địa chỉ kết nối thành $0", "changed the address for connecting to $0"),
	},
	audit.Command:        {when(`.*`, "đã chạy lệnh “$0”", "ran the command “$0”")},
	audit.CommandRefused: {when(`.*`, "đã bị từ chối khi chạy lệnh “$0”", "was not allowed to run the command “$0”")},
	audit.Failed:         {when(`.*`, "đã chạy lệnh “$0” nhưng không thành công", "ran the command “$0”, which failed")},
}

// reasons has those that the program gives itself, by their stored text.
var reasons = map[string]node.Text{
	"máy chính bị mất": {VI: "Máy chính bị mất", EN: "The main machine was lost"},
	"tờ khôi phục":     {VI: "Bằng tờ khôi phục", EN: "With the recovery sheet"},
	"mã của máy chính": {VI: "Bằng mã của máy chính", EN: "With a code from the main machine"},
	"mã của tỉnh":      {VI: "Bằng mã của tỉnh", EN: "With a code from the province"},
	"theo danh sách":   {VI: "Theo danh sách cán bộ", EN: "From a list of officers"},
	"Tự tiếp nhận theo thư mời": {
		VI: "Tự tiếp nhận theo thư mời", EN: "Admitted automatically, by its invitation",
	},
}
