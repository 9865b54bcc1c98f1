package main

import (
	"context"
	"encoding/json"

	"github.com/vungxa/vungxa/node/machine/accounts/signin"
)

type signInCmd struct {
	Dir       string `required:"" type:"path" help:"The directory of the running node." vi:"Thư mục của nút đang chạy."`
	Officer   string `placeholder:"ID" help:"Whose link; without it an administrator's." vi:"Liên kết cho ai (tên đăng nhập); không có thì cho người quản trị."`
	Elsewhere bool   `help:"In place of the link, a code for each other machine of the office." vi:"Thay cho liên kết: một mã cho từng máy khác của văn phòng."`
	Page      bool   `help:"Print only the page's address, which signs nobody in and needs no password." vi:"Chỉ in địa chỉ của trang; địa chỉ này không đăng nhập cho ai và không cần mật khẩu."`
	JSON      bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
}

// Run prints a new link. A protected node wants an administrator's password for it. Elsewhere it is enough to be able
// to read the node's directory.
func (s signInCmd) Run(ctx context.Context, c *console) error {
	running, err := requireRunning(s.Dir)
	if err != nil {
		return err
	}
	if s.Page {
		return s.printPage(c, running.URL)
	}
	var link signin.Link
	door, err := c.door(ctx, running, "signin")
	if err != nil {
		return err
	}
	if err := door.Do(ctx, "signin", signin.Request{Officer: s.Officer, Elsewhere: s.Elsewhere}, nil, &link); err != nil {
		return err
	}
	if s.JSON {
		return json.NewEncoder(c.out).Encode(link)
	}
	if s.Elsewhere {
		c.say("Mã đăng nhập một lần của %s. Gõ ở trang đăng nhập của đúng máy đó:", "One-time codes for %s. Type each on the sign-in page of its machine:", link.Officer)
		for _, m := range link.Codes {
			c.say("    %s  %s", "    %s  %s", m.Code, m.Machine)
		}
		return nil
	}
	c.say("%s", "%s", link.URL)
	c.say("Liên kết dùng được một lần, cho %s.", "The link signs in once, as %s.", link.Officer)
	return nil
}

func (s signInCmd) printPage(c *console, url string) error {
	if s.JSON {
		return json.NewEncoder(c.out).Encode(signin.Link{URL: url})
	}
	c.say("%s", "%s", url)
	return nil
}
