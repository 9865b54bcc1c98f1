package setup

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

const page = "127.0.0.1:8765" // Only written to node.json.

var office = Founding{Commune: "01290", Officer: FoundingOfficer{Name: "Nông Thị Hoa"}}

func newWizard(t *testing.T, dir string) *Wizard {
	t.Helper()
	log := slog.New(slog.DiscardHandler)
	newcomer, err := officejoin.NewNewcomer(officejoin.NewcomerConfig{
		Dir: dir, HTTP: page, Network: testkit.Loopback(), Now: time.Now, Rand: rand.Reader, Log: log,
	})
	testkit.Check(t, err)
	w := New(Config{
		Page: page, Founding: founding.Config{Dir: dir, Now: testkit.Now, Rand: rand.Reader}, Newcomer: newcomer, Log: log,
		Practice: true,
	})
	t.Cleanup(w.Close)
	return w
}

func isDone(w *Wizard) bool {
	select {
	case <-w.Done():
		return true
	default:
		return false
	}
}

func TestWizardMakesOneNodeAfterAnyNumberOfFailures(t *testing.T) {
	dir := t.TempDir()
	w := newWizard(t, dir)
	if _, err := w.FoundOffice(t.Context(), Founding{Commune: "99999"}); node.CodeOf(err) != node.Invalid {
		t.Errorf("an unknown commune: %v", err)
	}
	if _, err := w.FoundProvince(t.Context(), ProvinceFounding{Province: "xx"}); node.CodeOf(err) != node.Invalid {
		t.Errorf("an unknown province: %v", err)
	}
	testkit.Check(t, w.Enter(EnterOrder{Code: "too short"}))
	w.joining.Wait()
	if _, explained := w.Entering().Problem.Get(); w.Entering().State != "failed" || !explained || isDone(w) {
		t.Errorf("after a malformed code: %+v", w.Entering())
	}

	if _, err := w.FoundOffice(t.Context(), office); err != nil || !isDone(w) {
		t.Fatalf("got %v; done: %v", err, isDone(w))
	}
	if config, err := datadir.ReadConfig(dir); err != nil || config.HTTP != page || !config.Practice {
		t.Errorf("the node doesn't keep the wizard's address, or isn't for practice: %+v, %v", config, err)
	}
	if _, err := w.FoundOffice(t.Context(), office); !errors.Is(err, errBusy) {
		t.Errorf("a second office: %v", err)
	}
}

func TestARealNodeIsFoundedOnlyWithASheet(t *testing.T) {
	dir := t.TempDir()
	w := newWizard(t, dir)
	w.cfg.Practice = false
	_, errOffice := w.FoundOffice(t.Context(), office)
	_, errProvince := w.FoundProvince(t.Context(),
		ProvinceFounding{Province: "04", Officer: office.Officer, Passphrase: "một câu dài dễ nhớ"})
	if !errors.Is(errOffice, errNeedsSheet) || !errors.Is(errProvince, errNeedsSheet) || datadir.MayFound(dir) != nil {
		t.Fatalf("without a sheet, an office gets %v, and a province %v", errOffice, errProvince)
	}
	code, request := testkit.Must(keyring.NewSheet(rand.Reader)), office
	request.Sheet = &protection.RecoverySheet{Code: code, Typed: code}
	testkit.Must(w.FoundOffice(t.Context(), request))
	if config := testkit.Must(datadir.ReadConfig(dir)); !config.Protected || config.IsPractice() {
		t.Errorf("with a sheet, the node is %+v", config)
	}
}

func TestFoundingExcludesOtherWorkAndOutlivesTheBrowser(t *testing.T) {
	w := newWizard(t, t.TempDir())
	browser, disconnect := context.WithCancel(t.Context())
	defer disconnect()
	w.cfg.Founding.InitStore = func(ctx context.Context, _ *datadir.Self, _ *keyring.Ring, _ string) error {
		_, byDrive := w.EnterByStick(ctx, EnterByStick{Path: t.TempDir()})
		_, province := w.FoundProvince(ctx, ProvinceFounding{})
		for _, err := range []error{w.Enter(EnterOrder{}), byDrive, province} {
			if !errors.Is(err, errBusy) {
				t.Errorf("during founding: %v", err)
			}
		}
		disconnect()
		return ctx.Err()
	}
	request := office
	request.Officer.Password = "một câu dài dễ nhớ"
	if _, err := w.FoundOffice(browser, request); err != nil || browser.Err() == nil {
		t.Errorf("got %v, with the browser's context at %v", err, browser.Err())
	}
}

func TestRequestOnADriveIsShownAfterARestartAndDoesNotPreventFounding(t *testing.T) {
	dir := t.TempDir()
	sent, err := newWizard(t, dir).EnterByStick(t.Context(), EnterByStick{Path: t.TempDir(), Machine: "Máy hai"})
	if err != nil || sent.Code == "" {
		t.Fatalf("%+v, %v", sent, err)
	}
	w := newWizard(t, dir)
	if state := w.Entering(); state.State != "stick" || state.Code != sent.Code {
		t.Errorf("after a restart: %+v; want the code %s", state, sent.Code)
	}
	if _, err := w.FoundOffice(t.Context(), office); err != nil {
		t.Error(err)
	}
}

func TestWordsTakeExactlyOneVerdict(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, received := newWizard(t, t.TempDir()), make(chan bool)
		go func() {
			same, err := w.compare(t.Context(), officejoin.Comparison{Office: "Xã Bảo Lâm"})
			received <- same && err == nil
		}()
		synctest.Wait()
		if state := w.Entering(); state.State != "words" || state.Office != "Xã Bảo Lâm" {
			t.Errorf("the page sees %+v", state)
		}
		if err := w.SameWords(true); err != nil || !<-received || w.Entering().State != "waiting" {
			t.Errorf("got %v, and then %+v", err, w.Entering())
		}
		if err := w.SameWords(false); !errors.Is(err, officejoin.ErrNoWords) {
			t.Errorf("a second verdict: %v", err)
		}
	})
}
