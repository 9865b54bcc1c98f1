//go:build linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

func (b *box) found() {
	organisation, chosen := b.askOrganisation()
	if !chosen {
		return
	}
	commune := b.ask("Tên xã và tỉnh, không cần dấu (ví dụ: dong van, tuyen quang):", "The commune and its province, without accents (such as: dong van, tuyen quang):")
	name := b.ask("Họ tên người quản trị, không cần dấu (sửa được sau, ở Cài đặt):", "The administrator's name, without accents (the settings can change it):")
	password := b.askSecret("Mật khẩu của người đó:", "Their password:")
	if password != b.askSecret("Gõ lại mật khẩu:", "The password again:") {
		b.say("Hai lần gõ không giống nhau.", "The two passwords differ.")
		return
	}
	var founded struct{ Officer string }
	if b.result(&founded, password+"\n", "new", "--commune="+commune, "--organisation="+organisation,
		"--officer="+name, "--machine=Hộp Vùng Xa", "--password-stdin") {
		b.say("Đã lập văn phòng. Tên đăng nhập: %s", "The office is set up. Sign in as: %s", founded.Officer)
		b.password = password + "\n"
		defer func() { b.password = "" }()
		b.finishFounding()
	}
}

// finishFounding protects a new office, which can't run before that, and then asks for its backup drive. If it is
// broken off before the box is protected, as by a power cut, the menu offers it again and nothing else.
func (b *box) finishFounding() {
	if b.protect(); isProtected() && b.isUp() {
		b.beginBackups()
		b.invite()
	}
}

// beginBackups makes the first daily backup. It asks until that has worked, or the answer is "not now".
func (b *box) beginBackups() {
	for {
		drives := slices.DeleteFunc(sticks(), func(drive string) bool { return glob(drive+"/"+keyName()) != nil })
		b.say("Sao lưu hằng ngày vào USB nào? Cần một USB riêng (FAT32 hoặc exFAT), không phải USB giữ khóa.",
			"Which USB drive takes the daily backups? It needs one of its own (FAT32 or exFAT), not the key drive.")
		b.listPaths(drives)
		typed := b.ask("Gõ số của USB, hoặc cắm USB rồi nhấn Enter. Nếu chưa sao lưu lúc này, gõ: de sau",
			"Type its number, or plug one in and press Enter. To go on without a backup, type: not now")
		if slices.Contains([]string{"de sau", "để sau", "not now"}, strings.ToLower(typed)) {
			b.say("Hộp chưa có bản sao lưu nào. Hãy sớm chọn ổ ở trang của hộp: Cài đặt › Sao lưu.",
				"The box has no backup. Choose a drive soon on its page, under Settings › Backup.")
			return
		}
		drive := numbered(drives, typed)
		if drive != "" && b.result(&struct{}{}, b.password, "backup", "--daily", "--to="+drive) {
			b.say("Đã sao lưu vào %s. Hãy để USB đó cắm ở hộp.", "Backed up to %s. Leave it plugged in.", dated(drive))
			return
		}
	}
}

// askOrganisation asks whose office it is, with no default. The People's Committee's is the empty organisation.
func (b *box) askOrganisation() (organisation string, chosen bool) {
	typed := b.ask("Cơ quan nào? Gõ 1 (Ủy ban nhân dân), 2 (Cơ quan Đảng) hoặc 3 (Mặt trận Tổ quốc):",
		"Which body? Type 1 (People's Committee), 2 (the Party) or 3 (Fatherland Front):")
	if organisation, chosen = map[string]string{"1": "", "2": "party", "3": "front"}[typed]; !chosen {
		b.say("Chưa lập văn phòng, vì chưa chọn cơ quan.", "No office was set up, because no body was chosen.")
	}
	return organisation, chosen
}

// admission returns the administrator's password line for a command's standard input, or "" if the box isn't protected.
func (b *box) admission() string {
	if isProtected() {
		return b.password
	}
	return ""
}

func (b *box) enter() {
	code := b.ask("Trên máy đã lập văn phòng: Cài đặt, Các máy, Thêm máy. Gõ mã hiện ở đó:", "On the office's main machine: Settings, Machines, Add a machine. Type its code:")
	address := b.ask("Địa chỉ máy kia (bỏ trống cũng được):", "The other machine's address (may be empty):")
	if code != "" && b.talk("", "new", "--join="+code, "--address="+address, "--machine=Hộp Vùng Xa") {
		if !isProtected() { // It has joined a practice office.
			b.startNode()
			return
		}
		b.hideSheet()
		if b.startNode(); b.isSettled() {
			b.unlock()
		}
	}
}

// isSettled waits until the node is up or locked. It returns false if somebody presses Enter first.
func (b *box) isSettled() bool {
	select {
	case <-*b.node.settled.Load():
		return true
	case <-b.lines:
		return false
	}
}

// isUp waits until the node is up. It returns false if somebody presses Enter first.
func (b *box) isUp() bool {
	select {
	case <-*b.node.up.Load():
		return true
	case <-b.lines:
		b.say("Văn phòng chưa chạy. Hãy chờ rồi thử lại.", "The office isn't running yet. Wait, and try again.")
		return false
	}
}

func (b *box) invite() {
	if b.isUp() {
		b.say("Mã dùng được 10 phút. Gõ x rồi Enter để thôi.", "The code is good for 10 minutes. Type x, then Enter, to stop.")
		b.talk(b.admission(), "invite")
	}
}

func (b *box) signIn() {
	if b.isUp() {
		b.talk(b.admission(), "signin", "--elsewhere")
	}
}

func (b *box) joinProvince() {
	code := b.ask("Gõ mã trên thư mời của tỉnh (đã gõ rồi thì bỏ trống):", "Type the code of the province's letter (or nothing, if you have before):")
	if strings.HasPrefix(code, "-") || !b.isUp() {
		return
	}
	for order := []string{"join", code}; ; order = []string{"join", "--yes"} {
		var state struct {
			Offer, Province string
			Why             *struct{ VI, EN string }
		}
		if !b.result(&state, b.admission(), order...) {
			return
		}
		if state.Why == nil {
			b.say("Văn phòng đã kết nối với %s.", "The office has joined %s.", state.Province)
			return
		}
		fmt.Fprintln(b, b.text(state.Why.VI, state.Why.EN))
		if state.Offer == "" {
			b.say("Khi tỉnh đã chứng nhận, hãy chọn lại mục này để đồng ý.", "Once the province has certified the office, choose this again to agree.")
			return
		}
		if !b.agrees("Đúng là tỉnh của mình?", "Is that your province?") {
			return
		}
	}
}

func (b *box) agrees(vi, en string) bool {
	return slices.Contains([]string{"co", "có", "yes"}, strings.ToLower(b.ask(vi+" Gõ co hoặc khong:", en+" Type yes or no:")))
}

// pick returns the only path, or the one that the user chooses, or "".
func (b *box) pick(paths []string) string {
	switch len(paths) {
	case 0:
		return ""
	case 1:
		return paths[0]
	}
	b.listPaths(paths)
	return numbered(paths, b.ask("Gõ một số rồi Enter:", "Type a number, then Enter:"))
}

func (b *box) listPaths(paths []string) {
	for i, p := range paths {
		fmt.Fprintf(b, "    %d  %s\n", i+1, dated(p))
	}
}

// numbered returns the path whose number in the list was typed, or "".
func numbered(paths []string, typed string) string {
	if n, err := strconv.Atoi(typed); err == nil && n >= 1 && n <= len(paths) {
		return paths[n-1]
	}
	return ""
}

// dated labels a USB drive, or a folder on one with its modification time, so that people can pick the newer backup.
func dated(path string) string {
	name := strings.TrimPrefix(path, mediaDir+"/")
	if info, err := os.Stat(path); err == nil && strings.Contains(name, "/") {
		return name + ", " + info.ModTime().In(vietnam).Format(clockLayout)
	}
	return name
}

// foldersWith returns the folders on USB drives that have a file with this name.
func foldersWith(name string) (folders []string) {
	for _, file := range glob(mediaDir+"/*/"+name, mediaDir+"/*/*/"+name, mediaDir+"/*/*/*/"+name) {
		folders = append(folders, filepath.Dir(file))
	}
	return folders
}

// updateFromStick loads a release that the province has offered from a USB drive, to save downloading it.
func (b *box) updateFromStick() {
	release := b.pick(foldersWith(update.ManifestFile))
	if release == "" {
		b.say("Hãy cắm USB có bản cập nhật của tỉnh, rồi chọn lại.", "Plug in the USB drive with the province's release, and choose again.")
	} else if b.isUp() && b.talk("", "update", "add", release) &&
		b.agrees("Hộp sẽ tự cập nhật ngoài giờ làm việc. Cập nhật ngay?", "The box updates itself outside office hours. Update now?") {
		b.talk("", "update", "now")
	}
}

func (b *box) restore() {
	from := b.pick(foldersWith("set.key"))
	if from == "" {
		b.say("Hãy cắm USB có bản sao lưu (FAT32 hoặc exFAT), rồi chọn lại.", "Plug in the USB drive with the backup (FAT32 or exFAT), and choose again.")
		return
	}
	if protected, _ := keyring.Exists(from); protected { // Otherwise the command says what is wrong with the drive.
		b.restoreProtected(from)
		return
	}
	const file = "/run/recovery"
	defer os.Remove(file)
	key := b.ask("%s\nGõ khóa khôi phục (AGE-SECRET-KEY-1…):", "%s\nType the recovery key (AGE-SECRET-KEY-1…):", dated(from))
	if !b.fail(keepInMemory(file, strings.ToUpper(strings.Join(strings.Fields(key), "")))) && b.result(&struct{}{}, "", "restore", "--from", from, "--identity", file) {
		b.startRestored()
	}
}

func (b *box) startRestored() {
	b.say("Đã khôi phục. Đừng bật máy cũ nữa. "+
		"Nếu máy cũ bị mất cắp hoặc đã bị tỉnh cắt, đừng dùng hộp này: hãy gọi tỉnh.",
		"Restored. Don't turn the old machine on again. "+
			"If it was stolen or revoked, don't use this box: call the province.")
	b.startNode()
}

// restoreProtected asks for the old machine's recovery code or password, and restores its protected backup onto this
// box. The box is locked until it has a key of its own.
func (b *box) restoreProtected(from string) {
	fmt.Fprintln(b, dated(from))
	typed := b.askSecret("Mã trên tờ khôi phục của máy cũ, hoặc mật khẩu đã mở được máy đó:",
		"The code on the old machine's recovery sheet, or a password that unlocked it:")
	restored := b.talk(typed+"\n", "restore", "--from", from, "--password-stdin")
	if b.hideSheet(); !restored { // After the province's code, the command has shown a new sheet.
		return
	}
	if b.startRestored(); b.isSettled() {
		b.unlockWith(typed)
	}
}
