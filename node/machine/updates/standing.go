package updates

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
)

// Standing is the state of updates in an office, as its administrator sees it.
type Standing struct {
	Running string `json:"running"`
	Former  string `json:"former"` // The version that the machine would go back to; empty: none.

	Offered   string   `json:"offered"` // The highest version that the province has offered; empty: none.
	Withdrawn bool     `json:"withdrawn"`
	Notes     string   `json:"notes"`
	Machines  []Report `json:"machines"` // The office's machines' reports about that version.
	Fetched   int64    `json:"fetched"`  // Bytes that this machine has, while it is fetching.
	Ready     bool     `json:"ready"`    // This machine can be told to update now.
}

// Standing returns the state of updates. It doesn't wait for a running Step.
func (m *Machine) Standing() (out Standing, err error) {
	out = Standing{Running: m.Version, Machines: []Report{}}
	state, errState := m.Carrier.Shelf.State()
	if state.Running != nil {
		out.Former = state.Before().Version
	}
	offers, errOffers := m.offers()
	reports, err := readReports(m.Records)
	if err = errors.Join(errState, errOffers, err); err != nil || len(offers) == 0 {
		return out, err
	}
	// One that was withdrawn is shown until there is something else to do.
	o := offers[max(0, slices.IndexFunc(offers, func(o offer) bool { return !o.withdrawn && update.Compare(o.version, m.Version) > 0 }))]
	out.Offered, out.Withdrawn = o.version, o.withdrawn
	if manifest, err := update.Peek(o.signed); err == nil {
		out.Notes = manifest.Notes
	}
	out.Ready = !o.withdrawn && update.Compare(o.version, m.Version) > 0
	for _, r := range reports {
		if r.version != o.version || r.round != o.round {
			continue
		}
		if out.Machines = append(out.Machines, r); r.Device != m.Self.Device {
			continue
		}
		out.Ready = out.Ready && (r.State == Waiting || r.State == Failed) && !slices.Contains(unhelped, r.Reason)
		var h update.Hash
		if h.UnmarshalText([]byte(r.part)) == nil {
			out.Fetched, err = m.Carrier.Shelf.Have(update.Part{Hash: h, Size: r.Bytes})
		}
	}
	return out, err
}

// unhelped lists the reasons against an update that an administrator's request to update now doesn't override.
var unhelped = []Reason{update.Signature, update.System, update.Minimum, update.Format, update.Locked, update.Trying}

// Ask makes the machine update now, even if the office is open, the connection is metered, or it has failed before.
func (m *Machine) Ask() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.Fixed {
		return node.Errorf(node.Conflict, "Máy trong bản trình diễn không tự cập nhật được; cần chạy bằng vungxa run.", "a node of the demo can't update itself; it has to be started by vungxa run")
	}
	s, err := m.Standing()
	if err != nil {
		return err
	}
	if !s.Ready {
		return node.Errorf(node.Conflict, "Máy này không có bản cập nhật nào sẵn sàng để cài.", "this machine has no update that is ready to be installed")
	}
	m.asked = m.Now()
	defer m.Wake()
	return m.Carrier.Shelf.Forgive()
}

// Add copies the parts of a release from a folder, such as one on a USB drive, and returns them.
func (m *Machine) Add(folder string) (Release, []update.Part, error) {
	signed, err := update.ReadSigned(folder)
	if err != nil {
		return Release{}, nil, worded(err)
	}
	manifest, err := update.Peek(signed)
	if err != nil {
		return Release{}, nil, worded(err)
	}
	parts := manifest.Parts()
	if _, scopes := m.Carrier.Part(parts[0].Hash); scopes == nil {
		return Release{}, nil, node.Errorf(node.NotFound, "Tỉnh chưa gửi bản %s cho xã này. Hãy trao đổi dữ liệu với tỉnh trước, qua đường truyền hoặc USB.",
			"the province hasn't offered %s to this office; exchange data with it first, over the network or by USB drive", manifest.Version)
	}
	parts = slices.DeleteFunc(parts, func(p update.Part) bool { offered, _ := m.Carrier.Part(p.Hash); return offered != p })
	defer m.Wake()
	_, err = m.Carrier.Shelf.Take(folder, parts)
	return releaseOf(manifest), parts, worded(err)
}

// ErrNoUpdates is the error of a node that doesn't receive updates from a province.
var ErrNoUpdates error = node.Errorf(node.NotFound, "Máy này không nhận cập nhật từ tỉnh. Hãy cài bộ cài mới.", "this machine takes no updates from a province; install a newer package")
