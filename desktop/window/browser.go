package main

import (
	"context"
	"errors"
	"sync"

	"github.com/vungxa/vungxa/desktop/window/internal/supervisor"
)

// inBrowser stands in for the window. It opens the node's page in the browser, also at each later start of the program,
// and quits when the officer is done.
func inBrowser(ctx context.Context, link *supervisor.Link, english bool) error {
	link.Send(supervisor.Request{Do: supervisor.Ready})
	failed := make(chan error, 1)
	var box sync.Once
	showBox := func(err error) {
		text := say(english,
			"Vùng Xa đang mở trong trình duyệt. Đóng hộp này thì máy ngừng đồng bộ và sao lưu, "+
				"và những gì chưa gửi sẽ chờ đến lần mở sau.",
			"Vùng Xa is open in the browser. Closing this box stops syncing and backups, "+
				"and what isn't sent yet waits for the next start.")
		if err != nil {
			failed <- err
			text = err.Error()
		}
		untilDone(ctx, text)
		link.Send(supervisor.Request{Do: supervisor.Quit})
	}
	go openPages(link, english, func(err error) { box.Do(func() { go showBox(err) }) })
	<-ctx.Done()
	select {
	case err := <-failed:
		return err
	default:
		return nil
	}
}

// openPages follows the node, and reports each time that it has opened the page, or why it can't.
func openPages(link *supervisor.Link, english bool, report func(error)) {
	var shown supervisor.Status
	for status := range link.Statuses {
		switch s := status.State; {
		case s.Page != "" && (s.Page != shown.State.Page || status.Starts != shown.Starts):
			shown = status
			go func() { report(openInBrowser(s.Page)) }() // It may block for as long as the browser runs.
		case s.Ask:
			report(errors.New(say(english,
				"Dữ liệu trên máy này mở bằng mật khẩu, và trình duyệt không hỏi được: máy cần WebView2.",
				"This machine's data open with a password, which a browser can't ask for: the machine needs WebView2.")))
		case s.Page == "" && s.Said != "":
			report(errors.New(s.Said))
		}
	}
}

func say(english bool, vi, en string) string {
	if english {
		return en
	}
	return vi
}
