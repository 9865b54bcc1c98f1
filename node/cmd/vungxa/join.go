package main

import (
	"bufio"
	"context"
	"encoding/json"
	"os"

	"golang.org/x/term"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
)

type joinCmd struct {
	Code  string `arg:"" optional:"" help:"What stands on the province's letter: the address, a slash, the letters." vi:"Dòng mã trên thư mời của tỉnh: địa chỉ, dấu gạch chéo, các chữ."`
	Stick string `type:"existingdir" help:"Where there is no connection: a USB drive that takes the request to the province and brings the answer." vi:"Nơi không có mạng: USB mang yêu cầu lên tỉnh và mang câu trả lời về."`
	Dir   string `required:"" type:"path" help:"The directory of the office's main machine, or of the province's server; it may be running or not." vi:"Thư mục của máy chính của văn phòng, hoặc của máy chủ tỉnh; nút có thể đang chạy hoặc không."`
	Yes   bool   `help:"Join whichever province the code leads to, without a question: for scripts." vi:"Kết nối với tỉnh mà mã dẫn tới, không hỏi lại: dùng cho kịch bản."`
	Proxy string `placeholder:"[USER@]HOST:PORT" help:"The HTTP proxy of this machine's network; remembered. With a user, the password is asked for." vi:"Proxy HTTP của mạng nơi đặt máy này; được nhớ lại. Có tên đăng nhập thì mật khẩu sẽ được hỏi."`
	JSON  bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
	unlock
}

// Run lets an office join its province.
func (j joinCmd) Run(ctx context.Context, c *console) error {
	if j.Proxy != "" && j.Code == "" {
		return node.Errorf(node.Invalid,
			"--proxy đi cùng mã trên thư mời. Để chỉ đổi proxy: vungxa connection --proxy.",
			"--proxy goes with an invitation's code; to change only the proxy, use vungxa connection --proxy")
	}
	proxy, err := withProxyPassword(c, j.Proxy)
	if err != nil {
		return err
	}
	request := provincejoin.Request{Code: j.Code, Stick: j.Stick, Yes: j.Yes, Proxy: proxy, Refresh: true}
	state, err := j.order(ctx, c, request)
	if err == nil && state.Offer != "" && (j.Yes || !j.JSON && term.IsTerminal(int(os.Stdin.Fd()))) {
		state, err = j.enter(ctx, c, state)
	}
	if err == nil && j.Code == "" && j.Stick == "" && state.SinceMS == nil && state.Province == "" {
		err = node.Errorf(node.Invalid, "Hãy gõ mã trên thư mời.", "type the code of the invitation")
		if why, ok := state.Why.Get(); ok {
			err = &node.Error{Code: node.Conflict, Message: why.Text()}
		}
	}
	if err != nil {
		return err
	}
	if serverIn(j.Dir) != "" { // A province joins the centre.
		c.level = level.Centre
	}
	if j.JSON {
		return json.NewEncoder(c.out).Encode(state)
	}
	if clock, off := state.Clock.Get(); off {
		c.warn("%s", "%s", c.text(clock.Text()))
	}
	if state.OnStick != "" {
		c.say("Đã ghi yêu cầu vào USB. Hãy gửi USB đến tỉnh. Khi USB về, cắm lại ở đây và gõ: vungxa join --stick %s --dir %s",
			"The request is on the USB drive. Send it to the province. When it is back, plug it in here and type: "+
				"vungxa join --stick %s --dir %s", osfile.Quote(j.Stick), osfile.Quote(j.Dir))
		return nil
	}
	if why, waits := state.Why.Get(); waits {
		c.say("%s", "%s", c.text(why.Text()))
		if state.Offer != "" {
			c.say("Nếu đúng là {tỉnh} của mình, hãy gõ: vungxa join --yes --dir %s",
				"If that is your {province}, type: vungxa join --yes --dir %s", osfile.Quote(j.Dir))
		}
		return nil
	}
	if c.level == level.Centre {
		c.say("Tỉnh đã tham gia %s. Số liệu tự gửi lên khi máy chủ chạy. Xem các hồ sơ chờ gửi: vungxa province send --dir %s",
			"The province has joined %s. Its figures go up while the server runs. See the records that wait: "+
				"vungxa province send --dir %s", state.Province, osfile.Quote(j.Dir))
		return nil
	}
	c.say("Văn phòng đã tham gia %s. Những gì đã lưu được gửi lên khi nút chạy; nơi không có mạng thì mang bằng USB (vungxa bundle export).",
		"The office has joined %s. What it has saved goes up while the node runs; where there is no connection, a USB drive carries it (vungxa bundle export).", state.Province)
	return nil
}

func (j joinCmd) order(ctx context.Context, c *console, o provincejoin.Request) (provincejoin.JoiningState, error) {
	at := atNode{ctx: ctx, console: c, dir: j.Dir, unlock: j.unlock, open: daemon.OpenSticks}
	return ask(at, "join", o, func(d *daemon.Daemon) (provincejoin.JoiningState, error) { return d.JoinBy(ctx, o) }, nil)
}

// enter joins the province that has answered, if somebody agrees.
func (j joinCmd) enter(ctx context.Context, c *console, state provincejoin.JoiningState) (provincejoin.JoiningState, error) {
	if !j.Yes {
		why, _ := state.Why.Get()
		c.warn("%s", "%s", c.text(why.Text()))
		if agreed, err := c.yes(bufio.NewReader(os.Stdin)); err != nil || !agreed {
			return state, err
		}
	}
	j.again = true
	return j.order(ctx, c, provincejoin.Request{Into: state.Offer})
}
