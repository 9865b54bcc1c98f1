package main

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens/tokensapi"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/join"
)

// typist runs commands in this process, on a stopped node whose path needs quotes.
type typist struct {
	*console
	t   *testing.T
	dir string
}

func newTypist(t *testing.T) typist {
	c := &console{out: &strings.Builder{}, log: slog.New(slog.DiscardHandler), english: true}
	return typist{c, t, filepath.Join(t.TempDir(), "Dữ liệu [xã]")}
}

// types makes text the standard input.
func (p typist) types(text string) {
	name := filepath.Join(p.t.TempDir(), "input")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		p.t.Fatal(err)
	}
	f, err := os.Open(name)
	if err != nil {
		p.t.Fatal(err)
	}
	before := os.Stdin
	os.Stdin = f
	p.t.Cleanup(func() { os.Stdin = before; f.Close() })
}

// output returns what has been printed since the last call, after a command that has to succeed.
func (p typist) output(err error) string {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
	printed := p.out.(*strings.Builder)
	defer printed.Reset()
	return printed.String()
}

func (p typist) foundProvince() string {
	p.types("a long password 1\na long passphrase 2\n")
	server := serverNew{Dir: p.dir, Admin: "Trần Văn Thử", PasswordStdin: true}
	server.Practice = true
	return p.output(provinceNew{Province: "Tuyên Quang", serverNew: server}.Run(p.t.Context(), p.console))
}

func TestAuditLogShowsFailuresAndNoQuestions(t *testing.T) {
	p := newTypist(t)
	p.foundProvince()
	certify := provinceCertify{atProvince: atProvince{Dir: p.dir}}
	certify.PasswordStdin = true
	p.types("a wrong passphrase\n")
	if certify.Run(t.Context(), p.console) == nil {
		t.Fatal("a wrong passphrase was accepted")
	}
	p.types("a long passphrase 2\n")
	p.output(certify.Run(t.Context(), p.console))
	if (joinCmd{Dir: p.dir}).Run(t.Context(), p.console) == nil {
		t.Fatal("join didn't ask for a code")
	}
	log := p.output(auditCmd{Dir: p.dir}.Run(t.Context(), p.console))
	if strings.Count(log, "The command failed · vungxa province certify") != 1 || strings.Contains(log, "vungxa join") {
		t.Errorf("want one failure and no join:\n%s", log)
	}
}

func TestRestoredProvinceGetsItsOwnAdviceWithQuotedPaths(t *testing.T) {
	p := newTypist(t)
	if said := p.foundProvince(); strings.Count(said, "--dir "+osfile.Quote(p.dir)) != 5 {
		t.Errorf("province new doesn't quote the path:\n%s", said)
	}
	to, key, dir := filepath.Join(t.TempDir(), "backups"), filepath.Join(t.TempDir(), "key"), p.dir+" 2"
	p.output(backupCmd{Dir: p.dir, To: to, NewRecovery: key}.Run(t.Context(), p.console))
	said := p.output(restoreCmd{From: to, Identity: key, Dir: dir}.Run(t.Context(), p.console))
	if !strings.Contains(said, "Its first page says what has come back") || strings.Contains(said, "ask the province") ||
		strings.Count(said, "--dir "+osfile.Quote(dir)) != 2 {
		t.Errorf("restore said:\n%s", said)
	}

	config, err := datadir.ReadConfig(dir)
	if err != nil {
		t.Fatal(err)
	}
	config.Protected = true
	encoded, err := json.Marshal(config)
	p.output(errors.Join(err, os.WriteFile(filepath.Join(dir, "node.json"), encoded, 0o600)))
	adviseAfterRestore(p.console, dir)
	if said := p.output(nil); !strings.Contains(said, "vungxa keys add environment --dir "+osfile.Quote(dir)) {
		t.Errorf("a protected server isn't told how to unlock itself:\n%s", said)
	}
}

func TestRestoreAndVerifyNameTheBackupsBelowAFolder(t *testing.T) {
	p := newTypist(t)
	p.foundProvince()
	drive := filepath.Join(t.TempDir(), "USB [1]")
	to := filepath.Join(drive, "vungxa-daily", "server")
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		t.Fatal(err)
	}
	p.output(backupCmd{Dir: p.dir, To: to, NewRecovery: filepath.Join(t.TempDir(), "key")}.Run(t.Context(), p.console))
	for _, from := range []string{drive, filepath.Dir(to)} {
		for _, err := range []error{
			restoreCmd{From: from, Dir: p.dir + " 2"}.Run(t.Context(), p.console),
			verifyCmd{Backup: from}.Run(t.Context(), p.console),
		} {
			if err == nil || !strings.Contains(explain(p.console, err), osfile.Quote(to)) {
				t.Errorf("from %s: got %v, want an error that names %s", from, err, to)
			}
		}
	}
}

func TestKeysWithoutAStoreAdviseNoRestore(t *testing.T) {
	p, add := newTypist(t), keysAdd{Kind: "environment"}
	add.Dir = t.TempDir()
	if err := add.Run(t.Context(), p.console); err == nil || !strings.Contains(err.Error(), "there is no store in") {
		t.Errorf("it says %v", err)
	}
}

func TestTokenListGivesVietnamsTime(t *testing.T) {
	p := newTypist(t)
	p.foundProvince()
	at := tokensAt{Dir: p.dir}
	p.output(tokenNewCmd{Name: "cong", Rights: []schema.Right{schema.Figures}, tokensAt: at}.Run(t.Context(), p.console))
	made := testkit.Must(at.do(t.Context(), p.console, tokensapi.TokenRequest{})).Tokens[0].MadeMS
	want := time.UnixMilli(made).UTC().Add(7 * time.Hour).Format("2006-01-02 15:04")
	if said := p.output(tokenListCmd{tokensAt: at}.Run(t.Context(), p.console)); !strings.Contains(said, want) {
		t.Errorf("it says %q, want the time %s", said, want)
	}
}

func TestCertifySaysThatThePassphraseWasEmpty(t *testing.T) {
	p := newTypist(t)
	p.foundProvince()
	certify := provinceCertify{atProvince: atProvince{Dir: p.dir}}
	certify.PasswordStdin = true
	for typed, want := range map[string]bool{"\n": true, "a long passphrase 2\n": false} {
		p.types(typed)
		said := p.output(certify.Run(t.Context(), p.console))
		if strings.Contains(said, "The passphrase was empty") != want {
			t.Errorf("after %q it says:\n%s", typed, said)
		}
	}
}

func TestCertifyNamesThePassphraseAsTheFirstLineOfItsInput(t *testing.T) {
	p := newTypist(t)
	p.foundProvince()
	certify := provinceCertify{atProvince: atProvince{Dir: p.dir}}
	certify.PasswordStdin = true
	p.types("a long passphrase 2\n")
	asked := p.warnings(func() error { return certify.Run(t.Context(), p.console) })
	if !strings.HasPrefix(asked, "Passphrase of the province's key:") {
		t.Errorf("it asks %q", asked)
	}
}

func TestCertifySaysThatARequestMayBeAnotherBodys(t *testing.T) {
	p := newTypist(t)
	p.foundProvince()
	certify := provinceCertify{Stick: t.TempDir(), atProvince: atProvince{Dir: p.dir}}
	office := filepath.Join(t.TempDir(), "party")
	testkit.Must(daemon.Found(t.Context(), office, founding.OfficeRequest{
		Commune: "01290/party", Officer: "Nông Thị Hoa", Practice: true,
	},
		options(p.console, nil)))
	code := testkit.Must(join.NewCode(rand.Reader, join.Long, func([4]byte) bool { return false }))
	p.output(joinCmd{Dir: office, Code: "127.0.0.1/" + code, Stick: certify.Stick}.Run(t.Context(), p.console))
	p.types("a long passphrase 2\n")
	if said := p.output(certify.Run(t.Context(), p.console)); !strings.Contains(said, "another body's") {
		t.Errorf("it says:\n%s", said)
	}
}

func TestKeyFileTakesTheKeyThatSetupWritesForSystemd(t *testing.T) {
	p, dir, file := newTypist(t), t.TempDir(), filepath.Join(t.TempDir(), fileCredential)
	text, secret, err := newCredential()
	p.output(errors.Join(err, writeSecretFile(file, text+"\n")))
	testkit.Must(keyring.Create(dir, *secret, "", rand.Reader))
	opts := testkit.Must(unlock{KeyFile: file}.options(p.console, dir, nil))
	if _, err := keyring.Open(dir, rand.Reader, opts.Secrets...); err != nil {
		t.Errorf("the store stays locked: %v", err)
	}
}

// warnings returns what a command that has to succeed prints on standard error.
func (p typist) warnings(command func() error) string {
	p.t.Helper()
	file, before := testkit.Must(os.Create(filepath.Join(p.t.TempDir(), "warnings"))), os.Stderr
	os.Stderr = file
	err := command()
	os.Stderr = before
	p.output(errors.Join(err, file.Close()))
	return string(testkit.Must(os.ReadFile(file.Name())))
}

func TestDumpAdvisesAWholeCommandForTheFiles(t *testing.T) {
	p := newTypist(t)
	p.foundProvince()
	said := p.warnings(func() error { return dumpCmd{Dir: p.dir, Log: true}.Run(t.Context(), p.console) })
	want := "vungxa rescue records.zip --all --restricted --dir " + osfile.Quote(p.dir)
	if !strings.Contains(said, want) {
		t.Errorf("dump doesn't advise %s:\n%s", want, said)
	}
}
