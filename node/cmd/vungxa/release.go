package main

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"debug/buildinfo"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/storage/store"
)

type releaseKey struct {
	Key           string `required:"" type:"path" placeholder:"FOLDER" help:"The folder of the release key; best on a USB drive." vi:"Thư mục của khóa phát hành; tốt nhất là trên USB."`
	PasswordStdin bool   `help:"Read the passphrase from standard input." vi:"Đọc câu mật khẩu từ đầu vào."`
}

func (k releaseKey) open(c *console) (ed25519.PrivateKey, error) {
	passphrase, err := newAsker(c, k.PasswordStdin).line("Câu mật khẩu của khóa phát hành: ", "Passphrase of the release key: ")
	if err != nil {
		return nil, err
	}
	return updates.OpenKey(k.Key, passphrase, rand.Reader)
}

type updateKey struct{ releaseKey }

// Run prints the public key, of a new one where there is none.
func (k updateKey) Run(c *console) (err error) {
	var key ed25519.PrivateKey
	if updates.HasKey(k.Key) {
		key, err = k.open(c)
	} else if passphrase, unsaid := newAsker(c, k.PasswordStdin).newReleasePassphrase(); unsaid != nil {
		err = unsaid
	} else {
		key, err = updates.NewKey(k.Key, passphrase, rand.Reader)
	}
	if err != nil {
		return err
	}
	c.warn("Khóa nằm trong %s; hãy giữ một bản sao. Tỉnh tin nó bằng: vungxa update trust KHÓA_DƯỚI_ĐÂY", "The key is in %s; keep a copy. A province trusts it by: vungxa update trust THE_KEY_BELOW", k.Key)
	_, err = fmt.Fprintf(c.out, "%x\n", key.Public())
	return err
}

type updateSign struct {
	Files   []string `arg:"" help:"SYSTEM=FILE for each system: linux/amd64=bin/vungxa, windows/amd64=vungxa.exe, image/amd64=box.efi." vi:"HỆ_THỐNG=TỆP cho từng hệ thống: linux/amd64=bin/vungxa, windows/amd64=vungxa.exe, image/amd64=box.efi."`
	Version string   `required:"" help:"What the programs' command version prints, such as 1.2.0." vi:"Số mà lệnh version của các chương trình in ra, ví dụ 1.2.0."`
	Out     string   `required:"" type:"path" placeholder:"FOLDER" help:"A new folder for the release." vi:"Một thư mục mới cho bản phát hành."`
	From    []string `type:"existingdir" placeholder:"FOLDER" help:"Earlier releases, from each of which there is to be a delta." vi:"Các bản phát hành trước; mỗi bản có một tệp chênh lệch."`
	Minimum string   `placeholder:"VERSION" help:"The oldest version that may change to this one." vi:"Phiên bản cũ nhất được chuyển thẳng lên bản này."`
	Reads   []uint32 `placeholder:"FORMAT" help:"The storage formats that the release can open without converting them. The default is this program's format." vi:"Các định dạng kho mà chương trình chạy được không cần chuyển đổi; không có thì định dạng của chương trình này."`
	Notes   string   `help:"What is new, in a sentence or two for the offices." vi:"Có gì mới, một hai câu cho các xã."`
	releaseKey
}

// Run writes a release.
func (s updateSign) Run(ctx context.Context, c *console) error {
	if err := s.check(ctx); err != nil {
		return err
	}
	key, err := s.open(c)
	if err == nil {
		err = os.MkdirAll(s.Out, 0o755)
	}
	if err != nil {
		return err
	}
	m := update.Manifest{Version: s.Version, Minimum: s.Minimum, Reads: s.Reads, Notes: norm.NFC.String(s.Notes), MadeMS: time.Now().UnixMilli()}
	if m.Reads == nil {
		m.Reads = []uint32{store.Format}
	}
	for _, pair := range s.Files {
		f, err := s.pack(c, pair)
		if err != nil {
			return err
		}
		m.Files = append(m.Files, f)
	}
	signed, err := m.Sign(key)
	if err != nil {
		return node.Errorf(node.Invalid, "Không ký được; hãy bớt --from hoặc rút ngắn --notes: %w", "it can't be signed; give fewer --from, or shorter --notes: %w", err)
	}
	if err := os.WriteFile(filepath.Join(s.Out, update.ManifestFile), signed, 0o644); err != nil {
		return err
	}
	c.say("Đã ký bản %s. Ở máy chủ tỉnh: vungxa update add %s --dir THƯ_MỤC",
		"Signed %s. At a province's server: vungxa update add %s --dir DIRECTORY", s.Version, osfile.Quote(s.Out))
	return nil
}

func (s updateSign) check(ctx context.Context) error {
	if !update.IsVersion(s.Version) || s.Minimum != "" && (!update.IsVersion(s.Minimum) || update.Compare(s.Minimum, s.Version) >= 0) {
		return node.Errorf(node.Invalid, "Phiên bản viết như 1.2.0 hoặc 1.2.0-rc.1, tối đa %d ký tự; --minimum phải cũ hơn --version.",
			"a version is written as 1.2.0 or 1.2.0-rc.1, in at most %d characters; --minimum is older than --version", update.MaxVersion)
	}
	if _, err := update.ReadSigned(s.Out); err == nil {
		return node.Errorf(node.Conflict, "Trong %s đã có một bản phát hành. Không có gì bị ghi đè.", "%s has a release already; nothing is overwritten", s.Out)
	}
	seen := map[string]bool{}
	for _, pair := range s.Files {
		system, name, _ := strings.Cut(pair, "=")
		if info, err := os.Stat(name); !update.IsSystem(system) || seen[system] || err != nil || info.IsDir() || info.Size() == 0 {
			return node.Errorf(node.Invalid, "%q: hãy viết HỆ_THỐNG=TỆP với một tệp có thật, mỗi hệ thống một lần, ví dụ linux/amd64=bin/vungxa.",
				"%q: write SYSTEM=FILE with a file that is there, once for each system, such as linux/amd64=bin/vungxa", pair)
		}
		seen[system] = true
		if err := s.checkPatched(name); err != nil {
			return err
		}
		if system != runtime.GOOS+"/"+runtime.GOARCH {
			continue // offices refuse a wrong one too, but only after they have fetched it
		}
		if err := update.Greet(ctx, name, s.Version); err != nil && !errors.Is(err, fs.ErrPermission) { // a file on a stick may not be executable
			return node.Errorf(node.Invalid, "%s không trả lời lệnh version bằng %s; hãy dựng bằng make build VERSION=%[2]s: %w",
				"%s doesn't answer the command version with %s; build it with make build VERSION=%[2]s: %w", name, s.Version, err)
		}
	}
	return nil
}

// checkPatched refuses a program that would write no real data. A box's system says nothing about its build.
func (s updateSign) checkPatched(name string) error {
	if build, err := buildinfo.ReadFile(name); err != nil || store.BuildIsPatched(build) {
		return nil // A file that can't be read is reported when it is packed.
	}
	return node.Errorf(node.Invalid,
		"%s thiếu các bản vá giữ cho hồ sơ không bị mất. Hãy dựng lại bằng make release VERSION=%s.",
		"%s lacks the patches that keep records from getting lost; build it again with make release VERSION=%s",
		name, s.Version)
}

func (s updateSign) pack(c *console, pair string) (update.File, error) {
	system, name, _ := strings.Cut(pair, "=")
	content, err := os.ReadFile(name)
	if err != nil {
		return update.File{}, err
	}
	f, err := update.Pack(s.Out, system, content, s.From)
	if err != nil {
		return f, node.Errorf(node.Invalid, "Không đóng gói được %s: %w", "%s can't be packed: %w", name, err)
	}
	for _, p := range f.Parts {
		if p.Whole() {
			c.say("%s: %d byte; nén cả tệp %d byte", "%s: %d bytes; whole and compressed %d bytes", system, uint64(f.Size), uint64(p.Size))
			continue
		}
		c.say("%s: chênh lệch %d byte", "%s: a delta of %d bytes", system, uint64(p.Size))
		if p.Size > f.Size/10 {
			c.warn("Tệp chênh lệch này lớn hơn một phần mười chương trình: đường truyền chậm sẽ mất nhiều thời gian.", "This delta is more than a tenth of the program: slow connections will take long.")
		}
	}
	return f, nil
}
