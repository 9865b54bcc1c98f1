// Command vungxa runs and administers a node of Vùng Xa. The same program serves as a commune's office, a province or
// the centre. The project's README.md shows how to use it.
package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"runtime/debug"
	"strings"
	"syscall"
	_ "time/tzdata" // mappings name time zones; a bare machine has no database of them

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/level"
	"github.com/vungxa/vungxa/node/store"
)

// version is set when a release is built; else the go tool may know it.
var version = "dev"

func versionOf(info *debug.BuildInfo, known bool) string {
	if version != "dev" || !known || info.Main.Version == "" || info.Main.Version == "(devel)" {
		return version
	}
	return info.Main.Version
}

// Every help text has its Vietnamese beside it, in the tag vi.
type cli struct {
	New      newCmd      `cmd:"" help:"Found an office in a new directory, or add the machine to one." vi:"Lập một văn phòng trong thư mục mới, hoặc thêm máy vào văn phòng đã có."`
	Run      runCmd      `cmd:"" help:"Run the node of a directory; where there is none yet, the page founds an office." vi:"Chạy nút của một thư mục; nếu chưa có, trang sẽ giúp lập văn phòng."`
	Demo     demoCmd     `cmd:"" help:"Run a province and the box and laptop of one commune, with generated data." vi:"Chạy thử máy chủ tỉnh, hộp văn phòng và máy xách tay của một xã, với dữ liệu do máy sinh."`
	SignIn   signInCmd   `cmd:"" name:"signin" help:"Print a new one-time sign-in link for a running node." vi:"In một liên kết đăng nhập một lần mới của nút đang chạy."`
	Import   importCmd   `cmd:"" help:"Import an Excel or CSV file into a collection." vi:"Nhập một tệp Excel hoặc CSV vào một loại hồ sơ."`
	Export   exportsCmd  `cmd:"" help:"Write a list as an Excel or CSV file, or keep a database in step." vi:"Xuất một danh sách ra tệp Excel hoặc CSV, hoặc giữ một cơ sở dữ liệu luôn khớp."`
	Token    tokenCmd    `cmd:"" help:"Tokens by which other programs use the HTTP interface." vi:"Mã truy cập để chương trình khác dùng giao diện HTTP."`
	Invite   inviteCmd   `cmd:"" help:"Invite another machine into the office of a running node." vi:"Mời một máy nữa vào văn phòng của nút đang chạy."`
	Firewall firewallCmd `cmd:"" help:"On Windows, as an administrator: let the office's other machines call this one." vi:"Trên Windows, với quyền quản trị: cho các máy khác của văn phòng gọi vào máy này."`
	Keys     keysCmd     `cmd:"" help:"What opens a node's store: passwords, key files, the environment." vi:"Các cách mở kho của nút: mật khẩu, tệp khóa, môi trường."`
	Protect  protectCmd  `cmd:"" help:"Make a stopped node fit for real data: a new data key, which never lies beside the data." vi:"Bảo vệ một nút đang dừng để dùng cho dữ liệu thật: khóa dữ liệu mới, không bao giờ nằm cạnh dữ liệu."`
	Backup   backupCmd   `cmd:"" help:"Copy a node to a directory of backups, encrypted; later backups write what has changed." vi:"Sao lưu nút vào một thư mục, có mã hóa; lần sau chỉ ghi phần thay đổi."`
	Restore  restoreCmd  `cmd:"" help:"Rebuild a node from a backup, in an empty directory." vi:"Dựng lại nút từ bản sao lưu, trong một thư mục trống."`
	Bundle   bundleCmd   `cmd:"" help:"Carry data on a USB stick where there is no line." vi:"Mang dữ liệu bằng USB nơi không có đường truyền."`
	Province provinceCmd `cmd:"" help:"A province's server: found it, invite communes, certify their offices." vi:"Máy chủ tỉnh: lập, mời các xã, chứng nhận văn phòng."`
	Centre   centreCmd   `cmd:"" help:"The centre's server: found it, invite provinces, certify them." vi:"Máy chủ trung ương: lập, mời và chứng nhận các tỉnh."`
	Revoke   revokeCmd   `cmd:"" help:"Cut a lost machine off, for good." vi:"Cắt một máy bị mất, vĩnh viễn."`
	Join     joinCmd     `cmd:"" help:"Let an office join its province, or a province the centre, by the code on its letter." vi:"Kết nối văn phòng với tỉnh, hoặc tỉnh với trung ương, bằng mã trên thư mời."`
	Update   updateCmd   `cmd:"" help:"Signed updates: make a release, give it to a province, see what became of it." vi:"Cập nhật có chữ ký: tạo bản phát hành, đưa cho tỉnh, xem kết quả."`
	Verify   verifyCmd   `cmd:"" help:"Read everything that a node has stored, or a directory of backups, and say what is wrong." vi:"Đọc mọi thứ nút đã lưu, hoặc một thư mục sao lưu, và nói chỗ nào hỏng."`
	Repair   repairCmd   `cmd:"" help:"Rebuild a damaged store from what can be read of it, a backup, or another node." vi:"Dựng lại kho hỏng từ phần còn đọc được, bản sao lưu, hoặc một nút khác."`
	KPI      kpiCmd      `cmd:"" name:"kpi" help:"Figures: list them, work them out, explain one, check definitions." vi:"Chỉ số: liệt kê, tính, giải thích, kiểm định nghĩa."`
	Audit    auditCmd    `cmd:"" help:"List what administrators have done, and verify that nobody has changed the list." vi:"Liệt kê việc quản trị đã làm, và kiểm rằng không ai sửa nhật ký."`
	BoxMenu  boxMenuCmd  `cmd:"" hidden:"" help:"Check a password for the menu of the box's image." vi:"Kiểm tra mật khẩu cho bảng chọn của hộp."`
	Erase    eraseCmd    `cmd:"" help:"Show what would go, and erase the personal data of records for good, on every machine." vi:"Xem trước rồi xóa vĩnh viễn dữ liệu cá nhân của các hồ sơ, trên mọi máy."`
	Rescue   rescueCmd   `cmd:"" help:"Take the unsent work out of a revoked or blocked machine. Not encrypted." vi:"Lấy những việc chưa gửi ra khỏi một máy đã bị cắt hoặc chặn. Không mã hóa."`
	Dump     dumpCmd     `cmd:"" help:"Write what a node has stored as lines of JSON. Not encrypted." vi:"Ghi những gì nút lưu ra các dòng JSON. Không mã hóa."`
	AI       aiCmd       `cmd:"" name:"ai" help:"Suggest something for each line of standard input, as one JSON object a line." vi:"Gợi ý cho từng dòng của đầu vào chuẩn, mỗi dòng một đối tượng JSON."`
	Openapi  openapiCmd  `cmd:"" help:"Print the OpenAPI description of a node's HTTP interface." vi:"In mô tả OpenAPI của giao diện HTTP."`
	Bench    benchCmd    `cmd:"" help:"Measure something on this machine." vi:"Đo máy này."`
	Version  versionCmd  `cmd:"" help:"Print the version." vi:"In số phiên bản."`
	Open     openCmd     `cmd:"" help:"Open the page of another node, over the lines of the one that runs here." vi:"Mở trang của một nút khác, qua đường truyền của nút đang chạy ở đây."`

	TestAuthority testAuthorityCmd `cmd:"" help:"Play an authority on this machine that loses, delays, repeats and refuses, to try submissions." vi:"Đóng vai một Cổng trên máy này, biết làm mất, làm chậm, lặp và từ chối, để thử liên thông."`

	Lang string `placeholder:"vi|en" help:"Language of messages; without it, English where LC_ALL, LC_MESSAGES or LANG begins with en, else Vietnamese." vi:"Ngôn ngữ; không có thì tiếng Anh nếu LC_ALL, LC_MESSAGES hoặc LANG bắt đầu bằng en, còn lại tiếng Việt."`
}

type versionCmd struct{}

// Run prints the version.
func (versionCmd) Run(c *console) error {
	_, err := fmt.Fprintln(c.out, "vungxa", version)
	return err
}

// Exit codes besides 0 (done).
const (
	exitFailed   = 1
	exitUsage    = 2
	exitRowsLeft = 3 // an import whose report names rows that it left out
	exitDamage   = 4 // a verification that found damage, a repair that left some
	exitBroken   = 5 // only towards a launcher, or a box's first process
)

func main() { os.Exit(run()) }

func run() int {
	version = versionOf(debug.ReadBuildInfo())
	english, err := tongue(os.Args[1:], os.Getenv)
	c := &console{
		out: os.Stdout, english: english,
		log: slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn})),
	}
	if unfit := errors.Join(store.Machine(), keepMemory()); unfit != nil {
		fmt.Fprintln(os.Stderr, "vungxa:", explain(c, unfit))
		return exitFailed
	}
	if code, asked := store.Probe(); asked {
		return code
	}
	var parsed *kong.Context
	if err == nil {
		parsed, err = newParser(c).Parse(os.Args[1:])
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "vungxa:", misused(c, err))
		return exitUsage
	}
	if !store.Flushes() {
		c.warn("Bản chương trình này không ghi dữ liệu xuống đĩa ngay: mất điện có thể làm hỏng kho. Hãy dùng bản cài đặt chính thức.",
			"This build doesn't write saves to the disk: a power cut can destroy the store. Use a released Windows package.")
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	c.stopped = ctx.Done()
	parsed.BindTo(ctx, (*context.Context)(nil))
	if strings.HasPrefix(parsed.Command(), "centre ") {
		c.level = level.Centre
	}
	return c.end(ctx, parsed, parsed.Run(c))
}

// end tells how a command ended, and gives the exit code.
func (c *console) end(ctx context.Context, parsed *kong.Context, err error) int {
	switch {
	case err == nil:
		return 0
	case errors.Is(err, errRowsLeft):
		return exitRowsLeft
	case errors.Is(err, errDamage):
		return exitDamage
	case errors.Is(err, update.ErrAgain):
		return update.ExitAgain
	case errors.Is(err, errTold):
		return exitFailed
	}
	err = c.level.Select(err)
	if ctx.Err() == nil || !errors.Is(err, ctx.Err()) {
		fmt.Fprintln(os.Stderr, "vungxa:", explain(c, err))
	}
	if s, says := parsed.Selected().Target.Addr().Interface().(stoppable); says && errors.Is(err, context.Canceled) {
		fmt.Fprintln(os.Stderr, "vungxa:", c.text(s.stopped()))
	}
	if errors.As(err, &broken{}) {
		return exitBroken
	}
	return exitFailed
}

// stoppable is a command that says what stands when someone has stopped it.
type stoppable interface{ stopped() node.Text }
