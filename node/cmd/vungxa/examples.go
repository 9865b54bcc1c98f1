package main

import (
	"strings"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/node"
)

// example is a command line that the help shows, with what it does.
type example struct {
	does node.Text
	line string
}

// examples holds the examples of the most used commands, by the command's path.
var examples = map[string][]example{
	"run": {{
		node.Text{VI: "Chạy nút có dữ liệu trong thư mục data", EN: "Run the node whose data directory is data"},
		"run --dir data",
	}},
	"status": {{
		node.Text{VI: "Xem còn việc gì chưa gửi", EN: "See what hasn't been sent yet"},
		"status --dir data",
	}},
	"doctor": {{
		node.Text{VI: "Tìm lý do không kết nối được với tỉnh", EN: "Find out why the province can't be reached"},
		"doctor --dir data",
	}},
	"new": {{
		node.Text{VI: "Lập văn phòng của một xã", EN: "Found a commune's office"},
		`new --dir data --commune "Đồng Văn, Tuyên Quang" --officer "Nguyễn Thị Thử"`,
	}},
	"protect": {{
		node.Text{VI: "Bảo vệ máy chính của văn phòng", EN: "Protect an office's main machine"},
		"protect --dir data --shared",
	}},
	"join": {{
		node.Text{VI: "Kết nối với tỉnh bằng dòng in trên thư mời", EN: "Join the province with the line from its letter"},
		"join https://vungxa.example.org/D6JD-ZNFC-R6XK-A824-RGGG --dir data",
	}},
	"backup": {{
		node.Text{VI: "Sao lưu ra USB mỗi ngày", EN: "Back up to a USB drive every day"},
		"backup --dir data --to /media/usb --daily",
	}, {
		node.Text{VI: "Sao lưu ngay, và giữ 8 bản mới nhất", EN: "Back up now, and keep the newest 8 backups"},
		"backup --dir data --to /media/usb/backups --keep 8",
	}},
	"restore": {{
		node.Text{VI: "Khôi phục bản sao lưu mới nhất", EN: "Restore the newest backup"},
		"restore --from /media/usb/backups --dir restored",
	}},
	"import": {{
		node.Text{VI: "Kiểm tra tệp, chưa lưu gì", EN: "Check a file without saving anything"},
		"import --dir data --collection petitions --dry-run --report faults.xlsx list.xlsx",
	}, {
		node.Text{VI: "Nhập tệp vào sổ phản ánh", EN: "Import it into the register of petitions"},
		"import --dir data --collection petitions list.xlsx",
	}},
	"export file": {{
		node.Text{VI: "Xuất các phản ánh chưa xong ra Excel", EN: "Write the open petitions to an Excel file"},
		"export --dir data --collection petitions --open petitions.xlsx",
	}},
}

// examplesOf returns a command's examples as lines for a shell, each after a comment. A command that has a default
// subcommand shares that one's examples.
func (c *console) examplesOf(command *kong.Node) (lines []string) {
	if command.DefaultCmd != nil {
		command = command.DefaultCmd
	}
	for _, e := range examples[command.Path()] {
		lines = append(lines, "# "+c.text(e.does), "vungxa "+e.line)
	}
	return lines
}

// examplesHelp returns the last section of a command's help, or "" if it has no examples.
func (c *console) examplesHelp(command *kong.Node) string {
	lines := c.examplesOf(command)
	if lines == nil {
		return ""
	}
	return "\n" + c.text(node.Text{VI: "Ví dụ:", EN: "Examples:"}) + "\n  " + strings.Join(lines, "\n  ") + "\n"
}
