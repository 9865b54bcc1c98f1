//go:build integration

package daemon_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// windowPipe keeps the last line that a node has written to its window.
type windowPipe struct{ last atomic.Value }

func (w *windowPipe) Write(line []byte) (int, error) {
	w.last.Store(string(line))
	return len(line), nil
}

func (w *windowPipe) want(t *testing.T, text string) {
	t.Helper()
	patiently(t, text, func() error {
		if line, _ := w.last.Load().(string); !strings.Contains(line, text) {
			return fmt.Errorf("the last line is %q", line)
		}
		return nil
	})
}

func TestAWindowLearnsWhetherSavesHaveLeftItsPC(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "main")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(dir))
	config.Sync = nobodyThere(t)
	noError(t, config.Write(dir))
	var atMain, atPC windowPipe
	mainOptions, pcOptions := inviting(), inviting()
	mainOptions.Window, pcOptions.Window = &atMain, &atPC
	main := testkit.Must(daemon.New(dir, mainOptions))
	stop := serve(t, main)
	atMain.want(t, `"main":true`)

	inviter, n := signIn(t, main), newcomer(t)
	code, address := inviter.invited()
	order := officejoin.Request{Code: code, Address: address, Machine: "Máy hai"}
	testkit.Must(n.Join(t.Context(), order, inviter.agreeing))
	pc := runningWith(t, n.Dir, pcOptions)
	wantTick(t, pc, saveText(t, pc, "qua máy chính"), engine.Office)
	atPC.want(t, `"main":false`)
	atPC.want(t, `"unsent":false`)

	stop()
	saveText(t, pc, "chỉ ở máy này")
	atPC.want(t, `"unsent":true`)
	runningWith(t, dir, inviting())
	atPC.want(t, `"unsent":false`)
}
