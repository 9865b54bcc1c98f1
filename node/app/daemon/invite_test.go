//go:build integration

package daemon_test

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func inviting() daemon.Options {
	o := foundingOptions()
	o.Network = testkit.Loopback()
	return o
}

// running runs a node until the test ends.
func running(t *testing.T, dir string) *daemon.Daemon {
	t.Helper()
	return runningWith(t, dir, inviting())
}

func runningWith(t *testing.T, dir string, opts daemon.Options) *daemon.Daemon {
	t.Helper()
	d, err := daemon.New(dir, opts)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- errors.Join(d.Run(ctx), d.Close()) }()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	return d
}

// founder runs the first machine of an office, with its officer signed in.
func founder(t *testing.T) *browser {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "first")
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
		t.Fatal(err)
	}
	return signIn(t, running(t, dir))
}

// invited asks the page for an invitation, until the node has opened its port.
func (b *browser) invited() (code, address string) {
	b.t.Helper()
	eventually(b.t, "an invitation", func() error {
		i := b.ask("POST", "office/invitation", nil)
		if i["state"] != "waiting" {
			return fmt.Errorf("%v", i)
		}
		code, address = i["code"].(string), i["addresses"].([]any)[0].(string)
		return nil
	})
	return code, address
}

func newcomer(t *testing.T) *officejoin.Newcomer {
	t.Helper()
	n, err := daemon.NewNewcomer(filepath.Join(t.TempDir(), "second"), "127.0.0.1:0", inviting())
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// agreeing compares the words as people do, and says at the office's machine what it finds.
func (b *browser) agreeing(ctx context.Context, m officejoin.Comparison) (bool, error) {
	shown := b.ask("GET", "office/invitation", nil)
	same := fmt.Sprint(shown["words"]) == fmt.Sprint(m.Words)
	b.ask("PUT", "office/invitation/words", map[string]any{"same": same})
	return same, nil
}

// A machine joins by a code and four words, gets the records, a digit and the officers, and one of
// them signs in there by a code of the first machine.
func TestAMachineJoins(t *testing.T) {
	t.Parallel()
	first := founder(t)
	first.ask("POST", "collections/petitions/records", map[string]any{"values": map[string]any{"NoiDung": "Đường hỏng", "NgayTiepNhan": "2026-11-23T03:00:00Z"}})
	code, address := first.invited()
	n := newcomer(t)
	answer, err := n.Join(t.Context(), officejoin.Request{Code: strings.ToLower(code), Address: address, Machine: "Máy hai"}, first.agreeing)
	if err != nil {
		t.Fatal(err)
	}
	d := running(t, n.Dir)
	eventually(t, "the office's records", func() error {
		if a := d.Arriving(); a != nil {
			return fmt.Errorf("%d of %d (%d)", a.Have, a.Of, answer.Entries)
		}
		return nil
	})
	joined := first.ask("GET", "office/invitation", nil)
	if joined["state"] != "joined" {
		t.Errorf("the first machine says %v", joined)
	}
	told := first.ask("POST", "office/officers/nong-thi-hoa/code", map[string]any{"device": joined["device"]})
	eventually(t, "the officer at the second machine", func() error {
		_, err := d.SignIn("nong-thi-hoa")
		return err
	})
	second := &browser{t: t, url: d.URL() + "api/v0/"}
	second.secret, _ = second.ask("POST", "session", map[string]any{"code": told["code"]})["secret"].(string)
	eventually(t, "a number with the digit 2", func() error {
		made := second.ask("POST", "collections/dossiers/records", map[string]any{"values": map[string]any{
			"MaTTHC": "2.000815", "ChuHoSo": "Nông Văn Mẫu", "NgayTiepNhan": "2026-11-23T03:00:00Z",
		}})
		if number := fmt.Sprint(made["values"].(map[string]any)["MaHoSo"]); !strings.Contains(number, "-2") {
			return fmt.Errorf("%s", number)
		}
		return nil
	})
}

// Who says at either machine that the words differ ends the invitation, and nothing was written.
func TestOtherWords(t *testing.T) {
	t.Parallel()
	first := founder(t)
	for _, at := range []string{"here", "there"} {
		code, address := first.invited()
		n := newcomer(t)
		_, err := n.Join(t.Context(), officejoin.Request{Code: code, Address: address, Machine: "Máy hai"}, func(context.Context, officejoin.Comparison) (bool, error) {
			if at == "there" {
				first.ask("PUT", "office/invitation/words", map[string]any{"same": false})
			}
			return at == "there", nil
		})
		if node.CodeOf(err) != node.Forbidden || datadir.MayFound(n.Dir) != nil {
			t.Errorf("%s: %v", at, err)
		}
		eventually(t, "the invitation's end", func() error {
			if i := first.ask("GET", "office/invitation", nil); i["state"] != "failed" || i["problem"] == nil {
				return fmt.Errorf("%v", i)
			}
			return nil
		})
	}
}

// Each thing that goes wrong is told in a sentence, and the next try goes through.
func TestJoiningGoesWrong(t *testing.T) {
	t.Parallel()
	first := founder(t)
	code, address := first.invited()
	n := newcomer(t)
	try := func(n *officejoin.Newcomer, code, address string) error {
		_, err := n.Join(t.Context(), officejoin.Request{Code: code, Address: address, Machine: "Máy hai"}, first.agreeing)
		return err
	}
	late := inviting()
	late.Now = func() time.Time { return time.Now().AddDate(-9, 0, 0) }
	slow, err := daemon.NewNewcomer(filepath.Join(t.TempDir(), "slow"), "", late)
	if err != nil {
		t.Fatal(err)
	}
	last := map[bool]string{true: "3", false: "2"}[strings.HasSuffix(code, "2")]
	for _, c := range []struct {
		what, want string
		err        error
	}{
		{"mistyped", "8 letters", try(n, "ABC", address)},
		{"wrong", "doesn't invite by this code", try(n, code[:len(code)-1]+last, address)},
		{"another port", "can't be called", try(n, code, nobodyThere(t))},
		{"a clock nine years off", "clocks differ", try(slow, code, address)},
	} {
		if c.err == nil || !strings.Contains(c.err.Error(), c.want) {
			t.Errorf("%s: %v", c.what, c.err)
		}
	}
	eventually(t, "the code is good still", func() error { return try(n, code, address) })
	if err := try(newcomer(t), code, address); err == nil || !strings.Contains(err.Error(), "code") {
		t.Errorf("used: %v", err)
	}
}

// While the words of one machine are compared, another one with the same code is sent away, and
// changes nothing for the first.
func TestTwoMachinesWithOneCode(t *testing.T) {
	t.Parallel()
	first := founder(t)
	code, address := first.invited()
	order := officejoin.Request{Code: code, Address: address, Machine: "Máy hai"}
	_, err := newcomer(t).Join(t.Context(), order, func(ctx context.Context, m officejoin.Comparison) (bool, error) {
		if _, err := newcomer(t).Join(ctx, order, first.agreeing); node.CodeOf(err) != node.Conflict {
			t.Errorf("the other machine: %v", err)
		}
		return first.agreeing(ctx, m)
	})
	if err != nil {
		t.Error(err)
	}
}
