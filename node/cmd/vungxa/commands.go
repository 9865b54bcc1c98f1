package main

// cli is the root of the command line. Every help text has its Vietnamese beside it, in the tag vi. Every command names
// one of the [commandGroups] in the tag group, and the help lists a group's commands in the order that they have here.
type cli struct {
	Run        runCmd        `cmd:"" group:"everyone" help:"Run the node of a directory; where there is none yet, the page founds an office." vi:"Chạy nút của một thư mục; nếu chưa có, trang sẽ giúp lập văn phòng."`
	Status     statusCmd     `cmd:"" group:"everyone" help:"Show who a node is, whom it reaches, what waits, its disk, backup and version." vi:"Cho biết nút là máy nào, nối với ai, việc đang chờ, ổ đĩa, sao lưu và phiên bản."`
	Doctor     doctorCmd     `cmd:"" group:"everyone" help:"Check the network, clock, certificate, disk and background work, and say what to do." vi:"Kiểm tra mạng, đồng hồ, chứng thư, ổ đĩa và tác vụ tự động, rồi nói cần làm gì."`
	Clock      clockCmd      `cmd:"" group:"everyone" help:"Show or correct the time." vi:"Xem hoặc sửa ngày giờ."`
	SignIn     signInCmd     `cmd:"" group:"everyone" name:"signin" help:"Print a new one-time sign-in link for a running node." vi:"In một liên kết đăng nhập một lần mới của nút đang chạy."`
	Demo       demoCmd       `cmd:"" group:"everyone" help:"Run a province and the box and laptop of one commune, with generated data." vi:"Chạy thử máy chủ tỉnh, máy chính và máy xách tay của một xã, với dữ liệu do máy sinh."`
	Version    versionCmd    `cmd:"" group:"everyone" help:"Print the version." vi:"In số phiên bản."`
	Completion completionCmd `cmd:"" group:"everyone" help:"Print the script that completes commands in a shell." vi:"In đoạn mã giúp shell tự điền lệnh."`
	Help       helpCmd       `cmd:"" group:"everyone" help:"Show the help of a command, or list the commands." vi:"Xem trợ giúp của một lệnh, hoặc liệt kê các lệnh."`

	New        newCmd        `cmd:"" group:"office" help:"Found an office in a new directory, or add the machine to one." vi:"Lập một văn phòng trong thư mục mới, hoặc thêm máy vào văn phòng đã có."`
	Invite     inviteCmd     `cmd:"" group:"office" help:"Invite another machine into the office of a running node." vi:"Mời một máy nữa vào văn phòng của nút đang chạy."`
	Join       joinCmd       `cmd:"" group:"office" help:"Let an office join its province, or a province the centre, by the code on its letter." vi:"Kết nối văn phòng với tỉnh, hoặc tỉnh với trung ương, bằng mã trên thư mời."`
	Connection connectionCmd `cmd:"" group:"office" help:"List the ways to the province, or enter a proxy or the server's new address." vi:"Xem các đường tới tỉnh, hoặc nhập proxy hay địa chỉ mới của máy chủ."`
	Machines   machinesCmd   `cmd:"" group:"office" help:"List the machines that a node knows, with their states." vi:"Liệt kê các máy mà nút biết, cùng trạng thái của chúng."`
	Officers   officersCmd   `cmd:"" group:"office" help:"List the officers, with their sign-in names and roles." vi:"Liệt kê cán bộ, cùng tên đăng nhập và vai trò."`
	Bundle     bundleCmd     `cmd:"" group:"office" help:"Carry data on a USB drive where there is no connection." vi:"Mang dữ liệu bằng USB nơi không có đường truyền."`
	Firewall   firewallCmd   `cmd:"" group:"office" help:"On Windows, as an administrator: let the office's other machines call this one." vi:"Trên Windows, với quyền quản trị: cho các máy khác của văn phòng gọi vào máy này."`
	BoxMenu    boxMenuCmd    `cmd:"" group:"office" name:"box-menu" hidden:"" help:"Check a password for the menu of the box's image." vi:"Kiểm tra mật khẩu cho bảng chọn của hộp."`

	Import importCmd  `cmd:"" group:"data" help:"Import an Excel, Word or CSV file into a register." vi:"Nhập một tệp Excel, Word hoặc CSV vào một sổ."`
	Export exportsCmd `cmd:"" group:"data" help:"Write a list as an Excel or CSV file, or keep a database in step." vi:"Xuất một danh sách ra tệp Excel hoặc CSV, hoặc giữ một cơ sở dữ liệu luôn khớp."`
	KPI    kpiCmd     `cmd:"" group:"data" name:"kpi" help:"Figures: list them, work them out, explain one, check definitions." vi:"Chỉ số: liệt kê, tính, giải thích, kiểm định nghĩa."`
	Token  tokenCmd   `cmd:"" group:"data" help:"Tokens by which other programs use the HTTP interface." vi:"Mã truy cập để chương trình khác dùng giao diện HTTP."`
	Audit  auditCmd   `cmd:"" group:"data" help:"List what administrators have done, and verify that nobody has changed the list." vi:"Liệt kê việc quản trị đã làm, và kiểm rằng không ai sửa nhật ký."`
	Erase  eraseCmd   `cmd:"" group:"data" help:"Show what would go, and erase the personal data of records for good, on every machine." vi:"Xem trước rồi xóa vĩnh viễn dữ liệu cá nhân của các hồ sơ, trên mọi máy."`

	Backup  backupCmd  `cmd:"" group:"care" help:"Copy a node to a directory of backups, encrypted; later backups write what has changed." vi:"Sao lưu nút vào một thư mục, có mã hóa; lần sau chỉ ghi phần thay đổi."`
	Restore restoreCmd `cmd:"" group:"care" help:"Rebuild a node from a backup, in an empty directory." vi:"Dựng lại nút từ bản sao lưu, trong một thư mục trống."`
	Verify  verifyCmd  `cmd:"" group:"care" help:"Read everything that a node has stored, or a directory of backups, and say what is wrong." vi:"Đọc mọi thứ nút đã lưu, hoặc một thư mục sao lưu, và nói chỗ nào hỏng."`
	Repair  repairCmd  `cmd:"" group:"care" help:"Rebuild a damaged store from what can be read of it, a backup, or another node." vi:"Dựng lại kho hỏng từ phần còn đọc được, bản sao lưu, hoặc một nút khác."`
	Protect protectCmd `cmd:"" group:"care" help:"Make a stopped node fit for real data: a new data key, which never lies beside the data." vi:"Bảo vệ một nút đang dừng để dùng cho dữ liệu thật: khóa dữ liệu mới, không bao giờ nằm cạnh dữ liệu."`
	Sheet   sheetCmd   `cmd:"" group:"care" help:"The office's one recovery sheet, on its main machine." vi:"Tờ khôi phục chung của văn phòng, trên máy chính."`
	Keys    keysCmd    `cmd:"" group:"care" help:"What opens a node's store: passwords, key files, the environment." vi:"Các cách mở kho của nút: mật khẩu, tệp khóa, môi trường."`
	Rescue  rescueCmd  `cmd:"" group:"care" help:"Take the unsent work out of a revoked or blocked machine. Not encrypted." vi:"Lấy những việc chưa gửi ra khỏi một máy đã bị cắt hoặc chặn. Không mã hóa."`

	Province provinceCmd `cmd:"" group:"province" help:"A province's server: found it, invite communes, certify their offices." vi:"Máy chủ tỉnh: lập, mời các xã, chứng nhận văn phòng."`
	Centre   centreCmd   `cmd:"" group:"province" help:"The centre's server: found it, invite provinces, certify them." vi:"Máy chủ trung ương: lập, mời và chứng nhận các tỉnh."`
	Revoke   revokeCmd   `cmd:"" group:"province" help:"Revoke a lost machine, for good." vi:"Cắt một máy bị mất, vĩnh viễn."`
	Update   updateCmd   `cmd:"" group:"province" help:"Signed updates: make a release, give it to a province, see what became of it." vi:"Cập nhật có chữ ký: tạo bản phát hành, đưa cho tỉnh, xem kết quả."`
	Open     openCmd     `cmd:"" group:"province" help:"Open the page of another node, over the connections of the one that runs here." vi:"Mở trang của một nút khác, qua đường truyền của nút đang chạy ở đây."`

	Dump          dumpCmd          `cmd:"" group:"developer" help:"Write what a node has stored as lines of JSON. Not encrypted." vi:"Ghi những gì nút lưu ra các dòng JSON. Không mã hóa."`
	AI            aiCmd            `cmd:"" group:"developer" name:"ai" help:"Suggest something for each line of standard input, as one JSON object a line." vi:"Gợi ý cho từng dòng của đầu vào chuẩn, mỗi dòng một đối tượng JSON."`
	Openapi       openapiCmd       `cmd:"" group:"developer" help:"Print the OpenAPI description of a node's HTTP interface." vi:"In mô tả OpenAPI của giao diện HTTP."`
	Bench         benchCmd         `cmd:"" group:"developer" help:"Measure something on this machine." vi:"Đo máy này."`
	TestAuthority testAuthorityCmd `cmd:"" group:"developer" name:"test-authority" help:"Play an authority on this machine that loses, delays, repeats and refuses, to try submissions." vi:"Đóng vai một Cổng trên máy này, biết làm mất, làm chậm, lặp và từ chối, để thử liên thông."`

	Lang     string `placeholder:"vi|en" help:"Language of messages; without it, English where LC_ALL, LC_MESSAGES or LANG begins with en, else Vietnamese." vi:"Ngôn ngữ; không có thì tiếng Anh nếu LC_ALL, LC_MESSAGES hoặc LANG bắt đầu bằng en, còn lại tiếng Việt."`
	LogLevel string `placeholder:"LEVEL" enum:",debug,info,warn,error" default:"" help:"How much to log: debug, info, warn or error. Without it, VUNGXA_LOG_LEVEL; else info for run, and warn for other commands." vi:"Mức ghi nhật ký: debug, info, warn hoặc error. Không có thì theo VUNGXA_LOG_LEVEL; nếu không, info cho lệnh run và warn cho các lệnh khác."`
}
