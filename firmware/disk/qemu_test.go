//go:build linux && ondemand

package disk_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/firmware/disk"
	"github.com/vungxa/vungxa/internal/agekey"
)

var built = flag.String("qemu", "", "the directory that test.sh has built into")

// The life of a box. Each step begins with the disks that the ones before have left.
func TestUnderQemu(t *testing.T) {
	if *built == "" {
		t.Fatal("the box's image is started only by `make image-test`")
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
		{"seals its key", sealsItsKey},
		{"serves an office", servesAnOffice},
		{"keeps its time", keepsItsTime},
		{"is stolen", isStolen},
		{"is replaced", isReplaced},
		{"updates", updates},
		{"rolls back", rollsBack},
		{"joins and locks", joinsAndLocks},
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
	handle     = "nguyen-thi-thu"
	citizen    = "Lo Van Thu Nghiem"
	later      = "Vang Thi Den Sau"
	scanned    = "what a scanned paper says"
	joinCode   = `mã: +(\S{4}-\S{4})`
	sheetShown = `TỜ KHÔI PHỤC\s+(\d[\d -]+\d)\n`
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
	m := start(t, blank("installed.img", disk.MinBytes), at(stickImage))
	m.expect("Hãy rút USB ra")
	m.pull("stick0")
	m.ends("guest-reset")
	wantSlots(t, at("installed.img"), "0001.efi")
}

// A box with a TPM is protected and backed up when it is founded, even if the power fails in between. It then starts
// unattended, and its menu needs a password. Its disk stays locked without that TPM, until the recovery sheet opens it
// and a USB drive gets a new key.
func sealsItsKey(t *testing.T) {
	box, tpm := at("sealed.img"), at("tpm")
	check(os.RemoveAll(tpm))
	run(t, "", "cp", "--sparse=always", at("installed.img"), box)
	m := startWithTPM(t, tpm, box)
	m.answer(`Địa chỉ: 10\.0\.2\.15`, "1")
	m.answer("Cơ quan nào", "1")
	m.answer("Tên xã", commune)
	m.answer("Họ tên", admin)
	m.answer("Mật khẩu", password)
	m.answer("Gõ lại", password)
	m.expect("Tên đăng nhập: " + handle)
	m.expect("Giữ khóa trong TPM")
	m.kill()

	m = startWithTPM(t, tpm, box)
	m.answer("chỉ làm việc sau khi được bảo vệ", "4")
	m.answer("Giữ khóa trong TPM", "co")
	m.answer("Mật khẩu của người quản trị", password)
	sheet := m.typeSheetBack()
	m.expect("Gõ số của USB")
	m.plug("first", emptyStick(t, "first-backup.img"))
	m.answer("Đã nhận USB1", "")
	m.answer("Gõ số của USB", "1")
	m.expect("Đã sao lưu vào USB1")
	m.answer("Gõ một số:", "1") // The box is the machine for complaints.
	m.expect(joinCode)
	m.kill()
	wantLocked(t, box, copyOffice(t, box))

	m = startWithTPM(t, tpm, box)
	if m.expect("Văn phòng đang chạy|Hộp đang khóa") != "Văn phòng đang chạy" {
		t.Fatal("the box doesn't start unattended")
	}
	for _, typed := range []string{"khong phai mat khau", password} {
		m.typeIn("8")
		m.answer("Mật khẩu của người quản trị", typed)
		if admitted := m.expect("vungxa: |Ngày giờ") == "Ngày giờ"; admitted != (typed == password) {
			t.Fatalf("with the password %q, the menu admits: %v", typed, admitted)
		}
	}
	m.typeIn(time.Now().Add(10 * time.Minute).In(vietnam).Format(clockLayout))
	m.setsClocks(10 * time.Minute)
	m.kill()

	m = start(t, box)
	if m.expect("Văn phòng đang chạy|Hộp đang khóa") != "Hộp đang khóa" {
		t.Fatal("the disk opens without its TPM")
	}
	m.typeIn("2")
	m.expect("Hộp đang khóa")
	m.plug("key", emptyStick(t, "new-key.img"))
	m.answer("Đã nhận USB1", "6")
	m.answer("Mã trên tờ khôi phục", sheet)
	m.answer("Cấp khóa mới", "co")
	m.answer("Ghi khóa vào đó", "co")
	m.expect("Hộp đã có khóa")
	m.kill()

	m = start(t, box)
	m.expect("Hộp đang khóa")
	m.plug("key", at("new-key.img"))
	m.answer("Văn phòng đang chạy", "9")
	m.ends("guest-shutdown")
}

// typeSheetBack finishes protecting a box, and returns the code of its recovery sheet.
func (m *machine) typeSheetBack() string {
	sheet := m.expect(sheetShown)
	m.answer("Gõ lại mã", sheet)
	m.expect("Hộp đã có khóa")
	m.answer("xóa mã khỏi màn hình", "")
	return sheet
}

// wantLocked checks that a disk has no key, not even in its free blocks, and that its copied directory doesn't open.
func wantLocked(t *testing.T, drive, copied string) {
	dump := exec.Command(at("vungxa"), "dump", "--dir", copied)
	dump.Env = append(os.Environ(), "VUNGXA_TPM="+filepath.Join(copied, "no-tpm"))
	if hasKey(dataOn(t, drive)) || dump.Run() == nil {
		t.Fatal("the disk still has a key")
	}
}

// The box takes over a practice office from its backup, so that the later steps need no key and no password. It adds a
// laptop, joins the province and makes a backup. Then the power goes.
func servesAnOffice(t *testing.T) {
	made := t.TempDir()
	office, backup, key := filepath.Join(made, "office"), filepath.Join(made, "backup"), filepath.Join(made, "key")
	vungxa(t, password+"\n", "new", "--practice", "--dir", office, "--commune", commune, "--officer", admin,
		"--machine=Hộp Vùng Xa", "--password-stdin")
	vungxa(t, "", "backup", "--dir", office, "--to", backup, "--new-recovery", key)
	run(t, "", "mcopy", "-s", "-i", emptyStick(t, "practice.img"), backup, "::")

	run(t, "", "cp", "--sparse=always", at("installed.img"), at("box.img"))
	m := start(t, at("box.img"))
	m.expect(`Địa chỉ: 10\.0\.2\.15`)
	m.plug("practice", at("practice.img"))
	m.answer("Đã nhận USB1", "3")
	m.answer("khóa khôi phục", regexp.MustCompile(`AGE-SECRET-KEY-\w+`).FindString(string(must(os.ReadFile(key)))))
	m.expect("Văn phòng đang chạy")
	m.pull("practice")
	m.typeIn("1")
	code := m.expect(joinCode)
	m.expect(`địa chỉ: +10\.0\.2\.15`)
	m.photograph(at("code.png"))

	check(os.RemoveAll(at("laptop")))
	laptop := talkTo(t, at("vungxa"), "new", "--lang=vi", "--dir", at("laptop"), "--join", code, "--address=127.0.0.1", "--network=127.0.0.2", "--machine=Máy hai")
	agree(t, laptop, m.talker)
	laptop.expect("Chạy nó")
	m.expect("Máy hai đã vào văn phòng")
	m.answer(menu, "2")
	code = m.expect(`(\S+)  Máy hai`)

	laptopPage := runNode(t, "laptop")
	eventually(t, "the officers to reach the laptop", func() bool { return strings.Contains(laptopPage.get("officers"), admin) })
	laptopPage.signIn(map[string]any{"code": code})
	boxPage := visitBox(t)
	saved := boxPage.post("collections/petitions/records", petition(citizen))
	boxPage.ask(http.MethodPost, "collections/petitions/records/"+field(t, saved, "id")+"/files?name=don.pdf",
		"application/octet-stream", []byte("%PDF-1.4\n"+scanned))

	foundProvince(t)
	m.answer(menu, "3")
	m.answer("thư mời", invitation(t))
	m.expect("còn phải chứng nhận")
	vungxa(t, password+"\n", "province", "certify", "--dir", at("province"), "--password-stdin")
	eventually(t, "the province's answer", func() bool {
		m.answer(menu, "3")
		m.answer("thư mời", "")
		return m.expect("Đúng là tỉnh|chọn lại mục này") == "Đúng là tỉnh"
	})
	m.typeIn("co")
	m.expect("Văn phòng đã kết nối với")
	holds(t, "province", citizen)

	m.plug("backup", emptyStick(t, "backup.img"))
	m.expect("Đã nhận USB1")
	check(os.WriteFile(at("recovery"), []byte(backUp(t)), 0o600))
	m.kill()
}

// On a box that isn't protected, nothing of a citizen lies there as text, but the key does.
func isStolen(t *testing.T) {
	data := dataOn(t, at("box.img"))
	for text, want := range map[string]bool{citizen: false, scanned: false, password: false, admin: true} {
		if bytes.Contains(data, []byte(text)) != want {
			t.Errorf("%q is on the disk: %v", text, !want)
		}
	}
	if !hasKey(data) || !strings.Contains(vungxa(t, "", "dump", "--dir", copyOffice(t, at("box.img"))), citizen) {
		t.Error("README.md says that the key is on the disk, and opens the store")
	}
}

// The second disk gets the dead box's backup, and takes its place between laptop and province.
func isReplaced(t *testing.T) {
	runNode(t, "province")
	laptopPage := runNode(t, "laptop")
	_, code, _ := strings.Cut(field(t, vungxa(t, "", "signin", "--dir", at("laptop"), "--json"), "sign_in"), "=")
	laptopPage.signIn(map[string]any{"code": code})
	laptopPage.post("collections/petitions/records", petition(later))

	m := start(t, at("second.img"))
	m.expect(menu)
	m.plug("backup", at("backup.img"))
	m.answer("Đã nhận USB1", "3")
	m.answer("khóa khôi phục", must(agekey.Generate()).String())
	m.expect("vungxa: ")
	m.answer(menu, "3")
	m.answer("khóa khôi phục", strings.ToLower(string(must(os.ReadFile(at("recovery"))))))
	m.expect("Đã khôi phục")
	m.expect("Văn phòng đang chạy")
	holds(t, "province", later)
	if found := visitBox(t).post("collections/petitions/search", map[string]any{}); !strings.Contains(found, citizen) {
		t.Fatalf("the new box shows %s", found)
	}
	backUp(t)

	offer(t, "1.1.0")
	m.expect("Đang ghi bản mới 1.1.0")
	m.cutAfter(8 << 20)
	if slots := slotsOn(t, at("second.img")); strings.TrimSuffix(slots, " NEXT.TMP") != "0001.efi" {
		t.Fatalf("the cut has left %s", slots)
	}
}

// After the cut the clock is two hours ahead. Once it is set, the hour's pause is over.
func updates(t *testing.T) {
	box := at("second.img")
	runNode(t, "province")
	m := startAt(t, time.Now().Add(2*time.Hour), box)
	m.expect("Văn phòng đang chạy, bản 1.0.0")
	hears(t, outcome{"1.1.0", "waiting", "interrupted"})
	m.typeIn("8")
	m.answer("Ngày giờ", time.Now().In(vietnam).Format(clockLayout))
	m.setsClocks(0)
	m.plug("release", releaseStick(t, "1.1.0"))
	m.answer("Đã nhận USB1", "5")
	m.answer("Đã nhận bản 1.1.0", "khong")
	m.expect("Đang ghi bản mới 1.1.0")
	m.ends("guest-reset")
	wantSlots(t, box, "0001.efi 0002+3-0.efi")

	m = start(t, box)
	m.expect("Bản 1.1.0 chạy tốt")
	hears(t, outcome{"1.1.0", "running", ""})
	m.photograph(at("updated.png"))
	crashes := emptyStick(t, "crashes.img")
	run(t, "", "mmd", "-i", crashes, "CRASH1", "CRASH2", "CRASH3")
	m.plug("crashes", crashes)
	for range 3 {
		m.expect("Chương trình đã dừng")
	}
	m.expect("Bỏ bản 1.1.0")
	m.ends("guest-reset")
	wantSlots(t, box, "0001.efi 0002+0-3.efi")
}

// The node of 1.2.0 ends at once. Offered again, it hangs, and power cuts take its other tries.
func rollsBack(t *testing.T) {
	box := at("second.img")
	runNode(t, "province")
	install := func(given outcome) {
		m := start(t, box)
		m.expect("Bản " + given.Version + " đã bị bỏ")
		hears(t, given)
		vungxa(t, "", "update", "withdraw", given.Version, "--all", "--dir", at("province"))
		offer(t, "1.2.0")
		m.expect("Đang ghi bản mới 1.2.0")
		m.ends("guest-reset")
		wantSlots(t, box, "0001.efi 0002+3-0.efi")
	}
	install(outcome{"1.1.0", "failed", "crashes"})
	m := start(t, box)
	m.expect("Bỏ bản 1.2.0")
	m.ends("guest-reset")

	install(outcome{"1.2.0", "failed", "start"})
	m = start(t, box)
	m.expect("Chương trình không trả lời")
	m.ends("watchdog")
	for _, try := range []string{"lần 2 trong 3", "lần 3 trong 3"} {
		m = start(t, box)
		m.expect(try)
		m.kill()
	}
	wantSlots(t, box, "0001.efi 0002+0-3.efi")

	m = start(t, box)
	m.expect("Văn phòng đang chạy, bản 1.0.0")
	hears(t, outcome{"1.2.0", "failed", "silent"})
	m.do("system_powerdown", `{}`)
	m.ends("guest-shutdown")
}

// A third box is protected as it joins the unprotected office of an earlier release, and its key goes to a stick.
func joinsAndLocks(t *testing.T) {
	box := at("third.img")
	run(t, "", "cp", "--sparse=always", at("installed.img"), box)
	check(os.RemoveAll(at("pc")))
	vungxa(t, password+"\n", "new", "--practice", "--dir", at("pc"), "--commune", commune, "--officer", admin,
		"--password-stdin")
	var config map[string]any
	check(json.Unmarshal(must(os.ReadFile(at("pc/node.json"))), &config))
	delete(config, "practice")
	check(os.WriteFile(at("pc/node.json"), must(json.Marshal(config)), 0o600))
	pcPage := runNode(t, "pc", "--network=127.0.0.2")
	pcPage.signIn(map[string]any{"officer": handle, "password": password})
	pcPage.post("collections/petitions/records", petition(citizen))

	m := start(t, box)
	m.answer(`Địa chỉ: 10\.0\.2\.15`, "2")
	pc := talkTo(t, at("vungxa"), "invite", "--lang=vi", "--dir", at("pc"))
	m.answer("Gõ mã hiện ở đó", pc.expect(joinCode))
	m.answer("Địa chỉ máy kia", pcAddress)
	sheet := m.expect(sheetShown)
	m.answer("Gõ lại mã", sheet)
	agree(t, pc, m.talker)
	m.expect("xóa mã khỏi màn hình")
	m.plug("key", emptyStick(t, "key.img"))
	m.answer("Đã nhận USB1", "")
	m.answer("Mã trên tờ khôi phục", sheet)
	m.answer("Cấp khóa mới", "co")
	m.answer("Ghi khóa vào đó", "co")
	m.expect("Hộp đã có khóa")
	eventually(t, "the records to reach the box", func() bool {
		m.typeIn("2")
		m.answer("Mật khẩu của người quản trị", sheet)
		return m.expect(admin+"|vungxa: ") == admin
	})
	m.kill()

	stolen := copyOffice(t, box)
	wantLocked(t, box, stolen)
	key := filepath.Join(t.TempDir(), "key")
	run(t, "", "mcopy", "-i", at("key.img"), "::VX*.KEY", key)
	if !strings.Contains(vungxa(t, sheet+"\n", "dump", "--dir", stolen, "--key-file", key), citizen) {
		t.Fatal("disk and stick together lack the office's record")
	}

	m = start(t, box)
	m.expect("Hộp đang khóa")
	m.plug("key", at("key.img"))
	m.answer("Văn phòng đang chạy", "9")
	m.ends("guest-shutdown")
}

// agree has two machines compare their words. a may have shown others before, for a call that ended without a sheet.
func agree(t *testing.T, a, b *talker) {
	a.expect(regexp.QuoteMeta(strings.TrimSpace(b.expect(`(\S+  ·  .*)`))))
	a.typeIn("co")
	b.typeIn("co")
}

// visitBox opens the box's page from the laptop.
func visitBox(t *testing.T) (p *page) {
	var url []byte
	eventually(t, "the box's page", func() bool {
		url, _ = exec.Command(at("vungxa"), "open", "Hộp Vùng Xa", "--dir", at("laptop"), "--json").Output() // the line may be down still
		if len(url) == 0 {
			return false
		}
		p = openPage(t, field(t, string(url), "url"))
		answer, err := p.http.Get(p.url + "api/v0/officers") // the page's address outlives a broken connection
		return err == nil && answer.Body.Close() == nil && answer.StatusCode == http.StatusOK
	})
	p.signIn(map[string]any{"officer": handle, "password": password})
	return p
}

// backUp begins a set on the stick in the box, and gives its recovery key.
func backUp(t *testing.T) string {
	p := visitBox(t)
	return field(t, p.post("office/backup", map[string]any{"to": field(t, p.get("office/backup"), "path")}), "recovery_key")
}
