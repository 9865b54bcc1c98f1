package dispatch

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) rules() *workflow.Office {
	desk := &reception.Desk{Engine: m.node, Pack: m.Pack, Now: m.Now}
	return &workflow.Office{Engine: m.node, Whole: m.node, Desk: desk, Me: m.caller.Officer}
}

func (m *machine) documents() (all []*engine.View) {
	for _, record := range m.node.All("documents") {
		all = append(all, testkit.Must(m.node.Get(m.t.Context(), "documents", record.ID)))
	}
	return all
}

func (m *machine) moveAll(move string, said values) {
	for _, v := range m.documents() {
		m.node.Edit("documents", v.ID, testkit.Must(m.rules().Move(v, v.Version, move, said)))
	}
}

func TestSenderIsNotToldOfAnUndecidedReturn(t *testing.T) {
	for chosen, want := range map[string]string{"register": "01273 registered", "return": "01273 returned Gửi nhầm"} {
		t.Run(chosen, func(t *testing.T) {
			n := newNetwork(t)
			laptop := n.serve(n.Laptop(second), second)
			decision, letter := n.server.sendDecision(second), n.a.sent(nil, second)
			sendersSee := func(when, want string) {
				n.call(laptop, n.b, n.a)
				testkit.Equal(t, "the province "+when, n.server.states(decision), want)
				testkit.Equal(t, "the commune "+when, n.a.states(letter), want)
			}
			n.call(n.a, n.b, laptop)
			n.b.moveAll("register", values{})
			laptop.moveAll("return", values{"LyDo": "Gửi nhầm"})
			sendersSee("meanwhile", "01273 arrived")
			for _, v := range n.b.documents() {
				for _, side := range v.Disputes[0].Sides {
					if strings.Contains(side.Steps[0], chosen) {
						n.b.node.Write(testkit.Must(n.b.rules().Choose(v, v.Disputes[0].Kind, side)))
					}
				}
			}
			sendersSee("in the end", want)
		})
	}
}
