package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/term"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/keys/boxkey"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// unlock are the flags by which a command opens a node's key file.
type unlock struct {
	KeyFile       string `type:"path" placeholder:"FILE" help:"The key file that opens the store, on a token or a USB drive." vi:"Tệp khóa mở kho, trên thiết bị giữ khóa hoặc USB."`
	KeyEnv        string `placeholder:"NAME" default:"VUNGXA_KEY" help:"The variable that holds the key; where it is not set, the systemd credential vungxa-key." vi:"Biến môi trường giữ khóa; không có thì systemd credential vungxa-key."`
	PasswordStdin bool   `help:"Read passwords from standard input, one a line, in the order in which they are asked for." vi:"Đọc mật khẩu từ đầu vào, mỗi dòng một mật khẩu, theo thứ tự được hỏi."`

	again bool // this command has opened the store before, so its password is known
}

// credential is the name of systemd's credential (LoadCredential=).
const credential = "vungxa-key"

// sealedCredential is the name of one that systemd-creds has encrypted (LoadCredentialEncrypted=).
const sealedCredential = "vungxa-key-sealed"

// keyTextMax is more than any key in its written form, in bytes.
const keyTextMax = 4 << 10

// secrets are what the flags, the environment and, where a password is wanted, the
// person at the terminal give.
func (u unlock) secrets(ask *asker, dir string) (secrets []keyring.Secret, err error) {
	if u.KeyFile != "" {
		s, err := readKeyFile(u.KeyFile)
		if err != nil {
			return nil, err
		}
		forSystemd := s // The file that a server's set-up writes looks the same, but its slot is of the other kind.
		forSystemd.Kind = keyring.Environment
		secrets = append(secrets, s, forSystemd)
	}
	text, err := u.environment()
	if err != nil {
		return nil, err
	}
	if text != "" {
		s, err := keyring.KeySecret(keyring.Environment, text)
		if err != nil {
			return nil, err
		}
		secrets = append(secrets, s)
	}
	ofBox, err := boxkey.At(dir).Secrets()
	if secrets = append(secrets, ofBox...); err != nil && len(secrets) == 0 {
		ask.console.warn("%s", "%s", ask.console.text(node.Reason(err))) // A password or the sheet still opens it.
	}
	p, err := keyring.Read(dir)
	if err != nil {
		return secrets, nil // who opens the node says it better
	}
	needsNone := p.Has(keyring.Beside) && !p.Rotating || len(secrets) > 0
	takesPasswords := p.Has(keyring.Password) || p.Has(keyring.Shared)
	if ask.silent || !takesPasswords && !p.HasSheet() || needsNone && !u.PasswordStdin {
		return secrets, nil
	}
	vi, en := unlockQuestion(dir, p)
	line := ask.console.typedPassword
	if !u.again || line == "" {
		line, err = ask.line(vi, en)
	}
	if errors.Is(err, errNobody) {
		return secrets, nil // the key file's own sentence says what to do
	}
	if err != nil {
		return nil, err
	}
	ask.console.typedPassword = line
	if p.HasSheet() && isRecoveryCode(line) {
		recovery, err := keyring.RecoverySecrets(line)
		return append(secrets, recovery...), err
	}
	return append(secrets, keyring.TypedPassword(line)), nil
}

// unlockQuestion never invites typing the office's sheet on a PC, even if that also has a sheet of its own.
func unlockQuestion(dir string, p keyring.Protection) (vi, en string) {
	switch request, _ := keyring.OfficeRequest(dir); { // Whoever opens a damaged file reports it.
	case request != "":
		return "Mật khẩu của bạn, hoặc mã khôi phục của máy này (đừng gõ tờ của văn phòng ở đây): ",
			"Your password, or this machine's recovery code (never the office's sheet): "
	case p.HasSheet():
		return "Mật khẩu của bạn, hoặc mã khôi phục: ", "Your password, or the recovery code: "
	}
	return "Mật khẩu của kho: ", "The store's password: "
}

// isRecoveryCode reports whether a line has far more digits than a password, so that a mistyped code is named as such.
func isRecoveryCode(line string) bool {
	const fewest = 40
	return len(slices.DeleteFunc([]rune(line), func(r rune) bool { return !unicode.IsDigit(r) })) >= fewest
}

// environment is the key in the variable, or in systemd's credential, or "".
func (u unlock) environment() (string, error) {
	if text := os.Getenv(u.KeyEnv); text != "" {
		return text, nil
	}
	dir := os.Getenv(credentialsVariable)
	if dir == "" {
		return "", nil
	}
	for _, name := range []string{sealedCredential, credential} {
		if b, err := readSmall(filepath.Join(dir, name)); !errors.Is(err, os.ErrNotExist) {
			return string(b), err
		}
	}
	return "", nil
}

func readSmall(name string) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	b, err := io.ReadAll(io.LimitReader(f, keyTextMax))
	return b, errors.Join(err, f.Close())
}

func readKeyFile(name string) (keyring.Secret, error) {
	b, err := readSmall(name)
	if err != nil {
		return keyring.Secret{}, node.Errorf(node.NotFound,
			"Không đọc được tệp khóa %w. Hãy cắm thiết bị giữ tệp đó.", "the key file can't be read: %w; plug in what holds it", err)
	}
	return keyring.KeySecret(keyring.KeyFile, string(b))
}

// asker asks for passwords: at the terminal without an echo, or line by line from
// standard input.
type asker struct {
	console *console
	lines   *bufio.Reader // nil: the terminal
	before  func() error  // tells a program at the other end that a line is wanted; nil without

	silent bool // the store's password isn't asked for
}

func newAsker(c *console, stdin bool) *asker {
	a := &asker{console: c}
	if stdin {
		a.lines = c.input()
	}
	return a
}

// errNobody says that there is no terminal to ask at, and no leave to read input.
var errNobody = node.Errorf(node.Invalid,
	"Cần một mật khẩu, mà đây không phải cửa sổ dòng lệnh. Hãy đưa mật khẩu qua --password-stdin.",
	"a password is needed, but this isn't a terminal; pass it with --password-stdin")

func (a *asker) line(vi, en string) (string, error) {
	if a.before != nil {
		if err := a.before(); err != nil {
			return "", err
		}
	}
	if a.lines != nil {
		line, err := a.lines.ReadString('\n')
		if err != nil && (!errors.Is(err, io.EOF) || line == "") {
			return "", node.Errorf(node.Invalid, "Đầu vào không còn dòng mật khẩu nào: %w", "standard input has no more lines with passwords: %w", err)
		}
		return strings.TrimRight(line, "\r\n"), nil
	}
	stdin := int(os.Stdin.Fd())
	if !term.IsTerminal(stdin) {
		return "", errNobody
	}
	if a.console.english {
		vi = en
	}
	fmt.Fprint(os.Stderr, a.console.level.Fill(vi))
	line, err := readSecretly(stdin, a.console.stopped)
	fmt.Fprintln(os.Stderr)
	return line, err
}

// errStopped is someone's Ctrl-C at a question.
var errStopped = node.Errorf(node.Unavailable, "Đã dừng khi đang chờ trả lời; bước này chưa được làm.",
	"stopped while asking; this step wasn't taken")

// readSecretly reads a line without an echo, until it is told to stop: then the
// terminal is as it was, and the read is left to the end of the process.
func readSecretly(terminal int, stopped <-chan struct{}) (string, error) {
	before, err := term.GetState(terminal)
	if err != nil {
		return "", fmt.Errorf("ask at the terminal: %w", err)
	}
	type answer struct {
		line []byte
		err  error
	}
	answered := make(chan answer, 1)
	go func() {
		line, err := term.ReadPassword(terminal)
		answered <- answer{line, err}
	}()
	select {
	case a := <-answered:
		return string(a.line), a.err
	case <-stopped:
		return "", errors.Join(errStopped, term.Restore(terminal, before))
	}
}

// password asks for one that opens something: however short, it is tried.
func (a *asker) password(vi, en string) (keyring.Secret, error) {
	line, err := a.line(vi, en)
	if err != nil {
		return keyring.Secret{}, err
	}
	a.console.typedPassword = line
	return keyring.TypedPassword(line), nil
}

// newLine asks for the words of a password to come, at a terminal twice.
func (a *asker) newLine() (string, error) {
	return a.twice("Mật khẩu mới", "New password")
}

// newPassphrase is like newLine, for the passphrase of a server's key.
func (a *asker) newPassphrase() (string, error) {
	return a.twice("Câu mật khẩu mới của khóa {tỉnh}", "New passphrase of the {province}'s key")
}

// newReleasePassphrase is like newLine, for the passphrase of a release key.
func (a *asker) newReleasePassphrase() (string, error) {
	return a.twice("Câu mật khẩu mới của khóa phát hành", "New passphrase of the release key")
}

func (a *asker) twice(vi, en string) (string, error) {
	first, err := a.line(vi+": ", en+": ")
	if err != nil || a.lines != nil {
		return first, err
	}
	again, err := a.line("Gõ lại "+strings.ToLower(vi)+": ", en+" again: ")
	if err == nil && again != first {
		err = node.Errorf(node.Invalid, "Hai lần gõ không giống nhau. Hãy thử lại.", "the two passwords differ; try again")
	}
	return first, err
}

// options are a daemon's, with the secrets that open its directory.
func (u unlock) options(c *console, dir string, packs []string) (daemon.Options, error) {
	return u.asked(newAsker(c, u.PasswordStdin), dir, packs)
}

func (u unlock) asked(ask *asker, dir string, packs []string) (daemon.Options, error) {
	o := options(ask.console, packs)
	var err error
	o.Secrets, err = u.secrets(ask, dir)
	return o, err
}
