package main

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens/tokensapi"
	"github.com/vungxa/vungxa/node/records/schema"
)

type tokenCmd struct {
	New    tokenNewCmd    `cmd:"" help:"Make a token for a program, and print it this once." vi:"Cấp mã truy cập cho một chương trình; mã chỉ được in lần này."`
	List   tokenListCmd   `cmd:"" help:"List the tokens of this machine." vi:"Liệt kê các mã truy cập của máy này."`
	Revoke tokenRevokeCmd `cmd:"" help:"End a program's token, at once." vi:"Thu hồi mã truy cập của một chương trình, ngay lập tức."`
}

type tokensAt struct {
	Dir string `required:"" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	unlock
}

func (t tokensAt) do(ctx context.Context, c *console, o tokensapi.TokenRequest) (tokensapi.TokenList, error) {
	at := atNode{ctx: ctx, console: c, dir: t.Dir, unlock: t.unlock, open: daemon.OpenOffice}
	return ask(at, "tokens", o, func(d *daemon.Daemon) (tokensapi.TokenList, error) { return d.Tokens(ctx, o, nil) }, nil)
}

type tokenNewCmd struct {
	Name        string         `arg:"" help:"The program's name, as histories will say it." vi:"Tên chương trình, như sẽ ghi trong lịch sử."`
	Rights      []schema.Right `default:"read" help:"Any of read, write and figures." vi:"Các quyền: read (đọc), write (ghi), figures (số liệu)."`
	Collections []string       `placeholder:"ID" help:"What it may read or write, such as dossiers,petitions." vi:"Các sổ được đọc hoặc ghi, ví dụ dossiers,petitions."`
	Commands    []string       `placeholder:"NAME" help:"Commands that it may run on a protected machine, from VUNGXA_TOKEN: audit, backup, dump, export, import, kpi, postgres." vi:"Các lệnh được chạy trên máy đã bảo vệ, qua VUNGXA_TOKEN: audit, backup, dump, export, import, kpi, postgres."`
	Days        uint16         `placeholder:"N" help:"End the token after this many days." vi:"Mã hết hạn sau số ngày này."`
	Without     []schema.Right `placeholder:"RIGHT" help:"Rights to withhold: delete, deleted (seeing deleted records) and fee (changing a fee)." vi:"Các quyền không cấp: delete (xóa), deleted (xem hồ sơ đã xóa), fee (sửa phí)."`
	tokensAt
}

func (t tokenNewCmd) scope(now time.Time) *tokens.Scope {
	scope := &tokens.Scope{
		Name: t.Name, Rights: t.Rights, Collections: t.Collections, Withheld: t.Without, Commands: t.Commands,
	}
	if len(t.Commands) > 0 && len(t.Collections) == 0 { // The default right, read, would need collections.
		scope.Rights = slices.DeleteFunc(scope.Rights, func(r schema.Right) bool { return r == schema.Read })
	}
	if t.Days > 0 {
		scope.ExpiresMS = now.AddDate(0, 0, int(t.Days)).UnixMilli()
	}
	return scope
}

// Run prints the secret alone on the standard output.
func (t tokenNewCmd) Run(ctx context.Context, c *console) error {
	made, err := t.do(ctx, c, tokensapi.TokenRequest{Make: t.scope(time.Now()), Days: int(t.Days)})
	if err != nil {
		return err
	}
	c.say("%s", "%s", made.Secret)
	c.warn("Chương trình gửi mã này trong tiêu đề Authorization: Bearer. Hãy giữ như mật khẩu; mã không hiện lại nữa.",
		"The program sends this in the header Authorization: Bearer. Keep it like a password; it isn't shown again.")
	return nil
}

type tokenListCmd struct {
	JSON bool `help:"Print one JSON array." vi:"In một mảng JSON."`
	tokensAt
}

// Run prints a line for each token.
func (t tokenListCmd) Run(ctx context.Context, c *console) error {
	list, err := t.do(ctx, c, tokensapi.TokenRequest{})
	if err != nil {
		return err
	}
	if t.JSON {
		return json.NewEncoder(c.out).Encode(list.Tokens)
	}
	for _, one := range list.Tokens {
		if one.RevokedMS == 0 && one.ExpiresMS != 0 {
			c.say("%s · cấp %s, %s · hết hạn %s", "%s · made %s, %s · expires %s",
				one.Scope, c.when(one.MadeMS), c.who(one.By), c.when(one.ExpiresMS))
		} else if one.RevokedMS == 0 {
			c.say("%s · cấp %s, %s", "%s · made %s, %s", one.Scope, c.when(one.MadeMS), c.who(one.By))
		} else {
			c.say("%s · đã thu hồi %s", "%s · revoked %s", one.Scope, c.when(one.RevokedMS))
		}
	}
	if len(list.Tokens) == 0 {
		c.warn("Máy này chưa cấp mã truy cập nào.", "This machine has no tokens.")
	}
	return nil
}

type tokenRevokeCmd struct {
	Name string `arg:"" help:"The program's name." vi:"Tên chương trình."`
	tokensAt
}

// Run revokes a token.
func (t tokenRevokeCmd) Run(ctx context.Context, c *console) error {
	_, err := t.do(ctx, c, tokensapi.TokenRequest{Revoke: &t.Name})
	if err == nil {
		c.say("Đã thu hồi mã truy cập của %s.", "The token of %s is revoked.", t.Name)
	}
	return err
}
