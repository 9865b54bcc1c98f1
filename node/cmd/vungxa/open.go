package main

import (
	"context"
	"encoding/json"

	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/remotepage"
)

type openCmd struct {
	Node string `arg:"" help:"The other node: its name, its office's name or its number." vi:"Nút kia: tên máy, tên văn phòng hoặc mã máy."`
	Dir  string `required:"" type:"path" help:"The directory of the node that runs here." vi:"Thư mục của nút đang chạy ở đây."`
	JSON bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
}

// Run has the running node open the page: it holds the lines.
func (o openCmd) Run(ctx context.Context, c *console) error {
	running, err := requireRunning(o.Dir)
	if err != nil {
		return err
	}
	var visited remotepage.Visited
	door := client.Door{Page: running.URL, Secret: running.Secret, English: c.english}
	if err := door.Do(ctx, "visit", remotepage.Request{To: o.Node}, nil, &visited); err != nil {
		return err
	}
	if o.JSON {
		return json.NewEncoder(c.out).Encode(visited)
	}
	c.say("%s", "%s", visited.URL)
	c.say("Đó là trang của %s. Hãy mở trên máy này và đăng nhập bằng tài khoản ở đó; trang mở cho tới khi nút ở đây dừng.",
		"That is the page of %s. Open it on this machine and sign in with an account there; it stays open until the node here stops.", visited.Name)
	return nil
}
