package main

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/dossiers/submit/dvcqg"
	"github.com/vungxa/vungxa/node/office/dossiers/submit/testauthority"
)

type testAuthorityCmd struct {
	Port   uint16        `help:"Its port on 127.0.0.1; without it, any free one." vi:"Cổng mạng trên 127.0.0.1; không có thì lấy cổng trống bất kỳ."`
	Faults []string      `default:"none,lose-answer,refuse,repeat,delay,lose-request" enum:"none,lose-request,lose-answer,delay,repeat,refuse" help:"What happens to the handovers, in turn: ${enum}." vi:"Điều xảy ra với từng lần gửi, lần lượt: none, lose-request, lose-answer, delay, repeat, refuse."`
	Late   time.Duration `default:"20s" help:"How long a delayed dossier takes." vi:"Hồ sơ bị chậm thì chậm bao lâu."`
	Blind  bool          `help:"Refuse to look dossiers up, so that a person has to decide." vi:"Không cho tra cứu hồ sơ, để người phải quyết định."`
	JSON   bool          `help:"Print the province's settings as one JSON object when ready, and nothing else." vi:"Chỉ in cài đặt cho tỉnh thành một đối tượng JSON khi sẵn sàng."`
}

// Run serves until it is told to stop.
func (r testAuthorityCmd) Run(ctx context.Context, c *console) error {
	if len(r.Faults) == 0 {
		r.Faults = []string{string(testauthority.None)}
	}
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: int(r.Port)})
	if err != nil {
		return node.Errorf(node.Conflict, "Không mở được cổng mạng: %w. Hãy chọn --port khác.", "can't listen: %w; choose another --port", err)
	}
	if err := r.announce(c, "http://"+l.Addr().String()); err != nil {
		return errors.Join(err, l.Close())
	}
	turn := -1
	server := &http.Server{ReadHeaderTimeout: time.Minute, Handler: &testauthority.Authority{
		Now: time.Now, Late: r.Late, Blind: func() bool { return r.Blind },
		Fault: func(code string) testauthority.Fault {
			turn = (turn + 1) % len(r.Faults)
			if !r.JSON {
				c.say("%q: %s", "%q: %s", code, r.Faults[turn])
			}
			return testauthority.Fault(r.Faults[turn])
		},
	}}
	defer context.AfterFunc(ctx, func() { _ = server.Close() })() // Serve tells how it ended
	if err := server.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func (r testAuthorityCmd) announce(c *console, at string) error {
	s := submit.Settings{
		Adapter: dvcqg.Adapter().ID, SignIn: at + testauthority.SignInPath, Address: at + testauthority.ServicePath,
		User: testauthority.User, Password: testauthority.Password, Unit: testauthority.Unit, WaitS: max(2, int(2*r.Late.Seconds())),
	}
	if r.JSON {
		return json.NewEncoder(c.out).Encode(s)
	}
	c.say("Cổng thử đang chạy. Ở trang của tỉnh, Cài đặt > Liên thông, hãy nhập:\n  địa chỉ đăng nhập  %s\n  địa chỉ dịch vụ    %s\n  tài khoản %s, mật khẩu %s, mã đơn vị %s, chờ %d giây\nNhấn Ctrl-C để dừng.",
		"The test authority runs. On the province's page, under Settings > Submissions, enter:\n  address for signing in   %s\n  address of the services  %s\n  user %s, password %s, unit %s, wait %d seconds\nPress Ctrl-C to stop.",
		s.SignIn, s.Address, s.User, s.Password, s.Unit, s.WaitS)
	return nil
}
