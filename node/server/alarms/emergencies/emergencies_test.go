package emergencies

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/alarms"
	"github.com/vungxa/vungxa/node/testkit"
)

const help = "Xuồng cho nhà ông Mẫu"

// newService returns a province at which a commune has reported two missing, and asked for help.
func newService(t *testing.T) *Service {
	w, ctx, pack := testkit.NewWorld(t), t.Context(), func() *schema.Pack { return testkit.Pack(t) }
	province, laptop := w.Province("00001"), w.Laptop("00001")
	office := &reports.Desk{Engine: laptop, Pack: pack, Now: w.Now}
	id := testkit.Must(office.BeginDisasterOf(ctx, "Hoa", "", w.Now(), nil))
	testkit.Check(t, office.Type(ctx, id, testkit.Must(form.Decode("D9=2|C34="+help))))
	testkit.Check(t, office.Send(ctx, "Hoa", id, testkit.Must(office.Open(ctx, id, "", 0)).Version, false))
	w.Sync(laptop, province)
	return &Service{
		Reports: &reports.Desk{Engine: province, Pack: pack, Now: w.Now, SaveIn: province.SaveIn}, Revisions: province,
		Alarms: alarms.New(alarms.Config{
			Load: func() ([]byte, error) { return province.Local("watch", "alarms") },
			Save: func(b []byte) error { return province.StoreLocal("watch", "alarms", b) }, Now: w.Now,
		}),
	}
}

func TestAViewerSeesTheNumbersButNotTheText(t *testing.T) {
	s := newService(t)
	for _, c := range []struct{ role, help string }{
		{"tinh-xem", ""}, {"tinh-giam-sat", help}, {"tinh-quan-tri", help},
	} {
		caller := route.Caller{Officer: auth.Officer{Roles: []string{c.role}}}
		e := testkit.Must(s.show(t.Context(), caller, nil)).Emergencies[0]
		testkit.Equal(t, "the summary for "+c.role, e.Summary.VI, "2 người mất tích, đề nghị hỗ trợ")
		testkit.Equal(t, "the text for "+c.role, strings.Join(e.Help, ""), c.help)
	}
}

func TestEachRecipientGetsTheAlarmOnceAndWithoutTheText(t *testing.T) {
	s, messages := newService(t), make(chan string, 10)
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		messages <- string(testkit.Must(io.ReadAll(r.Body)))
	}))
	defer hook.Close()
	for _, recipient := range []string{"/first", "/second"} {
		testkit.Check(t, s.Alarms.Set(alarms.Channels{Webhook: hook.URL + recipient}))
		for range 2 { // Neither kind of alarm makes the sender forget the other.
			testkit.Check(t, s.raise(t.Context()))
			testkit.Check(t, s.Alarms.Raise(t.Context(), []alarms.Alarm{{ID: "disk"}}))
		}
		if len(messages) != 2 {
			t.Fatalf("%s got %d messages, want one of each kind", recipient, len(messages))
		}
		if got := <-messages + <-messages; !strings.Contains(got, "2 missing") || strings.Contains(got, help) {
			t.Errorf("%s got %s", recipient, got)
		}
	}
}

func TestAHamletsDangerSendsOneAlarmForEachNewForm(t *testing.T) {
	s, messages := newService(t), make(chan string, 10)
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		messages <- string(testkit.Must(io.ReadAll(r.Body)))
	}))
	defer hook.Close()
	testkit.Check(t, s.Alarms.Set(alarms.Channels{Webhook: hook.URL}))
	for _, c := range []struct {
		name    string
		mark    byte
		waiting bool
		want    int
	}{
		{"a form arrives", 1, true, 1},
		{"it still waits", 1, true, 0},
		{"a second form arrives", 2, true, 1},
		{"both are entered", 2, false, 0},
	} {
		s.Hamlets = func() ([]hamletforms.HamletDanger, error) {
			return []hamletforms.HamletDanger{{
				Commune: "00001", Office: "Xã Thử", Hamlet: "Nà Mẫu", Summary: node.Text{VI: "sạt lở"},
				Mark: crdt.RecordID{c.mark}, Waiting: c.waiting,
			}}, nil
		}
		testkit.Check(t, s.raiseHamlets(t.Context()))
		if len(messages) != c.want {
			t.Fatalf("%s: %d messages, want %d", c.name, len(messages), c.want)
		}
		for range c.want {
			if got := <-messages; !strings.Contains(got, "Xã Thử, Nà Mẫu báo: sạt lở. Xã chưa xác nhận.") {
				t.Errorf("%s: the message is %s", c.name, got)
			}
		}
	}
}
