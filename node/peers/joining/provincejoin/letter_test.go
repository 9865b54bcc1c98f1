package provincejoin

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/join"
)

func (p testProvince) exchange(_ context.Context, _ string, code join.Code, message []byte) ([]byte, error) {
	return Answer(p.Desk, code.ID, message)
}

func TestAskingAboutALetterNamesItsCommuneAndDoesNotUseItUp(t *testing.T) {
	p := newProvince(caoBang).unsealed()
	letter := p.letter()
	for range 2 {
		if commune, err := communeOf(t.Context(), strings.ToLower(letter), p.exchange); commune != baoLam || err != nil {
			t.Fatalf("got %q, %v; want %s", commune, err, baoLam)
		}
	}
	testkit.Must(newOffice(t, p).Do(t.Context(), Request{Code: letter, Yes: true}))
	if _, err := communeOf(t.Context(), letter, p.exchange); err != letterProblems["used"] {
		t.Errorf("a letter that an office has joined with: %v", err)
	}
}

func TestAReplacedOrExpiredLetterIsRefusedBeforeFounding(t *testing.T) {
	p := newProvince(caoBang)
	first, second := p.letter(), p.letter()
	if _, err := communeOf(t.Context(), first, p.exchange); err != letterProblems["replaced"] {
		t.Errorf("a replaced letter: %v", err)
	}
	p.Now = func() time.Time { return time.Now().AddDate(0, 0, 31) }
	if _, err := communeOf(t.Context(), second, p.exchange); err != letterProblems["expired"] {
		t.Errorf("an expired letter: %v", err)
	}
}

func TestOnlyAMistakeInTheLetterKeepsAnOfficeFromBeingFounded(t *testing.T) {
	letter := newProvince(caoBang).letter()
	for _, c := range []struct {
		name    string
		failure error
		refused bool
	}{
		{"no network", join.ErrUnreachable, false},
		{"an older server hangs up", io.EOF, false},
		{"a Wi-Fi network's sign-in page", join.ErrNotJoined, false},
		{"a mistyped code", join.ErrWrong, true},
		{"an unknown code", join.ErrUnknown, true},
	} {
		fail := func(context.Context, string, join.Code, []byte) ([]byte, error) { return nil, c.failure }
		if commune, err := communeOf(t.Context(), letter, fail); commune != "" || (err != nil) != c.refused {
			t.Errorf("%s: got %q, %v", c.name, commune, err)
		}
	}
	if _, err := communeOf(t.Context(), "127.0.0.1/ABCD", nil); err != errMalformedCode {
		t.Errorf("half a code: %v", err)
	}
}

func TestAnOfficeFoundedByItsLetterJoinsWithoutBeingAskedAgain(t *testing.T) {
	p := newProvince(caoBang)
	o := newOffice(t, p)
	testkit.Check(t, FoundedBy(o.cfg.Items, p.letter(), time.Now()))
	testkit.Check(t, o.Retry(t.Context()))
	p.unsealed()
	testkit.Check(t, o.Retry(t.Context()))
	if state := testkit.Must(o.Joining()); state.Province != caoBang || state.SinceMS != nil {
		t.Errorf("the office hasn't joined: %+v", state)
	}
}

func TestARefusalOfTheFoundingLetterStaysOnThePage(t *testing.T) {
	p := newProvince(caoBang)
	o := newOffice(t, p)
	testkit.Check(t, FoundedBy(o.cfg.Items, p.letter(), time.Now()))
	p.letter()
	if o.Retry(t.Context()) == nil {
		t.Fatal("a replaced letter was accepted")
	}
	if why, _ := testkit.Must(o.Joining()).Why.Get(); !strings.Contains(why.EN, "replaced") {
		t.Errorf("the page says %q", why.EN)
	}
}

func TestAnAnswerOnADriveIsTakenWithoutAButton(t *testing.T) {
	p := newProvince(caoBang).unsealed()
	o := newOffice(t, p)
	drives := []usbdrive.StickPlace{{Path: filepath.Join(t.TempDir(), "unplugged")}, {Path: t.TempDir()}}
	o.failure, o.cfg.Drives = join.ErrUnreachable, func() []usbdrive.StickPlace { return drives }
	testkit.Check(t, FoundedBy(o.cfg.Items, p.letter(), time.Now()))
	testkit.Check(t, o.Retry(t.Context()))
	if files := testkit.Must(os.ReadDir(drives[1].Path)); len(files) > 0 {
		t.Errorf("a drive was written although nobody has chosen it: %v", files)
	}
	testkit.Must(o.JoinByStick(t.Context(), drives[1].Path))
	testkit.Check(t, AnswerRequests(t.TempDir(), p.Desk, drives, &Certifying{}))
	testkit.Check(t, o.Retry(t.Context()))
	if state := testkit.Must(o.Joining()); state.Province != caoBang {
		t.Errorf("the office hasn't joined: %+v", state)
	}
}
