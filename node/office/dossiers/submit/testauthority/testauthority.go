// Package testauthority is an in-memory fake of the authority that the adapter dvcqg-2020/1 assumes. It can lose,
// delay, repeat and refuse messages. It files a dossier every time that it receives one, which exposes a sender that
// sends twice.
package testauthority

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"
)

// The paths and credentials with which to configure a sender.
const (
	SignInPath, ServicePath = "/login", "/services"
	User, Password, Unit    = "thu", "thu", "Z98"
)

// Fault is a simulated failure of one submission.
type Fault string

// The faults.
const (
	None        Fault = "none"
	LoseRequest Fault = "lose-request" // not filed, and no answer
	LoseAnswer  Fault = "lose-answer"  // filed, and no answer
	Delay       Fault = "delay"        // a gateway gives up, and it is filed later all the same
	Repeat      Fault = "repeat"       // a gateway sends it twice, and passes on the second answer: "there already"
	Refuse      Fault = "refuse"
)

// Filed is a dossier that has arrived.
type Filed struct {
	Code, Number string // the sender's, and the authority's
	Fields       map[string]string
	from         time.Time // when a look-up finds it
}

// Authority is the fake authority's http.Handler. Set its fields before it serves.
type Authority struct {
	Now   func() time.Time
	Late  time.Duration                  // how long a delayed dossier takes
	Fault func(code string) Fault        // chooses for each handover, one at a time
	Blind func() bool                    // whether look-ups are refused now; nil: never
	Step  func(service string, end bool) // is called before and after each service does its work; may be nil

	mu    sync.Mutex // guards filed
	filed []Filed
}

// Filed returns the dossiers that have arrived, in order.
func (a *Authority) Filed() []Filed {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Clone(a.filed)
}

type request struct {
	Username, Password                            string
	Service, Session, Madonvi, Mahoso, IsUpdating string
	Data                                          []map[string]string
}

type reply struct {
	Code    string `json:"error_code"`
	Message string `json:"message,omitempty"`
	Session string `json:"session,omitempty"`
	Result  any    `json:"result,omitempty"`
	status  int    // of HTTP, where there is no reply
}

const (
	session = "phien-thu"
	hangUp  = -1
)

var accepted = reply{Code: "0"}

func refused(why string) reply { return reply{Code: "1", Message: why} }

func (a *Authority) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var in request
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<20)).Decode(&in); err != nil || r.Method != http.MethodPost {
		http.Error(w, "want a POST with JSON", http.StatusBadRequest)
		return
	}
	if a.Step != nil {
		a.Step(in.Service, false)
	}
	out := a.serve(r.URL.Path, in)
	if a.Step != nil {
		a.Step(in.Service, true)
	}
	switch out.status {
	case 0:
		_ = json.NewEncoder(w).Encode(out) // the sender may be gone
	case hangUp:
		if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
			_ = conn.Close()
		}
	default:
		w.WriteHeader(out.status)
	}
}

func (a *Authority) serve(path string, in request) reply {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case path == SignInPath && in.Username == User && in.Password == Password:
		return reply{Code: "0", Session: session}
	case path != SignInPath && path != ServicePath:
		return reply{status: http.StatusNotFound}
	case in.Session != session || in.Madonvi != Unit:
		return refused("Sai tài khoản, mật khẩu hoặc mã đơn vị")
	case in.Service == "TraCuuHoSo" && (a.Blind == nil || !a.Blind()):
		return a.lookUp(in.Mahoso)
	case in.Service == "DongBoHoSoMC" && in.IsUpdating == "False" && len(in.Data) == 1:
		return a.take(in.Data[0])
	}
	return refused("Không có quyền dùng dịch vụ này")
}

func (a *Authority) lookUp(code string) reply {
	found := []map[string]string{}
	for _, f := range a.filed {
		if f.Code == code && !a.Now().Before(f.from) {
			found = append(found, map[string]string{"MaHoSo": f.Number})
		}
	}
	return reply{Code: "0", Result: found}
}

func (a *Authority) take(d map[string]string) reply {
	for _, name := range []string{"NgayTiepNhan", "NgayHenTra"} {
		if _, err := time.Parse("20060102150405", d[name]); err != nil {
			return refused(name + " không hợp lệ")
		}
	}
	from, out := a.Now(), accepted
	switch a.Fault(d["MaHoSo"]) {
	case LoseRequest:
		return reply{status: hangUp}
	case Refuse:
		return refused("Thủ tục không thuộc thẩm quyền của đơn vị")
	case LoseAnswer:
		out = reply{status: hangUp}
	case Delay:
		from, out = from.Add(a.Late), reply{status: http.StatusGatewayTimeout}
	case Repeat:
		out = refused("Mã hồ sơ đã tồn tại")
	}
	a.filed = append(a.filed, Filed{d["MaHoSo"], fmt.Sprintf("%s.98-%s-%04d", Unit, a.Now().Format("060102"), len(a.filed)+1), d, from})
	return out
}
