//go:build linux && integration

package systemtest

import (
	"crypto/rand"
	"encoding/base32"
	"errors"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/timekeeper"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// sharedPassword is the administrator's on the laptops of a protected office.
const sharedPassword = "đồi chè xanh ngát"

// protect draws the recovery sheet of a machine that is about to be founded.
func (m *yearMachine) protect() {
	m.protected, m.sheet = true, testkit.Must(keyring.NewSheet(rand.Reader))
}

// sheetSecret is empty if the machine has no sheet.
func (m *yearMachine) sheetSecret() keyring.Secret {
	if m.sheet == "" {
		return keyring.Secret{}
	}
	return testkit.Must(keyring.SheetSecret(m.sheet))
}

// secrets returns what opens the machine's directory.
func (m *yearMachine) secrets() []keyring.Secret {
	if !m.protected {
		return nil
	}
	return []keyring.Secret{keyring.TypedPassword(m.password).Of(fold.Text(yearAdministrator))}
}

// unlock types the password on a locked machine's page, or the sheet after a restore.
func (m *yearMachine) unlock(url string) {
	request := values{"officer": yearAdministrator, "password": m.password}
	if m.needsSheet {
		request, m.needsSheet = values{"code": m.sheet}, false
	}
	m.page = pageAt(url)
	if err := m.page.ask("POST", "unlock", request, nil); err != nil {
		m.t.Fatalf("unlocking %s: %v", m.name, err)
	}
	eventually(m.t, "the opening of "+m.name, func() error {
		if strings.Count(m.process.out.String(), "\n") < 2 {
			return errors.Join(errors.New("it isn't ready"), m.process.running())
		}
		return nil
	})
}

// signInByPassword also takes a printed code at the province.
func (m *yearMachine) signInByPassword() error {
	if m.kind == aServer && len(m.printedCodes) == 0 {
		return m.recoverAccount()
	}
	err := m.page.enter(values{"officer": yearHandle, "password": m.password})
	if err == nil && m.kind == aServer {
		err = m.page.ask("POST", "session/second-factor", values{"code": m.printedCodes[0]}, nil)
		m.printedCodes = m.printedCodes[1:]
	}
	return err
}

// recoverAccount uses the sheet to give the province's administrator a second factor, with new printed codes.
func (m *yearMachine) recoverAccount() error {
	var answers struct {
		Code  string `json:"sign_in_code"`
		Key   string
		Codes []string
	}
	if err := m.page.ask("POST", "recovery", values{"code": m.sheet}, &answers); err != nil {
		return err
	}
	var state timekeeper.ClockState
	err := errors.Join(
		m.page.enter(values{"code": answers.Code}),
		m.page.ask("PUT", "session/password", values{"password": m.password}, nil),
		m.page.ask("POST", "session/second-factor/key", values{}, &answers),
		m.job(timekeeper.Job, timekeeper.Request{}, nil, &state),
	)
	if err != nil {
		return err
	}
	code := testkit.TOTP(testkit.Must(base32.StdEncoding.DecodeString(answers.Key)), time.UnixMilli(state.NowMS))
	err = m.page.ask("PUT", "session/second-factor/key", values{"code": code}, &answers)
	m.printedCodes = answers.Codes
	return err
}

// laptopPassword returns what unlocks a protected office's new laptop. For the first one that is a slip.
func (o *yearOffice) laptopPassword() string {
	if len(o.revoked) > 0 {
		return sharedPassword
	}
	var printed struct{ Slips []struct{ Code string } }
	o.main().do("POST", "office/slips", values{"officers": []string{yearHandle}}, &printed)
	return printed.Slips[0].Code
}

// restoreRequest opens the machine's backup with its sheet, or with the recovery key if it isn't protected.
func (m *yearMachine) restoreRequest() recovery.RestoreOrder {
	if !m.protected {
		key := testkit.Must(age.ParseX25519Identity(m.recoveryKey))
		return recovery.RestoreOrder{From: m.backup.dir, Who: []age.Identity{key}, Secret: keyring.BesideSecret()}
	}
	keys := testkit.Must(keyring.ReadOnly(m.backup.dir, m.sheetSecret())).Keys()
	return recovery.RestoreOrder{From: m.backup.dir, Who: []age.Identity{backup.Own(keys)}, Secret: m.sheetSecret()}
}

// checkProtection wants a protected machine to refuse both a command and its key to someone who has no secret. Every
// start has already checked that it is locked.
func (y *year) checkProtection(m *yearMachine) {
	var state struct{ Protected bool }
	m.do("GET", "protection", nil, &state)
	testkit.Equal(y.T, m.name+" says that it is protected", state.Protected, m.protected)
	_, err := keyring.ReadOnly(m.dir)
	testkit.Equal(y.T, m.name+" keeps its key", node.CodeOf(err) == node.Unauthenticated, m.protected)
	err = testkit.Must(m.door()).Do(y.Context(), "signin", signin.Request{}, nil, &signin.Link{})
	testkit.Equal(y.T, m.name+" refuses a command", node.CodeOf(err) == node.Forbidden, m.protected)
}
