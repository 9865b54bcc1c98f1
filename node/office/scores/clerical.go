package scores

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// These follow a register's id in the kinds of work that receiving and issuing its records are.
const (
	reception = ":reception"
	issuing   = ":issue"
)

// clericalKind returns the kind of work that a register's records give to a clerk, besides the officer who handles them.
func clericalKind(c *schema.Collection) (kind string, label node.Text, ok bool) {
	switch {
	case c.Clock != nil && c.KPI != nil:
		return c.ID + reception, node.Text{VI: "Tiếp nhận hồ sơ", EN: "Receiving a dossier"}, true
	case c.ID == "documents":
		return c.ID + reception, node.Text{VI: "Vào sổ văn bản đến", EN: "Registering a document"}, true
	case c.ID == "outgoing":
		return c.ID + issuing, node.Text{VI: "Phát hành văn bản đi", EN: "Issuing a document"}, true
	}
	return "", node.Text{}, false
}

// clericalWork returns the work of the officer who received, registered or issued a record. Importing one isn't that.
func clericalWork(s staff, c *schema.Collection, v *engine.View) (piece, bool) {
	kind, label, ok := clericalKind(c)
	clerk, at := "", receivedAt(c, v)
	switch {
	case !ok:
	case kind == c.ID+issuing:
		for _, step := range facts.Steps(c, v.Values) {
			if m, ok := c.Move(step.Move); ok && (m.To == c.Numbering.Waits || m.To == c.Numbering.Then) {
				clerk, at = s.idOf(step.Officer), endedAt(c, v)
			}
		}
	case v.Imported || v.Values[c.KPI.Received] == nil:
	case c.Clock != nil:
		clerk = s.idOf(enteredBy(v, c.KPI.Received))
	default:
		clerk = s.idOf(v.Values[c.Working().By]) // A delivered document names nobody until it is registered.
	}
	return piece{
		Work: formula.Work{Holders: []formula.Holder{{Officer: clerk, Since: at}}, Ended: at},
		key:  keyOf(kind, v.ID), register: c, record: v, kinds: []string{kind}, label: label,
	}, clerk != ""
}
