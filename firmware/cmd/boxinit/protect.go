//go:build linux

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
)

// tpmDevice is the kernel's resource manager for a TPM 2.0.
const tpmDevice = "/dev/tpmrm0"

// marks are what the box needs of the office's node.json.
type marks struct {
	Protected, Practice bool
	AwaitsProtection    bool `json:"awaits_protection"`
}

// readMarks returns none if there is no office. A node.json that can't be read counts as protected, so that damage
// doesn't open the menu.
func readMarks() (m marks) {
	content, err := os.ReadFile(filepath.Join(officeDir, "node.json"))
	if hasOffice() && (err != nil || json.Unmarshal(content, &m) != nil) {
		return marks{Protected: true}
	}
	return m
}

func isProtected() bool { return readMarks().Protected }

// hasTPM reports whether the box has a TPM, and lets the node's user reach it.
func hasTPM() bool { return chown(tpmDevice, officer, officer) == nil }

// asAdministrator runs a choice of the menu. On a protected box, it first has the node check a password, which the
// choice's commands then get as their first line of input.
func (b *box) asAdministrator(do func(*box)) {
	defer func() { b.password = "" }()
	if isProtected() && b.node.locked.Load() != nil {
		b.sayLocked()
		return
	}
	if isProtected() && !(b.isUp() && b.admits(b.askSecret(
		"Mật khẩu của người quản trị, hoặc mã trên tờ khôi phục:",
		"An administrator's password, or the recovery sheet's code:"))) {
		return
	}
	do(b)
}

func (b *box) admits(typed string) bool {
	cmd := b.command(context.Background(), "box-menu")
	cmd.Stdin, cmd.Stderr = strings.NewReader(typed+"\n"), b
	if cmd.Run() != nil {
		return false
	}
	b.password = typed + "\n"
	return true
}

func (b *box) sayLocked() {
	b.say("Hộp đang khóa. Hãy cắm USB giữ khóa của hộp, hoặc chọn số 6 để mở bằng tờ khôi phục.",
		"The box is locked. Plug in its key drive, or choose 6 to unlock it with the recovery sheet.")
}

// keyPlace asks where the box's key is to be kept, and returns the flag that says so. It returns "" if there is no
// place for it.
func (b *box) keyPlace() string {
	if hasTPM() {
		b.say("Với TPM, hộp tự chạy sau mỗi lần mất điện.\n"+
			"TPM bảo vệ ổ đĩa bị tháo ra, không bảo vệ hộp bị lấy cả chiếc.",
			"With its TPM, the box starts by itself after a power cut.\n"+
				"A TPM protects a removed disk, not a stolen box.")
		if b.agrees("Giữ khóa trong TPM (khong: trên USB)?", "Keep the key in the TPM (no: on a USB drive)?") {
			return "--tpm"
		}
	}
	drive := b.pick(sticks())
	if drive == "" {
		b.say("Hãy cắm một USB (FAT32 hoặc exFAT) để giữ khóa, rồi chọn số 4.",
			"Plug in a USB drive (FAT32 or exFAT) for the key, and choose 4.")
		return ""
	}
	if !b.agrees("Mỗi lần bật hộp sẽ phải cắm USB này. Ghi khóa vào đó?",
		"The box will need this drive at each start. Write the key to it?") {
		return ""
	}
	return "--key-drive=" + drive
}

// protect is the menu choice that protects the box, keeping its key in the TPM or on a USB drive, away from the data. A
// box that is already protected gets another key.
func (b *box) protect() {
	place := b.keyPlace()
	if place == "" {
		return
	}
	if isProtected() {
		if b.talk(b.password, "keys", "box", place, "--password-stdin") {
			b.fail(os.RemoveAll(keyInMemory))
			takeKey()
		}
		return
	}
	if b.password == "" {
		b.password = b.askSecret("Mật khẩu của người quản trị (nếu chưa có trên hộp, gõ mật khẩu mới):",
			"The administrator's password (if there is none on the box yet, a new one):") + "\n"
	}
	b.stopNode()
	defer b.startNode()
	b.talk(b.password, keyed("protect", place, "--shared", "--password-stdin")...)
	b.hideSheet() // It may be on the screen after a failure too.
}

// officeSheet is the menu choice that makes the code for another machine, or a new sheet. The box's page can do
// neither, because it is only ever seen on a PC.
func (b *box) officeSheet() {
	if !isProtected() {
		b.say("Hộp chưa được bảo vệ. Hãy chọn số 4.", "The box isn't protected yet. Choose 4.")
		return
	}
	machine := b.ask("Tên của máy cần mở (để trống nếu muốn in tờ mới):",
		"The name of the machine to unlock (nothing, for a new sheet):")
	if machine != "" {
		request := b.ask("Mã yêu cầu hiện trên máy đó (thường để trống):",
			"The request that it shows (usually nothing):")
		sheet := b.askSecret("Mã trên tờ khôi phục của văn phòng:", "The code on the office's recovery sheet:")
		b.talk(b.password+sheet+"\n", "sheet", "code", "--request="+request, "--machine="+machine)
	} else if b.agrees("In tờ khôi phục mới, dùng cho mọi máy của văn phòng?",
		"Make a new recovery sheet, for all machines of the office?") {
		b.talk(b.password, "sheet", "new")
	}
	b.hideSheet()
}

// hideSheet clears the screen, once the person has read it, so that a recovery code doesn't stay there.
func (b *box) hideSheet() {
	b.ask("Nhấn Enter để xóa mã khỏi màn hình.", "Press Enter to clear the code from the screen.")
	b.clear()
}

// unlock opens a box whose TPM or key drive is gone, and offers to give it a new key.
func (b *box) unlock() {
	if b.node.locked.Load() == nil {
		b.say("Hộp không bị khóa.", "The box isn't locked.")
		return
	}
	b.unlockWith(b.askSecret("Mã trên tờ khôi phục, hoặc mật khẩu của một cán bộ đã đăng nhập ở hộp:",
		"The recovery sheet's code, or the password of an officer who has signed in on the box:"))
}

func (b *box) unlockWith(typed string) {
	defer func() { b.password = "" }()
	page := b.node.locked.Load()
	if page == nil || !b.sendSecret(*page, typed) || !b.isUp() {
		return
	}
	if b.agrees("Cấp khóa mới cho hộp, để lần sau nó tự chạy?", "Give the box a new key to start with?") &&
		b.admits(typed) {
		b.protect()
	}
}

// sendSecret offers a password or a recovery code to the page of the locked node, and shows why it is refused.
func (b *box) sendSecret(page, typed string) bool {
	field := "password"
	if digits := strings.Map(keepDigit, typed); len(digits) >= 40 {
		field = "code"
	}
	body, _ := json.Marshal(map[string]string{field: typed}) // Strings always encode.
	request, err := http.NewRequest(http.MethodPost, page+"api/v0/unlock", bytes.NewReader(body))
	if b.fail(err) {
		return false
	}
	request.Header = http.Header{"Content-Type": {"application/json"}, "Accept-Language": {b.text("vi", "en")}}
	answer, err := http.DefaultClient.Do(request)
	if b.fail(err) {
		return false
	}
	defer answer.Body.Close()
	if answer.StatusCode < http.StatusMultipleChoices {
		return true
	}
	problem := struct{ Detail string }{answer.Status}
	_ = json.NewDecoder(answer.Body).Decode(&problem) // Without a sentence, the status is shown.
	fmt.Fprintln(b, problem.Detail)
	return false
}

func keepDigit(r rune) rune {
	if r < '0' || r > '9' {
		return -1
	}
	return r
}
