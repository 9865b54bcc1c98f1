package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// The files that the guided set-up leaves for the server's keeper.
const (
	fileSafe       = "vungxa-safe.html"
	fileCredential = credential
)

type serverSetup struct {
	Dir     string `required:"" type:"path" help:"A new directory for the {province}." vi:"Một thư mục mới cho {tỉnh}."`
	To      string `type:"path" default:"/dev/shm" placeholder:"FOLDER" help:"Where the document for the safe and the key for systemd are left. The default, /dev/shm, is in memory." vi:"Nơi để tài liệu cất két và khóa cho systemd. Mặc định là /dev/shm, nằm trong bộ nhớ."`
	Machine string `placeholder:"NAME" help:"What people call this machine." vi:"Tên gọi của máy này."`
	Listen  string `placeholder:"IP:PORT" help:"Where {offices} call; they join at the port after it. Without it, all networks and port 8740." vi:"Nơi các {xã} gọi tới; cổng kế tiếp dành cho {xã} mới vào. Không có thì mọi mạng, cổng 8740."`
	practiceFlag
}

type provinceSetup struct {
	organisationFlag
	serverSetup
}

// Run founds a province's server.
func (s provinceSetup) Run(ctx context.Context, c *console) error {
	if _, err := founding.CodeOf("", s.Organisation); err != nil {
		return err // before a question
	}
	return s.guide(ctx, c, s.organisationFlag)
}

// Run founds the centre.
func (s serverSetup) Run(ctx context.Context, c *console) error {
	return s.guide(ctx, c, organisationFlag{})
}

// guide asks its questions, has the document printed, and only then founds the server.
func (s serverSetup) guide(ctx context.Context, c *console, of organisationFlag) error {
	if err := datadir.CheckProgram(s.Practice); err != nil {
		return err
	}
	_, _, err := ports.ProvinceAddresses(s.Listen)
	if err := errors.Join(err, datadir.MayFound(s.Dir)); err != nil {
		return err
	}
	q := newQuestions(c)
	request := founding.ProvinceRequest{
		Province: places.Country.Code, Machine: s.Machine, Listen: s.Listen, Practice: s.Practice,
	}
	backupsTo, err := q.askAll(&request, s.Dir, of)
	if err != nil {
		return err
	}
	ctx = context.WithoutCancel(ctx) // Ctrl-C ends a question, but not the few seconds of work after the last one.
	officer, err := s.found(ctx, q, &request)
	if err != nil {
		c.warnSheetIsVoid()
		return err
	}
	c.say("\nĐã lập máy chủ trong %s. Nó được bảo vệ, và tự tiếp nhận các {xã} được mời.",
		"\nFounded the server in %s. It is protected, and admits invited {communes} by itself.", s.Dir)
	err = c.finishFounding(ctx, s.Dir, request.Sheet, backupsTo)
	return errors.Join(s.explainRest(c, officer, request.Address), err)
}

// found writes the two files and founds the server. If it fails or is stopped, none of the three is left.
func (s serverSetup) found(ctx context.Context, q questions, r *founding.ProvinceRequest) (officer string, err error) {
	safe, err := founding.NewSafe(rand.Reader)
	if err != nil {
		return "", err
	}
	document, documentErr := safe.Document(r.Province, time.Now())
	key, secret, keyErr := newCredential()
	if err := errors.Join(documentErr, keyErr, safe.Complete(r)); err != nil {
		return "", err
	}
	r.Credential = secret
	for name, content := range map[string]string{fileSafe: string(document), fileCredential: key + "\n"} {
		path := filepath.Join(s.To, name)
		if err := writeSecretFile(path, content); err != nil {
			return "", err
		}
		defer func() {
			if officer == "" {
				err = errors.Join(err, os.Remove(path))
			}
		}()
	}
	if err := q.confirmPrinted(filepath.Join(s.To, fileSafe), safe.Sheet); err != nil {
		return "", err
	}
	return daemon.FoundProvince(ctx, s.Dir, *r, options(q.console, nil))
}

// writeSecretFile never replaces a file, which may be the only document of another server.
func writeSecretFile(path, content string) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return node.Errorf(node.Conflict, "Không ghi được tệp: %w. Hãy dời tệp cũ đi, hoặc chọn thư mục khác bằng --to.",
			"a file can't be written: %w; move the old one away, or choose another folder with --to", err)
	}
	_, err = f.WriteString(content)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}

// explainRest lists the steps that take root or a browser.
func (s serverSetup) explainRest(c *console, officer, address string) error {
	config, err := datadir.ReadConfig(s.Dir)
	if err != nil {
		return err
	}
	key := osfile.Quote(filepath.Join(s.To, fileCredential))
	install := fmt.Sprintf("mkdir -p /etc/credstore.encrypted && systemd-creds encrypt --with-key=tpm2 --tpm2-pcrs= "+
		"%s /etc/credstore.encrypted/%s", key, sealedCredential)
	c.say("\n1. Với quyền root, giao khóa cho systemd để máy chủ tự mở khóa, rồi chạy nó:",
		"\n1. As root, give systemd the key with which the server unlocks itself, and start it:")
	if _, err := os.Stat("/dev/tpmrm0"); err != nil {
		install = fmt.Sprintf("install -D -m 600 %s /etc/credstore/%s", key, credential)
		c.say("   Máy này không có TPM, nên /etc/credstore phải nằm trên ổ khác ổ dữ liệu.",
			"   This machine has no TPM, so /etc/credstore has to be on another disk than the data.")
	}
	fmt.Fprintf(c.out, "     %s && rm %s && systemctl start vungxa\n", install, key)
	c.say("2. Cất bản in của %s vào két, rồi xóa tệp đó và mọi bản chép.",
		"2. Put the printout of %s into the safe, and delete that file and its copies.", filepath.Join(s.To, fileSafe))
	if ports.IsWeb(strings.ToLower(address)) {
		c.say("3. Cài nginx theo /usr/share/vungxa/nginx.conf, và mở tcp/443 trong tường lửa.",
			"3. Set up nginx with /usr/share/vungxa/nginx.conf, and open tcp/443 in the firewall.")
		recommendThinPort(c, ports.Number(config.Thin))
	} else {
		c.say("3. Mở trong tường lửa: %s", "3. Open in the firewall: %s", portsToOpen(c, config))
	}
	c.say("4. Mở http://%[1]s/ qua ssh -L %[1]s:%[1]s MÁY_CHỦ, đăng nhập bằng tên %[2]s, và mời các {xã}.",
		"4. Open http://%[1]s/ through ssh -L %[1]s:%[1]s SERVER, sign in as %[2]s, and invite the {communes}.",
		config.HTTP, officer)
	return nil
}

func (q questions) askAll(r *founding.ProvinceRequest, dir string, of organisationFlag) (backupsTo string, err error) {
	if q.level == level.Province {
		err = q.ask("Tỉnh nào? Gõ tên hoặc mã:", "Which province? Type its name or code:", func(answer string) error {
			p, err := of.serverOf(answer)
			r.Province = p.Code
			return err
		})
	}
	if err == nil {
		err = q.askAdministrator(r)
	}
	if err == nil {
		err = q.ask("Địa chỉ để các {xã} gọi tới, ví dụ https://vungxa.tinh.gov.vn:",
			"The address that {communes} call, such as https://vungxa.example.org:", func(answer string) error {
				r.Address = answer
				_, err := ports.ParsePublic(answer, ports.ProvinceSync)
				return err
			})
	}
	if err == nil {
		backupsTo, err = q.askBackups(dir)
	}
	return backupsTo, err
}

func (q questions) askAdministrator(r *founding.ProvinceRequest) error {
	err := q.ask("Họ tên người quản trị đầu tiên:", "The first administrator's name:", func(answer string) error {
		r.Officer = answer
		return auth.CheckOfficer(handleOf(answer), answer)
	})
	if err == nil {
		r.Password, err = q.askPassword(r.Officer, r.Province, !q.atTerminal)
	}
	return err
}

// confirmPrinted has the recovery code typed from the paper. A script can't do that, and prints the file afterwards.
func (q questions) confirmPrinted(path, code string) error {
	if !q.atTerminal {
		return nil
	}
	q.warn("\nHãy chép %s sang một máy tính, mở bằng trình duyệt và in ra. Không in lại được tài liệu này.",
		"\nCopy %s to a PC, and print it from a browser. The document can't be made again.", path)
	return q.ask("Gõ mã khôi phục ở mục 1 của bản in:", "Type the recovery code from part 1 of the printout:",
		func(typed string) error {
			_, err := protection.SheetSecret(protection.RecoverySheet{Code: code, Typed: typed})
			return err
		})
}
