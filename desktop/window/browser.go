package main

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"runtime"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/desktop/window/child"
	"github.com/vungxa/vungxa/desktop/window/internal/mainmachine"
)

// inBrowser runs the node, and opens its page in the browser, until the officer is done.
// Where the node runs already, its page opens once more and nothing else happens.
func inBrowser(n child.Node, duties *mainmachine.Duties) error {
	if page := n.Running(); page != "" {
		return openInBrowser(page)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	opened := make(chan error, 1)
	shown := "" // The node names its page again when it is unlocked.
	keeper := child.NewKeeper(n, time.Now, func(s child.State) {
		duties.Follow(s)
		var err error
		switch {
		case s.Page != "" && s.Page != shown:
			shown = s.Page
			err = openInBrowser(s.Page)
		case s.Ask:
			err = errors.New(say(n.English, "Dữ liệu trên máy này mở bằng mật khẩu, và trình duyệt không hỏi được: máy cần WebView2.",
				"This machine's data open with a password, which a browser can't ask for: the machine needs WebView2."))
		case s.Said != "":
			err = errors.New(s.Said)
		default:
			return
		}
		select {
		case opened <- err:
		default: // a node that had to start again: its page is open
		}
	})
	if runtime.GOOS == "windows" { // Elsewhere, this runs in a terminal.
		go duties.Run(ctx)
	}
	go keep(ctx, keeper, n.English)
	select {
	case <-ctx.Done():
		return nil
	case err := <-opened:
		if err != nil {
			untilDone(ctx, err.Error())
			return err
		}
	}
	untilDone(ctx, say(n.English,
		"Vùng Xa đang mở trong trình duyệt. Đóng hộp này thì máy ngừng đồng bộ và sao lưu, "+
			"và những gì chưa gửi sẽ chờ đến lần mở sau.",
		"Vùng Xa is open in the browser. Closing this box stops syncing and backups, "+
			"and what isn't sent yet waits for the next start."))
	return nil
}

func say(english bool, vi, en string) string {
	if english {
		return en
	}
	return vi
}
