package books

import (
	"context"
	"errors"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/cash"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

// The last moment of 2025 and the first of 2026, in an office's zone. The tests run in November 2026.
var (
	thisYear = time.Date(2025, 12, 31, 17, 0, 0, 0, time.UTC).UnixMilli()
	lastYear = thisYear - 1
)

func bookOf(register string) closedbooks.Key { return closedbooks.Key{Register: register, Year: 2025} }

type machine struct {
	*testkit.Node
	t       testing.TB
	world   *testkit.World
	others  []roster.Colleague
	notices []notices.Notice
	files   map[string]string // by hash
	service *Service
}

func newOffice(t testing.TB) (box, laptop *machine) {
	w := testkit.NewWorld(t)
	add := func(n *testkit.Node) *machine {
		m, pack := &machine{Node: n, t: t, world: w, files: map[string]string{}}, testkit.Pack(t)
		m.service = &Service{
			Env:        part.Env{Unfiltered: n.Engine, Pack: func() *schema.Pack { return pack }, Now: n.Clock.Now},
			Doubted:    func() bool { return false },
			Colleagues: func() ([]roster.Colleague, error) { return m.others, nil },
			Letterhead: func() (map[string]string, error) { return map[string]string{"name": "UBND XÃ MẪU"}, nil },
			Notify: func(_ context.Context, n notices.Notice) error {
				m.notices = append(m.notices, n)
				return nil
			},
		}
		m.service.Cash = cash.New(m.service.Env)
		return m
	}
	return add(w.Box(testkit.Commune)), add(w.Laptop(testkit.Commune))
}

func (m *machine) sync(other *machine) { m.world.Sync(m.Node, other.Node) }

func (m *machine) as(role string) route.Caller {
	return route.Caller{
		Records: visibletest.All(m.Engine),
		Current: func() auth.Officer { return auth.Officer{Name: "Hà", Roles: []string{role}} },
		OpenFile: func(_ context.Context, _, _, hash string) (schema.File, io.ReadCloser, error) {
			if content, ok := m.files[hash]; ok {
				return schema.File{}, io.NopCloser(strings.NewReader(content)), nil
			}
			return schema.File{}, nil, route.ErrNoRecord
		},
	}
}

func (m *machine) leader() route.Caller { return m.as("lanh-dao") }

func copyOf(atMS int64) values {
	return values{"NguoiYeuCau": "Lý Thị Thử", "GiayTo": "Học bạ", "SoBan": int64(2), "NgayChungThuc": atMS}
}

func (m *machine) certify() crdt.RecordID { return m.Create("copies", copyOf(lastYear)) }

// issue enters an outgoing document of last year.
func (m *machine) issue(number string, more values) crdt.RecordID {
	all := values{"SoDi": number, "Loai": "CV", "TrichYeu": "Họp", "NgayBanHanh": "2025-12-31", "TrangThai": "issued"}
	maps.Copy(all, more)
	return m.Create("outgoing", all)
}

// forgetBooks makes the machine refuse nothing, like an older program.
func (m *machine) forgetBooks() {
	older := testkit.Must(schema.Load(os.DirFS("../../../packs/commune")))
	for _, c := range older.Collections {
		c.Book = nil
	}
	m.RestartWith(older)
}

func (m *machine) page(register string) YearBook {
	return testkit.Must(m.service.page(m.t.Context(), m.leader(), bookOf(register), 0))
}

func (m *machine) decide(register string, d BookDecision) error {
	return m.service.decide(m.t.Context(), m.leader(), bookOf(register), d)
}

func (m *machine) closeBook(register string) {
	m.t.Helper()
	testkit.Check(m.t, m.decide(register, BookDecision{Action: closedbooks.Close, Total: m.page(register).Total}))
}

func (m *machine) unlock(register string, id crdt.RecordID) {
	m.t.Helper()
	testkit.Check(m.t, m.decide(register, BookDecision{
		Action: closedbooks.Unlock, Entry: id.String(), Reason: "Ghi nhầm",
	}))
}

func (m *machine) acceptAll() {
	for _, f := range testkit.Must(m.service.findings(m.t.Context())) {
		testkit.Check(m.t, f.Choices[0].Apply(m.t.Context(), m.leader()))
	}
}

func (m *machine) expectRefused(register string, changes ...engine.Change) {
	m.t.Helper()
	for _, change := range changes {
		change.Collection = register
		_, err := m.Save(m.t.Context(), engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{change}})
		if !errors.Is(err, closedbooks.ErrClosed) {
			m.t.Errorf("%+v: got %v, want a refusal because of the closing", change, err)
		}
	}
}

// expectWaiting compares the sorted texts of what waits for a leader.
func (m *machine) expectWaiting(register string, want ...string) {
	m.t.Helper()
	var got []string
	for _, ch := range m.page(register).Changes {
		got = append(got, strings.Replace(ch.EN, " after the closing", "", 1))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		m.t.Errorf("waiting: got %q, want %q", got, want)
	}
}
