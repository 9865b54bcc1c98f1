//go:build linux

package disk_test

import (
	"bytes"
	"flag"
	"net"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/firmware/disk"
)

var built = flag.String("qemu", "", "the directory that test.sh has built into")

// The life of a box. Each step begins with the disks that the ones before have left.
func TestUnderQemu(t *testing.T) {
	if *built == "" {
		t.Skip("the box's image is started only by `make image-test`")
	}
	if len(must(net.Interfaces())) != 1 {
		t.Fatal("this needs a network of its own, which test.sh gives it")
	}
	for _, step := range []struct {
		name string
		do   func(*testing.T)
	}{
		{"asks before it erases", asksBeforeItErases},
		{"installs itself", installsItself},
		{"founds an office", foundsAnOffice},
		{"updates", updates},
		{"rolls back", rollsBack},
		{"is replaced", isReplaced},
	} {
		if !t.Run(step.name, step.do) {
			t.Fatal("*** THE LATER STEPS WERE NOT TRIED")
		}
	}
}

const (
	stickImage = "1.0.0/vungxa-box-amd64.img"
	commune    = "dong van, tuyen quang"
	admin      = "Nguyen Thi Thu"
	colleague  = "Lo Van Thu"
	password   = "mot mat khau dai de thu"
	menu       = "Gõ một số"
)

func asksBeforeItErases(t *testing.T) {
	theirs := blank("second.img", 4<<30)
	run(t, "", "mkfs.vfat", theirs)
	before := head(theirs)
	m := start(t, theirs, at(stickImage))
	m.expect(`sda .* CÓ DỮ LIỆU`)
	m.answer("gõ XOA", "co")
	m.expect("gõ XOA")
	if m.photograph(at("asks.png")); !bytes.Equal(head(theirs), before) {
		t.Fatal("somebody's disk was written to")
	}
	m.typeIn("xoa sda")
	m.expect("Đã cài xong")
	m.kill()
	wantSlots(t, theirs, "0001.efi")
}

func installsItself(t *testing.T) {
	m := start(t, blank("box.img", disk.MinBytes), at(stickImage))
	m.expect("Hãy rút USB ra")
	m.pull("stick0")
	m.ends("guest-reset")
	wantSlots(t, at("box.img"), "0001.efi")
}

// As the helper's paper has it, up to the first backup. Then the power goes.
func foundsAnOffice(t *testing.T) {
	m := start(t, at("box.img"))
	m.answer(`Địa chỉ: 10\.0\.2\.15`, "1")
	m.answer("Tên xã", commune)
	m.answer("Họ tên", admin)
	m.answer("Mật khẩu", password)
	m.answer("Gõ lại", password)
	handle := m.expect(`Tên đăng nhập: (\S+)`)
	code := m.expect(`mã: +(\S{4}-\S{4})`)
	m.expect(`địa chỉ: +10\.0\.2\.15`)
	m.photograph(at("code.png"))

	check(os.RemoveAll(at("laptop")))
	laptop := talkTo(t, at("vungxa"), "new", "--lang=vi", "--dir", at("laptop"), "--join", code, "--address=127.0.0.1", "--network=127.0.0.2", "--machine=Máy hai")
	const words = `(\S+  ·  .*)`
	if here, there := laptop.expect(words), m.expect(words); here != there {
		t.Fatalf("the words are %q and %q", here, there)
	}
	laptop.typeIn("co")
	m.typeIn("co")
	laptop.expect("Chạy nó")
	m.expect("Máy hai đã vào văn phòng")
	m.answer(menu, "2")
	code = m.expect(`(\S+)  Máy hai`)

	laptopPage := runNode(t, "laptop")
	eventually(t, "the officers to reach the laptop", func() bool { return strings.Contains(laptopPage.get("officers"), admin) })
	laptopPage.signIn(map[string]any{"code": code})
	boxPage := openPage(t, field(t, vungxa(t, "", "open", "Hộp văn phòng", "--dir", at("laptop"), "--json"), "url"))
	boxPage.signIn(map[string]any{"officer": handle, "password": password})
	boxPage.post("office/officers", map[string]any{"name": colleague, "roles": []string{"mot-cua"}})
	m.plug("backup", emptyStick(t, "backup.img"))
	m.expect("Đã nhận USB1")
	made := boxPage.post("office/backup", map[string]any{"to": field(t, boxPage.get("office/backup"), "path")})
	check(os.WriteFile(at("recovery"), []byte(field(t, made, "recovery_key")), 0o600))
	m.kill()
	if found := run(t, "", "env", "LC_ALL=C", "grep", "-aoF", "-e", colleague, "-e", password, "-e", `"authority": "`, at("box.img")); strings.ReplaceAll(strings.TrimSpace(found)+"\n", `"authority": "`+"\n", "") != "" {
		t.Fatalf("the disk shows more than node.json: %q", found)
	}
}

// By the line, as a delta. The power goes while the release after it is written.
func updates(t *testing.T) {
	m := start(t, at("box.img"))
	foundProvince(t)
	m.answer("Văn phòng đang chạy, bản 1.0.0", "3")
	m.answer("thư mời", invitation(t))
	m.expect("còn phải chứng nhận")
	vungxa(t, password+"\n", "province", "certify", "--dir", at("province"), "--password-stdin")
	eventually(t, "the province's answer", func() bool {
		m.answer(menu, "3")
		m.answer("thư mời", "")
		return m.expect("Đúng là tỉnh|chọn lại mục này") == "Đúng là tỉnh"
	})
	m.typeIn("co")
	m.expect("Văn phòng đã vào")
	offer(t, "1.1.0")
	m.expect("Đang ghi bản mới 1.1.0")
	m.ends("guest-reset")
	wantSlots(t, at("box.img"), "0001.efi 0002+3-0.efi")

	m = start(t, at("box.img"))
	m.expect("Bản 1.1.0 chạy tốt")
	hears(t, "1.1.0", "running")
	m.plug("release", releaseStick(t, "1.1.0"))
	m.photograph(at("updated.png"))
	m.answer("Đã nhận USB1", "5")
	m.answer("Đã nhận bản 1.1.0", "khong")

	offer(t, "1.2.0")
	m.expect("Đang ghi bản mới 1.2.0")
	m.cutAfter(8 << 20)
	t.Log("after the cut:", slotsOn(t, at("box.img")))
}

// The node of 1.2.0 hangs twice, and crashes on its last try.
func rollsBack(t *testing.T) {
	box := at("box.img")
	runNode(t, "province")
	m := start(t, box)
	m.expect("Văn phòng đang chạy, bản 1.1.0")
	hears(t, "1.2.0", "failed")
	vungxa(t, "", "update", "withdraw", "1.2.0", "--all", "--dir", at("province"))
	offer(t, "1.2.0")
	m.expect("Đang ghi bản mới 1.2.0")
	m.ends("guest-reset")
	wantSlots(t, box, "0002.efi 0003+3-0.efi")

	m = start(t, box)
	m.expect("Chương trình không trả lời")
	m.ends("watchdog")
	wantSlots(t, box, "0002.efi 0003+2-1.efi")

	m = start(t, box)
	m.expect("lần 2 trong 3")
	m.kill()
	wantSlots(t, box, "0002.efi 0003+1-2.efi")

	m = start(t, box)
	m.expect("Bỏ bản 1.2.0")
	m.ends("guest-reset")
	wantSlots(t, box, "0002.efi 0003+0-3.efi")

	m = start(t, box)
	m.expect("Bản 1.2.0 đã bị bỏ")
	m.expect("Văn phòng đang chạy, bản 1.1.0")
	hears(t, "1.2.0", "failed")
	m.do("system_powerdown", `{}`)
	m.ends("guest-shutdown")
}

// The second disk gets the first one's backup, and then its key goes to a stick.
func isReplaced(t *testing.T) {
	m := start(t, at("second.img"))
	m.expect(menu)
	m.plug("backup", at("backup.img"))
	m.answer("Đã nhận USB1", "3")
	m.answer("khóa khôi phục", strings.ToLower(string(must(os.ReadFile(at("recovery"))))))
	m.answer("Văn phòng đang chạy", "4")
	m.answer("Chuyển khóa ra USB này", "co")
	m.expect("Khóa đã ở trên USB")
	m.expect("Khóa ở tệp để nơi khác")
	m.kill()

	m = start(t, at("second.img"))
	m.expect("Hãy cắm USB giữ khóa")
	m.plug("key", at("backup.img"))
	m.answer("Văn phòng đang chạy", "2")
	m.expect(admin)
	m.expect("Máy hai")
	m.answer(menu, "8")
	m.answer("Ngày giờ", "2/1/2040 8:30")
	m.answer("02/01/2040 08:3", "9")
	m.ends("guest-shutdown")
}
