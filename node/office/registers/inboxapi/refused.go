package inboxapi

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file lists the saves that a peer refuses or the province hides, each with a readable reason, so that they can be
// corrected and saved again.

// stuck returns the logs that peers refuse, and the reason for each. If several peers refuse a log, the first counts.
func (h Handlers) stuck() (logs []engine.Stuck, said map[crdt.LogID]Stuck) {
	said = map[crdt.LogID]Stuck{}
	for _, l := range h.Stuck() {
		if _, told := said[l.Log]; !told {
			said[l.Log], logs = l, append(logs, l.Stuck)
		}
	}
	return logs, said
}

// refused lists the records with a save that a peer refuses.
func (h Handlers) refused(ctx context.Context, cursor string, limit int) (items []inboxItem, next string, err error) {
	stuck, said := h.stuck()
	found, next, err := h.Unfiltered.Refused(ctx, stuck, cursor, limit)
	for _, r := range found {
		item := h.refusedItem(r)
		why := jsontype.Label(said[r.Log].Why)
		item.Why, item.By = &why, said[r.Log].Peer
		items = append(items, item)
	}
	return items, next, err
}

// hidden lists the records with a save that a revocation or rejection by the province hides.
func (h Handlers) hidden(ctx context.Context, cursor string, limit int) (items []inboxItem, next string, err error) {
	found, next, err := h.Unfiltered.Hidden(ctx, cursor, limit)
	for _, r := range found {
		item := h.refusedItem(r)
		why := jsontype.Label(hiddenWhys[r.Why])
		item.Why = &why
		items = append(items, item)
	}
	return items, next, err
}

// aside lists the saves from the losing side of a forked log.
func (h Handlers) aside(ctx context.Context, cursor string, limit int) (items []inboxItem, next string, err error) {
	found, next, err := h.Unfiltered.Asides(ctx, cursor, limit)
	for _, r := range found {
		item := h.refusedItem(r)
		item.Why = &asideWhy
		items = append(items, item)
	}
	return items, next, err
}

var asideWhy = jsontype.Label{
	VI: "Máy đã lưu nội dung này được khôi phục từ bản cũ và không còn giữ nó.", EN: "The device that saved this was set back to an older state, and doesn't have it any more.",
}

var hiddenWhys = map[crdt.Why]node.Text{
	crdt.CutDevice:  {VI: "Máy đã lưu nội dung này bị cắt trước lần lưu đó, nên nội dung bị ẩn.", EN: "The device that saved this was revoked before, so it is hidden."},
	crdt.CutOfficer: {VI: "Khóa của cán bộ đã lưu bị thu hồi trước lần lưu đó, nên nội dung bị ẩn.", EN: "The key of the officer who saved this was revoked before, so it is hidden."},
	crdt.CutGrant:   {VI: "Quyền làm việc này bị thu hồi trước lần lưu đó, nên nội dung bị ẩn.", EN: "The right to do this was revoked before it was saved, so it is hidden."},
	crdt.RejectedBy: {VI: "Tỉnh đã bác bỏ nội dung này, nên nội dung bị ẩn.", EN: "The province has rejected this, so it is hidden."},
	crdt.BuiltOnOne: {VI: "Nội dung này dựa trên một bước mà tỉnh đã bác bỏ, nên bị ẩn.", EN: "This was built on a step that the province has rejected, so it is hidden."},
}

func (h Handlers) refusedItem(r engine.InboxItem) inboxItem {
	item := h.itemOf(r)
	item.Kind, item.Title, item.Gone = "refused", r.Title, r.Gone
	return item
}
