package engine

import (
	"encoding/base64"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
)

// A record's version lists the positions that its reader has seen. After a fork, a positional id and a version may both
// fit a record of either history. So the version of the winning record also lists the losing histories, by positions in
// logs that nobody writes. A version without them was read before the fork was resolved, and is of the other record.

// lostHistories gives the names (crdt.BranchName) of the losing histories that had an entry at a position.
type lostHistories map[crdt.Pos][]crdt.LogID

func (lost lostHistories) add(a *ledger.Aside) {
	at := crdt.Pos{Log: a.LogID(), Seq: a.Seq}
	lost[at] = append(lost[at], crdt.BranchName(at.Log, a.First))
}

// rivalsOf returns a position for each losing history that may have given a record's id to another record.
func (e *Engine) rivalsOf(record crdt.Ref) (rivals []crdt.Pos) {
	lost := e.lost.Load()
	if lost == nil || record.ByKey() {
		return nil
	}
	for _, history := range (*lost)[crdt.Pos{Log: record.Dot.Log, Seq: record.Dot.Seq}] {
		rivals = append(rivals, crdt.Pos{Log: history, Seq: record.Dot.Seq})
	}
	return rivals
}

// version encodes the positions that a reader of the record has seen.
func (e *Engine) version(r *crdt.Record) (string, error) {
	seen := ledger.ResavesOf(r).Widen(r.Known())
	for _, rival := range e.rivalsOf(r.Ref) { // An older program's entry may name that history too.
		seen = append(slices.DeleteFunc(seen, func(p crdt.Pos) bool { return p.Log == rival.Log }), rival)
	}
	slices.SortFunc(seen, func(a, b crdt.Pos) int { return a.Log.Compare(b.Log) })
	b, err := wire.EncodePositions(seen)
	if err != nil {
		return "", fmt.Errorf("name the version of record %v: %w", r.Ref.ID(), err)
	}
	return base64.RawURLEncoding.EncodeToString(b), nil
}

// parseVersionOf is parseVersion for a change to a record. It refuses the version of another record with that id.
func (e *Engine) parseVersionOf(record crdt.Ref, version string) ([]crdt.Pos, error) {
	seen, err := parseVersion(version)
	if err != nil || seen == nil {
		return nil, err
	}
	for _, rival := range e.rivalsOf(record) {
		if !slices.Contains(seen, rival) {
			return nil, errOtherRecord
		}
	}
	return seen, nil
}

// CheckVersion refuses a version that was read of another record, which had the id of v before a machine was put back
// to an earlier state. Any earlier version of this record passes, and so does an empty one.
func CheckVersion(v *View, version string) error {
	seen, err := parseVersion(version)
	if err != nil || seen == nil {
		return err
	}
	current, err := parseVersion(v.Version)
	for _, p := range current {
		isLosingHistory := p.Log.Class&crdt.ClassBranch != 0
		if isLosingHistory && !slices.ContainsFunc(seen, func(q crdt.Pos) bool { return q.Log == p.Log }) {
			return errOtherRecord
		}
	}
	return err
}

var errOtherRecord = node.Errorf(node.Conflict,
	"Chưa lưu: có máy đã bị đưa về trạng thái cũ, nên trang này nay trỏ tới một hồ sơ khác. "+
		"Hãy chép lại nội dung vừa gõ, hủy biểu mẫu, rồi tìm lại hồ sơ trong danh sách.",
	"nothing was saved: a machine was put back to an earlier state, so this page now leads to a different record; "+
		"copy what you typed, cancel the form, and find the record in its list again")

func parseVersion(s string) ([]crdt.Pos, error) {
	if s == "" {
		return nil, nil
	}
	var seen []crdt.Pos
	b, err := base64.RawURLEncoding.DecodeString(s)
	if err == nil {
		seen, err = wire.DecodePositions(b)
	}
	if err != nil {
		return nil, node.Errorf(node.Invalid,
			"Phiên bản hồ sơ không đọc được: %w", "the record's version can't be read: %w", err)
	}
	if seen == nil {
		seen = []crdt.Pos{}
	}
	return seen, nil
}
