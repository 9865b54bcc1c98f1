package main

import (
	"context"
	"encoding/json"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/api/client"
	"github.com/vungxa/vungxa/node/daemon"
	"github.com/vungxa/vungxa/node/internal/shell"
)

type openCmd struct {
	Node string `arg:"" help:"The other node: its name, its office's name or its number." vi:"Nút kia: tên máy, tên văn phòng hoặc mã máy."`
	Dir  string `required:"" type:"path" help:"The directory of the node that runs here." vi:"Thư mục của nút đang chạy ở đây."`
	JSON bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
}

// Run has the running node open the page: it holds the lines.
func (o openCmd) Run(ctx context.Context, c *console) error {
	running, err := daemon.Running(o.Dir)
	if err != nil {
		return err
	}
	if running == nil {
		return node.Errorf(node.Unavailable, "Nút trong %[1]s không chạy. Hãy khởi động nó trước: vungxa run --dir %[1]s.",
			"the node in %[1]s is not running; start it first: vungxa run --dir %[1]s", shell.Quote(o.Dir))
	}
	var visited api.Visited
	door := client.Door{Page: running.URL, Secret: running.Secret, English: c.english}
	if err := door.Do(ctx, "visit", daemon.VisitOrder{To: o.Node}, nil, &visited); err != nil {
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
